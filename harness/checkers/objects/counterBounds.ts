/**
 * Counter bounds (Jepsen's `counter`, extended with decrements). A read of a linearizable counter is bounded by the
 * updates acknowledged before it started and the updates attempted before it completed:
 *
 *     acknowledged increments − attempted decrements ≤ value ≤ attempted increments − acknowledged decrements
 *
 * For a replicated counter, only acknowledgements from the replica being read count, since other updates may still be
 * in flight. These weaker bounds are the default. A replica that applies its updates late is bound only by the attempts.
 */
import { isPhrase, message } from '../../contract/messages/index.ts';
import type { History } from '../../history/columns/history.ts';
import type { Json } from '../../base/json.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import type { Checker } from '../checker.ts';
import { storedData } from '../evidence.ts';
import { StockBounds, type Bounds } from './bounds.ts';
import type { Findings } from './findings.ts';
import { objectChecker } from './objectChecker.ts';
import { nodeOf } from './rows.ts';
import { stocksOf, type Stock } from './stocks.ts';

type Scope = 'replica' | 'global' | 'none';

export interface CounterOptions {
  readonly initial?: Json;
  /**
   * Which acknowledgements constrain a read: those from the replica that serves it, all, as under linearizability, or none.
   */
  readonly scope?: Scope;
}

/** Checks counters and inventories. O(n log n) in operations. */
export function counterBounds(spec: SequentialSpec, options: CounterOptions = {}): Checker {
  const { scope = 'replica' } = options;
  const name = scope === 'global' ? 'counter-bounds' : 'replica-counter-bounds';
  const meaning = message('checks-counter-bounds');
  return objectChecker({ name, evidence: storedData, meaning }, (history, findings) => {
    const stocks = stocksOf(history, spec, options.initial);
    if (isPhrase(stocks)) return stocks;
    let reads = 0;
    for (const stock of stocks) {
      reads += stock.reads.length;
      checkStock(history, stock, scope, findings);
    }
    if (reads === 0) findings.markUnknown(message('nothing-read'));
    return { reads, outOfBounds: findings.count('out-of-bounds') };
  });
}

function checkStock(history: History, stock: Stock, scope: Scope, findings: Findings): void {
  const { start, end } = history.operations;
  const bounds = new StockBounds(history, stock);
  stock.reads.forEach((row, at) => {
    const [from, to] = [start[row] ?? 0, end[row] ?? 0];
    const node = nodeOf(history, row);
    const allowed =
      scope === 'none'
        ? bounds.atAnyReplica(to)
        : scope === 'global'
          ? bounds.everywhere(from, to)
          : bounds.at(node, from, to);
    const value = stock.seen[at] ?? 0;
    if (value >= allowed.least && value <= allowed.most) return;
    const place = scope === 'global' || node < 0 ? '' : ` at ${history.events.nodeNames.get(node)}`;
    const why = scope === 'none' ? explainAttempts(value, allowed) : explainBound(value, allowed, place);
    findings.add('out-of-bounds', [row], (read) => `${read} returned ${value}, ${why}`);
  });
}

function explainAttempts(value: number, { least, most }: Bounds): string {
  return value < least
    ? `but the counter was at least ${least}, even if every attempted decrement took effect and no increment`
    : `but the counter was at most ${most}, even if every attempted increment took effect and no decrement`;
}

function explainBound(value: number, { least, most }: Bounds, place: string): string {
  return value < least
    ? `but the counter was at least ${least}, given the increments acknowledged${place} before the read, even if every attempted decrement took effect`
    : `but the counter was at most ${most}, given the decrements acknowledged${place} before the read, even if every attempted increment took effect`;
}
