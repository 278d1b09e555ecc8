/** Lost updates to a counter or inventory: the final value is not a sum of all acknowledged and some open updates. */
import { isPhrase } from '../../contract/messages/index.ts';
import type { History } from '../../history/columns/history.ts';
import { okOutcome } from '../../history/columns/operations.ts';
import type { Json } from '../../base/json.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { StockBounds } from './bounds.ts';
import type { Findings, KeysChecked } from './findings.ts';
import { lastPerNode, lastChangeBy, markedFinal } from './quiescence.ts';
import { Silence, silenceReason } from './silence.ts';
import { stocksOf, type Stock } from './stocks.ts';
import { subsetSums, type Range } from './subsetSums.ts';

/** Checks every stock against the last read at each node. O(n log n) in operations. */
export function findLostAmounts(
  history: History,
  spec: SequentialSpec,
  initial: Json | undefined,
  findings: Findings,
): KeysChecked {
  const stocks = stocksOf(history, spec, initial);
  if (isPhrase(stocks)) return stocks;
  const silence = new Silence(history, spec);
  let checked = 0;
  for (const stock of stocks) if (checkStock(history, stock, findings, silence)) checked++;
  return checked;
}

/** Returns whether there was a final read. */
function checkStock(history: History, stock: Stock, findings: Findings, silence: Silence): boolean {
  const { start, end } = history.operations;
  const lastChange = lastChangeBy(history, stock.moves);
  const seenAt = new Map(stock.reads.map((row, at) => [row, stock.seen[at] ?? 0]));
  const finalReads = stock.reads.filter((row) => (start[row] ?? 0) > lastChange);
  const last = [...lastPerNode(history, finalReads).values()];
  const [first] = last;
  if (first === undefined) return false;
  const bounds = new StockBounds(history, stock);
  const { least, most } = bounds.everywhere(start[first] ?? 0, end[first] ?? 0);
  const totals = totalsOf(history, stock) ?? [[least, most]];
  const isIn = (row: number, [low, high]: Range): boolean => {
    const seen = seenAt.get(row) ?? 0;
    return seen >= low && seen <= high;
  };
  const isWrong = (row: number): boolean => !totals.some((range) => isIn(row, range));
  const report = (row: number): void =>
    findings.add('lost-write', [row], (read) => {
      const range = least === most ? `${least}` : `between ${least} and ${most}`;
      const why = isIn(row, [least, most])
        ? 'no combination of the updates with unknown outcomes gives that total'
        : `the updates add up to ${range}${least === most ? '' : ', depending on which of those with unknown outcomes took effect'}`;
      return `after the last update, ${read} returned ${seenAt.get(row) ?? 0}, but ${why}`;
    });
  const marked = markedFinal(history, finalReads);
  if (marked.length > 0) marked.filter(isWrong).forEach(report);
  else if (last.every(isWrong)) {
    const silent = silence.about(first);
    const mayLag = (row: number): boolean => {
      const lagging = bounds.atAnyReplica(end[row] ?? 0);
      return isIn(row, [lagging.least, lagging.most]);
    };
    if (silent.length > 0 && last.some(mayLag)) findings.markUnknown(silenceReason(silent));
    else report(first);
  }
  return true;
}

/** The possible totals after all updates, or undefined if there are too many to list. */
function totalsOf({ operations }: History, { initial, moves, amounts }: Stock): readonly Range[] | undefined {
  const isAcknowledged = (at: number): boolean => operations.outcome[moves[at] ?? 0] === okOutcome;
  return subsetSums(
    amounts.reduce((sum, amount, at) => (isAcknowledged(at) ? sum + amount : sum), initial),
    amounts.filter((_, at) => !isAcknowledged(at)),
  );
}
