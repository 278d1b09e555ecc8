import assert from 'node:assert/strict';
import { Availability } from '../../../../harness/bench/load/availability.ts';
import type { FailureResults } from '../../../../harness/contract/bench.ts';
import { failuresSurvived } from '../../../../harness/decision/findings.ts';

/** Ten seconds of alternating reads and writes, 10 ms apart, with a failure from 2 s to 8 s. */
function during(
  isOk: (atMs: number, kind: 'read' | 'write') => boolean,
  tookMs = (_atMs: number): number => 5,
): FailureResults {
  const availability = new Availability({ steadyMs: 2000 });
  availability.onFailure('begin', 2e9);
  availability.onFailure('heal', 8e9);
  for (let atMs = 0; atMs < 10_000; atMs += 10) {
    const kind = atMs % 20 === 0 ? 'read' : 'write';
    const [startNs, endNs] = [atMs * 1e6, (atMs + tookMs(atMs)) * 1e6];
    const outcome = isOk(atMs, kind) ? 'ok' : 'fail';
    availability.onOperation({ kind, phase: 'measured', intendedNs: startNs, startNs, endNs, outcome });
  }
  return availability.results('node-down');
}

describe('availability during a failure', () => {
  it('is 100 %, with immediate recovery, if no operation fails', () => {
    const available = { read: 1, write: 1, all: 1, samples: { read: 300, write: 300 } };
    const steady = {
      read: 1,
      write: 1,
      samples: { read: 100, write: 100 },
      stopped: [],
      afterMs: 0,
      watchedMs: 5990,
    };
    assert.deepEqual(
      during(() => true),
      { failure: 'node-down', goodput: 1, available, recoveredMs: 0, steady },
    );
  });

  it('is not blamed for operations that failed before it', () => {
    const wasFailing = (outcome: 'ok' | 'info'): boolean => {
      const availability = new Availability({ steadyMs: 2000 });
      availability.onFailure('begin', 1e9);
      for (let ns = 0; ns < 2e9; ns += 1e7)
        availability.onOperation({
          kind: 'read',
          phase: 'measured',
          intendedNs: ns,
          startNs: ns,
          endNs: ns,
          outcome,
        });
      return availability.wasFailing;
    };
    assert.deepEqual([wasFailing('ok'), wasFailing('info')], [false, true]);
  });

  it('has no share, and shows no survival, for a kind that was hardly sent', () => {
    const availability = new Availability({ steadyMs: 2000 });
    availability.onFailure('begin', 0);
    for (let at = 0; at < 100; at++) {
      const times = { intendedNs: at * 1e7, startNs: at * 1e7, endNs: at * 1e7 + 1 };
      availability.onOperation({
        kind: at < 3 ? 'write' : 'read',
        phase: 'measured',
        outcome: 'ok',
        ...times,
      });
    }
    const failure = availability.results('node-down');
    assert.deepEqual(failure.available, { read: 1, write: null, all: 1, samples: { read: 97, write: 3 } });
    assert.equal(failuresSurvived({ failures: [failure] }, 3), 0);
  });

  it('recovers at the last failed operation', () => {
    const { available, recoveredMs, goodput } = during((atMs) => atMs < 2000 || atMs >= 3500);
    assert(recoveredMs !== null && Math.abs(recoveredMs - 1490) <= 10, `${recoveredMs} ms`);
    assert(Math.abs(available.all! - 0.75) < 0.01);
    assert.equal(goodput, available.all);
  });

  it('does not recover while all writes fail', () => {
    const { available, recoveredMs } = during((atMs, kind) => kind === 'read' || atMs < 2000 || atMs >= 8000);
    assert.deepEqual([available.read, available.write], [1, 0]);
    assert(Math.abs(available.all! - 0.5) < 0.01);
    assert.equal(recoveredMs, null);
  });

  it('survives an interruption that takes most of the failure', () => {
    const { available, steady } = during((atMs) => atMs < 2000 || atMs >= 5800);
    assert(available.all! < 0.5);
    assert.deepEqual([steady.stopped, steady.afterMs], [[], 3790]);
  });

  it('does not survive if operations begin to fail late', () => {
    const { available, steady } = during((atMs) => atMs < 5800);
    assert(available.all! > 0.5);
    assert.deepEqual(steady.stopped, ['reads', 'writes']);
  });

  it('counts the loss of a fifth of the writes as a stop, but not a stray error', () => {
    assert.deepEqual(during((atMs) => atMs < 2000 || atMs % 100 !== 10).steady.stopped, ['writes']);
    const { steady } = during((atMs) => atMs !== 7010);
    assert.deepEqual([steady.stopped, steady.afterMs], [[], 0]);
  });

  it('does not blame the failure for errors that were as common before it', () => {
    const { steady } = during((atMs) => atMs % 50 !== 0);
    assert.deepEqual(steady.stopped, []);
    assert(steady.afterMs < 50);
  });

  it('counts operations that wait for a failover as interrupted', () => {
    const { steady } = during(
      () => true,
      (atMs) => (atMs >= 2000 && atMs < 3200 ? 3200 - atMs : 5),
    );
    assert.deepEqual([steady.stopped, steady.afterMs], [[], 1200]);
  });

  it('does not count operations that succeeded only after healing', () => {
    const slow = new Availability({ steadyMs: 2000 });
    slow.onFailure('begin', 2e9);
    slow.onFailure('heal', 8e9);
    for (let atMs = 0; atMs < 8000; atMs += 10) {
      const startNs = atMs * 1e6;
      const endNs = atMs < 2000 ? startNs + 1e6 : 8.001e9;
      slow.onOperation({
        kind: 'read',
        phase: 'measured',
        intendedNs: startNs,
        startNs,
        endNs,
        outcome: 'ok',
      });
    }
    assert.equal(slow.results('minority-cut').available.all, 0);
    assert.equal(slow.results('minority-cut').recoveredMs, null);
  });
});
