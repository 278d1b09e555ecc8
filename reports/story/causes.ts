/**
 * The likely causes of violations, each with the evidence that it needs and the vetoes that rule it out. There is a table
 * for each kind of witness, in which the first rule that applies wins. A wrong hint costs the reader more time than no
 * hint, so a rule needs a veto for every other mistake that leaves the same evidence. Where the evidence is only a
 * symptom, the cause is a suspicion until its mechanism is observed.
 *
 * Messages and states may be missing, cut short or unreadable, and that must never add a cause. So evidence and mechanisms
 * hold only for what the record shows, and a veto holds unless the record rules it out.
 */
import { holdsAcrossRoles } from './acrossRoles.ts';
import type { Cause } from './causeNames.ts';
import { allOf, anyOf, inHistory, type Case, type Sign } from './signs/case.ts';
import * as diverged from './signs/diverged.ts';
import * as grant from './signs/grant.ts';
import * as leader from './signs/leader.ts';
import * as missing from './signs/missing.ts';
import * as outcome from './signs/outcome.ts';
import * as run from './signs/run.ts';
import * as sale from './signs/sale.ts';
import * as settings from './signs/settings.ts';
import * as stale from './signs/stale.ts';
import * as value from './signs/value.ts';

interface Rule<Of> {
  readonly cause: Cause;
  /** All of these must hold. */
  readonly evidence: readonly Sign<Of>[];
  /** None of these may hold. */
  readonly vetoes?: readonly Sign<Of>[];
  /** The observation of what the cause names, unless the evidence includes it. Without it, no cause is stated. */
  readonly mechanism?: Sign<Of>;
}

export interface Suspicion {
  readonly cause: Cause;
  readonly isObserved: boolean;
}

/** Signs that the value may have been destroyed, and was not just late. */
const mayBeLost = [stale.followsCrash, stale.lostUnderSkew];

const unsyncedWrite = {
  cause: 'unsynced-write',
  evidence: [anyOf(missing.wasLostWithPower, inHistory(missing.wasLostWithPower))],
  mechanism: missing.isShown(missing.wasLostWithPower),
} as const;

const volatileState = {
  cause: 'volatile-state',
  evidence: [anyOf(missing.wasLostInRestart, inHistory(missing.wasLostInRestart))],
  mechanism: allOf(
    missing.isShown(missing.wasLostInRestart),
    missing.isGoneFromLog,
    missing.isAnsweredByCrashed,
  ),
} as const;

