import assert from 'node:assert/strict';
import { roundsIn } from '../../../harness/campaign/trials/scenario.ts';
import { fieldsOf } from '../../../harness/base/json.ts';
import { campaignOf, withDefaults, type CampaignOptions } from '../../../harness/campaign/campaign.ts';
import { record, shrinkSeed } from '../../../harness/campaign/serve.ts';
import { simulate, type SimOptions } from '../../../harness/campaign/simulate.ts';
import { planTrial, recordSeed } from '../../../harness/campaign/trials/trialPlan.ts';
import { runTrial, simulatePlan } from '../../../harness/campaign/trials/trial.ts';
import { inEnglish, type Phrase } from '../../../harness/contract/messages/index.ts';
import { roundEvents } from '../../../harness/contract/round.ts';
import { schemaProblems } from '../../../harness/contract/schemas/validate.ts';
import { models } from '../../../nodes/index.ts';
import { roundSentences } from '../../../reports/data/rounds.ts';
import { itDeeper, itLong } from '../../depth.ts';
import { temporaryFolder } from '../../e2e/folder.ts';

function subjectOf(given: Partial<CampaignOptions>) {
  const options = withDefaults({ model: 'raft', profile: 'laggards', ...given });
  return { campaign: campaignOf(options), options, simulate: simulatePlan };
}

describe('laggards', () => {
  const out = temporaryFolder();
  const variants: Partial<CampaignOptions>[] = [
    ...models.map(({ name }) => ({ model: name })),
    { set: ['proxy=on'] },
    { workload: 'bank' },
    { workload: 'lock' },
    { nodes: 2 },
    { nodes: 4 },
    { model: 'leader-follower', set: ['failover=highest-log'] },
  ];
  for (const flags of variants)
    itDeeper(`pass a correct system: ${JSON.stringify(flags)}`, (isDeep) => {
      const { campaign } = subjectOf(flags);
      for (let seed = 1; seed <= (isDeep ? 12 : 1); seed++) {
        const { kind, unknown } = runTrial(campaign, seed);
        assert.deepEqual({ seed, kind, unknown }, { seed, kind: null, unknown: null });
      }
    });

  it('bring the absent nodes back to a bare majority, and tell what they missed', () => {
    const { history } = simulatePlan(planTrial(subjectOf({ nodes: 5 }).campaign, 1));
    const [, away, back] = history
      .filter(({ f }) => f === roundEvents.start)
      .map(({ value }) => fieldsOf(value));
    const [absent, group] = [away!['absent'], back!['group']] as string[][];
    assert.deepEqual([absent!.length, group!.length], [2, 3]);
    assert(absent!.every((node) => group!.includes(node)));
    assert.match(roundSentences(history).join('\n'), /n\d is sent \d+ writes;.* n\d accepts \d+ more writes/);
  });

  it('replay from a stored scenario with the hash of their seed', async () => {
    const subject = subjectOf({});
    const { plan, scenarioOf } = recordSeed(subject.campaign, 2);
    const { history, hash } = simulatePlan(plan);
    const file = { version: 2, options: subject.options, scenario: scenarioOf(history) };
    const stored = JSON.parse(JSON.stringify(file)) as typeof file;
    assert.deepEqual(schemaProblems('scenario', stored), []);
    assert.equal((await record(subject, stored.scenario)).trial.hash, hash);
  });

  it('shrink to the rounds that a failure needs', async () => {
    const subject = subjectOf({ bug: 'ack-before-commit', nodes: 3 });

    const scenario = await shrinkSeed(subject, 1, { attempts: 30, steps: Infinity });
    assert(roundsIn(scenario).length < 5);
    assert.notEqual((await record(subject, scenario)).trial.kind, null);
  });

  it('fail again from a scenario that was stored with lapses', async () => {
    const replay = 'test/harness/campaign/released/lapses.json';
    const result = await simulate({ replay, exact: true, out: out() });
    assert.deepEqual([result.replay?.outcome, result.failures[0]?.kind], ['present', 'linearizable']);
  });

  it('take a turn of rounds, and leave every other seed its profile', () => {
    const namesOf = (flags: Partial<CampaignOptions>): readonly string[] =>
      campaignOf(withDefaults({ model: 'raft', ...flags })).profiles.map(({ name }) => name);
    assert.deepEqual(namesOf({}), namesOf({ timeLimit: 8 }).with(6, 'laggards'));
    for (const flags of [{ timeLimit: 8 }, { model: 'quorum' }, { nodes: 2 }, { faults: 'kill' }])
      assert(!namesOf(flags).includes('laggards'));
    assert.throws(() => subjectOf({ rate: 10 }), /laggards .* omit --rate 10/);
  });

  describe('of a Raft with snapshots', () => {
    const run = (env: object, seeds: number, shrink = false, more: SimOptions = {}) =>
      simulate({
        ...more,
        submission: 'test/harness/campaign/snapshots',
        rules: JSON.stringify({ env }),
        ...{ profile: 'laggards', seed: 1, seeds, jobs: 1, shrink, store: shrink, out: out() },
      });

    itLong('pass it if it is correct', async () => {
      assert.equal((await run({ SNAPSHOT: '50' }, 8)).valid, true);
    });

    itLong('find a stale tail that is kept under a snapshot', async () => {
      const { failures } = await run({ MISTAKE: 'stale-tail-kept', SNAPSHOT: '50' }, 1, true);
      assert.deepEqual([failures[0]?.kind, failures[0]?.shrunk?.rounds], ['stall', 2]);
      assert.match(failures[0]!.explanation, /\d+× n\d → n\d: reject/);
    });

    itLong('wait out only the first of two such stalls', async () => {
      const { failures, firstUnknown } = await run({ MISTAKE: 'stale-tail-kept', SNAPSHOT: '50' }, 2);
      assert.deepEqual([failures.map(({ seed }) => seed), firstUnknown?.seed], [[1], 2]);
    });

    itLong('write until the log is compacted, if the state shows that', async () => {
      const { failures } = await run({ MISTAKE: 'stale-tail-kept', SNAPSHOT: '75', SHOWS_LOG: '1' }, 1);
      assert.equal(failures.length, 1);
    });

    itLong('say what they were waiting for when they are interrupted', async () => {
      const stop = new AbortController();
      const onSlowSeed = (status: Phrase): void => {
        if (inEnglish(status).includes('to accept a write')) stop.abort();
      };
      // A seed says what it is doing once a second of real time, so the program computes while it waits.
      const env = { MISTAKE: 'stale-tail-kept', SNAPSHOT: '50', BUSY: '50000000' };
      const { caveats } = await run(env, 1, false, { onSlowSeed, signal: stop.signal });
      assert.match(caveats.join(), /^interrupted in seed 1, at .* to accept a write$/);
    });
  });
});
