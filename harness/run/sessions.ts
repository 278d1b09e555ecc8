/** Client behavior for the guarantee being checked: session affinity, and how long final reads continue. */
import type { Claim, Sessions, ConvergenceTiming } from '../contract/claim.ts';
import type { Guarantee } from '../contract/guarantee.ts';
import { message, type Phrase } from '../contract/messages/index.ts';
import { applies } from '../contract/revisions.ts';
import { implies } from '../verdict/levels.ts';

/**
 * Clients follow the claim's session requirements if the claim covers the level being checked. For other levels they
 * move between nodes, which exposes stale reads.
 */
export function sessionsFor(
  claim: Pick<Claim, 'guarantees' | 'sessions'>,
  requested: Guarantee | null,
): Sessions {
  const isClaimed = requested === null || claim.guarantees.some((level) => implies(level, requested));
  return (isClaimed ? claim.sessions : undefined) ?? 'roaming';
}

/** In milliseconds. Stores that replicate in the background do so several times a second. */
const settlingDefault: ConvergenceTiming = { intervalMs: 500, deadlineMs: 10_000 };

/**
 * How often and for how long final reads repeat until all nodes agree. The claim normally sets this. Convergence can
 * also be requested for a system that does not claim it, and needs the same repeated reads.
 */
export function settlingFor(
  claim: Pick<Claim, 'converges'>,
  requested: Guarantee | null,
): ConvergenceTiming | undefined {
  return claim.converges ?? (requested === 'convergence' ? settlingDefault : undefined);
}

/** Whether the verdict depends on the final reads: replicas must converge, or acknowledged writes must survive. */
function checksFinalState(claim: Pick<Claim, 'guarantees'>, requested: Guarantee | null): boolean {
  const levels = requested === null ? claim.guarantees : [requested];
  const finalLevels = ['convergence', 'no-lost-writes', 'strong-snapshot-isolation'] as const;
  return levels.some((level) => finalLevels.some((final) => implies(level, final)));
}

/**
 * Whether a run leaves keys alone for its final reads, and whether it does so for writes that a failover may undo. A
 * run that forbids stale reads sees a rollback in its ordinary reads, and finds fewer stale reads if its keys change early.
 */
function sparingFor(
  claim: Pick<Claim, 'guarantees' | 'writeOrder'>,
  requested: Guarantee | null,
  revision: number | undefined,
): { readonly sparesKeys: boolean; readonly mayRollBack: boolean } {
  const levels = requested === null ? claim.guarantees : [requested];
  const forbidsLosses = levels.some((level) => implies(level, 'no-lost-writes'));
  const forbidsStaleReads = levels.some((level) => implies(level, 'regular'));
  const mayHideLoss = forbidsLosses && !forbidsStaleReads && claim.writeOrder !== 'merged';
  return {
    sparesKeys: checksFinalState(claim, requested),
    mayRollBack: mayHideLoss && applies('uncovered-rollbacks', revision),
  };
}

/** What the clients do by themselves unless a script drives the run. */
export function randomRunFor(
  claim: Pick<Claim, 'guarantees' | 'writeOrder'>,
  requested: Guarantee | null,
  revision: number | undefined,
): ReturnType<typeof sparingFor> & { readonly asksEveryNode: boolean } {
  return { ...sparingFor(claim, requested, revision), asksEveryNode: applies('every-node-asked', revision) };
}

/** Warns if the claim requires clients to stay on one node but they moved, so the run says nothing about it. */
export function roamingWarnings(
  claim: Pick<Claim, 'guarantees' | 'sessions'>,
  requested: Guarantee | null,
): readonly Phrase[] {
  const needsStickySessions = claim.sessions !== undefined && claim.sessions !== 'roaming';
  if (requested === null || !needsStickySessions || sessionsFor(claim, requested) !== 'roaming') return [];
  return [message('claim-not-checked', { guarantees: claim.guarantees.join(', ') })];
}