const staleRules: readonly Rule<stale.Stale>[] = [
  {
    cause: 'small-quorums',
    evidence: [settings.isCorrect, settings.hasSmallQuorums, stale.missedAcknowledgedWrite],
    vetoes: [stale.isFinal, settings.isSloppy],
  },
  // Without the stand-ins, these settings would rule out the violation.
  {
    cause: 'sloppy-quorums',
    evidence: [
      settings.isCorrect,
      settings.hasStandIns,
      anyOf(stale.wasAcknowledged, settings.option('readRepair', 'sync')),
    ],
    vetoes: [settings.hasSmallQuorums, settings.option('timestamps', 'wall'), settings.mayLoseData],
  },
  { cause: 'no-messages', evidence: [run.isSilent] },
  { cause: 'catching-up', evidence: [stale.isFinal, run.hasLeader, missing.readerIsCatchingUp] },
  { cause: 'reads-find-nothing', evidence: [run.readsNothing] },
  {
    cause: 'no-replication',
    evidence: [missing.readerShowsNoCopies],
    vetoes: [inHistory(missing.readerHadIt)],
    mechanism: missing.readerGotNoCopy,
  },
  {
    cause: 'small-quorums',
    evidence: [
      settings.hasSmallQuorums,
      stale.missedAcknowledgedWrite,
      anyOf(stale.writerWasIsolated, stale.readerWasIsolated, stale.isLate, stale.stayedAtWriter),
    ],
    vetoes: [stale.isFinal, settings.isSloppy, inHistory(missing.wasForgotten)],
  },
  {
    cause: 'minority-write',
    evidence: [run.isSingleCopy, stale.writerWasIsolated],
    vetoes: [inHistory(stale.readerForgotOwnValue)],
  },
  {
    cause: 'deposed-leader',
    evidence: [run.isSingleCopy, stale.readerWasIsolated, leader.readerLedMinority],
    vetoes: [inHistory(stale.readerForgotOwnValue)],
  },
  {
    cause: 'local-read',
    evidence: [run.isSingleCopy, stale.readerWasIsolated],
    vetoes: [inHistory(stale.readerForgotOwnValue)],
  },
  unsyncedWrite,
  volatileState,
  {
    cause: 'replaced-entry',
    evidence: [run.hasLeader, leader.acknowledgedAsFollower, stale.wasNeverRead],
    vetoes: [stale.followsCrash],
  },
  {
    cause: 'minority-write',
    evidence: [
      run.isSingleCopy,
      stale.hadTooFewCopies,
      anyOf(run.hasLeader, stale.consultedNoCopy, stale.isLate),
    ],
  },
  { cause: 'deposed-leader', evidence: [leader.readerWasReplaced], vetoes: [stale.isFinal] },
  { cause: 'no-total-order', evidence: [run.isQuorumStore, stale.isTie], vetoes: [stale.followsCrash] },
  {
    cause: 'wall-clock',
    evidence: [inHistory(stale.lostUnderSkew)],
    mechanism: anyOf(stale.winnerHadWallTime, allOf(stale.wasStored, settings.option('timestamps', 'wall'))),
    vetoes: [stale.followsCrash, run.hasLeader, run.losesWithoutFault],
  },
  {
    cause: 'lost-in-failover',
    evidence: [stale.isFinal, run.hasLeader, leader.failedAfterWrite],
    mechanism: anyOf(leader.writerWasReplaced, leader.successorLackedIt),
    vetoes: [stale.wasSeenElsewhere, stale.lostUnderSkew, leader.acknowledgedOnReturn],
  },
  {
    cause: 'no-tombstone',
    evidence: [stale.isFinal, stale.returnsOlderValue, stale.missesDelete],
    mechanism: stale.wasStored,
    vetoes: [run.hasLeader, run.isSingleCopy, ...mayBeLost],
  },
  {
    cause: 'older-wins',
    evidence: [stale.isFinal, stale.returnsOlderValue],
    mechanism: stale.wasStored,
    vetoes: [run.hasLeader, run.isSingleCopy, ...mayBeLost],
  },
  {
    cause: 'missing-dependency',
    evidence: [stale.isLate],
    mechanism: anyOf(stale.hasNoRival, stale.readerCaughtUp, stale.consultedNoCopy),
    vetoes: [stale.isFinal, stale.isRealTime, stale.mayNeverArrive, ...mayBeLost],
  },
  {
    cause: 'no-write-back',
    evidence: [stale.isRealTime, run.isQuorumStore],
    vetoes: [stale.wasAcknowledged, ...mayBeLost],
  },
  {
    cause: 'minority-write',
    evidence: [run.isSingleCopy, stale.stayedAtWriter, stale.writerWasCutOffFromRead],
    vetoes: [stale.lostUnderSkew],
  },
  {
    cause: 'lost-in-failover',
    evidence: [run.hasLeader, stale.wasAcknowledged, leader.successorLackedIt],
    vetoes: [stale.readerHadReturnedIt, leader.acknowledgedOnReturn],
  },
  {
    cause: 'lagging-read',
    evidence: [stale.isRealTime, stale.wasAcknowledged, stale.isLate],
    mechanism: anyOf(
      stale.consultedNoCopy,
      allOf(
        run.hasLeader,
        leader.rivalHadEnded,
        anyOf(stale.foundNothingYet, stale.readerCaughtUp, leader.readerFollowedOneLeader),
      ),
    ),
    vetoes: [stale.wasInterrupted, leader.mayBeSplit, ...mayBeLost],
  },
  {
    cause: 'minority-write',
    evidence: [run.isSingleCopy, stale.stayedAtWriter],
    vetoes: [stale.lostUnderSkew],
  },
  {
    cause: 'older-wins',
    evidence: [stale.returnsEarlierWrite, stale.consultedCopy, stale.wasStored],
    vetoes: [
      run.mayHaveLeader,
      stale.missesDelete,
      settings.hasSmallQuorums,
      settings.isSloppy,
      ...mayBeLost,
    ],
  },
];

