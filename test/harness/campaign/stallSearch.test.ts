import assert from 'node:assert/strict';
import { release } from '../../../harness/build/release.ts';
import { campaignOf, withDefaults } from '../../../harness/campaign/campaign.ts';
import { FailureLimit } from '../../../harness/campaign/failureLimit.ts';
import { simResultOf, summaryOf } from '../../../harness/campaign/result.ts';
import { runSeed } from '../../../harness/campaign/runSeed.ts';
import type { SimSubject } from '../../../harness/campaign/serve.ts';
import { mergeShards } from '../../../harness/campaign/shards.ts';
import { noteTaker, SlowSeeds } from '../../../harness/campaign/slowSeeds.ts';
import { ProvenStalls } from '../../../harness/campaign/stallSearch.ts';
import { runSetupOf, simulatePlan, type Trial } from '../../../harness/campaign/trials/trial.ts';
import { hurried, planTrial } from '../../../harness/campaign/trials/trialPlan.ts';
import { inEnglish, phraseIn, type Phrase } from '../../../harness/contract/messages/index.ts';
import { anyOf } from '../../../harness/contract/redundancy.ts';
import { stallKind } from '../../../harness/contract/results.ts';
import { schemaProblems } from '../../../harness/contract/schemas/validate.ts';
import { runnerOf } from '../../../harness/engine/planned.ts';
import { simulate } from '../../../harness/simulator/simulation.ts';
import { withModel } from '../../nodes/withModel.ts';

const options = withDefaults({ model: 'quorum', nodes: 3, set: ['r=1', 'w=3'], profile: 'rounds' });
const honest = campaignOf(options);
/** It needs every node, and claims that two are enough. */
const stalling = withModel(honest, {
  ...honest.target.model,
  redundancy: (_, nodes) => [{ read: anyOf(2, nodes), write: anyOf(2, nodes), copies: null }],
});

/** `isOnlySlow`: with the full limit, it turns out to be correct. `runs` says of each run whether it was hurried. */
function subjectOf(isOnlySlow = false): SimSubject & { readonly runs: boolean[] } {
  const runs: boolean[] = [];
  return {
    campaign: stalling,
    options,
    runs,
    simulate({ config: { seed }, stalls }) {
      const isHurried = stalls?.isHurried === true;
      runs.push(isHurried);
      const plan = planTrial(isOnlySlow && !isHurried ? honest : stalling, seed);
      const simulated = simulatePlan(isHurried ? hurried(plan) : plan);
      return { ...simulated, ...(simulated.failure?.kind === stallKind && { stall: simulated.failure }) };
    },
  };
}

describe('the search for stalls', () => {
  it('proves the first with the full limit, in the run that its seed has alone', async () => {
    const subject = subjectOf();
    const { suspicion, ...trial } = await runSeed(subject, 2, []);
    assert.deepEqual([trial.kind, suspicion?.isProven, subject.runs], ['stall', true, [true, false]]);
    assert.deepEqual(trial, await runSeed(subjectOf(), 2));
  });

  it('accuses no seed that it has not waited out', async () => {
    const subject = subjectOf();
    const { kind, unknown } = await runSeed(subject, 2, ['no-write']);
    assert.deepEqual([kind, subject.runs], [null, [true]]);
    assert.match(unknown ?? '', /seemed to stall/);
    assert.equal((await runSeed(subjectOf(), 2, ['left-behind'])).kind, 'stall');
  });

  it('passes a seed that was only slow, which proves nothing for the next', async () => {
    const stalls = new ProvenStalls();
    const { kind, unknown } = stalls.settle(await runSeed(subjectOf(true), 2, []));
    assert.deepEqual([kind, unknown, stalls.shapes.size], [null, null, 0]);
  });

  it('leaves a run without a stall as it is', () => {
    for (const profile of ['rounds', 'laggards', 'partition']) {
      const plan = planTrial(campaignOf(withDefaults({ model: 'raft', profile, timeLimit: 2 })), 1);
      assert.equal(simulatePlan(hurried(plan)).hash, simulatePlan(plan).hash);
    }
  });

  it('has the same result in shards, each of which proves its own first stall', async () => {
    const first = await runSeed(subjectOf(), 2, []);
    const alone = [first, await runSeed(subjectOf(), 3, ['no-write'])];
    const shardOf = (number: number, trial: Trial) => ({
      ...simResultOf(summaryOf([trial]), 1, options),
      shard: {
        number,
        of: 2,
        release: release(),
        flags: options,
        seeds: { first: 2, count: 2 },
        trials: [trial],
      },
    });
    const shards = [shardOf(2, await runSeed(subjectOf(), 3, [])), shardOf(1, first)];
    const { valid: _, firstUnknown: __, ...printed } = shards[0]!;
    assert.deepEqual(schemaProblems('sim', JSON.parse(JSON.stringify(printed))), []);
    assert.deepEqual(mergeShards(shards), simResultOf(summaryOf(alone), 2, options));
  });

  it('ends a slow campaign whose seeds keep seeming to stall', async () => {
    const limit = new FailureLimit();
    const suspect = await runSeed(subjectOf(), 2, ['no-write']);
    const trials = [await runSeed(subjectOf(), 2), ...Array<Trial>(30).fill(suspect)];
    assert.equal(
      trials.findIndex((trial) => limit.isReachedWith(trial)),
      19,
    );
    assert.match(inEnglish(limit.note(100)), /^stopped after 20 seeds that failed or seemed to stall/);
  });
});

describe('a slow seed', () => {
  it('says what it waits for, also at an interrupt, until it has ended', () => {
    const plan = planTrial(stalling, 2);
    const run = runnerOf(plan);
    const shown: Phrase[] = [];
    const slow = new SlowSeeds((status) => shown.push(status));
    let realMs = 0;
    const note = noteTaker(2, run, slow.onNote, () => realMs);
    const onStep = (nowNs: number): void => {
      realMs = nowNs / 1e6;
      note(nowNs);
    };
    const { model, config } = plan;
    const setup = { ...runSetupOf(plan, run), model, options: config.options, bug: null, onStep };
    const { timeNs } = simulate({ ...setup, nodes: ['n1', 'n2', 'n3'] });
    assert(shown.length >= timeNs / 2e9 && shown.length <= timeNs / 1e9);
    const [last] = slow.interruptions();
    assert.match(
      inEnglish(last!),
      /^interrupted in seed 2, at \d+\.\d virtual s: waiting for n\d or n\d to accept a write$/,
    );
    assert.match(phraseIn(last!, 'es'), /semilla 2, .* n\d o n\d acepte/);
    slow.onEnded(2);
    assert.deepEqual(slow.interruptions(), []);
  });
});
