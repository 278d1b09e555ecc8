/**
 * Charges a mistake to the item that it contradicts. One mistake shows in many directed tests. A violation that is not a test's
 * own goes to the item that owns it. The test passes if it saw its property hold all the same. If the mistake hides the answer,
 * its item is blocked by the one that pays for the mistake. Without an owner, a violation costs the item in which it was seen.
 */
import { isDeepStrictEqual } from 'node:util';
import {
  decidingTrial,
  textIn,
  type GradedTrial,
  type ItemGrade,
  type Rubric,
  type RubricItem,
  type Text,
} from '../../contract/grading.ts';
import type { Symptom } from '../../contract/symptom.ts';
import { faultsIn, isShownBy } from '../../directed/directedTest.ts';
import { directedTestNamed } from '../../directed/index.ts';
import { isAboutAvailability, provesUnavailable } from './unavailability.ts';

/** By the symptom that proves a mistake: what that mistake causes in the tests of other properties. */
const sideEffects: ReadonlyMap<Symptom, readonly Symptom[]> = new Map([
  ['stale-read', ['stale-read', 'unstable-read', 'diverged']],
  ['unstable-read', ['unstable-read']],
  ['aborted-read', ['aborted-read']],
  ['diverged', ['diverged']],
  ['lost-write', ['lost-write']],
] as const);

/** After these, a test's own observations cannot be trusted. */
const hiding: readonly Symptom[] = ['lost-write', 'not-refused', 'wrong-result', 'incomplete'];
/** Many mistakes cause these, so only the owner's own tests can tell that its mistake did. */
const ambiguous: readonly Symptom[] = ['diverged', 'lost-write'];

/** Whether the trials of other items are judged by this one's result, so that it has to run before them. */
export function runsEarly(item: RubricItem): boolean {
  return isAboutAvailability(item) || owns(item, 'diverged');
}

/** The other items that own the violation in a trial of `item`. Empty if it pays itself. `grades` are those so far. */
export function chargedItems(
  rubric: Rubric,
  item: RubricItem,
  trial: GradedTrial,
  grades: readonly ItemGrade[] = [],
): readonly RubricItem[] {
  const test = directedTestNamed(trial.name);
  const { outcome, brokenInvariant } = trial;
  if (test === undefined || outcome !== 'violated') return [];
  if (brokenInvariant !== undefined) {
    const owner = catchAllAfter(rubric, item);
    const isOwn = test.invariants?.some((name) => name === brokenInvariant) === true;
    return isOwn || owner === undefined ? [] : [owner];
  }
  const owners = new Set<RubricItem>();
  for (const symptom of anomaliesIn(trial)) {
    const isOwn = isShownBy(test, symptom) || owns(item, symptom);
    const owner = isOwn ? undefined : ownerOf(symptom, rubric, item, grades);
    if (owner === undefined) return [];
    owners.add(owner);
  }
  return [...owners];
}

function ownerOf(
  symptom: Symptom,
  rubric: Rubric,
  source: RubricItem,
  grades: readonly ItemGrade[],
): RubricItem | undefined {
  const candidates = rubric.items.filter((item) => canPayFor(item, source));
  const isCertain = ({ id }: RubricItem): boolean =>
    !ambiguous.includes(symptom) || grades.some((grade) => grade.id === id && proves(grade, symptom));
  const owner = candidates.find((item) => owns(item, symptom) && isCertain(item));
  // Unless repair is at fault, replicas differ by how they merge, which is what their tests are about.
  if (owner !== undefined || symptom === 'diverged') return owner;
  return candidates.find((item) => item === catchAllAfter(rubric, source));
}

/**
 * Whether a test has to run although its item is already lost. The item's trials so far show the symptom that the test owns,
 * and without its proof, other items that see the same symptom would be called violated.
 */
export function mayProveOwner(test: string, earlier: readonly GradedTrial[]): boolean {
  const symptom = directedTestNamed(test)?.owns;
  if (symptom === undefined || !ambiguous.includes(symptom)) return false;
  const isSeen = earlier.some(
    (trial) => trial.outcome === 'violated' && anomaliesIn(trial).includes(symptom),
  );
  return isSeen && !earlier.some((trial) => isProofOf(symptom, trial));
}

function owns({ tests = [], random }: RubricItem, symptom: Symptom): boolean {
  return random === undefined && tests.some((name) => directedTestNamed(name)?.owns === symptom);
}

/** Whether one violation is sure to cost the item, and may move there. */
function canPayFor(item: RubricItem, source: RubricItem): boolean {
  return (item.policy ?? 'all') === 'all' && item.points > 0 && sharesSettings(item, source);
}

