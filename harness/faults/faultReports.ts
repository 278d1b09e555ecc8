/**
 * Reports what each fault did in a run, using only the history. A run whose faults had no effect proves little. A
 * fault is effective if one of its entries changed the cluster, and a client invoked an operation while the entry was
 * active or was blocked throughout. Lost memory stays lost, so after a crash any later invocation counts too.
 */
import type { RunConfig } from '../contract/config.ts';
import { decodeFaultEvent, faultEventsIn, type FaultEvent } from '../contract/faultEvent.ts';
import { nsPerMs, type Op } from '../contract/event.ts';
import { message, phrase, type Phrase } from '../contract/messages/index.ts';
import { storedPhrase } from '../contract/messages/stored.ts';
import type { FaultReport } from '../contract/results.ts';
import type { SystemDescription } from '../contract/systemDescription.ts';
import { coveredNs, faultIntervals, losesMemory, type FaultInterval } from './intervals.ts';
import type { Json, JsonObject } from '../base/json.ts';

/** A report for each requested fault. O(events · faults). */
export function faultReports(
  history: readonly Op[],
  config: Pick<RunConfig, 'faults'>,
): Record<string, FaultReport> {
  if (config.faults.length === 0) return {};
  const events = faultEventsIn(history);
  const intervals = faultIntervals(history, history.at(-1)?.timeNs ?? 0);
  const metClients = clientsMetIn(history);
  return Object.fromEntries(
    config.faults.map((fault) => {
      const own = intervals.filter((interval) => interval.fault === fault);
      const starts = own.map(({ start }) => decodeFaultEvent(start)).filter((one) => one.kind === 'start');
      const leaderUnknown = starts.filter(({ isLeaderUnknown }) => isLeaderUnknown).length;
      const report: FaultReport = {
        injected: own.length,
        unavailable: events.filter((event) => attemptOf(event)?.fault === fault).length - starts.length,
        activeMs: Math.round(coveredNs(own) / nsPerMs),
        leaderHit: starts.filter(({ leaderHit }) => leaderHit).length,
        effective: own.some((interval) => interval.hasChanged && metClients(interval)),
        ...(leaderUnknown > 0 && { leaderUnknown }),
        ...undoneBy(fault, events),
      };
      return [fault, report];
    }),
  );
}

function clientsMetIn(history: readonly Op[]): (interval: FaultInterval) => boolean {
  // For each nemesis event, the number of operations that had been invoked by then, and that had ended.
  const before = new Map<Op, { readonly invoked: number; readonly ended: number }>();
  let [invoked, ended] = [0, 0];
  for (const op of history) {
    if (op.process === 'nemesis') before.set(op, { invoked, ended });
    else if (op.type === 'invoke') invoked++;
    else ended++;
  }
  return ({ fault, start, stop }) => {
    const atStop = stop && before.get(stop);
    // A fault that blocks all clients sees no invocations while active, so a pending operation counts too.
    if (atStop !== undefined && atStop.invoked > atStop.ended) return true;
    const invokedByEnd = atStop === undefined || losesMemory(fault) ? invoked : atStop.invoked;
    return invokedByEnd > before.get(start)!.invoked;
  };
}

/** Empty unless the runtime counted what the fault's power losses undid. */
function undoneBy(fault: string, events: readonly FaultEvent[]): Pick<FaultReport, 'undoneBytes' | 'writes'> {
  const counts = events.flatMap((event) =>
    event.kind === 'power-lost' && event.fault === fault ? (event.bytes ?? []) : [],
  );
  if (counts.length === 0) return {};
  const writes = totalWrites(events);
  return { undoneBytes: counts.reduce((sum, bytes) => sum + bytes, 0), ...(writes && { writes }) };
}

/** The sum of each node's last counts. Undefined if the history has none. */
function totalWrites(events: readonly FaultEvent[]): FaultReport['writes'] {
  const counts = events.filter((event) => event.kind === 'disk-writes');
  if (counts.length === 0) return undefined;
  const total = { watched: 0, synced: 0, unfollowed: 0 };
  for (const last of new Map(counts.map((count) => [count.node, count])).values()) {
    total.watched += last.watched;
    total.synced += last.synced;
    total.unfollowed += last.unfollowed;
  }
  return total;
}

/**
 * How faults are meant to hit the leader: by `chance`, or by a `script`, which need not be about the leader. With `none`, there is
 * nothing to warn about.
 */
export type LeaderAim = 'chance' | 'script' | 'none';

export function leaderAimOf(
  { test, submission, failover }: Pick<RunConfig, 'test' | 'submission' | 'failover'>,
  { leadership }: Pick<SystemDescription, 'leadership'>,
): LeaderAim {
  // A proxy is there to hide the leader, so a directed test tries each node as a matter of course.
  if (test !== undefined) return submission?.manifest.proxy === undefined ? 'script' : 'none';
  const hasLeader = leadership.basis === 'unknown' ? failover !== undefined : leadership.value !== 'none';
  return hasLeader ? 'chance' : 'none';
}

