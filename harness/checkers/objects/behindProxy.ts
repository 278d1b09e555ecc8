/**
 * Convergence as clients see it through a single proxy, which may send each read to another replica: the responses must stop
 * changing. The history says that its only node is a proxy, in an event before the final reads:
 *
 *   {"process": "nemesis", "f": "proxy", "value": {"node": "n4"}}
 *
 * A replica that the proxy never reads from is invisible, to this check as to any client.
 */
import type { NodeId } from '../../../nodes/kernel/ids.ts';
import type { NemesisEvent } from '../../contract/event.ts';
import { nemesisProcess } from '../../history/columns/events.ts';
import type { History } from '../../history/columns/history.ts';
import type { AnswerNames } from './answerNames.ts';

/** Two successive reads that differ, and how often the response changed after the grace period. */
export interface Alternating {
  readonly kind: 'alternating';
  readonly reads: readonly [number, number];
  readonly changes: number;
}

type Outcome =
  | { readonly kind: 'agreed' }
  | { readonly kind: 'undecided'; readonly reason: string }
  | Alternating;

const eventName = 'proxy';
/** Final reads are at most one sync interval apart, and replicas get five intervals to agree (workloads/settlingReads.ts). */
const graceReads = 5;
/** One change may be the last replica catching up. */
const changesMin = 2;

export function proxyEvent(node: NodeId): NemesisEvent {
  return { f: eventName, value: { node } };
}

/** O(events since the last heal). */
export function isBehindProxy(history: History): boolean {
  for (let index = history.lastNemesisEvent; index >= 0; index--) {
    if (history.events.process[index] !== nemesisProcess) continue;
    const { f } = history.op(index);
    if (f === eventName || f === 'heal') return f === eventName;
  }
  return false;
}

/** `reads` are the final reads of one key, in invocation order. Each update with an unknown outcome may explain one change. */
export function compareBehindProxy(
  { operations: { start, end } }: History,
  names: AnswerNames,
  reads: readonly number[],
  openUpdates: number,
): Outcome {
  // Concurrent reads may take effect in either order, so only reads in sequence can show a change.
  const sequence: number[] = [];
  for (const row of reads) if ((start[row] ?? 0) > (end[sequence.at(-1) ?? -1] ?? -1)) sequence.push(row);
  const changes = sequence.flatMap((row, at) => {
    const previous = sequence[at - 1] ?? row;
    return names.of(row) === names.of(previous) ? [] : [{ at, reads: [previous, row] as const }];
  });
  const last = changes.at(-1);
  if (sequence.length - (last?.at ?? 0) > graceReads) return { kind: 'agreed' };
  const late = changes.filter(({ at }) => at > graceReads).length;
  if (last !== undefined && late >= changesMin + openUpdates)
    return { kind: 'alternating', reads: last.reads, changes: late };
  return { kind: 'undecided', reason: 'too few final reads through the proxy returned the same value' };
}
