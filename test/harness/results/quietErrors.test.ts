import assert from 'node:assert/strict';
import { quietErrorWarnings } from '../../../harness/results/quietErrors.ts';
import { english } from '../../english.ts';
import { defaultConfig } from '../run/defaultConfig.ts';
import { described } from '../run/described.ts';
import { call, fault, historyOf, read, times, write, type Step } from './evidence/runs.ts';

const warningsOf = (...steps: readonly Step[]): readonly string[] =>
  english(quietErrorWarnings(historyOf(steps), described({ config: defaultConfig }), ['read']));

const error = '500 internal error';
const served = times(8, write(1));
const flapping = times(4, [...write(2, { error }), ...write(1)]);

describe('errors while no fault is active', () => {
  it('get a warning if they recur at a node that serves', () => {
    assert.deepEqual(warningsOf(served, flapping), [
      'write ended in an error 4 times in 15 while no fault was active. The first is op 17: 500 internal error',
    ]);
  });

  it('get one if their kind never succeeds again', () => {
    assert.match(
      warningsOf(served, times(10, [...write(2, { error }), ...read(1)])).join(),
      /^write .* 10 times/,
    );
  });

  it('name the key that has them all', () => {
    const steps = times(4, [...write(2, { key: 'y', error }), ...write(1)]);
    assert.match(warningsOf(served, steps).join(), /^operations on key y \(write\) .* 4 times in 4 /);
  });

  it('are added up over the kinds of operation on a key', () => {
    const failing = { key: 'y', error };
    const steps = times(2, [
      ...write(2, failing),
      ...write(1),
      ...call('cas', [1, 2]),
      ...call('enqueue', 2, failing),
      ...write(1),
    ]);
    assert.match(warningsOf(served, steps).join(), /^operations on key y \(write, enqueue\) .* 4 times/);
  });

  it('are found between faults, but not during one or just after it', () => {
    assert.equal(warningsOf(fault('partition'), served, flapping, fault('kill')).length, 1);
    assert.deepEqual(warningsOf(served, fault('partition', {}, flapping), served), []);
    assert.deepEqual(warningsOf(served, fault('partition'), flapping), []);
  });

  it('do not include start-up, an election, followers, redirects or refusals', () => {
    const rejected = (more: object): Step => times(20, [...write(2, more), ...write(1)]);
    for (const steps of [
      [times(20, [...write(2, { error }), ...read(null)]), served],
      [served, times(20, [...write(2, { error }), ...read(1)]), served],
      [served, rejected({ node: 'n2', error: '503 ask the leader' })],
      [served, rejected({ error: '421' })],
      [served, times(20, [...call('add', -1, { error: '400 it only grows' }), ...write(1)])],
      [served, times(20, [...call('cas', [5, 6], { error: '400 no match' }), ...write(1)])],
      [served, times(20, [...call('txn', [], { error: '409 aborted' }), ...write(1)])],
    ])
      assert.deepEqual(warningsOf(...steps), []);
  });
});
