/** The evidence that a leader was replaced, or was away for so long that it never would be. */
import type { Absence } from '../../contract/absence.ts';
import {
  holdLimitSeconds,
  untestedReasons,
  type FailoverReport,
  type UntestedReason,
} from '../../contract/failover.ts';
import type { FaultEvent, HoldOutcome } from '../../contract/faultEvent.ts';
import { message, withCoded, type Phrase } from '../../contract/messages/index.ts';
import { ordinaryPace, paceOf, paceSecondsMax } from '../../contract/pace.ts';
import { isTakeoverUnstated } from '../../contract/replication.ts';
import type { Gap, Sighting } from '../../contract/results.ts';
import { holdsDisk, isHeld } from '../../faults/heldFault.ts';
import { bypassesLinks } from './links.ts';
import type { RunFacts, RunScene } from './scene.ts';

/** The command that repeats one seed must be able to pass, whatever its profile. A held fault is due in full. */
export const failoverDueMin = 2;

export function failoverSightings({ run, events }: RunScene): readonly Sighting[] {
  const report = failoverReport(run, events);
  if (report === undefined) return [];
  const wasHeld = holdOutcomeIn(events) !== undefined || absencesIn(events).length > 0;
  const isDue = run.config.failover === 'required' && report.isLeaderUnknown !== true;
  if (isDue && wasHeld && report.untested !== undefined && heldBypassedLinks(run, events))
    return missed(failoverDueMin, message('leader-not-cut-off'), ['partition']);
  if (report.untested === undefined || ['kept', 'kept-keys', 'one-writer'].includes(report.untested))
    return [{ seen: 1, due: 1 }];
  if (holdOutcomeIn(events) !== undefined) return [{ seen: 1, due: 1 }];
  if (report.untested !== 'too-short') return [];
  const held = [
    ...new Set(
      run.config.schedule.filter((entry) => isHeld(entry) && !holdsDisk(entry)).map(({ fault }) => fault),
    ),
  ];
  return held.length > 0
    ? missed(failoverDueMin, message('leader-not-removed'), held)
    : missed(1, message('faults-too-short', { seconds: holdLimitSeconds }));
}

function missed(due: number, text: Phrase, faults?: readonly string[]): readonly Sighting[] {
  const otherwise: Gap = withCoded({ code: 'no-situation', text, ...(faults && { faults }) });
  return [{ seen: 0, due, otherwise }];
}

/** Whether the held fault, which is the last to start, cut links that the nodes do not depend on. The leader was then never away. */
function heldBypassedLinks({ observed }: RunFacts, events: readonly FaultEvent[]): boolean {
  const held = events.findLast((event) => event.kind === 'start');
  return held?.fault === 'partition' && bypassesLinks(observed);
}

/** Undefined for leaderless systems and directed tests, and for a run that did not watch its leader. */
export function failoverReport(run: RunFacts, events: readonly FaultEvent[]): FailoverReport | undefined {
  const { changes: leaderChanges, isKnown } = run.observed?.leader ?? {};
  if (run.config.failover === undefined || leaderChanges === undefined) return undefined;
  const absences = heldBypassedLinks(run, events) ? [] : absencesIn(events);
  const servedWithinMs = servedWithoutEach(absences, run.config.nodes);
  // If the others served without each node, a leader was replaced, whatever the run saw of it.
  const isUnseen = leaderChanges === 0 && (isKnown !== true || servedWithinMs !== undefined);
  const report = {
    leaderChanges,
    ...(run.config.nodes === 1 && { isSingleNode: true as const }),
    ...(isUnseen && { isLeaderUnknown: true as const }),
    ...(servedWithinMs !== undefined && { servedWithinMs }),
  };
  if (leaderChanges > 0 || servedWithinMs !== undefined) return report;
  return { ...report, ...(whyNoTakeover(run, absences) ?? { untested: whyUntested(run, events) }) };
}

function absencesIn(events: readonly FaultEvent[]): readonly Absence[] {
  return events.filter((event) => event.kind === 'absence');
}

