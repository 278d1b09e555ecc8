/**
 * A program that stops serving cannot complete the tests of other items, but has not broken their guarantees. So its
 * unavailability is reported once, and the other items are blocked by that one (attribution.ts).
 */
import type { GradedTrial, ItemGrade, RubricItem } from '../../contract/grading.ts';
import { testsAvailability } from '../../directed/directedTest.ts';
import { directedTestNamed } from '../../directed/index.ts';

/** Whether all its trials are about availability. Such an item runs early, so that no other waits in vain for long. */
export function isAboutAvailability({ tests = [], random }: RubricItem): boolean {
  return random === undefined && tests.every((name) => testsAvailability(directedTestNamed(name)!));
}

/** Whether the item has proven that the program does not serve requests when it must. */
export function provesUnavailable({ trials, points, max }: ItemGrade): boolean {
  return points < max && trials.some(({ outcome, isUnavailable }) => outcome === 'violated' && isUnavailable);
}

/** For a program that is proven unavailable: a test that it could not complete is no longer in doubt. */
export function asPrevented(trial: GradedTrial): GradedTrial {
  if (trial.isUnavailable !== true || trial.outcome !== 'undecided') return trial;
  const { isSetAside: _, cause: __, ...rest } = trial;
  return { ...rest, outcome: 'vacuous' };
}
