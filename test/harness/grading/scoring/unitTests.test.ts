/** What a promise costs that breaks in a unit's directed test. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { sumOf, type GradedTrial, type Rubric } from '../../../../harness/contract/grading.ts';
import type { RuleName } from '../../../../harness/contract/statement.ts';
import { loadRubric } from '../../../../harness/grading/rubrics/select.ts';
import { statementOfTest } from '../../../../harness/grading/trials/testStatement.ts';
import { gradesFrom, neededRecords, paperOf } from './marked.ts';

type Result = Partial<GradedTrial>;
type Results = Readonly<Record<string, Result>>;

const election = loadRubric('election');
const unpromising: Rubric = { ...election, items: election.items.map(({ promises: _, ...item }) => item) };

const failed: Result = { outcome: 'violated', symptoms: ['wrong-result'] };
const untested = (item: string, rule: RuleName): Result => ({
  outcome: 'violated',
  symptoms: ['incomplete'],
  brokenPromise: { item, rule },
});
const cutShort = (item: string, rule: RuleName): Result => ({
  ...untested(item, rule),
  meetsOwnChecks: true,
});
const beside = (item: string, rule: RuleName): Result => ({ ...cutShort(item, rule), symptoms: [] });
const noLeader = cutShort('takes-over', 'recovers');

function graded(results: Results, rubric = election) {
  const paper = { ...paperOf(rubric), searchable: [undefined] };
  return gradesFrom(
    paper,
    neededRecords(paper, ({ name }) => results[name]),
  );
}

function lossesOf(results: Results, rubric = election): string {
  return graded(results, rubric)
    .filter(({ points, max }) => points < max)
    .map(({ id, status, points, max }) => `${id} ${status} ${max - points}`)
    .join(', ');
}

describe("a promise that breaks in a unit's test", () => {
  const rows: readonly (readonly [string, Results, string])[] = [
    ["costs its own item, and not the test's", { 'conflicting-logs': noLeader }, 'takes-over failed 32'],
    [
      'costs only its price',
      { 'conflicting-logs': noLeader, 'old-leader-stays': failed },
      'takes-over failed 12, steps-down failed 20',
    ],
    [
      'is looked for although the item of the test is lost',
      { 'acknowledged-alone': failed, 'conflicting-logs': noLeader },
      'takes-over failed 7, keeps failed 25',
    ],
    [
      'costs all if it has failed a step of its own item',
      { 'leaders-in-turn': noLeader, 'old-leader-stays': failed },
      'takes-over failed 32, steps-down failed 20',
    ],
    [
      'blocks an item that could not be tested at all',
      { 'leaders-in-turn': noLeader, 'conflicting-logs': untested('takes-over', 'recovers') },
      'takes-over failed 32, keeps blocked 25',
    ],
  ];
  for (const [title, results, losses] of rows)
    it(title, () => assert.deepEqual([lossesOf(results), lossesOf(results, unpromising)], [losses, losses]));

  it('is reported once if it costs nothing', () => {
    const grades = graded({
      'conflicting-logs': beside('catches-up', 'delivered'),
      'old-leader-stays': failed,
    });
    const uncharged = grades.flatMap(({ id, uncharged: trials = [] }) =>
      trials.map(({ name }) => `${id} ${name}`),
    );
    assert.deepEqual(uncharged, ['catches-up conflicting-logs']);
  });

  it('never raises a mark, and neither does a further failure', async () => {
    const tests = [...new Set(election.items.flatMap((item) => item.tests!))];
    const broken = election.items.flatMap(({ id, promises = [] }) =>
      [untested, cutShort, beside].flatMap((result) =>
        promises.slice(0, 1).map(({ rule }) => result(id, rule)),
      ),
    );
    const failures = fc.uniqueArray(fc.tuple(fc.constantFrom(...tests), fc.constantFrom(failed, ...broken)), {
      selector: ([test]) => test,
      minLength: 2,
      maxLength: 4,
    });
    const markOf = (entries: readonly (readonly [string, Result])[]): number =>
      sumOf(graded(Object.fromEntries(entries)), 'points');
    await fc.assert(
      fc.property(failures, (all) => markOf(all) <= markOf(all.slice(1))),
      { seed: 1, numRuns: 150 },
    );
  });
});

describe("the statement of a unit's test", () => {
  const promisesIn = (rubric: Rubric, test = 'conflicting-logs'): readonly string[] | undefined =>
    statementOfTest(rubric, rubric.items[0]!, test)?.promises.map(({ item, rule }) => `${item}/${rule}`);
  const lab: Rubric = {
    title: 'Lab',
    items: [
      { id: 'a', title: 'A', points: 1, tests: ['not-replicated', 'leaders-in-turn'] },
      { id: 'b', title: 'B', points: 1, tests: ['follower-lost'], policy: 'proportional' },
      { id: 'c', title: 'C', points: 1, tests: ['restarts-behind'], visibility: 'hidden' },
    ],
  };

  it("has the unit's promises for the items that can pay, if the rubric has none", () => {
    assert.deepEqual(promisesIn(lab), ['a/recovers']);
  });

  it("has only the rubric's own otherwise, and no hidden one", () => {
    const items = lab.items.map((item) => ({ ...item, promises: [{ rule: 'fresh' }] as const }));
    assert.deepEqual(promisesIn({ ...lab, items }), ['a/fresh', 'b/fresh']);
  });

  it('is not given to any other test', () => {
    assert.equal(promisesIn(election, 'leader-down'), undefined);
  });
});
