/**
 * Combines checks into a verdict: whether a system keeps its claim, and whether it is linearizable, claimed or not.
 */
import type { Guarantee } from '../contract/guarantee.ts';
import type { BenchVerdict, Measured } from '../contract/bench.ts';
import type { SystemDescription } from '../contract/systemDescription.ts';
import type { Validity } from '../contract/verdict.ts';
import { faultNamed } from '../faults/index.ts';
import { faultsSurvived } from '../faults/survival.ts';
import { implies } from '../verdict/levels.ts';
import { message, withCoded } from '../contract/messages/index.ts';

export interface ClaimingSystem {
  readonly description: Pick<SystemDescription, 'claim'>;
}

/** The result of checking some histories against one level. */
export type LevelVerdict = Omit<BenchVerdict, 'linearizable'>;

/** `check` receives a level, or null for the system's claim. */
export function verdictBy(
  system: ClaimingSystem,
  check: (level: Guarantee | null) => LevelVerdict,
): BenchVerdict {
  const claim = check(null);
  return settledBy(system, claim) ?? combined(system, claim, check('linearizable'));
}

/** Undefined if linearizability needs a check of its own. */
export function settledBy(system: ClaimingSystem, claim: LevelVerdict): BenchVerdict | undefined {
  return claimsLinearizable(system) && claim.valid === true ? { ...claim, linearizable: true } : undefined;
}

export function combined(
  system: ClaimingSystem,
  claim: LevelVerdict,
  linearizable: LevelVerdict,
): BenchVerdict {
  return {
    ...(claim.valid === true ? linearizable : claim),
    valid: claim.valid,
    linearizable: ifClaimed(system, linearizable.valid),
    runs: claim.runs + linearizable.runs,
  };
}

export function claimsLinearizable({ description }: ClaimingSystem): boolean {
  return description.claim.guarantees.some((level) => implies(level, 'linearizable'));
}

/** Unless linearizability is claimed, runs without a violation give `unknown`, since they prove nothing. */
export function ifClaimed(system: ClaimingSystem, linearizable: Validity): Validity {
  return linearizable === true && !claimsLinearizable(system) ? 'unknown' : linearizable;
}

/**
 * A probe writes a key once and reads it after the acknowledgement, so a regular register must return that value. If
 * the claim is at least that strong, a single stale probe is a violation. Under any claim, it rules out
 * linearizability, even if no run with faults happened to show that.
 */
export function checkProbes(measured: Measured, claimed: readonly Guarantee[]): Measured {
  const stale = measured.staleness?.fresh.find(({ fresh }) => fresh < 1);
  if (stale === undefined) return measured;
  const { afterMs, reads, fresh } = stale;
  const why = message('bench-stale-probes', { stale: Math.round(reads * (1 - fresh)), reads, afterMs });
  const { valid, linearizable, runs } = measured.verdict;
  if (claimed.some((level) => implies(level, 'regular')))
    return { ...measured, verdict: withCoded({ valid: false, linearizable: false, runs, why }) };
  if (linearizable === false) return measured;
  // The reason why a claim is broken or in doubt matters more.
  const verdict = { ...measured.verdict, linearizable: false };
  return { ...measured, verdict: valid === true ? withCoded({ ...verdict, why }) : verdict };
}

/**
 * The fault without which runs say nothing about a system's guarantee: a partition, or for a single node a crash. Undefined if one
 * of its kind is among `effective`, or if the system does not claim to survive it.
 */
export function missingFault(
  description: SystemDescription,
  effective: readonly string[],
): string | undefined {
  const needed = description.roster.nodes.length > 1 ? 'partition' : 'kill';
  const isOfItsKind = (fault: string): boolean => faultNamed(fault)?.kind === faultNamed(needed)?.kind;
  return faultsSurvived(description).some(isOfItsKind) && !effective.some(isOfItsKind) ? needed : undefined;
}

export function notTested(fault: string, runs: number): LevelVerdict {
  return withCoded({ valid: 'unknown', runs, why: message('bench-fault-not-tested', { fault }) });
}

/**
 * A claim to keep acknowledged writes holds only if a count found none lost. A loss violates it if `faults`, those that the
 * system is tested with, include partitions.
 */
export function checkLostWrites(
  measured: Measured,
  claimed: readonly Guarantee[],
  faults: readonly string[],
): Measured {
  const { lostWrites, verdict } = measured;
  const isClaimed = claimed.some((level) => implies(level, 'no-lost-writes'));
  if (!isClaimed || lostWrites === undefined || lostWrites.lost === 0 || verdict.valid === false)
    return measured;
  const { lost, acknowledged } = lostWrites;
  if (lost === null && verdict.valid !== true) return measured;
  const why =
    lost === null ? message('bench-loss-not-tested') : message('bench-lost-writes', { lost, acknowledged });
  const valid = lost !== null && faults.includes('partition') ? false : 'unknown';
  const linearizable = lost === null && verdict.linearizable !== false ? 'unknown' : false;
  return { ...measured, verdict: withCoded({ valid, linearizable, runs: verdict.runs, why }) };
}