/** Undefined unless every node was away, and the others always served. */
function servedWithoutEach(absences: readonly Absence[], nodes: number): number | undefined {
  const timesMs = absences.flatMap(({ servedMs }) => servedMs ?? []);
  const isComplete = new Set(absences.map(({ node }) => node)).size >= nodes;
  return isComplete && timesMs.length === absences.length ? Math.max(...timesMs) : undefined;
}

/** Undefined if no absence was in vain, or if the system itself says that it had to be. */
function whyNoTakeover(
  { config }: RunFacts,
  absences: readonly Absence[],
): Pick<FailoverReport, 'untested' | 'awaySeconds'> | undefined {
  const vain = absences.filter(({ servedMs }) => servedMs === null);
  if (vain.length === 0 || (config.failover === 'fixed-leader' && !isTakeoverUnstated(config)))
    return undefined;
  if (vain.some(({ isUnasked }) => isUnasked)) return { untested: 'one-writer' };
  const awaySeconds = Math.round(Math.max(...vain.map(({ awayMs }) => awayMs)) / 1000);
  return { untested: vain.some(({ isShard }) => isShard) ? 'kept-keys' : 'kept', awaySeconds };
}

function whyUntested(
  { config, observed, interrupted }: RunFacts,
  events: readonly FaultEvent[],
): UntestedReason {
  const { failover = 'required' } = config;
  if (failover === 'fixed-leader' && isTakeoverUnstated(config)) return 'unstated';
  if (failover !== 'required') return failover;
  if (observed?.leader?.isKnown !== true) return 'no-leader';
  const outcome = holdOutcomeIn(events);
  if (outcome === 'kept') return 'kept';
  if (outcome === 'out-of-reach') return 'no-fault';
  return interrupted === true ? 'own-timing' : 'too-short';
}

function holdOutcomeIn(events: readonly FaultEvent[]): HoldOutcome | undefined {
  return events.find((event) => event.kind === 'failover')?.outcome;
}

/** The report of two seeds together. Commutative and associative. */
export function combinedFailover(one: FailoverReport | undefined, other: FailoverReport): FailoverReport {
  const both = one === undefined ? [other] : [one, other];
  const leaderChanges = (one?.leaderChanges ?? 0) + other.leaderChanges;
  const timesMs = both.flatMap(({ servedWithinMs }) => servedWithinMs ?? []);
  const report = {
    leaderChanges,
    ...(both.every(({ isSingleNode }) => isSingleNode) && { isSingleNode: true as const }),
    ...(leaderChanges === 0 &&
      both.some(({ isLeaderUnknown }) => isLeaderUnknown) && { isLeaderUnknown: true as const }),
    ...(timesMs.length > 0 && { servedWithinMs: Math.max(...timesMs) }),
  };
  if (both.some(({ untested }) => untested === undefined)) return report;
  const untested = untestedReasons.find((reason) => both.some((each) => each.untested === reason))!;
  const seconds = both.flatMap(({ awaySeconds }) => awaySeconds ?? []);
  return { ...report, untested, ...(seconds.length > 0 && { awaySeconds: Math.max(...seconds) }) };
}

/** What a program's manifest should state, now that the run has found it out. Its other faults would then last long enough. */
export function takeoverAdvice(
  run: Pick<RunFacts, 'config' | 'observed'>,
  events: readonly FaultEvent[],
): readonly Phrase[] {
  const { config } = run;
  if (config.submission === undefined) return [];
  const absences = absencesIn(events);
  const neededMs = Math.max(0, ...absences.map(({ servedMs }) => servedMs ?? 0));
  const allowedSeconds = Math.max(ordinaryPace.failoverSeconds, 2 * (paceOf(config)?.failoverSeconds ?? 0));
  const seconds = Math.min(paceSecondsMax, Math.ceil(neededMs / 1000));
  const isSlow = neededMs > 1000 * allowedSeconds;
  // Followers that accept writes at once may merely keep them to themselves.
  const wasReplaced =
    (run.observed?.leader?.changes ?? 0) > 0 ||
    (isSlow && servedWithoutEach(absences, config.nodes) !== undefined);
  const isUnclaimed = config.options['failover'] === 'none' && absences.length > 0 && wasReplaced;
  return [
    ...(isUnclaimed ? [message('takeover-unclaimed')] : []),
    ...(isSlow ? [message('takeover-slow', { seconds })] : []),
  ];
}
