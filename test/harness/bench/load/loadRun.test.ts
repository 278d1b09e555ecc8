import assert from 'node:assert/strict';
import type { LoadPlan, TimedOperation } from '../../../../harness/bench/load/loadPlan.ts';
import { nodeBudget } from '../../../../harness/checkers/budget.ts';
import { operationsOf } from '../../../../harness/contract/event.ts';
import { History } from '../../../../harness/history/columns/history.ts';
import { models } from '../../../../nodes/index.ts';
import { register } from '../../../../workloads/register.ts';
import { loadInSim, type LoadResult } from './loadInSim.ts';

function countOf(
  { operations }: LoadResult,
  outcome: TimedOperation['outcome'],
  fromNs = 0,
  toNs = Infinity,
): number {
  return operations.filter(
    ({ outcome: ended, intendedNs }) => ended === outcome && intendedNs >= fromNs && intendedNs < toNs,
  ).length;
}

function isLinearizable({ history }: LoadResult): unknown {
  return register.checker('linearizable')?.check(History.of(history), nodeBudget(5_000_000)).valid;
}

const probes = { perSecond: 500, afterMs: [0, 10] };

describe('a load', () => {
  for (const { name } of models) {
    it(`runs on ${name}, and all operations succeed`, () => {
      const result = loadInSim(name);
      assert.equal(result.failure, null);
      assert(result.operations.length > 200);
      assert.equal(countOf(result, 'ok'), result.operations.length);
      assert.deepEqual(new Set(result.operations.map(({ kind }) => kind)), new Set(['read', 'write']));
    });
  }

  it('is deterministic for a seed, and differs between seeds', () => {
    const hashOf = (seed: number): string => loadInSim('quorum', { probes }, { seed }).hash;
    assert.equal(hashOf(1), hashOf(1));
    assert.notEqual(hashOf(1), hashOf(2));
  });

  it('records a history that can be checked', () => {
    const plan: Partial<LoadPlan> = { probes, failure: { failure: 'minority-cut', atMs: 200, lastsMs: 600 } };
    const majorities = loadInSim('quorum', plan);
    assert.equal(
      operationsOf(majorities.history).every(({ completion }) => completion !== undefined),
      true,
    );
    assert.equal(isLinearizable(majorities), true);
    assert.equal(isLinearizable(loadInSim('quorum', plan, { options: { r: 1, w: 1 } })), false);
  });

  it('starts open-loop operations without waiting for earlier ones, and drops the excess', () => {
    // Each operation takes at least a millisecond, so five in flight cannot reach 20,000 per second.
    const result = loadInSim('quorum', {
      lastsMs: 200,
      pace: { kind: 'open', perSecond: 20_000, openMax: 5 },
    });
    const measured = result.operations.filter(({ phase }) => phase === 'measured');
    assert(Math.abs(measured.length - 4000) < 4 * Math.sqrt(4000), `${measured.length} operations`);
    assert(countOf(result, 'dropped') > measured.length / 2);
    assert(countOf(result, 'ok') > 0);
  });

  it('keeps one operation per client in flight in a closed loop', () => {
    const { operations } = loadInSim('quorum', { pace: { kind: 'closed', clients: 7 } });
    const moments = operations.flatMap(({ startNs, endNs }) => [
      { atNs: startNs, change: 1 },
      { atNs: endNs, change: -1 },
    ]);
    // At equal times, completions come before invocations.
    moments.sort((a, b) => a.atNs - b.atNs || a.change - b.change);
    let open = 0;
    assert.equal(Math.max(...moments.map(({ change }) => (open += change))), 7);
  });

  it('probes for stale reads: fewer after a delay, and none with overlapping quorums', () => {
    const shareAfter = (result: LoadResult, afterMs: number): number => {
      const matching = result.probes.filter((probe) => probe.afterMs === afterMs);
      assert(matching.length > 200);
      return matching.filter(({ isFresh }) => isFresh).length / matching.length;
    };
    const options = { r: 1, w: 1, readRepair: 'off' };
    const weak = loadInSim('quorum', { probes }, { options });
    assert(shareAfter(weak, 0) < 0.95);
    assert(shareAfter(weak, 0) < shareAfter(weak, 10));
    const strict = loadInSim('quorum', { probes });
    assert.deepEqual([shareAfter(strict, 0), shareAfter(strict, 10)], [1, 1]);
  });

  it('kills the leader, and continues with the next one', () => {
    const failure = { failure: 'leader-killed', atMs: 500, lastsMs: 3000 } as const;
    const result = loadInSim('raft', { failure, lastsMs: 4000 });
    const failedNs = result.marks.get('failure begin') ?? 0;
    const healedNs = result.marks.get('failure heal') ?? 0;
    assert.equal(healedNs - failedNs, 3e9);
    assert.equal(countOf(result, 'fail', 0, failedNs - 50e6), 0);
    assert(countOf(result, 'fail', failedNs, failedNs + 500e6) > 10);
    assert.equal(countOf(result, 'fail', healedNs - 1e9, healedNs), 0);
  });

  it('spares the leader when another node goes down', () => {
    const failure = { failure: 'node-down', atMs: 200, lastsMs: 600 } as const;
    const result = loadInSim('raft', { failure });
    assert(result.history.some(({ f }) => f === 'start-kill'));
    assert.equal(countOf(result, 'ok'), result.operations.length);
  });
});
