/**
 * Under which item a loss is reported, so that a student sees each mistake once. An item whose answer another's mistake
 * hides is blocked by that one, and so is an item that an unavailable program kept from being tested. No points change here.
 */
import {
  decidingTrial,
  textIn,
  type GradedTrial,
  type ItemGrade,
  type Rubric,
  type RubricItem,
  type Text,
} from '../../contract/grading.ts';
import { message } from '../../contract/messages/index.ts';
import type { Symptom } from '../../contract/symptom.ts';
import { isShownBy } from '../../directed/directedTest.ts';
import { directedTestNamed } from '../../directed/index.ts';
import { anomaliesIn } from './findings.ts';
import { blockedItem, withExplanation } from './itemGrade.ts';
import { isProofOf } from './provenMistakes.ts';
import { killsNodes, restartTest } from './restarts.ts';

/** By the symptom that proves a mistake: what that mistake causes in the tests of other properties. */
const sideEffects: ReadonlyMap<Symptom, readonly Symptom[]> = new Map([
  ['stale-read', ['stale-read', 'unstable-read', 'diverged']],
  ['unstable-read', ['unstable-read']],
  ['aborted-read', ['aborted-read']],
  ['diverged', ['diverged']],
  ['lost-write', ['lost-write']],
] as const);

/** Whether the item has proven that the program does not serve requests when it must. */
export function provesUnavailable({ trials, points, max }: ItemGrade): boolean {
  return points < max && trials.some(isOutage);
}

function isOutage({ outcome, isUnavailable }: GradedTrial): boolean {
  return outcome === 'violated' && isUnavailable === true;
}

/**
 * Names the test that proved the program unavailable, for an item that has no blocker to refer to. That is so if the test's own
 * item is blocked. `alone` is what each item of the program would earn by its own trials.
 */
export function withProofOfOutage(grade: ItemGrade, alone: readonly ItemGrade[]): ItemGrade {
  const prover = alone.find((other) => other.visibility === 'visible' && provesUnavailable(other));
  if (prover === undefined || !wasPrevented(grade)) return grade;
  return withExplanation(grade, message('outage-proven', { trial: prover.trials.find(isOutage)!.name }));
}

/** Maps each lost item that another accounts for to that other. `grades` are those of one program, in the rubric's order. */
export function blockersIn(grades: readonly ItemGrade[]): ReadonlyMap<ItemGrade, ItemGrade> {
  const blockers = new Map<ItemGrade, ItemGrade>();
  for (const grade of grades) {
    // Of two items that account for each other, one has to show the mistake.
    const blocker = blockerOf(
      grade,
      grades.filter((other) => !blockers.has(other)),
    );
    if (blocker !== undefined && blocker !== grade) blockers.set(grade, blocker);
  }
  return blockers;
}

/** An item that has run, but whose loss `blocker` accounts for. */
export function obscuredItem(item: RubricItem, standing: ItemGrade, blocker: ItemGrade): ItemGrade {
  return { ...blockedItem(item, blocker), why: whyBlocked(standing, blocker) };
}

/** Whether a violation shows no other mistake than those that have cost points. `grades` are those of one program. */
export function isPaidFor(trial: GradedTrial, grades: readonly ItemGrade[], { items }: Rubric): boolean {
  const paid = grades
    .flatMap(({ trials }) => trials)
    .filter(({ outcome, isCharged }) => outcome === 'violated' || isCharged === true);
  // An item may skip its remaining tests once it has lost everything.
  const lost = items.filter((item) =>
    grades.some(({ id, status, points }) => id === item.id && status === 'failed' && points === 0),
  );
  return (
    lost.some(({ tests = [] }) => tests.includes(trial.name)) ||
    paid.some((other) => repeats(trial, other)) ||
    (trial.isUnavailable === true && grades.some(provesUnavailable))
  );
}

/** Whether `trial` shows the same mistake as one that has been paid for. */
function repeats(trial: GradedTrial, paid: GradedTrial): boolean {
  const owned = directedTestNamed(trial.name)?.owns;
  return (
    trial.name === paid.name ||
    (owned !== undefined && owned === directedTestNamed(paid.name)?.owns) ||
    (trial.brokenInvariant !== undefined && trial.brokenInvariant === paid.brokenInvariant) ||
    (paid.name === restartTest && killsNodes(trial))
  );
}

