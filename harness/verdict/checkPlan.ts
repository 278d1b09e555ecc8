/** Which checkers to run on a history. The commands, the library and the benchmarks all build such a plan. */
import { withDefaultEvidence } from '../checkers/evidence.ts';
import { withOpenOrder } from '../checkers/objects/writeConflicts.ts';
import type { Guarantee } from '../contract/guarantee.ts';
import { message, withCoded, type Phrase } from '../contract/messages/index.ts';
import type { Gap } from '../contract/results.ts';
import type { Checker, UserChecker } from '../checkers/checker.ts';
import { anyReplica } from '../checkers/objects/index.ts';
import { isQueue } from '../checkers/objects/totalQueue.ts';
import { boundedCounter, counter, summingCounter } from '../specs/counter.ts';
import { set } from '../specs/set.ts';
import { edgeCases } from './edgeCases.ts';
import { checkerOf, ignoreRealTime, measuresOf, objectCheckers, type Subject } from './levels.ts';

export interface CheckPlan {
  /** The guarantees to check. */
  readonly levels: readonly Guarantee[];
  readonly checkerOf: (level: Guarantee) => Checker | null;
  /** Why a level without a checker cannot be decided. */
  readonly whyNot: (level: Guarantee) => Phrase;
  /** Cheap checks that count towards the verdict whichever levels are requested. */
  readonly always: readonly Checker[];
  /** Judges the edge cases that a run recorded. It records only wrong ones, so this is listed only if it does not hold. */
  readonly edgeCases?: Checker;
  /** Measurements, which do not affect the verdict. */
  readonly measures: readonly Checker[];
  /** The operations that never change the state. */
  readonly observers: readonly string[];
  /**
   * Whether a history in which every operation definitely failed is valid, as in Knossos. Otherwise its verdict is
   * unknown.
   */
  readonly holdsIfAllFailed?: boolean;
  /**
   * The names of the checks in `always` whose unknown result does not count if the levels are valid. A recorded queue
   * that was never drained can still be linearizable, whereas a run must account for every element.
   */
  readonly settledByLevels?: readonly string[];
  /** Why there is nothing to check. The verdict is then unknown at best. */
  readonly nothing?: Phrase;
  /** The evidence that the history lacks (results/evidence). With any gap, the verdict is unknown at best. */
  readonly gaps?: readonly Gap[];
}

/** The plan for checking these levels. `extra` checkers also count towards the verdict. */
export function checkPlanOf(
  subject: Subject,
  levels: readonly Guarantee[],
  extra: readonly UserChecker[] = [],
): CheckPlan {
  const { spec } = subject;
  const invariants = objectCheckers(subject, levels);
  return {
    levels,
    checkerOf: (level) => {
      const checker = checkerOf(level, subject);
      if (level !== 'no-lost-writes' || checker === null) return checker;
      return anyReplica(subject.writeOrder === undefined ? withOpenOrder(checker) : checker);
    },
    whyNot: (level) => message('spec-lacks-checker', { name: spec.name, level }),
    always: [...invariants, ...extra.map(withDefaultEvidence)],
    ...(ignoreRealTime(levels) && { settledByLevels: namesOf(invariants) }),
    edgeCases: edgeCases(levels),
    measures: measuresOf(subject),
    observers: spec.observers,
  };
}

/** The plan for a history recorded by another tool, which may have no final reads. */
export function recordedCheckPlan(
  subject: Subject,
  levels: readonly Guarantee[],
  extra: readonly UserChecker[] = [],
): CheckPlan {
  const { spec } = subject;
  const isSummed = [counter, boundedCounter, summingCounter].some(({ name }) => name === spec.name);
  const isSettled = (isSummed || isQueue(spec) || spec.name === set.name) && levels.includes('linearizable');
  return {
    ...checkPlanOf(subject, levels, extra),
    ...(isSettled && { settledByLevels: namesOf(objectCheckers(subject, levels)) }),
  };
}

const namesOf = (checkers: readonly Checker[]): readonly string[] => checkers.map(({ name }) => name);

/** Weakens a plan that rests on an assumption: a valid result for a selected level becomes unknown, with `reason`. */
export function inconclusive(
  plan: CheckPlan,
  reason: Phrase,
  isAffected: (level: Guarantee) => boolean = () => true,
): CheckPlan {
  return {
    ...plan,
    checkerOf: (level) => {
      const checker = plan.checkerOf(level);
      if (checker === null || !isAffected(level)) return checker;
      return {
        ...checker,
        check: (history, budget) => {
          const verdict = checker.check(history, budget);
          return verdict.valid === true ? withCoded({ ...verdict, valid: 'unknown', reason }) : verdict;
        },
      };
    },
  };
}
