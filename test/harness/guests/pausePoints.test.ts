/** When threads pause, and how scenarios keep and lose their pauses. test/e2e/raftLab.test.ts has a program that asks for them. */
import assert from 'node:assert/strict';
import { nodeId } from '../../../harness/base/ids.ts';
import { createPrng } from '../../../harness/base/prng.ts';
import { openProgram } from '../../../harness/campaign/programCampaign.ts';
import { otherTimings } from '../../../harness/campaign/replay/timings.ts';
import { planScenario } from '../../../harness/campaign/trials/planScenario.ts';
import type { Scenario } from '../../../harness/campaign/trials/scenario.ts';
import { recordSeed } from '../../../harness/campaign/trials/trialPlan.ts';
import { shrink, type Attempt } from '../../../harness/campaign/trials/shrink.ts';
import type { Op } from '../../../harness/contract/event.ts';
import { idOfPause, type ThreadPause, type ThreadPauses } from '../../../harness/contract/threadPauses.ts';
import { PausePoints, type PausePointsSetup } from '../../../harness/guests/pausePoints.ts';
import { roundSentences } from '../../../reports/data/rounds.ts';

const playing = { watcher: { isWatching: true, isOverdue: false }, isInEpilogue: false };

/** The pauses of a program that visits each place so many times. */
function pausesOf(
  visits: Readonly<Record<string, number>>,
  given: ThreadPauses = {},
  { seed = 1, run = playing, mayPause = true } = {},
): readonly ThreadPause[] {
  const pauses: ThreadPause[] = [];
  const simulation = {
    scheduler: { after: (_: number, act: () => void) => act() },
    history: [{}],
    report: ({ pause }: { pause: ThreadPause }) => pauses.push(pause),
  };
  const setup = { ...given, prng: createPrng(seed), run, simulation } as unknown as PausePointsSetup;
  const requests = new PausePoints(setup).requestsOf({ node: nodeId(1), life: 1, mayPause: () => mayPause });
  for (const [place, count] of Object.entries(visits))
    for (let visit = 0, skipped = 0; visit < count && skipped >= 0; visit += 1 + skipped)
      [, skipped] = requests.visit(place, `${place}.go:7`);
  return pauses;
}

function historyOf(pauses: readonly ThreadPause[]): readonly Op[] {
  const events = [{ f: 'round', value: {} }, ...pauses.map((value) => ({ f: 'thread-pause', value }))];
  return events.map(
    (event, index) => ({ index, timeNs: index * 1e9, process: 'nemesis', type: 'info', ...event }) as Op,
  );
}

const seeds = Array.from({ length: 30 }, (_, seed) => seed);

describe('pause points', () => {
  it('pause at many visits to a rare place, and at few to a busy one', () => {
    const share = (visits: number): number =>
      seeds.flatMap((seed) => pausesOf({ a: visits }, {}, { seed })).length / visits / seeds.length;
    assert.ok(share(2) > 0.4 && share(2000) < 0.01, `${share(2)}, ${share(2000)}`);
  });

  it('keep their pauses when a place is added, or another pause is removed', () => {
    for (const seed of seeds) {
      const all = pausesOf({ a: 50 }, {}, { seed });
      const only = all.slice(1).map(idOfPause);
      assert.deepEqual(pausesOf({ added: 9, a: 50 }, { only }, { seed }), all.slice(1));
    }
  });

  it('do not pause outside the rounds, once progress is overdue, or while the process must not wait', () => {
    const runs = [
      { ...playing, isInEpilogue: true },
      { ...playing, watcher: { isWatching: false, isOverdue: false } },
      { ...playing, watcher: { isWatching: true, isOverdue: true } },
    ];
    for (const world of [...runs.map((run) => ({ run })), { mayPause: false }])
      assert.deepEqual(pausesOf({ a: Infinity }, { places: ['a'] }, world), []);
  });

  it('bound what a program can put into the history', () => {
    assert.ok(pausesOf({ a: Infinity, b: Infinity }, { places: ['a', 'b'] }).length <= 2000);
    assert.match(pausesOf({ ['\u001b'.repeat(999)]: 50 })[0].at, /^\?{195}\.go:7$/);
  });

  it('are told in their round, the last three in full', () => {
    const [sentence] = roundSentences(historyOf(pausesOf({ a: 50 }, { places: ['a'] }).slice(0, 5)));
    assert.match(
      sentence,
      /^all nodes(; a thread of n1 pauses at a\.go:7 for \d+ ms){3}; other pauses of threads: 2$/,
    );
  });
});

