/** The evidence that a leader was replaced, or was away for so long that it never would be. */
import {
  holdLimitSeconds,
  untestedReasons,
  type FailoverReport,
  type UntestedReason,
} from '../../contract/failover.ts';
import type { FaultEvent, HoldOutcome } from '../../contract/faultEvent.ts';
import { message, withCoded, type Phrase } from '../../contract/messages/index.ts';
import type { Gap, Sighting } from '../../contract/results.ts';
import { isHeld } from '../../faults/heldFault.ts';
import type { RunFacts, RunScene } from './scene.ts';

/** The command that repeats one seed must be able to pass, whatever its profile. A held fault is due in full. */
export const failoverDueMin = 2;

export function failoverSightings({ run, events }: RunScene): readonly Sighting[] {
  const report = failoverReport(run, events);
  if (report === undefined) return [];
  if (report.untested === 'kept' && heldBypassedLinks(run, events))
    return missed(failoverDueMin, message('leader-not-cut-off'), ['partition']);
  if (report.untested === undefined || holdOutcomeIn(events) !== undefined) return [{ seen: 1, due: 1 }];
  if (report.untested !== 'too-short') return [];
  const held = run.config.schedule.filter(isHeld).map(({ fault }) => fault);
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
  return held?.fault === 'partition' && (observed?.linkMessages === 0 || observed?.bypass !== undefined);
}

/** Undefined for leaderless systems and directed tests, and for the runs of earlier releases. */
export function failoverReport(run: RunFacts, events: readonly FaultEvent[]): FailoverReport | undefined {
  const leaderChanges = run.observed?.leader?.changes;
  if (run.config.failover === undefined || leaderChanges === undefined) return undefined;
  return leaderChanges > 0 ? { leaderChanges } : { leaderChanges, untested: whyUntested(run, events) };
}

function whyUntested(
  { config, observed, interrupted }: RunFacts,
  events: readonly FaultEvent[],
): UntestedReason {
  const { failover = 'required' } = config;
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
  const leaderChanges = (one?.leaderChanges ?? 0) + other.leaderChanges;
  const untested = untestedReasons.find((reason) => reason === one?.untested || reason === other.untested);
  return leaderChanges > 0 || untested === undefined ? { leaderChanges } : { leaderChanges, untested };
}
