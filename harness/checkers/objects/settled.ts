/**
 * When the replicas had converged: by then, every node had returned the final value. This is an upper bound, since
 * convergence is only observed through reads.
 */
import type { History } from '../../history/columns/history.ts';
import { noEvent } from '../../history/columns/operations.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { ResponseNames } from './responseNames.ts';
import { lastPerNode, quiescenceOf } from './quiescence.ts';
import { nodeOf, rowsByKey } from './rows.ts';

/**
 * On the history's clock. Null if no key was read at two nodes after its last update, if the nodes disagree at the end, or
 * if nothing was healed. O(n log n) in operations.
 */
export function settledAtNs(history: History, spec: SequentialSpec): number | null {
  if (history.lastNemesisEvent === noEvent) return null;
  const names = new ResponseNames(history, spec);
  let latest: number | null = null;
  for (const rows of rowsByKey(history, spec)) {
    const { finalReads } = quiescenceOf(history, rows, spec);
    const reads = finalReads.filter((row) => nodeOf(history, row) >= 0);
    const last = [...lastPerNode(history, reads).values()];
    if (last.length < 2) continue;
    const [agreed = 0] = last;
    if (last.some((row) => names.of(row) !== names.of(agreed))) return null;
    latest = Math.max(latest ?? 0, agreementOf(history, names, reads, agreed));
  }
  return latest;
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

function timeOf({ events }: History, event: number): number {
  return events.timeNs[event] ?? 0;
}
