import assert from 'node:assert/strict';
import { nodeId } from '../../../harness/base/ids.ts';
import type { RunConfig } from '../../../harness/contract/config.ts';
import { campaignOf } from '../../../harness/campaign/campaign.ts';
import { planTrial } from '../../../harness/campaign/trials/trialPlan.ts';
import { whyNoProgress } from '../../../harness/contract/replication.ts';

describe('the progress that three nodes claim', () => {
  const rows = [
    // The model, its options, the group, and the claim of the reference model and of a program.
    ['raft', [], [2, 3], true, true],
    ['raft', ['proxy=on'], [2, 3], true, false],
    ['raft', [], [1], false, false],
    ['quorum', ['r=2', 'w=2'], [1, 3], true, true],
    ['quorum', ['r=3', 'w=1'], [1, 3], false, false],
    ['quorum', ['n=2', 'r=1', 'w=1'], [1, 3], true, false],
    ['eventual', [], [2], true, true],
    ['crdt', ['type=bounded-counter'], [1, 2, 3], false, false],
    ['leader-follower', ['failover=none', 'ack=majority'], [2, 3], false, false],
    ['leader-follower', ['failover=none', 'ack=majority'], [1, 2], true, false],
    ['leader-follower', ['failover=none', 'ack=majority'], [1, 2, 3], true, true],
    ['leader-follower', ['failover=highest-log', 'ack=all'], [1, 2], false, false],
    ['leader-follower', ['failover=none', 'ack=3'], [1, 2, 3], false, false],
  ] as const;
  for (const [model, set, numbers, ofReference, ofProgram] of rows)
    it(`${model} ${set.join(' ')}, with nodes ${numbers.join(', ')}`, () => {
      const plan = planTrial(campaignOf({ model, set, nodes: 3, timeLimit: 1 }), 0);
      const group = numbers.map((number) => nodeId(number));
      assert.equal(whyNoProgress(plan, group) === undefined, ofReference);
      const config = { ...plan.config, submission: {} } as RunConfig;
      assert.equal(whyNoProgress({ ...plan, config }, group) === undefined, ofProgram);
    });
});
