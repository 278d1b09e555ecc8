import assert from 'node:assert/strict';
import type { Rubric } from '../../../../harness/contract/grading.ts';
import { rubricName } from '../../../../harness/grading/rubrics/identity.ts';
import { retainedGrades } from '../../../../harness/grading/scoring/gradebook.ts';
import { itemGrade, submissionGrade } from '../exports/grades.ts';

describe('stored grades', () => {
  const rubric: Rubric = { title: 'R', items: [{ id: 'a', title: 'A', points: 10, tests: ['stale-read'] }] };
  const grade = (name: string, hash: string) => ({
    ...submissionGrade(name, [itemGrade('a', 10)]),
    hash,
    rubric: rubricName(rubric),
  });
  const earlier = [grade('same', 'h'), grade('changed', 'h'), grade('other', 'h')];
  const now = [
    { name: 'same', folder: '', hash: 'h', rubric },
    { name: 'changed', folder: '', hash: 'h2', rubric },
  ];
  const names = (keepOthers: boolean): readonly string[] =>
    retainedGrades(earlier, now, { keepOthers }).map(({ name }) => name);

  it('are kept if the files and the rubric are unchanged', () => assert.deepEqual(names(false), ['same']));
  it('are dropped if the rubric has changed', () => {
    const heavier = { ...rubric, items: rubric.items.map((item) => ({ ...item, points: 20 })) };
    const pending = [{ name: 'same', hash: 'h', rubric: heavier }];
    assert.deepEqual(retainedGrades(earlier, pending, { keepOthers: false }), []);
  });
  it("are dropped if the teacher's files have changed", () => {
    const own = { ...rubric, items: [{ ...rubric.items[0]!, tests: ['tests.mjs:first'] }] };
    const stored = [{ ...grade('same', 'h'), rubric: rubricName(own, 'old') }];
    const keptWith = (hash: string) =>
      retainedGrades(stored, [{ name: 'same', hash: 'h', rubric: own, teacher: { hash } }], {
        keepOthers: false,
      });
    assert.deepEqual([keptWith('old'), keptWith('new')], [stored, []]);
  });
  it('are kept for the others with keepOthers', () => assert.deepEqual(names(true), ['same', 'other']));
});
