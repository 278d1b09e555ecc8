/**
 * Whose a violation is. One mistake shows in many directed tests, so a violation that is not its test's own goes to the item
 * that it contradicts: the first that claims it and can pay for it (`ownerOf`). Without one, it costs nothing,
 * unless the item in which it was seen has to answer for it (`staysWithoutOwner`).
 * If a step that only prepares a test fails, the item that asks for that step is the owner.
 * Owners follow from the rubric and the trials, never from a grade.
 */
import { isDeepStrictEqual } from 'node:util';
import type { GradedTrial, Rubric, RubricItem } from '../../contract/grading.ts';
import type { Symptom } from '../../contract/symptom.ts';
import { faultsIn, isShownBy } from '../../directed/directedTest.ts';
import { directedTestNamed, namedTests, unitTests } from '../../directed/index.ts';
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
  /** What the source asks for has held, although the trial has not. */
  readonly isExcused: boolean;
}

type Attribution = Pick<Finding, 'owners' | 'isExcused'>;

const staysWithSource: Attribution = { owners: [], isExcused: false };

/**
 * What an item can own.
 * - `outage`: a request was not served while the pace was measured;
 * - `no-recovery`: the program stopped serving requests after the steps of a test;
 * - `preparation`: a step failed that the test needs, and that another test asks for;
 * - `lag`: replicas `diverged` in a test about losing writes, so the write has survived at one of them.
 */
type Breach = Symptom | 'invariant' | 'outage' | 'no-recovery' | 'preparation' | 'lag';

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

/** A finding for each record, in the items' running order. Records that the paper does not plan are left out. */
export function findingsOf(paper: Paper, records: readonly TrialRecord[]): readonly Finding[] {
  const { rubric, paceTests } = paper;
  const recorded = (source: RubricItem, name: string | undefined, isMeasurement: boolean): Finding[] =>
    records
      .filter((one) => one.item === source.id && one.name === name && one.isMeasurement === isMeasurement)
      .map((record) => ({ source, record, trial: record.runs.at(-1)!, ...staysWithSource }));
  const order = runningOrder(rubric);
  const seen = order.flatMap((item) =>
    trialNamesOf(paper, item.id).flatMap((name) => recorded(item, name, false)),
  );
  const measured = order.flatMap((item) => recorded(item, paceTests.get(item.id), true));
  const all = [...seen, ...measured];
  const tests = seen.map((finding) => ({ ...finding, ...attributionOf(finding, rubric, all) }));
  const measurements = measured.map((finding) => ({
    ...finding,
    owners: mayCostPoints(finding, tests) ? attributionOf(finding, rubric, tests).owners : [],
  }));
  return [...tests, ...measurements];
}

/** Random runs ask for all that the program claims, and a unit's tests for all of its statement. */
function asksForEverything({ source, record }: Finding): boolean {
  return source.random !== undefined || unitTests.some(({ name }) => name === record.name);
}

/** Whether the item asks for no more than its test does. An item's `guarantee` replaces the level of its tests. */
function asksOnlyForTest(finding: Finding): boolean {
  const breaksGuarantee = finding.source.guarantee !== undefined && finding.trial.outcome === 'violated';
  return !breaksGuarantee && !asksForEverything(finding);
}

/** Whether all that the item asks of the test has held, whatever else went wrong. */
function hasMetItem(finding: Finding): boolean {
  return finding.trial.meetsOwnChecks === true && asksOnlyForTest(finding);
}

/** Whether the failure kept the test from observing what it is about, so that its item cannot pass. */
function hidesAnswer(finding: Finding): boolean {
  const { symptoms = [], failedStepOf } = finding.trial;
  if (failedStepOf !== undefined) return true;
  return !hasMetItem(finding) && symptoms.some((symptom) => hiding.includes(symptom));
}

/** Whether another item pays if an invariant breaks in a test of `source` that is not about it. */
export function hasOwnerOfInvariants(source: RubricItem, rubric: Rubric): boolean {
  return catchAllsAfter(source, rubric).some((item) => canPay(item, source, 'invariant'));
}

/** Whether a test of an item that is already lost may still prove that this item's mistake accounts for a violation. */
export function mayProveOwnership(item: RubricItem, test: string, findings: readonly Finding[]): boolean {
  const symptom = directedTestNamed(test)?.owns;
  if (symptom === undefined || !ambiguous.has(symptom) || proves(item, symptom, findings)) return false;
  return findings.some((finding) => {
    const { source, record, trial, owners } = finding;
    if (record.isMeasurement || trial.outcome !== 'violated' || !anomaliesIn(trial).includes(symptom))
      return false;
    if (source === item) return !finding.isExcused;
    // The proof would explain another item's failure.
    const isProven = owners.some((owner) => proves(owner, symptom, findings));
    const awaitsOwner = !isProven && foreignBreachesIn(finding).length > 0;
    return awaitsOwner && !hidesAnswer(finding) && canPay(item, source, symptom);
  });
}

/** Whether a violation in this test of `source` could cost `item`, although the item's own trials hold. */
export function mayCharge(test: string, source: RubricItem, item: RubricItem, rubric: Rubric): boolean {
  const directed = directedTestNamed(test);
  if (directed === undefined || item === source || !canPay(item, source, 'invariant')) return false;
  if (catchAllsAfter(source, rubric).includes(item)) return true;
  const preparations: readonly string[] = Object.values(directed.reliesOn ?? {});
  return (item.tests ?? []).some((name) => {
    const symptom = directedTestNamed(name)?.owns;
    return preparations.includes(name) || (symptom !== undefined && !ambiguous.has(symptom));
  });
}

