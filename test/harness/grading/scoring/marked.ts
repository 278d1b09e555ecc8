/** Drives the marker without running anything: the result of each trial is given. */
import assert from 'node:assert/strict';
import type { GradedTrial, ItemGrade, Rubric } from '../../../../harness/contract/grading.ts';
import { mark } from '../../../../harness/grading/scoring/mark.ts';
import { measuredItems } from '../../../../harness/grading/scoring/order.ts';
import {
  trialNamesOf,
  type Paper,
  type Search,
  type TrialId,
  type TrialRecord,
} from '../../../../harness/grading/scoring/paper.ts';
import { trialsOf } from '../../../../harness/grading/trials/plan.ts';

/** How a trial differs from one that held. */
export type ResultOf = (trial: TrialId) => Partial<GradedTrial> | undefined;

/** Without `paceTest`, no pace is measured. */
export function paperOf(rubric: Rubric, paceTest?: string): Paper {
  const plans = rubric.items.map(
    (item) => [item.id, { names: trialsOf(rubric, item).map(({ name }) => name) }] as const,
  );
  const paceTests = measuredItems(rubric, () => true).flatMap(({ id }) =>
    paceTest === undefined ? [] : [[id, paceTest] as const],
  );
  return { rubric, plans: new Map(plans), paceTests: new Map(paceTests) };
}

/** Its `repeat` is the id of the item under which it ran. */
function recordOf({ item, name, isMeasurement, crashes, search }: TrialId, resultOf: ResultOf): TrialRecord {
  const id = { item, name, isMeasurement, crashes, ...(search && { search }) };
  return { ...id, runs: [{ name, outcome: 'held', repeat: item, seconds: 0, ...resultOf(id) }] };
}

/** The trials that a grading would run after the `known` ones, in its order. */
export function neededRecords(
  paper: Paper,
  resultOf: ResultOf,
  known: readonly TrialRecord[] = [],
): readonly TrialRecord[] {
  const records = [...known];
  for (let marking = mark(paper, records); 'needed' in marking; marking = mark(paper, records))
    records.push(recordOf(marking.needed[0]!, resultOf));
  return records;
}

/** Every trial that the paper plans, needed or not. */
export function allRecords(paper: Paper, resultOf: ResultOf): readonly TrialRecord[] {
  const own = paper.rubric.items.flatMap(({ id: item, tests = [] }) =>
    trialNamesOf(paper, item).flatMap((name) =>
      (tests.includes(name) ? [true] : [true, false]).map((crashes) => ({
        item,
        name,
        crashes,
        isMeasurement: false,
      })),
    ),
  );
  const measurements = [...paper.paceTests].map(([item, name]) => ({
    item,
    name,
    crashes: true,
    isMeasurement: true,
  }));
  return [...own, ...measurements].map((id) => recordOf(id, resultOf));
}

/** The result of a search of a program that breaks these promises, each given as `ITEM/RULE`, in this order. */
export function searchResult(
  { promises }: Search,
  broken: readonly string[],
): Partial<GradedTrial> | undefined {
  const [brokenPromise] = broken.flatMap((name) =>
    promises.filter(({ item, rule }) => `${item}/${rule}` === name),
  );
  return brokenPromise && { outcome: 'violated', why: 'A promise broke.', brokenPromise, seed: 7 };
}

export function gradesFrom(paper: Paper, records: readonly TrialRecord[]): readonly ItemGrade[] {
  const marking = mark(paper, records);
  return 'grades' in marking ? marking.grades : assert.fail(`needs ${JSON.stringify(marking.needed)}`);
}

export function marked(rubric: Rubric, resultOf: ResultOf, paceTest?: string): readonly ItemGrade[] {
  const paper = paperOf(rubric, paceTest);
  return gradesFrom(paper, neededRecords(paper, resultOf));
}

export function statusesOf(grades: readonly ItemGrade[]): string {
  return grades.map(({ status, blockedBy }) => (blockedBy ? `blocked by ${blockedBy}` : status)).join(', ');
}
