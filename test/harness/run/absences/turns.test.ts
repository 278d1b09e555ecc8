/** The turns in which each node of a reference model is away, in virtual time. */
import assert from 'node:assert/strict';
import { createPrng } from '../../../../harness/base/prng.ts';
import { simulatePlan } from '../../../../harness/campaign/trials/trial.ts';
import { keyValueProfile } from '../../../../harness/client/profiles/keyValue.ts';
import { faultEventsIn, type FaultEvent } from '../../../../harness/contract/faultEvent.ts';
import type { RunSettings } from '../../../../harness/contract/runOptions.ts';
import type { ScheduleEntry } from '../../../../harness/contract/schedule.ts';
import { planRun } from '../../../../harness/engine/plan.ts';
import { absenceEntries } from '../../../../harness/faults/heldFault.ts';
import { Runner } from '../../../../harness/run/runner.ts';
import type { RunnerOptions } from '../../../../harness/run/runnerOptions.ts';
import { quietPersonality } from '../../../../harness/simulator/personality.ts';
import { simulatedReference } from '../../../../harness/targets/reference/simulated.ts';

const limitMs = 2000;

function planOf(settings: RunSettings) {
  const target = simulatedReference({ model: 'raft', nodes: 3, seed: 1, rate: 10, ...settings });
  return planRun(target, { ...target.settings, timeLimit: limitMs / 1000, entries: [] });
}

interface Variation {
  readonly faults?: readonly string[];
  /** Further entries of the schedule. */
  readonly timed?: readonly Omit<ScheduleEntry, 'id' | 'seed'>[];
  readonly options?: Partial<RunnerOptions>;
}

function play(
  settings: RunSettings,
  { faults = ['partition', 'kill'], timed = [], options = {} }: Variation = {},
) {
  const plan = planOf(settings);
  const others = timed.map((entry, id) => ({ ...entry, id, seed: '' }));
  const schedule = [...others, ...absenceEntries(faults, 30_000, { ...plan.config, schedule: others })];
  const { history, failure } = simulatePlan({
    ...plan,
    config: { ...plan.config, schedule },
    scripted: (usual) => new Runner({ ...usual, ...options }),
    personality: quietPersonality,
    prng: createPrng(1),
  });
  const events = faultEventsIn(history).map((event) => ({ ...event, ms: event.timeNs / 1e6 }));
  const ofKind = <Kind extends FaultEvent['kind']>(kind: Kind) =>
    events.filter((event): event is Extract<typeof event, { kind: Kind }> => event.kind === kind);
  return { history, failure, ofKind, turns: ofKind('absence') };
}

const fixedLeader = { model: 'leader-follower', set: ['failover=none'] };
const secondsOf = (ms: number) => Math.round(ms / 1000);

