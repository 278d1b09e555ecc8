/** Whether clients stay on one node, and which guarantees that matters to. */
import type { Claim, Sessions } from '../contract/claim.ts';
import type { Guarantee } from '../contract/guarantee.ts';
import { implies } from './levels.ts';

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

/** Whether the claim needs clients to stay on one node, but a run that checks `requested` moves them. */
export function hasMovedAgainst(
  claim: Pick<Claim, 'guarantees' | 'sessions'>,
  requested: Guarantee | null,
): boolean {
  return sessionsFor(claim, requested) !== (claim.sessions ?? 'roaming');
}

const weakestWithSessions: readonly Guarantee[] = [
  'read-your-writes',
  'monotonic-reads',
  'monotonic-writes',
  'writes-follow-reads',
  'transactional-causal',
];

/** Whether the level constrains what one client sees in turn. A lost write is lost wherever its client went next. */
export function dependsOnSessions(level: Guarantee): boolean {
  return weakestWithSessions.some((weak) => implies(level, weak));
}
