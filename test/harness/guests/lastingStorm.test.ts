/** Which traffic ends the seed of a slow server, and with it the campaign. */
import assert from 'node:assert/strict';
import { FailureLimit, ofSlowPrograms } from '../../../harness/campaign/failureLimit.ts';
import { summaryOf } from '../../../harness/campaign/result.ts';
import { afterFirstRun, stormLimitOf, type FirstRun } from '../../../harness/campaign/stormLimits.ts';
import { runTrial } from '../../../harness/campaign/trials/trial.ts';
import type { Op } from '../../../harness/contract/event.ts';
import { inEnglish } from '../../../harness/contract/messages/index.ts';
import { LastingStorm } from '../../../harness/guests/lastingStorm.ts';
import { Scheduler } from '../../../harness/simulator/scheduler.ts';
import { timedCampaignOf } from '../../timedCampaign.ts';
import { n1, n2 } from './sockets/world.ts';

/** In each of its seconds, an operation ends with `outcome`, and so many `probes` succeed. */
interface Phase {
  readonly perSecond: number;
  readonly seconds: number;
  readonly outcome?: 'ok' | 'fail';
  readonly probes?: number;
}

/** Why a run with this traffic in both directions of one link would stop. Empty if it would not. */
function stormIn(phases: readonly Phase[], first: FirstRun = {}): string {
  const scheduler = new Scheduler();
  const history: Op[] = [];
  const watcher = { acceptedProbes: 0 };
  const limit = afterFirstRun(stormLimitOf(true), first);
  const storm = new LastingStorm({ scheduler, history, feed: { watcher } }, limit, 3);
  const seconds = phases.flatMap((phase) => Array<Phase>(phase.seconds).fill(phase));
  for (const [second, { perSecond, outcome, probes = 0 }] of seconds.entries()) {
    if (outcome !== undefined) history.push({ type: outcome, process: 0 } as Op);
    watcher.acceptedProbes += probes;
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

  const harmless: Record<string, Parameters<typeof stormIn>> = {
    'usual heartbeats during a stall': [[outage(20)]],
    'frequent heartbeats during a stall': [[{ ...calm, perSecond: 100 }, outage(150)]],
    'those that only the first run has shown': [[outage(150)], { workingRate: 100 }],
    'the gossip of an idle cluster': [[calm, { perSecond: 150, seconds: 60 }]],
    'a backlog of probes': [[calm, { ...outage(100), seconds: 30, probes: 20 }]],
    'many short outages': [Array.from({ length: 20 }, () => [calm, { ...outage(100), seconds: 9 }]).flat()],
  };
  for (const [title, traffic] of Object.entries(harmless))
    it(`is not seen in ${title}`, () => assert.equal(stormIn(...traffic), ''));

  it('ends an open-ended campaign, whose seeds so far earn no pass', () => {
    const passed = runTrial(
      timedCampaignOf({ model: 'leader-follower', set: [], timeLimit: 2, faults: 'none' }),
      1,
    );
    const stormy = { ...passed, storm: 'a storm' };
    const limit = new FailureLimit(ofSlowPrograms, true);
    assert.equal(limit.isReachedWith(passed), false);
    assert.equal(limit.judged(summaryOf([passed])).valid, true);
    assert.equal(limit.isReachedWith(stormy), true);
    const { valid, gaps } = limit.judged(summaryOf([passed]));
    assert.deepEqual([valid, gaps.map(({ text }) => text)], ['unknown', ['a storm']]);
    assert.equal(new FailureLimit().isReachedWith(stormy), false);
  });
});
