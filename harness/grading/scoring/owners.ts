/**
 * Whose a violation is. One mistake shows in many directed tests, so a violation that is not its test's own goes to the item
 * that it contradicts: the first that claims it and can pay for it (`ownerOf`). Without one, it stays where it was seen.
 * Owners follow from the rubric and the trials, never from a grade.
 */
import { isDeepStrictEqual } from 'node:util';
import type { GradedTrial, Rubric, RubricItem } from '../../contract/grading.ts';
import type { Symptom } from '../../contract/symptom.ts';
import { faultsIn, isShownBy } from '../../directed/directedTest.ts';
import { directedTestNamed } from '../../directed/index.ts';
import { runningOrder } from './order.ts';
import { trialNamesOf, type Paper, type TrialRecord } from './paper.ts';

/** A trial, and the items that it contradicts. */
export interface Finding {
  /** The item under which it ran. */
  readonly source: RubricItem;
  readonly record: TrialRecord;
  /** The run that decides it. */
  readonly trial: GradedTrial;
  /** The other items that own its violation. Empty if it has none, or if that stays with the source. */
  readonly owners: readonly RubricItem[];
}

/**
 * What an item can own.
 * - `outage`: a request was not served while the pace was measured;
 * - `lag`: replicas `diverged` in a test about losing writes, so the write has survived at one of them.
 */
type Breach = Symptom | 'invariant' | 'outage' | 'lag';

/** A program that fails this test may go wrong in any way after a restart. */
export const restartTest = 'forgets-after-kill';
/** It demands the same as the measurement of the pace, but of the first kill only. */
const failoverTest = 'leader-down';

/** Many mistakes cause these symptoms. An item claims one only if its own tests prove a mistake that is listed with it. */
const ambiguous: ReadonlyMap<Symptom, readonly Symptom[]> = new Map([
  ['diverged', ['diverged', 'stale-read']],
  ['lost-write', ['lost-write']],
] as const);

/** After these, a test's own observations cannot be trusted. */
const hiding: readonly Symptom[] = ['lost-write', 'not-refused', 'wrong-result', 'incomplete'];

/** In the order of the turns, whatever that of `records`. Those that the paper does not plan are left out. */
export function findingsOf(paper: Paper, records: readonly TrialRecord[]): readonly Finding[] {
  const { rubric, paceTests } = paper;
  const recorded = (source: RubricItem, name: string | undefined, isMeasurement: boolean): Finding[] =>
    records
      .filter((one) => one.item === source.id && one.name === name && one.isMeasurement === isMeasurement)
      .map((record) => ({ source, record, trial: record.runs.at(-1)!, owners: [] }));
  const order = runningOrder(rubric);
  const seen = order.flatMap((item) =>
    trialNamesOf(paper, item.id).flatMap((name) => recorded(item, name, false)),
  );
  const tests = seen.map((finding) => ({ ...finding, owners: ownersOf(finding, rubric, seen) }));
  const measurements = order
    .flatMap((item) => recorded(item, paceTests.get(item.id), true))
    .map((finding) => ({
      ...finding,
      owners: mayCostPoints(finding, tests) ? ownersOf(finding, rubric, tests) : [],
    }));
  return [...tests, ...measurements];
}

/** Whether its violation is wholly another item's, and the test saw its own property hold all the same. */
export function isExcused({ trial, owners }: Finding): boolean {
  return owners.length > 0 && !hidesAnswer(trial);
}

function hidesAnswer({ symptoms = [] }: GradedTrial): boolean {
  return symptoms.some((symptom) => hiding.includes(symptom));
}

/** Whether another item pays if an invariant breaks in a test of `source` that is not about it. */
export function hasOwnerOfInvariants(source: RubricItem, rubric: Rubric): boolean {
  return ownerOf('invariant', source, rubric, []) !== undefined;
}

/** Whether a test of an item that is already lost may still prove that this item's mistake accounts for a violation. */
export function mayProveOwnership(item: RubricItem, test: string, findings: readonly Finding[]): boolean {
  const symptom = directedTestNamed(test)?.owns;
  if (symptom === undefined || !ambiguous.has(symptom) || proves(item, symptom, findings)) return false;
  return findings.some((finding) => {
    const { source, record, trial, owners } = finding;
    if (record.isMeasurement || trial.outcome !== 'violated' || !anomaliesIn(trial).includes(symptom))
      return false;
    if (source === item) return !isExcused(finding);
    // The proof would give another item its points back.
    const awaitsOwner = owners.length === 0 && foreignBreachesIn(finding).length > 0;
    return awaitsOwner && !hidesAnswer(trial) && canPay(item, source, symptom);
  });
}

/** Empty unless every breach in the trial has an owner. */
function ownersOf(finding: Finding, rubric: Rubric, findings: readonly Finding[]): readonly RubricItem[] {
  const owners = new Set<RubricItem>();
  for (const breach of foreignBreachesIn(finding)) {
    const owner = ownerOf(breach, finding.source, rubric, findings);
    if (owner === undefined || (owner === finding.source && !finding.record.isMeasurement)) return [];
    owners.add(owner);
  }
  return [...owners];
}