const divergenceRules: readonly Rule<diverged.Diverged>[] = [
  { cause: 'no-messages', evidence: [run.isSilent] },
  { cause: 'catching-up', evidence: [run.hasLeader, missing.readerIsCatchingUp] },
  {
    cause: 'no-replication',
    evidence: [missing.readerShowsNoCopies],
    vetoes: [inHistory(missing.readerHadIt)],
    mechanism: missing.readerGotNoCopy,
  },
  {
    ...unsyncedWrite,
    evidence: [diverged.readerCrashedWithIt, ...unsyncedWrite.evidence],
    vetoes: [diverged.logsMayConflict, diverged.replicaWasDown],
  },
  {
    ...volatileState,
    evidence: [diverged.readerCrashedWithIt, ...volatileState.evidence],
    vetoes: [diverged.logsMayConflict, diverged.replicaWasDown],
  },
  {
    cause: 'no-retransmission',
    evidence: [diverged.wasMissedInFault],
    mechanism: diverged.isInNoMessage,
    vetoes: [inHistory(missing.readerHadIt), inHistory(diverged.wasResent), diverged.logsMayConflict],
  },
  {
    cause: 'no-total-order',
    evidence: [diverged.hasTwoWinners, diverged.bothSawBoth],
    vetoes: [diverged.followsCrash, diverged.replicaWasDown, diverged.logsMayConflict],
  },
  // A leader may skip a follower even without a fault, as when it stops sending once a quorum has replied.
  {
    cause: 'no-total-order',
    evidence: [diverged.hasTwoWinners],
    mechanism: diverged.bothWereSpelled,
    vetoes: [run.hasFaults, run.isQuorumStore, run.hasLeader, missing.readerShowsNoCopies],
  },
];

const sumRules: readonly Rule<value.Sum>[] = [
  { cause: 'no-messages', evidence: [run.isSilent] },
  { cause: 'applied-twice', evidence: [value.exceedsAllAttempts] },
  {
    cause: 'volatile-state',
    evidence: [value.isTooLow, value.isLocal, value.readerCrashed],
    mechanism: value.readerCrashedWithCount,
  },
  {
    cause: 'lost-update',
    evidence: [value.isTooLow, anyOf(value.isLocal, value.isFinal)],
    mechanism: value.wasOverwritten,
    vetoes: [run.followsFault],
  },
];

const garbageRules: readonly Rule<value.Garbage>[] = [
  { cause: 'keeps-siblings', evidence: [value.hasSiblings] },
  { cause: 'failed-write-applied', evidence: [value.wasRejected], vetoes: [value.isFromCas] },
  { cause: 'failed-cas-applied', evidence: [value.isFromCas] },
  { cause: 'type-changed', evidence: [value.hasLookalike], vetoes: [value.wasRejected] },
];

const outcomeRules: readonly Rule<outcome.Outcome>[] = [
  {
    cause: 'no-read-repair',
    evidence: [outcome.isUnrepaired, run.isQuorumStore, outcome.writerCouldNotResend, outcome.wasReadSince],
    mechanism: outcome.wasNeverResent,
  },
  {
    cause: 'no-retransmission',
    evidence: [outcome.isUnrepaired],
    vetoes: [outcome.writerCouldNotResend, outcome.wasUndisturbed],
    mechanism: outcome.wasNeverResent,
  },
  {
    cause: 'local-read',
    evidence: [outcome.wasNotRejected, outcome.isRead, outcome.overlapsFault],
    vetoes: [outcome.passedProxy],
  },
  {
    cause: 'minority-write',
    evidence: [outcome.wasNotRejected],
    vetoes: [outcome.isRead, outcome.hadMajority],
  },
  {
    cause: 'waits-for-all',
    evidence: [outcome.hasFailed, outcome.overlapsFault, run.isQuorumStore],
    vetoes: [outcome.showsCrash, outcome.wasCutOff, outcome.failsWithoutFault],
    mechanism: outcome.gaveUpOnPeer,
  },
];

