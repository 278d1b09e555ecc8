/** The absence of only the leader, as a stored schedule asks for it. */
import assert from 'node:assert/strict';
import { createPrng } from '../../../../harness/base/prng.ts';
import { simulatePlan } from '../../../../harness/campaign/trials/trial.ts';
import { faultEventsIn } from '../../../../harness/contract/faultEvent.ts';
import type { RunSettings } from '../../../../harness/contract/runOptions.ts';
import type { ScheduleEntry } from '../../../../harness/contract/schedule.ts';
import { planRun } from '../../../../harness/engine/plan.ts';
import { deadlineMsOf } from '../../../../harness/engine/planned.ts';
import { quietPersonality } from '../../../../harness/simulator/personality.ts';
import { simulatedReference } from '../../../../harness/targets/reference/simulated.ts';

type Entry = Omit<ScheduleEntry, 'id' | 'seed'>;

const limitMs = 4000;

function held(params: ScheduleEntry['params'] = {}, fault = 'kill'): Entry {
  const aim = { target: 'leader', outlastsLeaderMs: 2000 };
  return { fault, atMs: limitMs, durationMs: 30_000, params: { ...aim, ...params } };
}

function planOf(entries: readonly Entry[], settings: RunSettings = {}) {
  const target = simulatedReference({ model: 'raft', nodes: 3, seed: 1, rate: 10, ...settings });
  const plan = planRun(target, { ...target.settings, timeLimit: limitMs / 1000, entries: [] });
  const schedule = entries.map((entry, id) => ({ ...entry, id, seed: '' }));
  const config = { ...plan.config, schedule };
  return { ...plan, config, personality: quietPersonality, prng: createPrng(1) };
}

/** What the nemesis did from the time limit until healing, and when, in milliseconds since that limit. */
function endingOf(entries: readonly Entry[], settings?: RunSettings) {
  const events = faultEventsIn(simulatePlan(planOf(entries, settings)).history).filter(
    ({ kind, timeNs }) => timeNs >= limitMs * 1e6 && /^(start|stop|unavailable|failover|heal)$/.test(kind),
  );
  return {
    steps: events.map((event) => {
      if (event.kind === 'failover') return event.outcome;
      return 'fault' in event ? `${event.kind} ${event.fault}` : event.kind;
    }),
    timesMs: events.map(({ timeNs }) => timeNs / 1e6 - limitMs),
  };
}

const replaced = ['start kill', 'stop kill', 'replaced', 'heal'];

describe("the leader's absence", () => {
  it('outlasts the change of leader, and gives the old leader as long to return', () => {
    const { steps, timesMs } = endingOf([held()]);
    assert.deepEqual(steps, replaced);
    const [, awayMs = 0, , endMs = 0] = timesMs;
    assert.ok(awayMs > 2000 && awayMs < 4000, `${awayMs}`);
    assert.ok(Math.abs(endMs - 2 * awayMs) < 200, `${endMs}`);
  });

  it('ends after its duration if the leader stays, and limits the time to return', () => {
    const set = ['failover=highest-log', 'heartbeatTimeout=300000'];
    const { steps, timesMs } = endingOf([held()], { model: 'leader-follower', set });
    assert.deepEqual(steps, replaced.with(2, 'kept'));
    assert.deepEqual(
      timesMs.map((ms) => Math.round(ms / 1000)),
      [0, 30, 30, 40],
    );
  });

  it('has no outcome if it had no target', () => {
    const fixedMembers = { set: ['proxy=on'] };
    assert.deepEqual(endingOf([held({ mode: 'remove' }, 'membership')], fixedMembers).steps, [
      'unavailable membership',
      'heal',
    ]);
  });

  it('is cut off by a shorter time limit', () => {
    assert.deepEqual(endingOf([{ ...held(), atMs: limitMs + 1 }]).steps, ['heal']);
  });

  it('is skipped after a failover under the same fault alone', () => {
    const timed = (fault: string, params: ScheduleEntry['params'] = { target: 'leader' }): Entry => ({
      ...{ fault, params },
      ...{ atMs: 1000, durationMs: 2000 },
    });
    assert.deepEqual(endingOf([timed('kill'), held()]).steps, ['heal']);
    assert.deepEqual(endingOf([timed('pause'), held()]).steps, replaced);
    const skew = timed('clock', { target: 'one', offsetMs: 1 });
    assert.deepEqual(endingOf([timed('kill'), skew, held()]).steps, replaced);
  });

  it('is skipped if no leader is known', () => {
    assert.deepEqual(endingOf([held()], { model: 'quorum' }).steps, ['heal']);
  });

  it('uses the first fault whose role has the leader, and says if there is none', () => {
    const proxied = { set: ['proxy=on'] };
    const atProxy = held({ role: 'proxy' }, 'pause');
    assert.deepEqual(
      endingOf([atProxy, held({ role: 'nodes' }), held({}, 'pause')], proxied).steps,
      replaced,
    );
    assert.deepEqual(endingOf([atProxy], proxied).steps, ['out-of-reach', 'heal']);
  });

  it('does not count as a hung run', () => {
    assert.ok(deadlineMsOf(planOf([held()])) >= deadlineMsOf(planOf([])) + 40_000);
  });
});
