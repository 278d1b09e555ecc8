/** Reports the acknowledged writes that `no-lost-writes` let an older write win against (lostValues.ts). */
import type { WriteOrder } from '../../contract/claim.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import type { Verdict } from '../../contract/verdict.ts';

/** The number of writes that lost a conflict, according to a verdict of `no-lost-writes`. */
export function lostConflictsIn(verdict: Verdict | undefined): number {
  return verdict?.stats['lostConflicts'] ?? 0;
}

/** The assumption that a pass needs, if the system has not said how it orders writes. */
export function conflictWarnings(
  verdict: Verdict | undefined,
  writeOrder: WriteOrder | undefined,
): readonly Phrase[] {
  if (writeOrder !== undefined || verdict?.valid !== true || lostConflictsIn(verdict) === 0) return [];
  return [message('assumes-leaderless')];
}
