import assert from 'node:assert/strict';
import { bestOf, type LoadOnce } from '../../../../harness/bench/processes/loadOnce.ts';
import { isDisturbed } from '../../../../harness/runtime/process/machineWatch.ts';
import { OperationTimes } from '../../../../harness/bench/load/operationTimes.ts';

describe('a run is disturbed', () => {
  const quiet = { loopDelayMs: 1, stealShare: 0 };

  it('when operations start late relative to their latency', () => {
    assert.equal(isDisturbed(quiet, 4, 10), false);
    assert.equal(isDisturbed(quiet, 8, 10), true);
    assert.equal(isDisturbed(quiet, 8, 90), false);
  });

  it('when the event loop stalls, or the host steals CPU time', () => {
    assert.equal(isDisturbed({ ...quiet, loopDelayMs: 30 }, 1, 40), true);
    assert.equal(isDisturbed({ ...quiet, stealShare: 0.3 }, 1, 40), true);
  });
});

describe('the best of several attempts at a run', () => {
  const attempt = (lagMs: number, disturbed: boolean, linearizable = true): LoadOnce => {
    const three = { p50: 1, p90: 1, p99: 1 };
    const figures = { all: three, read: three, write: three, perSecond: 1 };
    const times = new OperationTimes().times();
    return {
      run: { seed: 1, block: 0, ...figures, lagMs, repeated: 0, ...(disturbed && { isDisturbed: true }) },
      read: times,
      write: times,
      versions: { shares: [], excluded: 0 },
      verdict: { valid: linearizable, linearizable, runs: 0, ...(!linearizable && { why: 'stale' }) },
    };
  };

  it('is the undisturbed one, even if the others had less lag', () => {
    const { run } = bestOf([attempt(1, true), attempt(3, false)]);
    assert.deepEqual([run.lagMs, run.isDisturbed, run.repeated], [3, undefined, 1]);
    assert.equal(bestOf([attempt(9, true), attempt(7, true), attempt(8, true)]).run.lagMs, 7);
  });

  it('keeps a violation from a discarded attempt', () => {
    const { verdict } = bestOf([attempt(9, true, false), attempt(1, false)]);
    assert.deepEqual([verdict.valid, verdict.why], [false, 'stale']);
  });
});
