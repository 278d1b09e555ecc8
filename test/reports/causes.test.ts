/**
 * No false cause, for planted bugs under random faults and for the buggy examples. harness/directed/plantedBugs.test.ts
 * makes the same check for every bug that a directed test exposes.
 */
import assert from 'node:assert/strict';
import { campaignOf } from '../../harness/campaign/campaign.ts';
import type { SimOptions } from '../../harness/campaign/simulate.ts';
import { judgeTrial, simulatePlan } from '../../harness/campaign/trials/trial.ts';
import { planTrial } from '../../harness/campaign/trials/trialPlan.ts';
import { withoutInvariants } from '../../harness/simulator/invariants.ts';
import { Trace } from '../../harness/simulator/trace.ts';
import type { Cause } from '../../reports/story/causeNames.ts';
import { en } from '../../reports/story/en.ts';
import { temporaryFolder } from '../e2e/folder.ts';
import { storedFailure } from '../failures/stored.ts';
import { missingPython } from '../harness/guests/python/running.ts';
import { needs } from '../programs.ts';
import { assertNoFalseCause } from './acceptableCauses.ts';

/** Most of these runs have a crash or a skewed clock next to a violation that it did not cause. */
const planted: readonly (readonly [model: string, bug: string, profile: string, seeds: readonly number[]])[] =
  [
    ['raft', 'log-not-persisted', 'crash', [2]],
    ['raft', 'majority-off-by-one', 'swarm', [2]],
    ['raft', 'majority-off-by-one', 'crash', [13, 14]],
    ['raft', 'no-request-dedup', 'crash', [4]],
    ['quorum', 'ack-before-write', 'crash', [1]],
    ['quorum', 'hint-overwrites-newer', 'crash', [4, 5]],
    ['quorum', 'hints-count-as-writes', 'crash', [11]],
    ['quorum', 'no-timestamp-query', 'crash', [2]],
    ['quorum', 'quorum-of-live-nodes', 'swarm', [2]],
    ['eventual', 'first-key-tie-break', 'crash', [16]],
    ['eventual', 'receive-ticks-clock', 'swarm', [1, 13]],
    ['eventual', 'missing-entry-as-equal', 'crash', [4]],
    ['eventual', 'unreachable-peer-given-up', 'swarm', [1, 2, 4]],
    ['crdt', 'counter-not-durable', 'crash', [1]],
    ['causal', 'lamport-not-advanced-on-receive', 'crash', [3, 5, 6]],
    ['causal', 'lamport-not-advanced-on-receive', 'swarm', [1]],
    ['causal', 'last-arrival-wins', 'crash', [1]],
  ];

describe('the cause of a planted bug under random faults', () => {
  for (const [model, bug, profile, seeds] of planted)
    it(`is not false: ${model} ${bug}, ${profile}`, () => {
      const campaign = campaignOf({ model, bug, profile, set: [], timeLimit: 3 });
      for (const seed of seeds) {
        const [plan, trace] = [planTrial(campaign, seed), new Trace()];
        // The seeds were picked for where their faults fall among these operations.
        const workload = { ...plan.workload, keepsKeys: true };
        const { history } = simulatePlan({ ...plan, workload, model: withoutInvariants(plan.model) }, trace);
        const results = judgeTrial(plan, { history, failure: null });
        assert.equal(results.valid, false, `seed ${seed}`);
        assertNoFalseCause(`${model} ${bug}`, {
          history,
          results,
          config: plan.config,
          trace: trace.recorded(),
        });
      }
    });
});

/** The C counter is missing because it cannot be simulated. */
const examples: readonly (readonly [folder: string, search: SimOptions, causes: readonly Cause[]])[] = [
  ['quorum-node-forgets', { test: 'forgets-after-kill' }, ['volatile-state']],
  ['quorum-python-wrong', { test: 'stale-read' }, ['no-messages', 'lagging-read', 'local-read']],
  ['quorum-flask-hasty', { test: 'partition-during-write' }, ['minority-write', 'lagging-read']],
  ['eventual-node-wrong', { test: 'older-arrives' }, ['older-wins', 'no-total-order']],
  ['eventual-grpc-wrong', { test: 'older-arrives' }, ['older-wins', 'no-total-order']],
  ['eventual-flask-value-only', { test: 'older-wins' }, ['older-wins']],
  ['eventual-flask-clock', { test: 'clock-decides' }, ['wall-clock']],
  ['counter-flask-larger-sum', { test: 'sum-overwritten' }, ['lost-update']],
  [
    'maelstrom-counter',
    { timeLimit: 0.5, faults: 'none', args: ['--mistake', 'overwrite'] },
    ['lost-update'],
  ],
];

/** Their runs do not single out one mechanism. Every other example must get its cause. */
const unexplained: readonly string[] = ['counter-flask-larger-sum'];

describe('the cause of a bug in an example', () => {
  const out = temporaryFolder();

  for (const [folder, search, causes] of examples)
    it(`is not false: ${folder}`, async function () {
      if (/python|flask|broadcast/.test(folder))
        needs(this, missingPython(...(folder.includes('flask') ? ['flask', 'requests'] : [])));
      const submission = `test/submissions/${folder}`;
      const options = { ...search, submission, seed: 1, seeds: 1, out: out() };
      const { failures } = await storedFailure(folder, options);
      const { what, rows } = failures[0]?.shrunk?.diagnosis ?? assert.fail('no diagnosis');
      const stated = rows.find(({ label }) => label === en.labels.cause)?.text;
      const texts = causes.flatMap((cause) => {
        const text = en.causes[cause].cause;
        return typeof text === 'string' ? text : Object.values(text);
      });
      assert.ok(
        stated === undefined ? unexplained.includes(folder) : texts.includes(stated),
        `${what} Likely cause: ${stated}`,
      );
    });
});