function ownerOf(
  breach: Breach,
  source: RubricItem,
  rubric: Rubric,
  findings: readonly Finding[],
): RubricItem | undefined {
  return claimantsOf(breach, source, rubric, findings).find((item) => canPay(item, source, breach));
}

/** What a directed test has shown. Empty if any of that is what the test, or its item, is about. */
function foreignBreachesIn({ source, record, trial }: Finding): readonly Breach[] {
  const test = directedTestNamed(record.name);
  const { outcome, brokenInvariant, isUnavailable } = trial;
  if (test === undefined || outcome !== 'violated') return [];
  if (brokenInvariant !== undefined)
    return test.invariants?.some((name) => name === brokenInvariant) === true ? [] : ['invariant'];
  if (record.isMeasurement && isUnavailable === true) return ['outage'];
  const symptoms = anomaliesIn(trial);
  if (symptoms.some((symptom) => isShownBy(test, symptom) || owns(source, symptom))) return [];
  return symptoms.map((symptom) =>
    symptom === 'diverged' && isShownBy(test, 'lost-write') ? 'lag' : symptom,
  );
}

/** The best claim comes first. Later items with random runs claim what no directed test does. */
function claimantsOf(
  breach: Breach,
  source: RubricItem,
  { items }: Rubric,
  findings: readonly Finding[],
): readonly RubricItem[] {
  if (breach === 'outage') return items.filter((item) => hasPassedWith(failoverTest, item, findings));
  const later = source.random === undefined ? items.slice(items.indexOf(source) + 1) : [];
  const catchAlls = later.filter(({ random }) => random !== undefined);
  if (breach === 'invariant') return catchAlls;
  const symptom = breach === 'lag' ? 'diverged' : breach;
  const mistakes = ambiguous.get(symptom);
  if (mistakes === undefined) return [...items.filter((item) => owns(item, symptom)), ...catchAlls];
  const proven = mistakes.flatMap((mistake) => items.filter((item) => proves(item, mistake, findings)));
  // Without such a proof, replicas differ by how they merge, which is what their tests are about.
  if (breach === 'diverged') return proven;
  // If the tests of repair pass, a replica lags because of the restart. A cluster of two has no such tests.
  const isTested = items.some(
    (item) => canPay(item, source, breach) && mistakes.some((mistake) => owns(item, mistake)),
  );
  return breach === 'lag' && isTested ? proven : [...proven, ...catchAlls];
}

/** Whether the violation is sure to cost the item, was seen under its settings, and discloses no hidden test there. */
function canPay(item: RubricItem, source: RubricItem, breach: Breach): boolean {
  const { policy = 'all' } = item;
  const { visibility = 'visible' } = source;
  // An outage is one more failed test of availability. Any other breach refutes the whole item.
  const isSureToCost = policy === 'all' || (policy === 'proportional' && breach === 'outage');
  return (
    item.points > 0 &&
    isSureToCost &&
    item.program === source.program &&
    item.guarantee === source.guarantee &&
    isDeepStrictEqual(item.options, source.options) &&
    (visibility === 'visible' || visibility === item.visibility)
  );
}

/**
 * The measurement restarts nodes whether or not the rubric demands it. So it counts only against a program that has shown
 * that it survives restarts, and only if no item with points has run the same test.
 */
function mayCostPoints(measurement: Finding, tests: readonly Finding[]): boolean {
  const own = tests.filter(({ source }) => source.program === measurement.source.program);
  if (own.some(({ source, record }) => record.name === measurement.record.name && source.points > 0))
    return false;
  return own.some(({ source }) => hasPassedWith(restartTest, source, own));
}

/** Whether the item has passed this test, and every other that it ran. */
function hasPassedWith(test: string, item: RubricItem, findings: readonly Finding[]): boolean {
  const own = findings.filter(({ source, trial }) => source === item && trial.isSetAside !== true);
  return (
    own.some(({ record }) => record.name === test) &&
    own.every((finding) => finding.trial.outcome === 'held' || isExcused(finding))
  );
}

function owns({ tests = [] }: RubricItem, symptom: Symptom): boolean {
  return tests.some((name) => directedTestNamed(name)?.owns === symptom);
}

function proves(item: RubricItem, symptom: Symptom, findings: readonly Finding[]): boolean {
  return findings.some(
    ({ source, record, trial }) => source === item && !record.isMeasurement && isProofOf(symptom, trial),
  );
}

/** A symptom proves its mistake in the test that owns it. One that only that mistake causes also does once it is charged. */
export function isProofOf(symptom: Symptom, trial: GradedTrial): boolean {
  const { name, outcome, symptoms = [], isCharged } = trial;
  const isOwned = isCharged === true ? !ambiguous.has(symptom) : directedTestNamed(name)?.owns === symptom;
  return (
    outcome === 'violated' && isOwned && symptoms.includes(symptom) && !symptoms.includes('wrong-result')
  );
}

export function anomaliesIn({ symptoms = [] }: GradedTrial): readonly Symptom[] {
  return symptoms.filter((symptom) => symptom !== 'incomplete');
}

export function killsNodes({ name }: GradedTrial): boolean {
  return faultsIn(directedTestNamed(name) ?? { steps: [] }).includes('kill');
}
