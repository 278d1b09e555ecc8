/**
 * Never oversold: at every instant, acknowledged sales must not exceed the initial stock plus all additions invoked
 * so far. This check is exact: if it holds, a valid order applies each addition at its invocation and each sale at
 * its acknowledgement. A read of a negative stock is also a violation.
 */
import { isPhrase, message } from '../../contract/messages/index.ts';
import type { History } from '../../history/columns/history.ts';
import { okOutcome } from '../../history/columns/operations.ts';
import type { Json } from '../../base/json.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import type { Checker } from '../checker.ts';
import { counted } from '../describe.ts';
import { storedData } from '../evidence.ts';
import { Amounts } from './amounts.ts';
import { describeBriefly } from './responses.ts';
import type { Findings } from './findings.ts';
import { objectChecker } from './objectChecker.ts';
import { inOrderOfEnd } from './rows.ts';
import { hasStocks, stocksOf, type Stock } from './stocks.ts';

export interface StockOptions {
  /** The stock before the first operation. */
  readonly initial?: Json;
}

/** Checks inventories, per product, and bounded counters. O(n log n) in operations. */
export function neverOversold(spec: SequentialSpec, options: StockOptions = {}): Checker {
  return objectChecker(
    { name: 'never-oversold', evidence: storedData, meaning: 'sales never exceed the stock' },
    (history, findings) => {
      if (!hasStocks(spec) || spec.name === 'counter') return message('no-sales', { name: spec.name });
      const stocks = stocksOf(history, spec, options.initial);
      if (isPhrase(stocks)) return stocks;
      const stats = { stocks: stocks.length, sold: 0 };
      for (const stock of stocks) stats.sold += checkStock(history, stock, findings);
      if (stocks.length === 0) findings.markUnknown(message('nothing-sold'));
      return { ...stats, oversold: findings.count('oversold'), negative: findings.count('negative-stock') };
    },
  );
}

/** Returns the amount sold. Reports only the first impossible sale, since later ones follow from it. */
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
        `when ${sale} was acknowledged, ${counted(sold, 'unit')}${productSuffix(stock)} had been sold, but at most ${available} had been stocked`,
    );
  }
  const below = stock.seen.findIndex((units) => units < Math.min(0, initial));
  if (below !== -1)
    findings.add(
      'negative-stock',
      [stock.reads[below] ?? 0],
      (read) => `${read} returned ${stock.seen[below] ?? 0}, a negative stock${productSuffix(stock)}`,
    );
  return sold;
}

/** ` of product 7`, or empty if the key identifies the product. */
function productSuffix({ product }: Stock): string {
  return product === '' ? '' : ` of product ${describeBriefly(JSON.parse(product) as Json)}`;
}