/** Warnings about requested faults that had no effect, a leader that was never hit, and nodes that exited. */
export function faultWarnings(
  history: readonly Op[],
  reports: Readonly<Record<string, FaultReport>>,
  aim: LeaderAim = 'chance',
): Phrase[] {
  const events = faultEventsIn(history);
  const warnings: Phrase[] = Object.entries(reports)
    .filter(([, { effective }]) => !effective)
    .map(([fault, { injected, unavailable }]) =>
      injected > 0
        ? message('fault-ineffective', { fault, times: times(injected) })
        : message('fault-never-injected', {
            fault,
            detail: unavailable > 0 ? phrase`: ${storedPhrase(whyUnavailable(events, fault))}` : '',
          }),
    );
  const injected = Object.values(reports).some((report) => report.injected > 0);
  const unknown = unknownLeaderWarnings(events, aim);
  if (unknown.length > 0) warnings.push(...unknown);
  else if (injected && aim === 'chance' && !mayHaveHitLeader(reports, events))
    warnings.push(message('leader-never-hit'));
  for (const event of events) {
    if (event.kind === 'members-given-up') warnings.push(message('members-not-restored'));
    if (event.kind === 'node-exited') warnings.push(exitWarning(event.node, event.why));
    if (event.kind === 'no-answer')
      warnings.push(message('silent-after-heal', { nodes: event.nodes.join(', ') }));
    warnings.push(...hiddenReplicaWarnings(event), ...event.problems.map(problemWarning));
  }
  return warnings;
}

/** A run that takes each node away hits the leader, whether it knows that or not. */
function mayHaveHitLeader(
  reports: Readonly<Record<string, FaultReport>>,
  events: readonly FaultEvent[],
): boolean {
  return (
    Object.values(reports).some(({ leaderHit }) => leaderHit > 0) ||
    events.some(({ kind }) => kind === 'absence')
  );
}

/** Empty if the leader was known whenever a fault started, or is known to have been hit. */
export function unknownLeaderWarnings(events: readonly FaultEvent[], aim: LeaderAim): readonly Phrase[] {
  if (aim === 'none') return [];
  if (events.some(({ kind }) => kind === 'each-node-tried')) return [message('each-node-tried')];
  if (aim === 'script' || events.some(({ kind }) => kind === 'absence')) return [];
  const starts = events.filter((event) => event.kind === 'start');
  if (starts.some(({ leaderHit }) => leaderHit) || !starts.some(({ isLeaderUnknown }) => isLeaderUnknown))
    return [];
  return [message('leader-unknown')];
}

export function hiddenReplicaWarnings(event: FaultEvent): readonly Phrase[] {
  if (event.kind !== 'replicas' || event.hidden.length === 0) return [];
  const { compared, hidden } = event;
  return [
    compared.length === 0
      ? message('replicas-hidden')
      : message('some-replicas-hidden', { hidden: hidden.join(', ') }),
  ];
}

/** Why the first entry of a fault was not injected. */
function whyUnavailable(events: readonly FaultEvent[], fault: string): string {
  return events.map(attemptOf).find((attempt) => attempt?.fault === fault)?.failure ?? noTargets;
}

const noTargets = message('no-targets').text;

/** The fault injection attempt that an event records. It failed if it had no target or all its actions failed. */
export function attemptOf(
  event: FaultEvent,
): { readonly fault: string; readonly failure?: string } | undefined {
  if (event.kind === 'unavailable') return { fault: event.fault, failure: event.why ?? noTargets };
  if (event.kind !== 'start') return undefined;
  const { fault, changed, problems } = event;
  if (changed || problems.length === 0) return { fault };
  return { fault, failure: problems[0]!.replace(`${fault}: `, '') };
}

/** The warning for a node that exited without being killed. */
export function exitWarning(node: string, why: string): Phrase {
  return message('node-exited', { node, why: storedPhrase(why) });
}

/** The warning for a fault action that failed. A failed start is the program's failure, not the fault's. */
export function problemWarning(problem: string): Phrase {
  if (problem.startsWith('start: '))
    return message('restart-failed', { problem: storedPhrase(problem.slice('start: '.length)) });
  return message('fault-failed', { problem: storedPhrase(problem) });
}

function times(count: number): Phrase {
  return count === 1 ? message('once') : message('times', { count });
}

/** A short description of a fault: `partition isolate-leader n3 (hold)`, `kill minority n1 n4`. */
export function describeFault(fault: string, resolved: { readonly [name: string]: Json }): string {
  const { mode } = resolved;
  return [fault, ...aimInWords(resolved), ...(typeof mode === 'string' ? [`(${mode})`] : [])].join(' ');
}

/** What a fault hit: `minority n1 n4`, only the nodes if its entry listed them, or `n1 → n3` for the links between two ends. */
export function aimInWords(resolved: JsonObject): readonly string[] {
  const { shape, target, nodes, to, direction } = resolved;
  const listed = (names: Json | undefined): readonly Json[] =>
    Array.isArray(names) ? (names as readonly Json[]) : [];
  const words = isBetweenEnds(resolved)
    ? [...listed(nodes), direction === 'both' ? '↔' : '→', ...listed(to)]
    : [typeof shape === 'string' ? shape : target, ...listed(nodes)];
  return words.filter((word) => typeof word === 'string').filter((word) => word !== 'named');
}

/** Whether a fault hit only the links from its `nodes` to those in `to`, and perhaps back. */
export function isBetweenEnds({ target, to, direction }: JsonObject): boolean {
  return direction !== undefined || (target === 'named' && to !== undefined);
}
