/** Which traffic ends the seed of a slow server, and which storms end a campaign. */
import assert from 'node:assert/strict';
import type { SimResult, SimShard } from '../../../harness/campaign/result.ts';
import { mergeShards } from '../../../harness/campaign/shards.ts';
import { simulate } from '../../../harness/campaign/simulate.ts';
import { afterFirstRun, stormLimitOf, type FirstRun } from '../../../harness/campaign/stormLimits.ts';
import type { Trial } from '../../../harness/campaign/trials/trial.ts';
import type { Op } from '../../../harness/contract/event.ts';
import { inEnglish } from '../../../harness/contract/messages/index.ts';
import { LastingStorm } from '../../../harness/guests/lastingStorm.ts';
import { Scheduler } from '../../../harness/simulator/scheduler.ts';
import { n1, n2 } from './sockets/world.ts';

/** In each of its seconds, an operation ends with `outcome`, and so many `probes` succeed. */
interface Phase {
  readonly perSecond: number;
  readonly seconds: number;
  readonly outcome?: 'ok' | 'fail';
  readonly probes?: number;
  readonly elections?: number;
}

/** Why a run with this traffic in both directions of one link would stop. Empty if it would not. */
function stormIn(phases: readonly Phase[], first: FirstRun = {}): string {
  const scheduler = new Scheduler();
  const history: Op[] = [];
  const watcher = { acceptedProbes: 0, highestTerm: 0 };
  const limit = afterFirstRun(stormLimitOf(true), first);
  const storm = new LastingStorm({ scheduler, history, feed: { watcher } }, limit, 3);
  const seconds = phases.flatMap((phase) => Array<Phase>(phase.seconds).fill(phase));
  for (const [second, { perSecond, outcome, probes = 0, elections = 0 }] of seconds.entries()) {
    if (outcome !== undefined) history.push({ type: outcome, process: 0 } as Op);
    watcher.acceptedProbes += probes;
    watcher.highestTerm += elections;
    for (let sent = 0; sent < perSecond; sent++) {
      scheduler.runUntil(Math.floor((second + sent / perSecond) * 1e6));
      storm.onArrival(n1, n2, null, scheduler.nowUs);
      storm.onArrival(n2, n1, null, scheduler.nowUs);
    }
  }
  return inEnglish(storm.explanation ?? '');
}

describe('a storm that lasts', () => {
  const calm = { perSecond: 10, seconds: 3, outcome: 'ok' } as const;
  const outage = (perSecond: number): Phase => ({ perSecond, seconds: 150, outcome: 'fail' });

  it('is seen in a loop that keeps a cluster from serving', () => {
    assert.match(stormIn([outage(70)]), /^a storm of requests: .* no client's operation succeeded/);
    assert.match(stormIn([calm, outage(70)]), /^a storm of requests/);
  });

  it('is seen in a flood beside operations that succeed', () => {
    assert.match(stormIn([{ ...calm, perSecond: 800 }]), /^a storm of requests: .* within 2 s\. /);
  });

  it('is seen at any rate in an outage, once the program has had one without faults', () => {
    assert.match(stormIn([outage(20)], { storm: 'a storm' }), /^a storm of requests/);
  });

  it('is seen in elections without a pause, at the rate of heartbeats', () => {
    assert.match(stormIn([calm, { ...outage(20), elections: 40 }]), /^a storm of requests/);
  });

  const harmless: Record<string, Parameters<typeof stormIn>> = {
    'usual heartbeats during a stall': [[outage(20)]],
    'elections that fail during a stall': [[calm, { ...outage(20), elections: 7 }]],
    'a stall after many elections': [[{ ...calm, elections: 5000 }, calm, outage(20)]],
    'frequent heartbeats during a stall': [[{ ...calm, perSecond: 100 }, outage(150)]],
    'those that only the first run has shown': [[outage(150)], { workingRate: 100 }],
    'the gossip of an idle cluster': [[calm, { perSecond: 150, seconds: 60 }]],
    'a backlog of probes': [[calm, { ...outage(100), seconds: 30, probes: 20 }]],
    'many short outages': [Array.from({ length: 20 }, () => [calm, { ...outage(100), seconds: 9 }]).flat()],
  };
  for (const [title, traffic] of Object.entries(harmless))
    it(`is not seen in ${title}`, () => assert.equal(stormIn(...traffic), ''));
});

describe('the storms of a campaign with a number of seeds', () => {
  const stormy = { outcome: 'undecided', unknown: 'a storm', isAbandoned: true, isStormy: true } as const;
  let whole: SimShard;

  before(async () => {
    const quick = { model: 'leader-follower', profile: 'partition', faults: 'none', timeLimit: 2, jobs: 1 };
    whole = (await simulate({ ...quick, seed: 1, seeds: 4, shard: { number: 1, of: 1 } })).shard!;
  });

  function seed(number: number, changes: Partial<Trial> = {}): Trial {
    return { ...whole.trials[number - 1]!, ...changes };
  }

  function merged(...parts: readonly (readonly Trial[])[]): SimResult {
    const shards = parts.map((trials, at) => ({ ...whole, number: at + 1, of: parts.length, trials }));
    return mergeShards(shards.map((shard) => ({ shard, seedsPerMinute: 1 })));
  }

  it('end it at the second, even in another shard', () => {
    const { valid, seeds, caveats } = merged([seed(1), seed(2, stormy)], [seed(3, stormy), seed(4)]);
    assert.deepEqual([valid, seeds], ['unknown', 3]);
    assert.match(caveats.at(-1)!, /^stopped early, since storms/);
  });

  it('end it at the first seed, with no pass, if one needed no fault', () => {
    const calmStorm = 'a storm';
    const { valid, seeds, gaps } = merged([seed(1, { calmStorm })], [seed(3, { calmStorm })]);
    assert.deepEqual([valid, seeds, gaps.map(({ text }) => text)], ['unknown', 1, [calmStorm]]);
  });

  it('leave the other seeds to run if there is one', () => {
    assert.equal(merged([seed(1, stormy), seed(2)], [seed(3), seed(4)]).seeds, 4);
  });

  it('prevent no pass if only directed tests have them', () => {
    const tests = ['one', 'other'].map((test) => seed(1, { ...stormy, test }));
    const { valid, seeds } = merged([...tests, seed(1), seed(2)], [seed(3), seed(4)]);
    assert.deepEqual([valid, seeds], [true, 4]);
  });
});
