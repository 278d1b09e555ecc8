/**
 * The evidence that the system still accepts writes at the end. A store that only serves reads from some point on violates no
 * guarantee. If no write succeeded after the last fault, or the last ones all failed, the run retries for a while and records
 * the result (run/recoveryWrite.ts).
 */
import { nsPerMs } from '../../contract/event.ts';
import type { FaultEvent } from '../../contract/faultEvent.ts';
import { message, withCoded } from '../../contract/messages/index.ts';
import type { Gap } from '../../contract/results.ts';
import type { History } from '../../history/columns/history.ts';
import { okOutcome } from '../../history/columns/operations.ts';
import { causeOf, oneLine, quoted, type Cause } from './errors.ts';
import { injectedFaults } from './faults.ts';
import { healOf } from './nemesisEvents.ts';
import { showsData } from './successes.ts';

/** A history without a retry may have ended during an election. It lacks a write only if writes kept failing for this long. */
const failingMinMs = 5000;

/** O(operations). */
export function writeGap(
  history: History,
  events: readonly FaultEvent[],
  observers: readonly string[],
): Gap | undefined {
  if (events.some(({ kind }) => kind === 'recovery-waived')) return undefined;
  const faults = [...injectedFaults(events)];
  const lastStop = events.findLast(({ kind }) => kind === 'stop');
  const retried = events.findLast((event) => event.kind === 'recovery-write');
  if (retried?.hadStopped === true && !retried.ok) {
    const cause = failureIn(retried)!;
    return withCoded({
      code: 'no-write',
      text: message('writes-stopped', { cause: quoted(cause) }),
      ...cause,
    });
  }
  if (faults.length === 0 || lastStop === undefined) return undefined;
  const cause =
    retried === undefined
      ? lastingFailure(history, lastStop.index, healOf(events)?.index ?? Infinity, observers)
      : failureIn(retried);
  if (cause === undefined) return undefined;
  const text = message('no-write', { cause: quoted(cause) });
  return withCoded({ code: 'no-write', text, faults, ...cause });
}

function failureIn({ ok, node, error }: FaultEvent & { kind: 'recovery-write' }): Cause | undefined {
  if (ok) return undefined;
  return {
    ...(node !== undefined && { nodes: [node] }),
    ...(error !== undefined && { error: oneLine(error) }),
  };
}

/** Why the writes invoked between two events failed, if they all did, and for long enough. */
function lastingFailure(
  history: History,
  from: number,
  to: number,
  observers: readonly string[],
): Cause | undefined {
  const { operations, events } = history;
  const isWrite = Array.from(
    { length: events.fNames.size },
    (_, id) => !showsData(events.fNames.get(id), observers),
  );
  const writes: number[] = [];
  operations.start.forEach((index, row) => {
    if (index > from && index < to && isWrite[operations.f[row] ?? 0] === true) writes.push(row);
  });
  const last = writes.at(-1);
  if (last === undefined || writes.some((row) => operations.outcome[row] === okOutcome)) return undefined;
  const failingNs = (events.timeNs[operations.start[last] ?? 0] ?? 0) - (events.timeNs[from] ?? 0);
  return failingNs >= failingMinMs * nsPerMs ? causeOf(history, writes) : undefined;
}
