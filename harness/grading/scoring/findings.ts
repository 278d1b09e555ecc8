/**
 * What a trial has shown, compared with what the item under which it ran asks for. A run checks all that the program claims, so a
 * test of durability, say, can also show a stale read. owners.ts decides who pays for that.
 */
import type { GradedTrial, RubricItem } from '../../contract/grading.ts';
import type { Symptom } from '../../contract/symptom.ts';
import { isShownBy } from '../../directed/directedTest.ts';
import { directedTestNamed, isUnitTest } from '../../directed/index.ts';
import type { TrialRecord } from './paper.ts';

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

/**
 * What an item can own.
 * - `outage`: a request was not served in the trial that measures how long the program takes to recover (`isMeasurement`);
 * - `no-recovery`: the program stopped serving requests after the steps of a test;
 * - `lag`: replicas `diverged` in a test about losing writes, so the write has survived at one of them.
 */
export type Breach = Symptom | 'invariant' | 'outage' | 'no-recovery' | 'lag';

/** Symptoms after which a test's own observations cannot be trusted. */
const hiding: readonly Symptom[] = ['lost-write', 'not-refused', 'wrong-result', 'incomplete'];

/** What a directed test has shown beside its subject. Empty if any of that is what the test, or its item, is about. */
export function foreignBreachesIn(finding: Finding): readonly Breach[] {
  const { source, record, trial } = finding;
  const test = directedTestNamed(record.name);
  const { outcome, brokenInvariant, isUnavailable } = trial;
  // A random run or a teacher's function answers only to its own item.
  if (test === undefined) return [];
  if (outcome === 'vacuous' && hasMetItem(finding) && !record.isMeasurement) return ['no-recovery'];
  if (outcome !== 'violated') return [];
  if (brokenInvariant !== undefined)
    return test.invariants?.some((name) => name === brokenInvariant) === true ? [] : ['invariant'];
  if (record.isMeasurement && isUnavailable === true) return ['outage'];
  const symptoms = anomaliesIn(trial);
  if (symptoms.some((symptom) => hasTestOf(source, symptom))) return [];
  if (!hasMetItem(finding) && symptoms.some((symptom) => isShownBy(test, symptom))) return [];
  return symptoms.map((symptom) =>
    symptom === 'diverged' && isShownBy(test, 'lost-write') ? 'lag' : symptom,
  );
}

/** Whether the item asks for no more than its test does. An item's `guarantee` replaces the level of its tests. */
export function asksOnlyForTest(finding: Finding): boolean {
  const breaksGuarantee = finding.source.guarantee !== undefined && finding.trial.outcome === 'violated';
  return !breaksGuarantee && !asksForEverything(finding);
}

/** Random runs ask for all that the program claims, and a unit's tests for all of its statement. */
function asksForEverything({ source, record }: Finding): boolean {
  return source.random !== undefined || isUnitTest(record.name);
}

/** Whether all that the item asks of the test has held, whatever else went wrong. */
export function hasMetItem(finding: Finding): boolean {
  return finding.trial.meetsOwnChecks === true && asksOnlyForTest(finding);
}

/** Whether the failure kept the test from observing what it is about, so that its item cannot pass. */
export function hidesAnswer(finding: Finding): boolean {
  const { symptoms = [] } = finding.trial;
  return !hasMetItem(finding) && symptoms.some((symptom) => hiding.includes(symptom));
}

/** Whether the item has passed this test, and every other that it ran. */
export function hasPassedWith(test: string, item: RubricItem, findings: readonly Finding[]): boolean {
  const own = findings.filter(({ source, trial }) => source === item && trial.isSetAside !== true);
  return (
    own.some(({ record }) => record.name === test) &&
    own.every((finding) => finding.trial.outcome === 'held' || finding.isExcused)
  );
}

/** Whether one of the item's tests is made to provoke the symptom. */
export function hasTestOf({ tests = [] }: RubricItem, symptom: Symptom): boolean {
  return tests.some((name) => directedTestNamed(name)?.owns === symptom);
}

/** The symptoms that are wrong results, as opposed to missing ones. */
export function anomaliesIn({ symptoms = [] }: GradedTrial): readonly Symptom[] {
  return symptoms.filter((symptom) => symptom !== 'incomplete');
}
