/** The acknowledged writes that `no-lost-writes` let an older write win against (lostValues.ts). */
import { message } from '../../contract/messages/index.ts';
import { unknownVerdict, type Verdict } from '../../contract/verdict.ts';
import type { Checker } from '../checker.ts';

/** The number of writes that lost a conflict, according to a verdict of `no-lost-writes`. */
export function lostConflictsIn(verdict: Verdict | undefined): number {
  return verdict?.stats['lostConflicts'] ?? 0;
}

/** `no-lost-writes` for a system that has not said how it orders writes. With a leader or a log, such a write was lost. */
export function withOpenOrder(lenient: Checker): Checker {
  return {
    ...lenient,
    check(history, budget) {
      const verdict = lenient.check(history, budget);
      const isOpen = verdict.valid === true && lostConflictsIn(verdict) > 0;
      return isOpen ? unknownVerdict(message('write-order-open')) : verdict;
    },
  };
}
