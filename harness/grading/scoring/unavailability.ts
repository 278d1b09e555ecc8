/**
 * A program that stops serving cannot complete the tests of other items, but has not broken their guarantees. So its
 * unavailability is reported once, and the other items are blocked by that one.
 */
import {
  decidingTrial,
  textIn,
  type GradedTrial,
  type ItemGrade,
  type RubricItem,
} from '../../contract/grading.ts';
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
  const { isSetAside: _, ...rest } = trial;
  return { ...rest, outcome: 'vacuous' };
}

/** `grades` are those of one program. The item that proves unavailability reports it, or else the first that it prevented. */
export function reportedOnce(grades: readonly ItemGrade[]): readonly ItemGrade[] {
  // A student cannot look up an item that is not visible, and must not learn its title.
  const reporter =
    reporterIn(grades.filter(({ visibility }) => visibility === 'visible')) ?? reporterIn(grades);
  return grades.map((grade) =>
    reporter === undefined || grade === reporter || !wasPrevented(grade) ? grade : blockedBy(reporter, grade),
  );
}

function reporterIn(grades: readonly ItemGrade[]): ItemGrade | undefined {
  return grades.find(provesUnavailable) ?? grades.find(wasPrevented);
}

function wasPrevented({ status, trials }: ItemGrade): boolean {
  return status === 'vacuous' && decidingTrial(trials, false)?.isUnavailable === true;
}

function blockedBy({ id, title }: ItemGrade, grade: ItemGrade): ItemGrade {
  return {
    ...grade,
    status: 'blocked',
    blockedBy: id,
    why: {
      en: `could not be tested, because the program stopped serving requests. See “${textIn(title, 'en')}”`,
      es: `no se pudo probar, porque el programa dejó de atender solicitudes. Consulta «${textIn(title, 'es')}»`,
    },
  };
}
