/** How clients go about while a claim, or another level, is judged: what they keep to, and how long nodes are read at the end. */
import type { Claim, Guarantee, Sessions, Settling } from '../../nodes/kernel/model.ts';
import { implies } from '../verdict/levels.ts';

/**
 * How clients go about while this is judged. They keep to what a claim asks of them while that claim is judged; judged
 * against more than is claimed, they roam: that is how stale reads are found.
 */
export function sessionsFor(
  claim: Pick<Claim, 'guarantees' | 'sessions'> | undefined,
  asked: Guarantee | null,
): Sessions {
  const isClaimed = asked === null || claim?.guarantees.some((level) => implies(level, asked));
  return (isClaimed ? claim?.sessions : undefined) ?? 'roaming';
}

/** Milliseconds. Stores that exchange what they have do so several times a second. */
const settlingDefault: Settling = { intervalMs: 500, deadlineMs: 10_000 };

/**
 * How nodes are read at the end, until all answer the same: as the claim has it. Whether replicas agree that nobody claims
 * to agree can be asked, too, and is seen only if they are read as often.
 */
export function settlingFor(
  claim: Pick<Claim, 'converges'> | undefined,
  asked: Guarantee | null,
): Settling | undefined {
  return claim?.converges ?? (asked === 'convergence' ? settlingDefault : undefined);
}

/** What a claim for processes that stay says nothing about: a run in which they do not. */
export function roamingWarnings(
  claim: Pick<Claim, 'guarantees' | 'sessions'>,
  asked: Guarantee | null,
): readonly string[] {
  const staysIfClaimed = claim.sessions !== undefined && claim.sessions !== 'roaming';
  if (asked === null || !staysIfClaimed || sessionsFor(claim, asked) !== 'roaming') return [];
  return [
    `clients moved between nodes; the claim (${claim.guarantees.join(', ')}) applies only to clients that stay on one node, so it was not checked`,
  ];
}
