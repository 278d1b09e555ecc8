import assert from 'node:assert/strict';
import { failureOf, failuresOf } from '../../../../harness/bench/simulated/failures.ts';
import { runDurationMs, latenciesOf } from '../../../../harness/bench/simulated/latencies.ts';
import { measureInSim } from '../../../../harness/bench/simulated/measureInSim.ts';
import { throughputOf } from '../../../../harness/bench/simulated/throughput.ts';
import { verdictOf } from '../../../../harness/bench/simulated/verdict.ts';
import { VersionsBehind } from '../../../../harness/bench/staleness/versions.ts';
import type { FailureResults } from '../../../../harness/contract/bench.ts';
import { plainQuorums, systemNamed } from './systems.ts';
import { personalityFor } from '../../../../harness/bench/simulated/surroundings.ts';
import { networkNamed } from '../../../../harness/latency/networks.ts';

const half = { readShare: 0.5, keys: 'uniform' } as const;

describe('a system in virtual time', () => {
  it('takes two round trips for a majority write, and one for a read', async () => {
    const system = plainQuorums(2, 2, '5ms');
    const latencies = await latenciesOf(system, half, new VersionsBehind());
    const { read, write, all } = latencies;
    const near = (found: number | null, ms: number): void =>
      assert(found !== null && Math.abs(found - ms) < 0.1, `${found} ms, expected ${ms} ms`);
    near(read.response.at.p50, 0.2 + 10);
    near(write.response.at.p50, 0.2 + 20 + 2 * 0.05);
    assert.equal(all.errors + all.dropped, 0);
    const { perSecond, isSaturated } = (await throughputOf(system, half, latencies))!;
    assert.equal(isSaturated, false);
    assert(Math.abs(perSecond / (16_000 / 15.3) - 1) < 0.05, `${perSecond} a second`);
  });

  it('runs long enough for a p99 of the rarer kind of operation', () => {
    assert.equal(runDurationMs({ readShare: 0.5 }), 2500);
    // Four runs at 1,000 operations per second must yield 2,000 writes.
    for (const readShare of [0.95, 0.05]) assert(runDurationMs({ readShare }) * 4 * 0.05 > 2100);
  });

  it('has empty results, without throwing, if it cannot elect a leader', async () => {
    const { loads, verdict } = await measureInSim(systemNamed('raft', '3s', ['electionTimeoutMs=300']), [
      half,
    ]);
    assert.deepEqual(loads, []);
    assert.match(
      verdict.why ?? '',
      /only 0 of 200 initial writes were acknowledged.*electionTimeoutMs=300 is too short/,
    );
  });

  it('says whether the initial writes were rejected, or got no response', async () => {
    const whyWith = async (timeoutMs: number): Promise<string> => {
      // Clients take their timeout from the network, so only the links are slow here.
      const fast = systemNamed('quorum', 'lan', ['r=2', 'w=2', `requestTimeoutMs=${timeoutMs}`]);
      const personality = personalityFor(networkNamed('3s'));
      const system: typeof fast = { ...fast, simulate: (setup) => fast.simulate({ ...setup, personality }) };
      return (await measureInSim(system, [half])).verdict.why ?? '';
    };
    assert.match(await whyWith(10_000), /\d+ attempts got no response within 2 s.*retries without end/);
    assert.match(await whyWith(100), /nothing can be measured$/);
  });

  it('serves through proxies on a slow network', async () => {
    const { steady } = await failureOf(systemNamed('raft', '200ms', ['proxy=on']), half, 'node-down');
    assert.deepEqual([steady.read, steady.write], [1, 1]);
  });

  it('gives the same measurements every time', async () => {
    const measure = async (): Promise<string> =>
      JSON.stringify(await failuresOf(systemNamed('eventual', 'lan'), half));
    assert.equal(await measure(), await measure());
  });

  const during = (
    model: string,
    set: readonly string[],
    failure: FailureResults['failure'],
  ): Promise<FailureResults> => failureOf(systemNamed(model, 'lan', set), half, failure);

  it('serves no reads with a node down if r equals n', async () => {
    const { available, recoveredMs } = await during('quorum', ['r=3', 'w=1'], 'node-down');
    assert.equal(available.read, 0);
    // A write first queries r replicas for the latest timestamp.
    assert.equal(available.write, 0);
    assert.equal(recoveredMs, null);
  });

  for (const [model, set] of [
    ['quorum', ['r=2', 'w=2']],
    ['raft', []],
    ['leader-follower', []],
  ] as const)
    it(`is available only on the majority side of a partition: ${model}`, async () => {
      const { available, recoveredMs } = await during(model, set, 'minority-cut');
      assert(Math.abs(available.all! - 2 / 3) < 0.05, `${available.all}`);
      assert.equal(recoveredMs, null);
    });

  it('is available on both sides of a partition if nodes serve requests locally', async () => {
    assert.equal((await during('eventual', [], 'minority-cut')).available.all, 1);
  });

  it('elects a new leader after the old one is killed', async () => {
    const { available, recoveredMs } = await during('raft', [], 'leader-killed');
    assert(recoveredMs !== null && recoveredMs > 50 && recoveredMs < 2500, `${recoveredMs} ms`);
    assert(available.all! > 0.3 && available.all! < 1);
  });

  it('is checked against its claim, and separately for linearizability', async () => {
    const { valid, linearizable, why, repro } = await verdictOf(systemNamed('quorum', 'lan', ['r=1', 'w=1']));
    assert.deepEqual({ valid, linearizable }, { valid: true, linearizable: false });
    assert.match(why ?? '', /read of k\d+/);
    assert.match(
      repro ?? '',
      /^npm run sim -- --model quorum .*--set r=1 --set w=1 --guarantee linearizable$/,
    );
  });
});
