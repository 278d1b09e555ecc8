/** Client behavior for the guarantee being checked: which keys and nodes they use, and how long final reads continue. */
import type { ClientPoolOptions } from '../client/clientPoolOptions.ts';
import type { Claim, ConvergenceTiming } from '../contract/claim.ts';
import type { Guarantee } from '../contract/guarantee.ts';
import { message, type Phrase } from '../contract/messages/index.ts';
import { implies } from '../verdict/levels.ts';
import { hasMovedAgainst } from '../verdict/sessions.ts';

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

/** What the clients do by themselves unless a script drives the run. `levels` are those that will be checked. */
export function randomRunFor(
  { writeOrder }: Claim,
  levels: readonly Guarantee[],
): Pick<ClientPoolOptions, 'sparesKeys' | 'mayRollBack' | 'asksEveryNode'> {
  const checks = (weaker: Guarantee): boolean => levels.some((level) => implies(level, weaker));
  // A run that forbids stale reads sees a rollback in its ordinary reads, and finds fewer stale reads if its keys change early.
  const mayHideLoss = checks('no-lost-writes') && !checks('regular') && writeOrder !== 'merged';
  return {
    // The verdict on these depends on the final reads.
    sparesKeys: checks('convergence') || checks('no-lost-writes') || checks('strong-snapshot-isolation'),
    mayRollBack: mayHideLoss,
    asksEveryNode: true,
  };
}

/** Warns if the claim requires clients to stay on one node but they moved, so the run says nothing about it. */
export function roamingWarnings(
  claim: Pick<Claim, 'guarantees' | 'sessions'>,
  requested: Guarantee | null,
): readonly Phrase[] {
  if (!hasMovedAgainst(claim, requested)) return [];
  return [message('claim-not-checked', { guarantees: claim.guarantees.join(', ') })];
}
