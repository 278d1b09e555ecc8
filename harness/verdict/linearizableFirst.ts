/**
 * Linearizability is usually decided in near-linear time, key by key, whereas the weaker register levels are
 * polynomial or NP-complete over the whole store. So on a long history, their checkers try linearizability first.
 */
import { atMost, shareOf } from '../checkers/budget.ts';
import type { Checker } from '../checkers/checker.ts';
import type { Verdict } from '../contract/verdict.ts';
import type { History } from '../history/columns/history.ts';
import type { Subject } from './initialState.ts';

/** Shorter histories are quick to check at every level. */
const operationsMin = 500;

/** The limits of the attempt: a share of the budget, and search nodes per operation. */
const attemptShare = 0.2;
const nodesPerOperation = 200;

/** The latest linearizability verdict of each history, so that all levels share one attempt. */
const latest = new WeakMap<History, Subject & Pick<Verdict, 'valid' | 'stats'>>();

/** Wraps a linearizability checker so that `linearizableFirst` can reuse its verdicts. */
export function remembered(linearizable: Checker, subject: Subject): Checker {
  return {
    ...linearizable,
    check: (history, budget) => {
      const verdict = linearizable.check(history, budget);
      latest.set(history, { ...subject, valid: verdict.valid, stats: verdict.stats });
      return verdict;
    },
  };
}

/** Wraps the checker of a level that linearizability implies. `linearizable` must come from `remembered`. */
export function linearizableFirst(checker: Checker, linearizable: Checker, subject: Subject): Checker {
  return {
    ...checker,
    check: (history, budget) => {
      const { length } = history.operations;
      if (length < operationsMin) return checker.check(history, budget);
      const known = latest.get(history);
      const { valid, stats } =
        known?.spec === subject.spec && known.initial === subject.initial
          ? known
          : linearizable.check(history, atMost(nodesPerOperation * length, shareOf(budget, attemptShare)));
      return valid === true ? { valid, anomalies: [], stats } : checker.check(history, budget);
    },
  };
}