const otherRules: readonly Rule<grant.Other>[] = [
  { cause: 'applied-twice', evidence: [grant.isAppliedTwice] },
  { cause: 'volatile-state', evidence: [grant.isRepeatedAfterRestart] },
  { cause: 'minority-write', evidence: [run.isSingleCopy, grant.wasMadeInIsolation], vetoes: [grant.isOfId] },
  { cause: 'check-then-act', evidence: [grant.isRace], vetoes: [run.followsFault, grant.needsNoRace] },
  {
    cause: 'local-stock',
    evidence: [settings.isCorrect, sale.overlookedOtherNodes],
    vetoes: [run.hasLeader, settings.dividesStock, settings.mayLoseData],
  },
  {
    cause: 'local-stock',
    evidence: [sale.overlookedOtherSide],
    vetoes: [run.hasLeader, settings.dividesStock, sale.followsCrash],
  },
  {
    cause: 'check-then-act',
    evidence: [sale.overlookedConcurrentSales],
    vetoes: [run.followsFault, sale.isNeverRejected, settings.dividesStock],
  },
];

/** These apply to a cause whichever rule found it. */
const finalVetoes: Readonly<Partial<Record<Cause, readonly Sign<Case>[]>>> = {
  'local-read': [settings.waitsForQuorums, settings.readsFromMinority, settings.hasStandIns],
  'minority-write': [settings.waitsForQuorums, settings.writesToMinority, settings.hasStandIns],
  'deposed-leader': [run.followsMembershipChange],
  'lost-in-failover': [run.followsMembershipChange],
  'lagging-read': [settings.waitsForQuorums, run.followsMembershipChange],
  'no-write-back': [settings.mayMissMajority],
  'unsynced-write': [run.hasOwnCrashes, missing.spansManyFaults],
  'volatile-state': [run.hasOwnCrashes, missing.spansManyFaults],
};

/** Every cause that fits the violation, the best first. */
export function suspicionsOf(violation: Case): readonly Suspicion[] {
  if (settings.hasSpecialQuorums(violation)) return [];
  return suggestedCauses(violation).filter(({ cause }) => !isVetoed(cause, violation));
}

function isVetoed(cause: Cause, violation: Case): boolean {
  return (
    finalVetoes[cause]?.some((holds) => holds(violation)) === true ||
    settings.contradictsDesign(cause, violation) ||
    (violation.context.hasRoles === true && !holdsAcrossRoles(cause, violation.loss))
  );
}

function suggestedCauses(violation: Case): readonly Suspicion[] {
  const { witness, loss } = violation;
  switch (witness.kind) {
    case 'stale':
      return loss === undefined ? [] : matches(staleRules, { ...violation, witness, loss });
    case 'diverged':
      // The rules are about the nodes that were read, which a proxy hides.
      return witness.away === undefined ? matches(divergenceRules, { ...violation, witness }) : [];
    case 'sum':
      return matches(sumRules, { ...violation, witness });
    case 'garbage':
      return matches(garbageRules, { ...violation, witness });
    case 'outcome':
      return matches(outcomeRules, { ...violation, witness });
    case 'other':
      return matches(otherRules, { ...violation, witness });
  }
}

function matches<Of>(rules: readonly Rule<Of>[], violation: Of): readonly Suspicion[] {
  const holds = (sign: Sign<Of>): boolean => sign(violation);
  return rules
    .filter(({ evidence, vetoes = [] }) => evidence.every(holds) && !vetoes.some(holds))
    .map(({ cause, mechanism }) => ({ cause, isObserved: mechanism?.(violation) ?? true }));
}
