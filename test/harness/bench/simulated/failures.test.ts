import assert from 'node:assert/strict';
import { shortEffort } from '../../../../harness/bench/plan/effort.ts';
import { failureOf } from '../../../../harness/bench/simulated/failures.ts';
import type { FailureResults } from '../../../../harness/contract/bench.ts';
import { worstNodeDown } from '../../../../harness/decision/findings.ts';
import { withTotals } from '../plan/measured.ts';
import { systemNamed } from './systems.ts';

/** `system` is `model latency nodes option=value…`. */
function during(failure: FailureResults['failure'], system: string, seed = 1): Promise<FailureResults> {
  const [model = '', latency = '', nodes, ...set] = system.split(' ');
  const mix = { readShare: 0.5, keys: 'uniform' } as const;
  return failureOf(systemNamed(model, latency, set, Number(nodes), seed), mix, failure, shortEffort);
}

describe('the steady state of a simulated failure', () => {
  for (const [system, interruptionMinMs, seeds] of [
    ['raft lnkd-disk 3', 200, 10],
    ['raft lan 3 electionTimeoutMs=5000', 4000, 3],
    ['raft wan:frankfurt,singapore,sao-paulo 3', 300, 3],
    ['leader-follower wan 3 failover=highest-log', 200, 3],
  ] as const)
    it(`survives the leader's death under every seed: ${system}`, async () => {
      for (let seed = 1; seed <= seeds; seed++) {
        const result = await during('leader-killed', system, seed);
        assert.deepEqual(result.steady.stopped, [], `seed ${seed}`);
        assert(result.steady.afterMs > interruptionMinMs, `seed ${seed}: ${result.steady.afterMs} ms`);
      }
    });

  it('does not survive it without failover', async () => {
    assert.deepEqual((await during('leader-killed', 'leader-follower lan 3')).steady.stopped, [
      'reads',
      'writes',
    ]);
  });

  it('outlasts a leader that serves reads until it notices that it has no majority', async () => {
    const result = await during('node-down', 'raft lan 2 reads=leader electionTimeoutMs=2000');
    assert.deepEqual(result.steady.stopped, ['reads', 'writes']);
  });

  it('notices that only some keys cannot be written', async () => {
    const result = await during('node-down', 'quorum lan 7 n=3 r=1 w=3 timestamps=wall readRepair=off');
    assert(result.available.write! > 0.3);
    assert.deepEqual(result.steady.stopped, ['writes']);
  });

  it('tells the two sides of a partition apart', async () => {
    const { steady } = await during('minority-cut', 'raft lan 3 reads=follower');
    assert.deepEqual([steady.stopped, steady.cutOff?.read, steady.cutOff?.write], [[], 1, 0]);
  });
});

describe('failures that were stored without a steady state', () => {
  const stored = (read: number, write: number, recoveredMs: number | null): FailureResults =>
    withTotals({
      failure: 'leader-killed',
      goodput: read,
      available: { read, write, all: (read + write) / 2 },
      recoveredMs,
    });

  it('are survived if the system recovered, however late', () => {
    assert.deepEqual(stored(0.4, 0.4, 1700).steady.stopped, []);
    assert.deepEqual(stored(0.4, 0.4, null).steady.stopped, ['reads', 'writes']);
  });

  it('stop writes that never succeeded, even if they were too rare to delay the recovery', () => {
    assert.deepEqual(stored(1, 0, 0).steady.stopped, ['writes']);
  });

  it('are worst if they stop operations, not if they interrupt them for long', () => {
    const [slow, stopping] = [stored(0.3, 0.3, 2000), stored(1, 0, null)];
    assert.equal(worstNodeDown({ failures: [slow, stopping] }), stopping);
  });
});
