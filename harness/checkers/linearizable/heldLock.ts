/** Explains an acquisition that succeeded while the lock was held: who held it, and why it was not released. */
import { okOutcome } from '../../history/columns/operations.ts';
import { describeValue, sameValue } from '../../specs/describe.ts';
import { lock } from '../../specs/lock.ts';
import { ownerIn, ownerLock, reentrantLock } from '../../specs/ownerLock.ts';
import { processName, reference } from '../describe.ts';
import { failedRelease } from '../failedRelease.ts';
import { inconsistent } from './automaton.ts';
import type { Reason, Violation } from './reason.ts';

const heldLocks: readonly string[] = [lock.name, ownerLock.name, reentrantLock.name];

/** Undefined unless the longest valid order ends with a definite holder, whom no release can remove. */
export function reasonByHolder(violation: Violation): Reason | undefined {
  const { history, problem, automaton, furthest } = violation;
  if (!heldLocks.includes(automaton.spec.name)) return undefined;
  const place = lastChange(violation);
  if (place === undefined) return undefined;
  const [row, blockedRow] = [problem.row[place] as number, problem.row[furthest.blocked] as number];
  const [held, blocked] = [history.operation(row), history.operation(blockedRow)];
  const [owner = null, newOwner = null] = [held, blocked].map(({ completion }) =>
    ownerIn(completion?.value ?? null),
  );
  const end = problem.end[furthest.blocked] as number;
  const isDefinite = history.operations.outcome[row] === okOutcome && (problem.end[place] as number) < end;
  const areAcquired = [held, blocked].every(
    ({ invocation, completion }) => invocation.f === 'acquire' && completion?.value !== false,
  );
  const isReentry = automaton.spec.name === reentrantLock.name && sameValue(owner, newOwner);
  if (!isDefinite || !areAcquired || isReentry || mayBeReleased(violation)) return undefined;

  const release = failedRelease(history, row, end);
  // An owner that the response did not name is the process itself.
  const ownName = owner === held.invocation.process ? null : owner;
  const named = automaton.spec.name === lock.name ? held.invocation.value : ownName;
  const acquired = `it had acquired it${named === null ? '' : ` as ${describeValue(named)}`} (${reference(held)})`;
  const kept =
    release === undefined
      ? 'had not released it'
      : `its release (${reference(history.operation(release))}) failed`;
  return {
    sentence: `process ${processName(held.invocation)} still held the lock: ${acquired}, and ${kept}`,
    rows: release === undefined ? [row] : [row, release],
    // Two acquisitions without a release are a violation in themselves.
    isComplete: true,
  };
}

/** The position in the problem of the last operation of the order that changed the state. */
function lastChange({ automaton, furthest: { order } }: Violation): number | undefined {
  for (let at = order.length - 1; at >= 0; at--)
    if (order.state[at] !== (order.state[at - 1] ?? automaton.initial)) return order.place[at];
  return undefined;
}

/** Whether a release that is not in the order could still take effect before the blocked operation completes. */
function mayBeReleased({ problem, automaton, furthest: { order, blocked } }: Violation): boolean {
  const state = order.state[order.length - 1] as number;
  const placed = new Set(order.place.subarray(0, order.length));
  return problem.code.some(
    (code, place) =>
      (problem.start[place] as number) < (problem.end[blocked] as number) &&
      !placed.has(place) &&
      automaton.operation(code).input.f === 'release' &&
      ![inconsistent, state].includes(automaton.step(state, code)),
  );
}