/** Whether a trial of `source` ran under the item's settings, and discloses no hidden test there. */
export function sharesSettings(item: RubricItem, source: RubricItem): boolean {
  const { visibility = 'visible' } = source;
  return (
    item.program === source.program &&
    item.guarantee === source.guarantee &&
    isDeepStrictEqual(item.options, source.options) &&
    (visibility === 'visible' || visibility === item.visibility)
  );
}

/** The next item with random runs, which owns what no directed test does. */
export function catchAllAfter({ items }: Rubric, item: RubricItem): RubricItem | undefined {
  if (item.random !== undefined) return undefined;
  return items
    .slice(items.findIndex(({ id }) => id === item.id) + 1)
    .find(
      ({ random, program, policy = 'all' }) =>
        random !== undefined && program === item.program && policy === 'all',
    );
}

/** The trial, judged by its test's own property alone. Unchanged if the violation hides that. */
export function excused(trial: GradedTrial): GradedTrial {
  if (trial.symptoms?.some((symptom) => hiding.includes(symptom)) === true) return trial;
  const { why: _, advice: __, evidence: ___, ...rest } = trial;
  return { ...rest, outcome: 'held' };
}

/** Marks the items whose answer another item's mistake hides. `grades` are those of one program. No points change. */
export function reportedOnce(grades: readonly ItemGrade[]): readonly ItemGrade[] {
  const reported = [...grades];
  for (const [at, grade] of grades.entries()) {
    const blocker = blockerOf(grade, reported);
    if (blocker === undefined || blocker === grade) continue;
    const { coded: _, ...rest } = grade;
    reported[at] = { ...rest, status: 'blocked', blockedBy: blocker.id, why: whyBlocked(grade, blocker) };
  }
  return reported;
}

function blockerOf(grade: ItemGrade, grades: readonly ItemGrade[]): ItemGrade | undefined {
  const findIn = (others: readonly ItemGrade[]): ItemGrade | undefined =>
    wasPrevented(grade)
      ? (others.find(provesUnavailable) ?? others.find(wasPrevented))
      : others.find((other) => explains(other, grade));
  // A student cannot look up an item that is not visible, and must not learn its title.
  const blocker = findIn(grades.filter(({ visibility }) => visibility === 'visible'));
  return blocker ?? (grade.visibility === 'visible' ? undefined : findIn(grades));
}

function wasPrevented({ status, trials }: ItemGrade): boolean {
  return status === 'vacuous' && decidingTrial(trials, false)?.isUnavailable === true;
}

/** Whether a mistake that `other` has proven accounts for all that went wrong in `grade`. */
function explains(other: ItemGrade, grade: ItemGrade): boolean {
  const violations = grade.trials.filter(({ outcome }) => outcome === 'violated');
  if (grade.status !== 'failed' || grade.points > 0 || violations.length === 0) return false;
  const effects = [...sideEffects].flatMap(([symptom, caused]) => (proves(other, symptom) ? caused : []));
  return violations.every((trial) => wasChargedTo(other, trial) || showsOnly(effects, trial));
}

function wasChargedTo({ trials }: ItemGrade, { name, isCharged }: GradedTrial): boolean {
  return isCharged !== true && trials.some((charge) => charge.isCharged === true && charge.name === name);
}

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

function anomaliesIn({ symptoms = [] }: GradedTrial): readonly Symptom[] {
  return symptoms.filter((symptom) => symptom !== 'incomplete');
}

/** A program that fails this test may go wrong in any way after a restart. */
export const restartTest = 'forgets-after-kill';

/** Whether a violation shows no other mistake than `paid`, another violation of the same program. */
export function repeats(trial: GradedTrial, paid: GradedTrial): boolean {
  const owned = directedTestNamed(trial.name)?.owns;
  return (
    (owned !== undefined && owned === directedTestNamed(paid.name)?.owns) ||
    (trial.brokenInvariant !== undefined && trial.brokenInvariant === paid.brokenInvariant) ||
    (paid.name === restartTest && killsNodes(trial))
  );
}

export function killsNodes({ name }: GradedTrial): boolean {
  return faultsIn(directedTestNamed(name) ?? { steps: [] }).includes('kill');
}

function proves({ status, trials }: ItemGrade, symptom: Symptom): boolean {
  return status === 'failed' && trials.some((trial) => isProofOf(symptom, trial));
}

function isProofOf(symptom: Symptom, { name, outcome, symptoms = [], isCharged }: GradedTrial): boolean {
  const isOwned =
    isCharged === true ? !ambiguous.includes(symptom) : directedTestNamed(name)?.owns === symptom;
  return (
    outcome === 'violated' && isOwned && symptoms.includes(symptom) && !symptoms.includes('wrong-result')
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
