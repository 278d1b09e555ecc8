import assert from 'node:assert/strict';
import type { Need } from '../../../../harness/contract/evidence.ts';
import type { Gap, Ledger } from '../../../../harness/contract/results.ts';
import { totalsOf, verdictOfRuns } from '../../../../harness/results/manyRuns.ts';
import { sumOf, unmet } from '../../../../harness/results/evidence/ledger.ts';

const witness = 'usable-read';

function ledger(subject: string, seen: number, due: number, text = subject): Ledger {
  const otherwise: Gap = { code: 'no-read', text };
  return { [witness]: [{ subject, seen, due, otherwise }] };
}

describe('a need', () => {
  const rows: readonly (readonly [seen: number, due: number, Partial<Need>, isMet: boolean])[] = [
    [1, 1, {}, true],
    [0, 1, {}, false],
    [0, 0, {}, true],
    [0, 2, { dueMin: 3 }, true],
    [0, 3, { dueMin: 3 }, false],
    [19, 1, { seenMin: 20 }, false],
    [20, 1, { seenMin: 20 }, true],
  ];
  for (const [seen, due, limits, isMet] of rows)
    it(`${JSON.stringify(limits)} is ${isMet ? 'met' : 'unmet'} by ${seen} seen and ${due} due`, () => {
      const gaps = unmet([{ witness, ...limits }], ledger('n1', seen, due));
      assert.deepEqual(gaps, isMet ? [] : [{ code: 'no-read', text: 'n1', owner: 'program' }]);
    });

  it('is unmet if nobody looked for its witness, and the program is not blamed', () => {
    assert.deepEqual(
      unmet([{ witness, dueMin: 3 }], {}).map(({ owner }) => owner),
      ['setup'],
    );
  });
});

describe('the ledgers of seeds', () => {
  const seeds = [ledger('n2', 0, 2, 'b'), ledger('n1', 0, 5), ledger('n2', 0, 1, 'a'), ledger('n1', 1, 1)];

  it('add up in any order', () => {
    assert.deepEqual(seeds.reduce(sumOf), seeds.toReversed().reduce(sumOf));
  });

  it('leave a gap only for a subject that no seed saw', () => {
    const { gaps } = verdictOfRuns(totalsOf(seeds.map((one) => ({ outcome: 'passed', ledger: one }))));
    assert.deepEqual(
      gaps.map(({ text }) => text),
      ['a'],
    );
  });
});
