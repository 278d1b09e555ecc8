/**
 * Models counters and inventories alike as stocks that can be increased, decreased and read. A counter has one stock
 * per key, and an inventory one per product.
 *
 * Only integers are checked, because a floating-point sum depends on the unknown order of the additions.
 */
import { isPhrase, message, type Phrase } from '../../contract/messages/index.ts';
import type { History } from '../../history/columns/history.ts';
import { falseId } from '../../history/columns/interner.ts';
import { failOutcome, okOutcome } from '../../history/columns/operations.ts';
import type { Json } from '../../base/json.ts';
import { lotOf, unitsRead } from '../../specs/inventory.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { operationPhrase } from '../describe.ts';
import { describeBriefly } from './responses.ts';
import { rowsByKey, unsupportedOperation } from './rows.ts';

/** A stock and its operations. Rows refer to `history.operations` and are in invocation order. */
export interface Stock {
  /** For an inventory: the product. */
  readonly product: string;
  readonly initial: number;
  /** The updates that may have taken effect: those that neither failed nor were rejected. */
  readonly moves: readonly number[];
  /** Per entry of `moves`: the amount added, negative for a decrease. */
  readonly amounts: readonly number[];
  /** The completed reads. */
  readonly reads: readonly number[];
  /** Per entry of `reads`: the value returned. */
  readonly seen: readonly number[];
}

/** A mutable stock under construction. */
type Mutable<T> = { -readonly [name in keyof T]: T[name] extends readonly (infer E)[] ? E[] : T[name] };

/** The stock that one operation accesses, and its effect. The amount of a read is 0. */
interface StockAccess {
  readonly product: string;
  readonly amount: number;
  readonly isRead: boolean;
}

/** Whether the spec's objects are stocks. */
export function hasStocks({ name }: SequentialSpec): boolean {
  return name === 'counter' || name === 'bounded-counter' || name === 'inventory';
}

/** The stocks of a history, or the reason it cannot be checked. O(operations). */
export function stocksOf(history: History, spec: SequentialSpec, initial?: Json): Stock[] | Phrase {
  const unsupported = unsupportedOperation(history, spec);
  if (unsupported !== undefined) return unsupported;
  const { operations, events } = history;
  const stocks: Mutable<Stock>[] = [];
  let moved = 0;
  for (const rows of rowsByKey(history, spec)) {
    const ofProduct = new Map<string, Mutable<Stock>>();
    for (const row of rows) {
      if (operations.outcome[row] === failOutcome) continue;
      const f = events.fNames.get(operations.f[row] ?? 0);
      const access = accessOf(spec, f, events.values.get(operations.input[row] ?? 0));
      if (!access)
        return message('amount-not-integer', { operation: operationPhrase(history.operation(row)) });
      const stock = ofProduct.get(access.product) ?? emptyStock(spec, access.product, initial);
      if (isPhrase(stock)) return stock;
      ofProduct.set(access.product, stock);
      if (!access.isRead) {
        if (isRejected(spec, history, row)) continue;
        moved += Math.abs(access.amount);
        stock.moves.push(row);
        stock.amounts.push(access.amount);
      } else if (operations.outcome[row] === okOutcome) {
        const response = events.values.get(operations.output[row] ?? 0);
        const seen = seenBy(spec, response);
        if (seen === undefined)
          return message('not-a-number', {
            operation: operationPhrase(history.operation(row)),
            response: describeBriefly(response),
          });
        stock.reads.push(row);
        stock.seen.push(seen);
      }
    }
    stocks.push(...ofProduct.values());
  }
  return Number.isSafeInteger(moved) ? stocks : message('amounts-too-large');
}

function accessOf({ name }: SequentialSpec, f: string, value: Json): StockAccess | undefined {
  if (name === 'inventory') {
    const lot = lotOf(value);
    if (!lot) return undefined;
    if (f === 'read') return { product: lot.product, amount: 0, isRead: true };
    if (!Number.isSafeInteger(lot.units) || lot.units < 0) return undefined;
    return { product: lot.product, amount: f === 'sell' ? -lot.units : lot.units, isRead: false };
  }
  if (f === 'read') return { product: '', amount: 0, isRead: true };
  return Number.isSafeInteger(value) ? { product: '', amount: value as number, isRead: false } : undefined;
}

function seenBy({ name }: SequentialSpec, response: Json): number | undefined {
  if (name === 'inventory') return unitsRead(response);
  if (response === null) return 0;
  return typeof response === 'number' ? response : undefined;
}

/** A sale or bounded-counter update that returned false found too little stock and changed nothing. */
function isRejected({ name }: SequentialSpec, { operations, events }: History, row: number): boolean {
  if (operations.outcome[row] !== okOutcome || operations.output[row] !== falseId) return false;
  return name === 'bounded-counter' || operations.f[row] === events.fNames.find('sell');
}

function emptyStock(spec: SequentialSpec, product: string, initial?: Json): Mutable<Stock> | Phrase {
  const state = spec.init(initial);
  const units = state instanceof Map ? ((state as ReadonlyMap<string, number>).get(product) ?? 0) : state;
  return Number.isSafeInteger(units)
    ? { product, initial: units as number, moves: [], amounts: [], reads: [], seen: [] }
    : message('initial-not-integer');
}
