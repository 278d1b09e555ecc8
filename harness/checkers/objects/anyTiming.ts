/**
 * Adapts invariants to guarantees that ignore real time. Sequential consistency lets a read miss an element that
 * another process added earlier, so a violation counts only if it remains when all operations overlap.
 */
import { unknownVerdict } from '../../contract/verdict.ts';
import type { Checker } from '../checker.ts';

/** Wraps a checker so that a violation that depends on when operations ran becomes `unknown`. */
export function anyTiming(checker: Checker): Checker {
  return {
    ...checker,
    check: (history, budget) => {
      const verdict = checker.check(history, budget);
      if (verdict.valid !== false) return verdict;
      const untimed = checker.check(history.overlapping(), budget);
      if (untimed.valid === false) return untimed;
      const [anomaly] = verdict.anomalies;
      return unknownVerdict(
        `this is a violation only in real time, which the guarantee ignores: ${anomaly?.explanation ?? ''}`,
      );
    },
  };
}
