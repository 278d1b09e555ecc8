/**
 * The time that replicas took to converge: from the last nemesis event, when all faults are healed, until every node
 * has returned the final value. This is an upper bound, since convergence is only observed through reads.
 */
import type { History } from '../../history/columns/history.ts';
import { noEvent } from '../../history/columns/operations.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { ResponseNames } from './responseNames.ts';
import { lastPerNode, quiescenceOf } from './quiescence.ts';
import { nodeOf, rowsByKey } from './rows.ts';

/**
 * In nanoseconds. Null if no key was read at two nodes after its last update, if the nodes disagree at the end, or if
 * there were no faults. O(n log n) in operations.
 */
export function settledNs(history: History, spec: SequentialSpec): number | null {
  const healed = healedAt(history);
  if (healed === null) return null;
  const names = new ResponseNames(history, spec);
  let latest: number | null = null;
  for (const rows of rowsByKey(history, spec)) {
    const { finalReads } = quiescenceOf(history, rows, spec);
    const reads = finalReads.filter((row) => nodeOf(history, row) >= 0);
    const last = [...lastPerNode(history, reads).values()];
    if (last.length < 2) continue;
    const [agreed = 0] = last;
    if (last.some((row) => names.of(row) !== names.of(agreed))) return null;
    latest = Math.max(latest ?? 0, agreementOf(history, names, reads, agreed) - healed);
  }
  return latest === null ? null : Math.max(0, latest);
}

/** The earliest time by which every node has returned the agreed value and no later read returns another. */
function agreementOf(
  history: History,
  names: ResponseNames,
  reads: readonly number[],
  agreed: number,
): number {
  const { completion } = history.operations;
  const inOrder = [...reads].sort((a, b) => (completion[a] ?? 0) - (completion[b] ?? 0));
  const lastOther = inOrder.findLastIndex((row) => names.of(row) !== names.of(agreed));
  const firstOfNode = new Map<number, number>();
  for (const row of inOrder.slice(lastOther + 1))
    if (!firstOfNode.has(nodeOf(history, row))) firstOfNode.set(nodeOf(history, row), completion[row] ?? 0);
  return timeOf(history, Math.max(...firstOfNode.values()));
}

/** The time of the last nemesis event, or null if there was none. */
function healedAt(history: History): number | null {
  const last = history.lastNemesisEvent;
  return last === noEvent ? null : timeOf(history, last);
}

function timeOf({ events }: History, event: number): number {
  return events.timeNs[event] ?? 0;
}
