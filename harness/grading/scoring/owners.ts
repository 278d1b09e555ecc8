/**
 * Decides which items pay for a violation: its owners. One mistake shows in many directed tests, and should cost only the item that
 * is about it. For example, a stale read in a test of durability costs the item that tests for stale reads.
 *
 * The item under which a trial ran is its source. Whatever the trial shows beside the source's subject is a breach (findings.ts).
 * A breach goes to the first item that it contradicts (`claimantsOf`) and that can pay for it (`canPay`). Without such an item it
 * costs nothing, unless the source has to answer for it (`staysWithoutOwner`).
 *
 * The trial that measures a program's pace, which is how long it takes to recover, only borrows its source's settings.
 * Owners follow from the rubric and the trials, never from a grade.
 */
import { isDeepStrictEqual } from 'node:util';
import type { Rubric, RubricItem } from '../../contract/grading.ts';
import { directedTestNamed, isUnitTest } from '../../directed/index.ts';
import {
  anomaliesIn,
  asksOnlyForTest,
  foreignBreachesIn,
  hasMetItem,
  hasPassedWith,
  hasTestOf,
  hidesAnswer,
  type Breach,
  type Finding,
} from './findings.ts';
import { runningOrder } from './order.ts';
import { trialNamesOf, type Paper, type TrialRecord } from './paper.ts';
import { causesOfAmbiguous, hasProven } from './provenMistakes.ts';
import { restartTest } from './restarts.ts';

type Attribution = Pick<Finding, 'owners' | 'isExcused'>;

const staysWithSource: Attribution = { owners: [], isExcused: false };

/** The test that owns an `outage`. Like the run that measures the pace, it demands service after a kill, but only after one. */
const failoverTest = 'leader-down';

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

/** The owners of a trial's breaches. If one breach stays with the source, so does the whole trial. */
function attributionOf(finding: Finding, rubric: Rubric, findings: readonly Finding[]): Attribution {
  if (finding.trial.brokenPromise !== undefined) return { owners: [], isExcused: isLeftToPrices(finding) };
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

/** A promise that breaks in a unit's test has its price (prices.ts). Only a failed step of the item that made it costs that item all. */
function isLeftToPrices({ source, trial }: Finding): boolean {
  const { brokenPromise, meetsOwnChecks, symptoms = [] } = trial;
  return meetsOwnChecks === true && (brokenPromise?.item !== source.id || symptoms.length === 0);
}

function ownerOf(
  breach: Breach,
  finding: Finding,
  rubric: Rubric,
  findings: readonly Finding[],
): RubricItem | undefined {
  return claimantsOf(breach, finding, rubric, findings).find((item) => canPay(item, finding.source, breach));
}

/** The items that the breach contradicts, the most specific first. */
function claimantsOf(
  breach: Breach,
  finding: Finding,
  rubric: Rubric,
  findings: readonly Finding[],
): readonly RubricItem[] {
  const { items } = rubric;
  if (breach === 'outage') return items.filter((item) => hasPassedWith(failoverTest, item, findings));
  const catchAlls = catchAllsAfter(finding.source, rubric);
  if (breach === 'invariant' || breach === 'no-recovery') return catchAlls;
  const symptom = breach === 'lag' ? 'diverged' : breach;
  const mistakes = causesOfAmbiguous.get(symptom);
  if (mistakes === undefined) return [...items.filter((item) => hasTestOf(item, symptom)), ...catchAlls];
  const proven = mistakes.flatMap((mistake) => items.filter((item) => hasProven(item, mistake, findings)));
  return needsProof(breach, finding, rubric) ? proven : [...proven, ...catchAlls];
}

/** The later items with random runs. They check all that the program claims, so they own what no directed test does. */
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
  const mistakes = causesOfAmbiguous.get('diverged')!;
  return items.some(
    (item) => canPay(item, finding.source, breach) && mistakes.some((mistake) => hasTestOf(item, mistake)),
  );
}

/**
 * Whether a violation counts in the run that measures the pace. That run restarts the nodes of a durable program, even if no item
 * does. So the program must have shown that it survives restarts, and no item with points may have run the same test.
 */
function mayCostPoints(measurement: Finding, tests: readonly Finding[]): boolean {
  const own = tests.filter(({ source }) => source.program === measurement.source.program);
  if (own.some(({ source, record }) => record.name === measurement.record.name && source.points > 0))
    return false;
  return own.some(({ source }) => hasPassedWith(restartTest, source, own));
}

/** Whether another item pays if an invariant breaks in a test of `source` that is not about it. */
export function hasOwnerOfInvariants(source: RubricItem, rubric: Rubric): boolean {
  return catchAllsAfter(source, rubric).some((item) => canPay(item, source, 'invariant'));
}

/** Whether a test of an item that is already lost may still prove that this item's mistake accounts for a violation. */
export function mayProveOwnership(item: RubricItem, test: string, findings: readonly Finding[]): boolean {
  const symptom = directedTestNamed(test)?.owns;
  if (symptom === undefined || !causesOfAmbiguous.has(symptom) || hasProven(item, symptom, findings))
    return false;
  return findings.some((finding) => {
    const { source, record, trial, owners } = finding;
    if (record.isMeasurement || trial.outcome !== 'violated' || !anomaliesIn(trial).includes(symptom))
      return false;
    if (source === item) return !finding.isExcused;
    // The proof would explain another item's failure.
    const isProven = owners.some((owner) => hasProven(owner, symptom, findings));
    const awaitsOwner = !isProven && foreignBreachesIn(finding).length > 0;
    return awaitsOwner && !hidesAnswer(finding) && canPay(item, source, symptom);
  });
}

/** Whether a violation in this test of `source` could cost `item`, although the item's own trials hold. */
export function mayCharge(test: string, source: RubricItem, item: RubricItem, rubric: Rubric): boolean {
  const directed = directedTestNamed(test);
  if (directed === undefined || item === source) return false;
  // The loss of the source lowers the price of a promise.
  const mayHavePrice = item.points > source.points || source.excuses !== undefined;
  if (isUnitTest(test) && item.program === source.program && mayHavePrice) return true;
  // Any breach but an outage would do in place of `invariant`.
  if (!canPay(item, source, 'invariant')) return false;
  if (catchAllsAfter(source, rubric).includes(item)) return true;
  return (item.tests ?? []).some((name) => {
    const symptom = directedTestNamed(name)?.owns;
    return symptom !== undefined && !causesOfAmbiguous.has(symptom);
  });
}
