/**
 * Where a client sent an operation. The history has only the first node with the time of the invocation, and the last
 * node with the time of the completion. The message log of a real run has every attempt.
 */
import { fieldsOf } from '../../harness/base/json.ts';
import type { TimedOperation } from '../data/view.ts';
import { observationOf } from '../story/observations.ts';
import type { FindMessages } from './transit.ts';

export interface Attempt {
  readonly node: string;
  readonly sentNs: number;
  readonly isLost: boolean;
}

/** The attempts that are known, in order. Empty if the history names no node. */
export function attemptsOf(timed: TimedOperation, find: FindMessages): readonly Attempt[] {
  const node = timed.operation.invocation.node ?? observationOf(timed).node;
  if (node === undefined) return [];
  const first = { node, sentNs: timed.startNs, isLost: false };
  const logged = loggedAttempts(timed, find);
  const [earliest, ...later] = logged;
  return earliest?.node === node ? [{ ...first, isLost: earliest.isLost }, ...later] : [first, ...logged];
}

function loggedAttempts(
  { operation, startNs, endNs }: TimedOperation,
  find: FindMessages,
): readonly Attempt[] {
  const client = `c${operation.invocation.process}`;
  const requests = find(startNs, endNs, (line) => line.includes(`"from":"${client}"`))
    // Maelstrom's clients are not numbered by process.
    .filter(({ from, message }) => from === client && fieldsOf(message)['dest'] === undefined)
    .toSorted((a, b) => a.sentNs - b.sentNs);
  // The client may also send a late duplicate of an earlier operation.
  const own = JSON.stringify(requests.find(({ to }) => to === operation.invocation.node)?.message);
  return requests
    .filter(({ message }) => JSON.stringify(message) === own)
    .map(({ to, sentNs, fate }) => ({ node: to, sentNs, isLost: fate !== 'arrived' }));
}

/** A time by which the request was at the node that completed it. */
export function acceptedByNs(timed: TimedOperation, find: FindMessages): number {
  const last = attemptsOf(timed, find).at(-1);
  return last !== undefined && last.node === observationOf(timed).node ? last.sentNs : timed.endNs;
}