describe('the turns of the nodes', () => {
  it('follow the time limit, and take each node away once, alone', () => {
    const { turns, ofKind } = play({}, { faults: ['kill'] });
    const nodes = turns.map(({ node }) => node);
    assert.deepEqual(nodes.toSorted(), ['n1', 'n2', 'n3']);
    assert.deepEqual(
      ofKind('stop').map((stop) => stop.nodes),
      nodes.map((node) => [node]),
    );
    assert.ok(ofKind('start')[0].ms >= limitMs);
    for (const turn of turns) assert.ok(turn.servedMs <= turn.awayMs && !turn.isUnasked && !turn.isShard);
  });

  it('outlast the longest takeover so far, and are repeated with crashes only if that is slow', () => {
    assert.equal(play({}).turns.length, 3);
    const { turns, ofKind } = play({ rate: 5, set: ['electionTimeoutMs=4000'] });
    assert.deepEqual(
      ofKind('start')
        .slice(-3)
        .map(({ fault }) => fault),
      ['kill', 'kill', 'kill'],
    );
    assert.equal(turns.length, 6);
    for (const [at, { awayMs }] of turns.entries())
      for (const earlier of turns.slice(0, at)) assert.ok(awayMs >= Math.floor(1.25 * earlier.servedMs));
  });

  it('become short after two without service, and give each node as long to return, up to 10 s', () => {
    const { turns, ofKind } = play({ model: 'quorum', rate: 5, set: ['w=3'] }, { faults: ['pause'] });
    assert.deepEqual(
      turns.map(({ awayMs, servedMs }) => [awayMs, servedMs]),
      [30_000, 30_000, 3000].map((ms) => [ms, null]),
    );
    const nexts = [...ofKind('start').slice(1), ...ofKind('heal')];
    assert.deepEqual(
      turns.map(({ ms }, at) => Math.floor((nexts[at].ms - ms) / 1000)),
      [10, 10, 3],
    );
  });

  it('let a node at which writes wait hear the others before they hear it', () => {
    const { turns, ofKind, history } = play(fixedLeader);
    const [, mute] = history.filter(({ f }) => f === 'start-partition');
    assert.deepEqual([mute.value.from, mute.value.mode], [['n1'], 'hold']);
    const [cutEnd, muteEnd] = ofKind('stop');
    assert.ok(mute.index < cutEnd.index && cutEnd.ms < muteEnd.ms && muteEnd.ms <= turns[0].ms);
  });

  it('are short for the only node at which clients write, and say so', () => {
    const profile = { ...keyValueProfile, writesAtFirst: true };
    const { turns } = play(fixedLeader, { options: { profile } });
    const unasked = Object.fromEntries(turns.map(({ node, isUnasked }) => [node, isUnasked]));
    assert.deepEqual(unasked, { n1: true, n2: undefined, n3: undefined });
    assert.equal(turns.find(({ isUnasked }) => isUnasked).awayMs, 3000);
  });

  describe('with a takeover that is claimed and does not come', () => {
    const { description } = planOf({ model: 'leader-follower', set: ['failover=highest-log'] });
    const claimed = { description, awaitsCatchUp: true };
    const slow = { ...fixedLeader, rate: 2 };

    it('are a stall, after a further wait, which is 30 s on real processes', () => {
      const [simulated, live] = [false, true].map((isLive) =>
        play(slow, { options: { ...claimed, isLive } }),
      );
      assert.deepEqual([simulated.failure?.kind, live.failure?.kind], ['stall', 'stall']);
      assert.equal(secondsOf(live.turns[0].awayMs), 60);
      assert.equal(secondsOf(simulated.turns[0].awayMs), 50);
      assert.equal(live.turns.length, 1);
    });

    it('are no stall if the run has faults that the claim does not cover', () => {
      const { failure, turns } = play(slow, { options: { ...claimed, awaitsCatchUp: false } });
      assert.deepEqual([failure, turns[0].awayMs], [null, 30_000]);
    });

    it('are no stall while another fault is active', () => {
      const five = { ...slow, nodes: 5 };
      const options = {
        ...claimed,
        description: planOf({ ...five, set: ['failover=highest-log'] }).description,
      };
      const timed = [{ fault: 'kill', atMs: 1000, durationMs: 600_000, params: { nodes: ['n5'] } }];
      assert.equal(play(five, { options }).failure?.kind, 'stall');
      const { failure, turns } = play(five, { options, timed });
      assert.deepEqual([failure, turns[0].awayMs], [null, 30_000]);
      const endsInTurn = play(five, { options, timed: [{ ...timed[0], durationMs: 25_000 }] });
      assert.equal(endsInTurn.turns[0].awayMs, 30_000);
      // It falls wholly into the first wait, and then into the further one.
      for (const atMs of [10_000, 40_000]) {
        const late = play(five, { options, timed: [{ ...timed[0], atMs, durationMs: 5000 }] });
        const [away, kill] = late.ofKind('start');
        assert.ok(away.ms < kill.ms && kill.ms < late.turns[0].ms, `the fault at ${atMs} ms missed the turn`);
        assert.ok(
          late.failure.timeNs > late.turns[0].timeNs,
          'only a later turn of the leader may be a stall',
        );
      }
    });
  });
});

describe('a disk that fails until the others serve', () => {
  it('follows the time limit, and recovers before the run heals', () => {
    const params = { nodes: ['n1'], call: 'sync', untilServed: true };
    const timed = [{ fault: 'disk-error', atMs: limitMs, durationMs: 30_000, params }];
    const { failure, ofKind } = play({}, { faults: [], timed });
    const [[start], [stop], [heal]] = [ofKind('start'), ofKind('stop'), ofKind('heal')];
    assert.deepEqual([failure, start.fault], [null, 'disk-error']);
    assert.ok(limitMs <= start.ms && start.ms < stop.ms && stop.index < heal.index && stop.ms < 10_000);
  });
});
