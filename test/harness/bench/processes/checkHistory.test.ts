import assert from 'node:assert/strict';
import { checkFaultyRun, checkLoad, worstOf } from '../../../../harness/bench/processes/checkHistory.ts';
import { unlimited } from '../../../../harness/checkers/budget.ts';
import type { Op } from '../../../../harness/contract/event.ts';
import { systemFor } from './systemFor.ts';

const event = (index: number, type: Op['type'], f: string, value: number | null): Op => ({
  index,
  timeNs: index * 1e6,
  process: 0,
  type,
  f,
  key: 'k1',
  value,
});

/** Two writes, and a read that returns the first one. */
const stale: readonly Op[] = [
  event(0, 'invoke', 'write', 1),
  event(1, 'ok', 'write', 1),
  event(2, 'invoke', 'write', 2),
  event(3, 'ok', 'write', 2),
  event(4, 'invoke', 'read', null),
  event(5, 'ok', 'read', 1),
];

describe('the benchmark verdict on a history', () => {
  const strict = systemFor('quorum', 3, 'r=2', 'w=2');
  const loose = systemFor('quorum', 3, 'r=1', 'w=1');

  it('is a violation, with an explanation, for a stale read under a claim of linearizability', () => {
    for (const verdict of [
      checkLoad(strict, stale, unlimited),
      checkFaultyRun(strict, { history: stale, failure: null }, unlimited),
    ]) {
      assert.deepEqual([verdict.valid, verdict.linearizable], [false, false]);
      assert.match(verdict.why ?? '', /read of k1/);
    }
    assert.match(
      checkFaultyRun(strict, { history: stale, failure: null }, unlimited).repro ?? '',
      /--model quorum .*--seed 1/,
    );
  });

  it('is valid but not linearizable for a stale read under a weaker claim', () => {
    const verdict = checkLoad(loose, stale, unlimited);
    assert.deepEqual([verdict.valid, verdict.linearizable], [true, false]);
    assert.equal(checkFaultyRun(loose, { history: stale, failure: null }, unlimited).linearizable, false);
  });

  it('leaves linearizability unknown if it is neither claimed nor violated', () => {
    const fine = stale.slice(0, 4);
    assert.equal(checkLoad(strict, fine, unlimited).linearizable, true);
    for (const verdict of [
      checkLoad(loose, fine, unlimited),
      checkFaultyRun(loose, { history: fine, failure: null }, unlimited),
    ])
      assert.equal(verdict.linearizable, 'unknown');
  });

  it('is not tested without a partition that took effect, whether or not one was planned', () => {
    const recorded = { history: stale.slice(0, 4), failure: null };
    const withoutFaults = { ...strict, config: { ...strict.config, faults: [] } };
    const { valid, linearizable, why } = checkFaultyRun(withoutFaults, recorded, unlimited);
    assert.deepEqual([valid, linearizable], ['unknown', 'unknown']);
    assert.match(why ?? '', /^not tested: the fault partition/);
    assert.equal(checkFaultyRun(strict, recorded, unlimited).valid, 'unknown');
  });

  it('is the worst one when several are combined', () => {
    const fine = checkLoad(strict, stale.slice(0, 4), unlimited);
    assert.deepEqual(fine, { valid: true, linearizable: true, runs: 0 });
    const faulty = checkFaultyRun(strict, { history: stale, failure: null }, unlimited);
    const all = worstOf([fine, faulty, checkLoad(strict, stale, unlimited), faulty]);
    assert.deepEqual([all.valid, all.linearizable, all.runs], [false, false, 2]);
    assert.match(all.why ?? '', /read of k1/);
  });
});
