/**
 * Never oversold: at no time was more sold than there can have been. What was acknowledged as sold by an instant has
 * been taken from what was there in the beginning and what was asked to be added before that instant; that is exact,
 * for if it holds at every instant, then additions take effect as they are asked for and sales as they are
 * acknowledged. A read of less than nothing is a proof as well.
 */
import type { History } from '../../history/columns/history.ts';
import { okOutcome } from '../../history/columns/operations.ts';
import type { Json } from '../../../nodes/kernel/wire.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import type { Checker } from '../checker.ts';
import { counted } from '../describe.ts';
import { Amounts } from './amounts.ts';
import { described } from './answers.ts';
import type { Findings } from './findings.ts';
import { objectChecker } from './objectChecker.ts';
import { inOrderOfEnd } from './rows.ts';
import { hasStocks, stocksOf, type Stock } from './stocks.ts';

export interface StockOptions {
  /** What is there before the first operation. */
  readonly initial?: Json;
}

/** Judges inventories, by product, and bounded counters. O(n log n) in operations. */
export function neverOversold(spec: SequentialSpec, options: StockOptions = {}): Checker {
  return objectChecker(
    { name: 'never-oversold', meaning: 'sales never exceed the stock' },
    (history, findings) => {
      if (!hasStocks(spec) || spec.name === 'counter') return `${spec.name} histories have no sales`;
      const stocks = stocksOf(history, spec, options.initial);
      if (typeof stocks === 'string') return stocks;
      const stats = { stocks: stocks.length, sold: 0 };
      for (const stock of stocks) stats.sold += checkStock(history, stock, findings);
      if (stocks.length === 0) findings.leaveOpen('nothing to check: nothing was sold');
      return { ...stats, oversold: findings.count('oversold'), negative: findings.count('negative-stock') };
    },
  );
}

/** How much was sold. The first sale that cannot have been is told; those that follow from it are not. */
function checkStock(history: History, stock: Stock, findings: Findings): number {
  const { operations } = history;
  const { start, end, outcome } = operations;
  const { moves, amounts, initial } = stock;
  const added = new Amounts();
  moves.forEach((row, at) => {
    if ((amounts[at] ?? 0) > 0) added.add(start[row] ?? 0, amounts[at] ?? 0);
  });
  let sold = 0;
  let isOversold = false;
  for (const at of inOrderOfEnd(operations, moves)) {
    const row = moves[at] ?? 0;
    const amount = amounts[at] ?? 0;
    if (outcome[row] !== okOutcome) break;
    if (amount >= 0) continue;
    sold -= amount;
    const available = initial + added.before(end[row] ?? 0);
    if (sold <= available || isOversold) continue;
    isOversold = true;
    findings.add(
      'oversold',
      [row],
      (sale) =>
        `when ${sale} was acknowledged, ${counted(sold, 'unit')}${of(stock)} had been sold, but at most ${available} had been stocked`,
    );
  }
  const below = stock.seen.findIndex((units) => units < Math.min(0, initial));
  if (below !== -1)
    findings.add(
      'negative-stock',
      [stock.reads[below] ?? 0],
      (read) => `${read} returned ${stock.seen[below] ?? 0}, a negative stock${of(stock)}`,
    );
  return sold;
}

/** ` of product 7`; nothing where keys name the products. */
function of({ shelf }: Stock): string {
  return shelf === '' ? '' : ` of product ${described(JSON.parse(shelf) as Json)}`;
}
