/** The formula against the simulator, and the clients of a planned deployment. */
import assert from 'node:assert/strict';
import { systemOf } from '../../../../harness/bench/plan/plan.ts';
import { RunTimes } from '../../../../harness/bench/load/operationTimes.ts';
import { freshnessOf } from '../../../../harness/bench/simulated/freshness.ts';
import { failureOf } from '../../../../harness/bench/simulated/failures.ts';
import { loadOf, simulateLoad } from '../../../../harness/bench/simulated/simulateLoad.ts';
import { shortEffort } from '../../../../harness/bench/plan/effort.ts';
import { virtualReference, type VirtualSystem } from '../../../../harness/bench/simulated/virtualSystem.ts';
import { asReference } from '../../../../harness/bench/system.ts';
import { planOf, resultsFor } from './planned.ts';

const mix = { readShare: 0.5, keys: 'uniform' } as const;

function systemFor(flags: Parameters<typeof planOf>[0]): VirtualSystem {
  const plan = planOf(flags);
  return virtualReference(asReference(systemOf(plan, plan.subjects[0]!)));
}

describe('the latency formula', () => {
  for (const [model, ...set] of [
    ['quorum', 'r=2', 'w=4'],
    ['quorum', 'r=3', 'w=2', 'readRepair=off', 'timestamps=wall'],
    ['quorum', 'readLevel=LOCAL_QUORUM', 'writeLevel=EACH_QUORUM', 'readRepair=async'],
    ['raft'],
    ['raft', 'reads=lease', 'commitQuorum=2'],
    ['raft', 'reads=follower'],
    ['leader-follower', 'ack=3', 'failover=highest-log'],
    ['eventual'],
  ] as const)
    it(`agrees with the simulator for ${[model, ...set].join(' ')}`, async () => {
      const leader = model === 'raft' && { leader: ['singapore'] };
      const flags = { model, set, ...leader, placement: ['mumbai=2,singapore=3'], clientsIn: 'london' };
      const [system, times] = [systemFor(flags), new RunTimes()];
      const plan = { ...loadOf(mix, { kind: 'open', perSecond: 10, openMax: 100 }, 12_000), keys: 32 };
      await simulateLoad(system, { ...plan, network: system.network }, 'test', {
        onOperation: (one) => times.add(one),
      });
      const { estimate } = resultsFor(flags).subjects[0]!;
      for (const kind of ['read', 'write'] as const) {
        const [computed, simulated] = [estimate![`${kind}Ms`], times[kind].response.msAt(50)];
        assert(Math.abs(computed - simulated) < 3, `${kind}: ${computed} ms, simulated ${simulated} ms`);
      }
    });

  it('gives the latency without each region, under the slowest next leader', () => {
    const { estimate } = resultsFor({ model: 'raft', nodes: 3, clientsIn: 'mumbai' }).subjects[0]!;
    const losses = Object.fromEntries(estimate!.losses.map(({ region, writeMs }) => [region, writeMs]));
    assert.deepEqual(losses, { london: 58.2, singapore: 112.2, mumbai: 280.2 });
  });
});

describe('the clients of a deployment', () => {
  const flags = { set: ['r=1', 'w=1'], placement: ['london,mumbai,singapore'] };

  it('are those whose staleness is measured and predicted', async () => {
    for (const [clientsIn, share] of [
      ['mumbai', 1],
      ['mumbai,london', 0.5],
    ] as const) {
      const probes = { afterMs: [0], readsPerRun: 300, errorMax: 1 };
      const { fresh, predicted } = (await freshnessOf(systemFor({ ...flags, clientsIn }), probes)).fresh[0]!;
      assert(Math.abs(fresh - share) < 0.1 && Math.abs(predicted! - share) < 0.01, `${fresh}, ${predicted}`);
    }
  });

  it('go to another region while their node is down', async () => {
    const { steady } = await failureOf(
      systemFor({ ...flags, clientsIn: 'london' }),
      mix,
      'node-down',
      shortEffort,
    );
    assert.deepEqual([steady.read, steady.write], [1, 1]);
  });
});