/** Whether the program has lost points for forgetting its data at a restart. */
export function forgetsData(program: string | undefined, findings: readonly Finding[]): boolean {
  return findings
    .filter(
      ({ source, record }) => source.program === program && source.points > 0 && record.name === restartTest,
    )
    .some(({ trial, isExcused }) => trial.outcome === 'violated' && !isExcused);
}

/** If one breach stays with the source, so does the whole trial. */
function attributionOf(finding: Finding, rubric: Rubric, findings: readonly Finding[]): Attribution {
  const breaches = foreignBreachesIn(finding);
  const owners = new Set<RubricItem>();
  for (const breach of breaches) {
    const owner = ownerOf(breach, finding, rubric, findings);
    if (owner === finding.source && !finding.record.isMeasurement) return staysWithSource;
    if (owner !== undefined) owners.add(owner);
    else if (staysWithoutOwner(breach, finding, rubric)) return staysWithSource;
  }
  return { owners: [...owners], isExcused: breaches.length > 0 && !hidesAnswer(finding) };
}

/** A broken invariant always costs an item. Anything else stays only if it may be the mistake that the source is about. */
function staysWithoutOwner(breach: Breach, finding: Finding, rubric: Rubric): boolean {
  if (breach === 'invariant' || !asksOnlyForTest(finding)) return true;
  return hidesAnswer(finding) || needsProof(breach, finding, rubric);
}

/** Whether replicas that differ are the source's own mistake, unless a failed test of repair proves otherwise. */
function needsProof(breach: Breach, finding: Finding, { items }: Rubric): boolean {
  if (hasMetItem(finding)) return false;
  // Replicas may differ by how they merge, which is what their tests are about.
  if (breach !== 'lag') return breach === 'diverged';
  // If the tests of repair pass, a replica lags because of the restart. A cluster of two has no such tests.
  const mistakes = ambiguous.get('diverged')!;
  return items.some(
    (item) => canPay(item, finding.source, breach) && mistakes.some((mistake) => owns(item, mistake)),
  );
}

function ownerOf(
  breach: Breach,
  finding: Finding,
  rubric: Rubric,
  findings: readonly Finding[],
): RubricItem | undefined {
  return claimantsOf(breach, finding, rubric, findings).find((item) => canPay(item, finding.source, breach));
}

/** What a directed test has shown. Empty if any of that is what the test, or its item, is about. */
function foreignBreachesIn(finding: Finding): readonly Breach[] {
  const { source, record, trial } = finding;
  const test = directedTestNamed(record.name);
  const { outcome, brokenInvariant, isUnavailable } = trial;
  // A random run or a teacher's function answers only to its own item.
  if (test === undefined) return [];
  if (trial.failedStepOf !== undefined && (outcome === 'violated' || outcome === 'vacuous'))
    return ['preparation'];
  if (outcome === 'vacuous' && hasMetItem(finding) && !record.isMeasurement) return ['no-recovery'];
  if (outcome !== 'violated') return [];
  if (brokenInvariant !== undefined)
    return test.invariants?.some((name) => name === brokenInvariant) === true ? [] : ['invariant'];
  if (record.isMeasurement && isUnavailable === true) return ['outage'];
  const symptoms = anomaliesIn(trial);
  if (symptoms.some((symptom) => owns(source, symptom))) return [];
  if (!hasMetItem(finding) && symptoms.some((symptom) => isShownBy(test, symptom))) return [];
  return symptoms.map((symptom) =>
    symptom === 'diverged' && isShownBy(test, 'lost-write') ? 'lag' : symptom,
  );
}

/** The items that the breach contradicts, the most specific first. */
function claimantsOf(
  breach: Breach,
  finding: Finding,
  rubric: Rubric,
  findings: readonly Finding[],
): readonly RubricItem[] {
  const { items } = rubric;
  if (breach === 'preparation')
    return items.filter(({ tests }) => tests?.includes(finding.trial.failedStepOf!));
  if (breach === 'outage') return items.filter((item) => hasPassedWith(failoverTest, item, findings));
  const catchAlls = catchAllsAfter(finding.source, rubric);
  if (breach === 'invariant' || breach === 'no-recovery') return catchAlls;
  const symptom = breach === 'lag' ? 'diverged' : breach;
  const mistakes = ambiguous.get(symptom);
  if (mistakes === undefined) return [...items.filter((item) => owns(item, symptom)), ...catchAlls];
  const proven = mistakes.flatMap((mistake) => items.filter((item) => proves(item, mistake, findings)));
  return needsProof(breach, finding, rubric) ? proven : [...proven, ...catchAlls];
}

/** Later items with random runs claim what no directed test does. */
function catchAllsAfter(source: RubricItem, { items }: Rubric): readonly RubricItem[] {
  const later = source.random === undefined ? items.slice(items.indexOf(source) + 1) : [];
  return later.filter(({ random }) => random !== undefined);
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
 * The measurement restarts the nodes of a durable program, even if no item does. So it counts only against a program that has shown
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
    own.every((finding) => finding.trial.outcome === 'held' || finding.isExcused)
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

/** Whether the trial proves a mistake to which the ambiguous symptoms of other trials are then put down. */
export function explainsOthers(trial: GradedTrial): boolean {
  return [...ambiguous.values()].flat().some((mistake) => isProofOf(mistake, trial));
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

const testsThatKill = new Set(
  namedTests.filter((test) => faultsIn(test).includes('kill')).map(({ name }) => name),
);

export function killsNodes({ name }: Pick<GradedTrial, 'name'>): boolean {
  return testsThatKill.has(name);
}
