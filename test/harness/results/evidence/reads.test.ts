import assert from 'node:assert/strict';
import type { Results } from '../../../../harness/contract/results.ts';
import { standingOf } from '../../../../harness/results/standing.ts';
import { heal, read, resultsOf, times, write, type Step } from './runs.ts';

const failing = (count: number, error: string, key = 'x'): Step =>
  times(count, read(null, { node: 'n3', error, key }));
const served = read(1, { node: 'n3' });
const gapsOf = ({ gaps }: Results): string =>
  gaps.map(({ code, owner, nodes }) => [code, owner, nodes].join(' ')).join();

describe('the reads of a node', () => {
  const rows: readonly (readonly [string, readonly Step[], string])[] = [
    ['must not all be discarded', [failing(3, '200')], 'no-read program n3'],
    ['may be discarded twice', [failing(2, '200')], ''],
    ['may be discarded if one is usable', [failing(3, '200'), served], ''],
    ['may all be rejected', [failing(3, '503')], ''],
  ];
  for (const [title, steps, expected] of rows)
    it(title, () => assert.equal(gapsOf(resultsOf([write(1), ...steps, heal, read(1)])), expected));
});

describe('convergence', () => {
  const converges = { intervalMs: 100, deadlineMs: 1000 };
  const claim = { guarantees: ['convergence'], because: '', converges } as const;
  const agreeing = ['x', 'y'].flatMap((key) => [read(1, { key }), read(1, { key, node: 'n2' })]);
  const run = (before: Step, ...after: Step[]): readonly Step[] => [
    write(1),
    write(1, { key: 'y' }),
    before,
    heal,
    ...agreeing,
    ...after,
  ];
  const rows: readonly (readonly [string, readonly Step[], string, string])[] = [
    ['never serves reads', run([], failing(1, '405')), 'no-read setup n3', 'undecided'],
    ['has stopped serving them', run(served, failing(1, '500')), 'no-read program n3', 'unresponsive'],
    [
      'keeps failing for one key',
      run([], served, failing(3, '500', 'y')),
      'no-read program n3',
      'unresponsive',
    ],
    ['fails twice for one key', run([], served, failing(2, '500', 'y')), '', 'held'],
    [
      'rejects a key without data',
      run([], served, read(null, { key: 'z' }), failing(3, '500', 'z')),
      '',
      'held',
    ],
    ['answers at last', run([], failing(3, '500'), served), '', 'held'],
  ];
  for (const [what, steps, gaps, standing] of rows)
    it(`is ${standing} if a replica ${what}`, () => {
      const results = resultsOf(steps, { claim });
      assert.deepEqual([gapsOf(results), standingOf(results)], [gaps, standing]);
      assert.equal(results.figures?.convergedMs !== null, standing === 'held');
    });

  it('is not reported with an unread replica, even if it does not decide the verdict', () => {
    const reported = (last: Step): readonly unknown[] => {
      // The stale read keeps any stronger level from implying convergence.
      const { valid, guarantee, figures } = resultsOf(run(read(null), last), {
        claim: { ...claim, guarantees: ['monotonic-reads'] },
      });
      return [valid, guarantee.held.includes('convergence'), figures?.convergedMs !== null];
    };
    assert.deepEqual(reported(served), [true, true, true]);
    assert.deepEqual(reported(failing(1, '405')), [true, false, false]);
  });
});