describe('a scenario with pauses of threads', function () {
  this.timeout(120_000);
  const campaignOf = async (profile: string) =>
    (await openProgram({ submission: 'test/submissions/quorum-node-forgets', set: [], profile })).campaign;

  it('comes from most seeds of rounds', async () => {
    const count = async (profile: string): Promise<number> => {
      const campaign = await campaignOf(profile);
      return seeds.filter((seed) => recordSeed(campaign, seed).plan.personality.threadPauses).length;
    };
    const paused = await count('rounds');
    assert.ok(paused > seeds.length / 2 && paused < seeds.length);
    assert.equal(await count('swarm'), 0);
  });

  it('has them only if a thread paused', async () => {
    const campaign = await campaignOf('rounds');
    const { scenarioOf } = recordSeed(campaign, 1);
    const planned = (history: readonly Op[]) =>
      planScenario(campaign, scenarioOf(history)).personality.threadPauses;
    assert.deepEqual([planned([]), planned(historyOf(pausesOf({ a: 50 })))], [undefined, {}]);
  });

  it('shrinks to one place on a small budget, even if that place alone needs another timing', async () => {
    const attempt = ({ threadPauses, timing }: Scenario): Promise<Attempt> => {
      const pauses = threadPauses ? pausesOf({ a: 50, b: 50, c: 50 }, threadPauses) : [];
      const needed = timing < 3 ? ['a', 'b', 'c'] : ['c'];
      const hasFailed = needed.every((name) => pauses.some(({ place }) => place === name));
      return Promise.resolve({ hasFailed, history: historyOf(pauses), steps: 1 });
    };
    const scenario = { ...recordSeed(await campaignOf('rounds'), 1).scenarioOf([]), threadPauses: {} };
    const constraints = { sizes: [], entrances: () => [], isRoaming: false };
    const failing = { scenario, ...(await attempt(scenario)) };
    const small = await shrink(failing, constraints, attempt, { attempts: 10, steps: 10 });
    assert.deepEqual(small.threadPauses?.places, ['c']);
  });

  for (const needed of [[], ['b'], ['a', 'c']])
    it(`shrinks to one pause at each of the ${needed.length} places that its failure needs`, async () => {
      const attempt = ({ threadPauses, slowSyncs }: Scenario): Promise<Attempt> => {
        const pauses = threadPauses ? pausesOf({ a: 50, b: 50, c: 50 }, threadPauses) : [];
        // Slow syncs would do too, but they name no line.
        const hasFailed =
          slowSyncs !== undefined || needed.every((name) => pauses.some(({ place }) => place === name));
        return Promise.resolve({ hasFailed, history: historyOf(pauses), steps: 1 });
      };
      const scenario = {
        ...recordSeed(await campaignOf('rounds'), 1).scenarioOf([]),
        threadPauses: {},
        slowSyncs: { share: 1, longestMs: 500 },
      };
      const constraints = { sizes: [], entrances: () => [], isRoaming: false };
      const failing = { scenario, ...(await attempt(scenario)) };
      const small = await shrink(failing, constraints, attempt, { attempts: 200, steps: 200 });
      const { only = [], places } = small.threadPauses ?? {};
      assert.deepEqual(
        only.map((id) => id.split('/')[2]),
        needed,
      );
      assert.deepEqual(otherTimings(small, 1)[0].threadPauses, places && { places });
    });
});
