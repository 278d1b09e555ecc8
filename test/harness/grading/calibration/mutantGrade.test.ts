import assert from 'node:assert/strict';
import { mutantGrade } from '../../../../harness/grading/calibration/gradeMutants.ts';
import { itemGrade, submissionGrade } from '../exports/grades.ts';

describe('the outcome of a mutant', () => {
  for (const [statuses, outcome, items] of [
    [['passed'], 'survived', []],
    [['passed', 'failed'], 'caught', ['failed']],
    [['broken', 'blocked'], 'caught', ['broken']],
    [['vacuous', 'withheld'], 'caught', ['vacuous']],
    [['passed', 'withheld'], 'withheld', ['withheld']],
    [['withheld', 'blocked'], 'withheld', ['withheld']],
  ] as const)
    it(`is ${outcome} if its items are ${statuses.join(' and ')}`, () => {
      const grades = statuses.map((status) => itemGrade(status, status === 'passed' ? 10 : 0, { status }));
      assert.deepEqual(mutantGrade(submissionGrade('m1', grades), 'm1'), { outcome, items, folder: 'm1' });
    });
});
