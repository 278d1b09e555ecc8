/**
 * Reports what each fault did in a run, using only the history. A run whose faults had no effect proves little. A
 * fault is effective if one of its entries changed the cluster, and a client invoked an operation while the entry was
 * active or was blocked throughout. Lost memory stays lost, so after a crash any later invocation counts too.
 */
import type { RunConfig } from '../contract/config.ts';
import { decodeFaultEvent, faultEventsIn, type FaultEvent } from '../contract/faultEvent.ts';
import type { Op } from '../contract/event.ts';
import { message, phrase, type Phrase } from '../contract/messages/index.ts';
import { storedPhrase } from '../contract/messages/stored.ts';
import type { FaultReport } from '../contract/results.ts';
import type { System } from '../contract/system.ts';
import { faultNamed } from './index.ts';
import type { Json, JsonObject } from '../base/json.ts';

interface Tally {
  injected: number;
  unavailable: number;
  leaderHit: number;
  leaderUnknown: number;
  effective: boolean;
  undoneBytes?: number;
  /** The fault has taken nodes down, and they lost their memory. */
  hasLasted: boolean;
  /** Total time with at least one active entry, excluding the current period. */
  activeNs: number;
  /** The active entries, and whether they changed the cluster. */
  readonly open: Map<number | undefined, boolean>;
  /** The start of the current active period. */
  sinceNs: number;
}

/** A report for each requested fault. O(events · faults). */
export function faultReports(
  history: readonly Op[],
  config: Pick<RunConfig, 'faults'>,
): Record<string, FaultReport> {
  const tallies = new Map(config.faults.map((fault) => [fault, emptyTally()]));
  let lastNs = 0;
  let inFlight = 0;
  for (const op of history) {
    lastNs = op.timeNs;
    if (op.process === 'nemesis') onNemesis(tallies, decodeFaultEvent(op), inFlight > 0);
    else if (op.type !== 'invoke') inFlight--;
    else {
      inFlight++;
      for (const tally of tallies.values()) onTraffic(tally);
    }
  }
  return Object.fromEntries(
    [...tallies].map(([fault, tally]) => {
      if (tally.open.size > 0) tally.activeNs += lastNs - tally.sinceNs;
      const { injected, unavailable, leaderHit, leaderUnknown, effective, activeNs, undoneBytes } = tally;
      const report = { injected, unavailable, activeMs: Math.round(activeNs / 1e6), leaderHit, effective };
      const writes = undoneBytes === undefined ? undefined : totalWrites(faultEventsIn(history));
      return [
        fault,
        {
          ...report,
          ...(leaderUnknown > 0 && { leaderUnknown }),
          ...(undoneBytes !== undefined && { undoneBytes }),
          ...(writes && { writes }),
        },
      ];
    }),
  );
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

/** `model` is undefined if a run folder does not hold it. */
export function leaderAimOf(
  { test, submission, failover }: Pick<RunConfig, 'test' | 'submission' | 'failover'>,
  model: Pick<System, 'leaderless'> | undefined,
): LeaderAim {
  // A proxy is there to hide the leader, so a directed test tries each node as a matter of course.
  if (test !== undefined) return submission?.manifest.proxy === undefined ? 'script' : 'none';
  const hasLeader = model === undefined ? failover !== undefined : model.leaderless !== true;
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

function emptyTally(): Tally {
  return {
    injected: 0,
    unavailable: 0,
    leaderHit: 0,
    leaderUnknown: 0,
    effective: false,
    hasLasted: false,
    activeNs: 0,
    open: new Map(),
    sinceNs: 0,
  };
}

function onNemesis(tallies: ReadonlyMap<string, Tally>, event: FaultEvent, hasPending: boolean): void {
  if (!('fault' in event)) return;
  const { fault, entry, timeNs } = event;
  const tally = tallies.get(fault);
  if (tally === undefined) return;
  if (event.kind === 'power-lost' && event.bytes !== undefined)
    tally.undoneBytes = (tally.undoneBytes ?? 0) + event.bytes;
  if (event.kind === 'power-lost' || event.kind === 'members-changed') {
    // The actions of these faults do not show by themselves that they changed the cluster.
    if (tally.open.has(entry)) tally.open.set(entry, true);
  } else if (attemptOf(event)?.failure !== undefined) {
    tally.unavailable++;
  } else if (event.kind === 'start') {
    tally.injected++;
    if (event.leaderHit) tally.leaderHit++;
    if (event.isLeaderUnknown) tally.leaderUnknown++;
    if (tally.open.size === 0) tally.sinceNs = timeNs;
    tally.open.set(entry, event.changed);
  } else {
    // A fault that blocks all clients sees no invocations while active, so a pending operation counts too.
    if (tally.open.get(entry) === true) {
      if (hasPending) tally.effective = true;
      if (losesMemory(fault)) tally.hasLasted = true;
    }
    if (tally.open.delete(entry) && tally.open.size === 0) tally.activeNs += timeNs - tally.sinceNs;
  }
}

export function losesMemory(fault: string): boolean {
  const kind = faultNamed(fault)?.kind;
  return kind === 'crashes' || kind === 'disks';
}

/** An operation was invoked, so active entries that changed the cluster count as effective. */
function onTraffic(tally: Tally): void {
  if (tally.hasLasted) tally.effective = true;
  if (tally.effective) return;
  for (const changed of tally.open.values()) if (changed) tally.effective = true;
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
