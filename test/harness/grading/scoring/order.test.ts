import assert from 'node:assert/strict';
import type { RubricItem } from '../../../../harness/contract/grading.ts';
import { measuredItems, runningOrder } from '../../../../harness/grading/scoring/order.ts';
import { durable, item } from '../items.ts';

const reads = item('reads', { tests: ['stale-read'] });
const idsOf = (items: readonly RubricItem[]): string => items.map(({ id }) => id).join();

describe('the turn of an item', () => {
  const tests = ['leader-away'];
  const rows: readonly (readonly [string, Partial<RubricItem>, turn: number])[] = [
    ['is first if it tests availability', { tests }, 0],
    ['is first if one of its tests is about repair', { tests: ['conflict', 'missed-twice'] }, 0],
    ['follows what it requires', { tests, requires: ['reads'] }, 1],
    ['stays if it tests more than availability', { tests: [...tests, 'conflict'] }, 2],
    ["stays if it has a teacher's function", { tests: [...tests, 'tests.mjs:first'] }, 2],
    ['stays if it has random runs', { tests, random: {} }, 2],
    ['stays behind those of another program', { tests, program: 'second' }, 2],
  ];
  for (const [title, fields, turn] of rows)
    it(title, () => {
      const last = item('last', fields);
      const order = runningOrder({ title: 'Lab', items: [reads, durable, last] });
      assert.equal(idsOf(order), idsOf([reads, durable].toSpliced(turn, 0, last)));
    });
});

describe('the item under which the pace is measured', () => {
  const practice = { ...reads, points: 0 };
  const rows: readonly (readonly [string, readonly RubricItem[], string])[] = [
    ['is the first that needs it', [item('starts', { tests: ['write-and-read'] }), reads, durable], 'reads'],
    ['is one that can run', [{ ...reads, id: 'broken' }, durable], 'durable'],
    ['has points if possible', [practice, durable], 'durable'],
    ['has none as a last resort', [practice], 'reads'],
    ['is chosen for each program', [reads, { ...durable, program: 'second' }], 'reads,durable'],
  ];
  for (const [title, items, expected] of rows)
    it(title, () =>
      assert.equal(idsOf(measuredItems({ title: 'Lab', items }, ({ id }) => id !== 'broken')), expected),
    );
});
