/**
 * The evidence that the system served its clients while it was being tested. A system that hangs throughout the faults still
 * collects successes afterwards, in the final reads and in overtime (run/overtime.ts), so those do not count here.
 */
import { fieldsOf } from '../../base/json.ts';
import { nodeOf } from '../../checkers/objects/rows.ts';
import { nsPerMs, type Op } from '../../contract/event.ts';
import { listOf, message, withCoded } from '../../contract/messages/index.ts';
import { foundAnotherValue, hasStatus, returnedFalse } from '../../contract/operationError.ts';
import type { Gap, Ledger, Sighting } from '../../contract/results.ts';
import { roundEvents } from '../../contract/round.ts';
import { isLeaderless } from '../../contract/systemDescription.ts';
import type { History } from '../../history/columns/history.ts';
import { failOutcome, okOutcome } from '../../history/columns/operations.ts';
import { causeOf, quoted } from './errors.ts';
import { healOf, nemesisEventsOf } from './nemesisEvents.ts';
import type { RunScene } from './scene.ts';
import { showsData } from './successes.ts';

/** With fewer successes, or only one at each node, many failures show a lack of service. */
const successesMin = 3;
/** Few successes show a lack of service only beside this many failures for each, and as many more. */
const failuresPerSuccess = 5;
/** Each client waits out one timeout at a time, so fewer than this many collect fewer failures from a system that hangs. */
const usualClients = 6;
/** Below this many clients, the number of failures is lowered no further. It would then be reached by chance. */
const fewClients = 4;

/** The reads of a workload, or its writes. */
interface Requests {
  successes: number;
  /** The nodes that gave those successes. */
  readonly servers: Set<number>;
  /** The rows of the failures, until the system was seen at work. */
  readonly failures: number[];
}

/** One sighting for reads and one for writes. `seen` counts their successes, and is 0 if those were too few. O(operations). */
export function serviceSightings(scene: RunScene): readonly Sighting[] {
  const clients = Math.min(usualClients, Math.max(fewClients, scene.run.config.concurrency));
  const failuresMin = (failuresPerSuccess * clients) / usualClients;
  return Object.entries(requestsIn(scene)).map(([subject, requests]): Sighting => {
    const { successes } = requests;
    const mayBeExcused = successes > 0 && !isAtWork(requests);
    const failures = mayBeExcused ? withoutCutOff(requests.failures, scene) : requests.failures;
    const isUnserved = !isAtWork(requests) && failures.length >= failuresMin * (successes + 1);
    if (!isUnserved) return { subject, seen: successes, due: 0 };
    return { subject, seen: 0, due: 1, otherwise: gapOf(scene.history, requests) };
  });
}

/** Whether the system was asked for reads or for writes again and again, and served next to none. */
export function lacksService({ service = [] }: Ledger): boolean {
  return service.some(({ otherwise }) => otherwise !== undefined);
}

/** The number of successes that count as service. */
export function servedIn({ service = [] }: Ledger): number {
  return service.reduce((sum, { seen }) => sum + seen, 0);
}

/** A few successes are enough, however many requests the faults then cost, unless no node served twice. */
function isAtWork({ successes, servers }: Requests): boolean {
  return successes >= successesMin && successes > servers.size;
}

function requestsIn(scene: RunScene): Readonly<Record<'reads' | 'writes', Requests>> {
  const { operations, events } = scene.history;
  const reads: Requests = { successes: 0, servers: new Set(), failures: [] };
  const writes: Requests = { successes: 0, servers: new Set(), failures: [] };
  const byKind = Array.from({ length: events.fNames.size }, (_, id) =>
    showsData(events.fNames.get(id), scene.plan.observers) ? reads : writes,
  );
  const end = endOfTest(scene);
  for (let row = 0; row < end; row++) {
    const requests = byKind[operations.f[row]!]!;
    // Nothing can conflict with the first write.
    const mayConflict = requests === reads || writes.successes > 0;
    if (operations.outcome[row] === okOutcome) {
      requests.successes++;
      requests.servers.add(nodeOf(scene.history, row));
    } else if (!isAtWork(requests) && !isDeclined(scene, row, mayConflict)) requests.failures.push(row);
  }
  return { reads, writes };
}

/** The number of operations that started before the healing, and within the time limit or before the last fault ended. */
function endOfTest({ history, events, run }: RunScene): number {
  const { start, length } = history.operations;
  const { timeNs } = history.events;
  if (length === 0) return 0;
  const healedAt = healOf(events)?.index ?? Infinity;
  const lastStopAt = events.findLast(({ kind }) => kind === 'stop')?.index ?? -1;
  const limitNs = timeNs[start[0]!]! + run.config.timeLimitSeconds * 1000 * nsPerMs;
  return start.findLastIndex((at) => at < healedAt && (at < lastStopAt || timeNs[at]! < limitNs)) + 1;
}

/**
 * Rounds ask a leader that they have left out, or are about to, because a wrong one would answer. A correct one cannot, so those
 * failures show no lack of service. O(events + failures × rounds).
 */
function withoutCutOff(failures: readonly number[], { history, run }: RunScene): readonly number[] {
  if (isLeaderless(run.description)) return failures;
  const rounds = nemesisEventsOf(history).filter(({ f }) => f === roundEvents.start);
  const { start, end } = history.operations;
  return failures.filter((row) => {
    const { index, node } = history.op(start[row]!);
    const current = rounds.findLast((round) => round.index < index);
    const next = rounds.find((round) => round.index > index && round.index < end[row]!);
    return ![current, next].some((round) => round !== undefined && cutsOff(round, node));
  });
}

function cutsOff(round: Op, node: string | undefined): boolean {
  const { absent, restarted } = fieldsOf(round.value);
  return node !== undefined && (restarted === node || (Array.isArray(absent) && absent.includes(node)));
}

/** Whether an operation failed on its merits, as a request for a lock that is taken does. */
function isDeclined({ history, run }: RunScene, row: number, mayConflict: boolean): boolean {
  if (history.operations.outcome[row] !== failOutcome) return false;
  const completion = history.op(history.operations.completion[row]!);
  const { f, error } = completion;
  if (run.observed?.rejectedKinds?.includes(f) === true) return true;
  if (error === undefined || error === returnedFalse(f)) return true;
  return (mayConflict && hasStatus(error, 404, 409, 412)) || foundAnotherValue(completion);
}

function gapOf(history: History, { successes, failures }: Requests): Gap {
  const ids = new Set(failures.map((row) => history.operations.f[row]!));
  const operations = [...ids].map((id) => history.events.fNames.get(id));
  const cause = causeOf(history, failures);
  const text = message('hardly-served', {
    kinds: listOf(operations, 'or'),
    successes,
    attempts: successes + failures.length,
    cause: quoted(cause),
  });
  return withCoded({ code: 'no-success', text, operations, ...cause });
}
