/** Amounts that a counter or an inventory lost: in the end it shows less, or more, than what was acknowledged leaves. */
import type { History } from '../../history/columns/history.ts';
import type { Json } from '../../../nodes/kernel/wire.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { type Bounds, StockBounds } from './bounds.ts';
import type { Findings, Judged } from './findings.ts';
import { lastPerNode, lastChangeBy } from './quiescence.ts';
import { Silence, silenceReason } from './silence.ts';
import { stocksOf, type Stock } from './stocks.ts';

/** Judges every stock by the last reads of all nodes. O(n log n) in operations. */
export function findLostAmounts(
  history: History,
  spec: SequentialSpec,
  initial: Json | undefined,
  findings: Findings,
): Judged {
  const stocks = stocksOf(history, spec, initial);
  if (typeof stocks === 'string') return stocks;
  const silence = new Silence(history, spec);
  let judged = 0;
  for (const stock of stocks) if (judgeStock(history, stock, findings, silence)) judged++;
  return judged;
}

/** Whether there was a final read. */
function judgeStock(history: History, stock: Stock, findings: Findings, silence: Silence): boolean {
  const { start, end } = history.operations;
  const lastChange = lastChangeBy(history, stock.moves);
  const seenAt = new Map(stock.reads.map((row, at) => [row, stock.seen[at] ?? 0]));
  const finalReads = stock.reads.filter((row) => (start[row] ?? 0) > lastChange);
  const last = [...lastPerNode(history, finalReads).values()];
  if (last.length === 0) return false;
  const bounds = new StockBounds(history, stock);
  const isOutside = (row: number, { least, most }: Bounds): boolean => {
    const seen = seenAt.get(row) ?? 0;
    return seen < least || seen > most;
  };
  if (!last.every((row) => isOutside(row, bounds.everywhere(start[row] ?? 0, end[row] ?? 0)))) return true;
  const row = last[0] ?? 0;
  const silent = silence.about(row);
  if (silent.length > 0 && !last.every((other) => isOutside(other, bounds.ofSome(end[other] ?? 0)))) {
    findings.leaveOpen(silenceReason(silent));
    return true;
  }
  const { least, most } = bounds.everywhere(start[row] ?? 0, end[row] ?? 0);
  const range = least === most ? `${least}` : `between ${least} and ${most}`;
  findings.add(
    'lost-write',
    [row],
    (read) =>
      `after the last update, ${read} returned ${seenAt.get(row) ?? 0}, ` +
      `but the updates add up to ${range}${least === most ? '' : ', depending on those with unknown outcomes'}`,
  );
  return true;
}