/** The item under which this one's loss is explained, if any. */
function blockerOf(grade: ItemGrade, grades: readonly ItemGrade[]): ItemGrade | undefined {
  const findIn = (others: readonly ItemGrade[]): ItemGrade | undefined =>
    wasPrevented(grade)
      ? (others.find(provesUnavailable) ?? others.find(wasPrevented))
      : (others.find((other) => other !== grade && explains(other, grade)) ??
        (wasInterrupted(grade) ? others.find(provesUnavailable) : undefined));
  // A student cannot look up an item that is not visible, and must not learn its title.
  const blocker = findIn(grades.filter(({ visibility }) => visibility === 'visible'));
  return blocker ?? (grade.visibility === 'visible' ? undefined : findIn(grades));
}

/** Whether all the item's failed tests ended early, and found only anomalies that they are not about. */
function wasInterrupted({ status, points, trials }: ItemGrade): boolean {
  const violations = trials.filter(({ outcome }) => outcome === 'violated');
  const isBesideTest = (trial: GradedTrial): boolean => {
    const test = directedTestNamed(trial.name);
    const seen = anomaliesIn(trial);
    if (test === undefined || trial.isCharged === true || trial.symptoms?.includes('incomplete') !== true)
      return false;
    return seen.length > 0 && !seen.some((symptom) => isShownBy(test, symptom));
  };
  return status === 'failed' && points === 0 && violations.length > 0 && violations.every(isBesideTest);
}

/** Whether the item has no evidence, because the program did not serve its test's requests. */
function wasPrevented({ status, trials }: ItemGrade): boolean {
  return status === 'vacuous' && decidingTrial(trials, false)?.isUnavailable === true;
}

/** Whether a mistake that `other` has proven accounts for all that went wrong in `grade`. */
function explains(other: ItemGrade, grade: ItemGrade): boolean {
  const violations = grade.trials.filter(({ outcome }) => outcome === 'violated');
  if (grade.status !== 'failed' || grade.points > 0 || violations.length === 0) return false;
  return violations.every((trial) => accountsFor(other, trial));
}

/** Whether a mistake that the item has proven accounts for a violation in another item's trial. */
export function accountsFor(grade: ItemGrade, trial: GradedTrial): boolean {
  const effects = [...sideEffects].flatMap(([symptom, caused]) => (proves(grade, symptom) ? caused : []));
  return wasChargedTo(grade, trial) || showsOnly(effects, trial);
}

function proves({ status, trials }: ItemGrade, symptom: Symptom): boolean {
  return status === 'failed' && trials.some((trial) => isProofOf(symptom, trial));
}

function wasChargedTo(
  { id, status, trials }: ItemGrade,
  { name, isCharged, brokenPromise }: GradedTrial,
): boolean {
  if (brokenPromise?.item === id) return status === 'failed';
  return isCharged !== true && trials.some((charge) => charge.isCharged === true && charge.name === name);
}

/** Whether the trial shows nothing but side effects of another item's mistake. */
function showsOnly(effects: readonly Symptom[], trial: GradedTrial): boolean {
  const seen = anomaliesIn(trial);
  // Whatever lost it, the write has not survived a crash.
  if (seen.includes('lost-write') && killsNodes(trial)) return false;
  return (
    trial.isCharged !== true &&
    seen.length > 0 &&
    seen.every((symptom) => effects.includes(symptom) && !isProofOf(symptom, trial))
  );
}

function whyBlocked(grade: ItemGrade, { title }: ItemGrade): Text {
  if (wasPrevented(grade))
    return {
      en: `could not be tested, because the program stopped serving requests. See “${textIn(title, 'en')}”`,
      es: `no se pudo probar, porque el programa dejó de atender solicitudes. Consulta «${textIn(title, 'es')}»`,
    };
  return {
    en: `could not be tested, because another mistake hides the answer. See “${textIn(title, 'en')}”`,
    es: `no se pudo probar, porque otro error oculta la respuesta. Consulta «${textIn(title, 'es')}»`,
  };
}
