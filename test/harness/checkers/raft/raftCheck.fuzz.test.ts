import assert from 'node:assert/strict';
import type { NodeId } from '../../../../harness/base/ids.ts';
import { createPrng } from '../../../../harness/base/prng.ts';
import type { NodeState, RaftState } from '../../../../harness/contract/trace.ts';
import { simulatePlan } from '../../../../harness/campaign/trials/trial.ts';
import { planTrial } from '../../../../harness/campaign/trials/trialPlan.ts';
import { invariantNames } from '../../../../harness/checkers/raft/finding.ts';
import { RaftCheck, type RaftVerdict } from '../../../../harness/checkers/raft/raftCheck.ts';
import { Trace } from '../../../../harness/simulator/trace.ts';
import { timedCampaignOf } from '../../../timedCampaign.ts';

describe('the check, on the states of the simulated reference model', () => {
  interface Sample extends NodeState {
    readonly life: number;
    readonly raft: RaftState;
  }

  function samplesOf(seed: number): readonly Sample[] {
    const plan = planTrial(timedCampaignOf({ model: 'raft', set: [], timeLimit: 4 }), seed);
    const lives: Sample[] = [];
    // The trace does not say when a node restarted, but its core is created again.
    const incarnations = new Map<string, number>();
    const create: typeof plan.model.create = (init) => {
      incarnations.set(init.self, init.incarnation ?? 0);
      return plan.model.create(init);
    };
    const described = new Trace(plan.model.describe);
    const record = described.state.bind(described);
    described.state = (node, status) => {
      record(node, status);
      const last = described.recorded().states.findLast((state) => state.node === node);
      if (last?.raft !== undefined && lives.findLast((one) => one.node === node)?.state !== last.state)
        lives.push({ ...last, raft: last.raft, life: incarnations.get(node) ?? 0 });
    };
    simulatePlan({ ...plan, model: { ...plan.model, create } }, described);
    return lives;
  }

  function checked(samples: readonly Sample[], isAtomic: boolean): RaftVerdict {
    const check = new RaftCheck(isAtomic ? { isAtomic } : {});
    for (const { node, life, timeNs, raft } of samples)
      check.add({ node: node as NodeId, life, askedNs: timeNs, timeNs, raft, isSimulatedRoute: true });
    return check.verdict();
  }

  it('finds nothing in any subsequence', () => {
    const seen = new Set<string>();
    for (let seed = 1; seed <= 7; seed++) {
      const samples = samplesOf(seed);
      const prng = createPrng(seed);
      for (const share of [1, 0.7, 0.3, 0.1, 0.03, 0.01])
        for (let round = 0; round < 10; round++) {
          const until = round < 5 ? Infinity : prng.int(0, samples.length);
          const some = samples.filter((_, at) => at < until && prng.chance(share));
          const { failure, invariants: names } = checked(some, round % 2 === 0);
          assert.equal(failure, null, `seed ${seed}, share ${share}, round ${round}`);
          for (const name of names) seen.add(name);
        }
    }
    assert.deepEqual(seen, new Set(invariantNames));
  });
});
