import assert from 'node:assert/strict';
import { itemStats } from '../../../../harness/grading/calibration/itemStats.ts';
import { itemGrade } from '../exports/grades.ts';

const [right, wrong] = [itemGrade('a', 10), itemGrade('a', 0)];
const open = itemGrade('a', 0, { status: 'withheld' });

describe('the calibration of an item', () => {
  it('counts false failures and the bugs that are caught', () => {
    const bugs = new Map([
      ['lost', wrong],
      ['late', right],
      ['odd', open],
    ]);
    const { falseFailures, withheld, catches, flaws } = itemStats('a', [right, open, right], bugs);
    assert.deepEqual([falseFailures, withheld, catches, flaws], [0, 1, ['lost'], []]);
  });

  it('marks an item that fails a correct program, or catches no bugs', () => {
    const { flaws } = itemStats('a', [right, wrong], new Map([['late', right]]));
    assert.deepEqual(flaws, ['blames a right program', 'catches nothing']);
  });
});
