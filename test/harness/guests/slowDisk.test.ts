/** Slow syncs: when a disk may stall, and that the syncs of each kind of guest wait for it. */
import assert from 'node:assert/strict';
import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { nodeId } from '../../../harness/base/ids.ts';
import { createPrng } from '../../../harness/base/prng.ts';
import { openProgram } from '../../../harness/campaign/programCampaign.ts';
import { noSlowSyncs } from '../../../harness/campaign/trials/reductions.ts';
import { planScenario } from '../../../harness/campaign/trials/planScenario.ts';
import { withRounds, type Scenario } from '../../../harness/campaign/trials/scenario.ts';
import { recordSeed } from '../../../harness/campaign/trials/trialPlan.ts';
import { judgeTrial, runSetupOf } from '../../../harness/campaign/trials/trial.ts';
import type { Op } from '../../../harness/contract/event.ts';
import { closeForkServers } from '../../../harness/guests/python/language.ts';
import { ProgramSimulator } from '../../../harness/guests/simulateProgram.ts';
import { SlowDisk, type SlowDiskSetup } from '../../../harness/guests/slowDisk.ts';
import type { Isolation } from '../../../harness/guests/transport.ts';
import { roundSentences } from '../../../reports/data/rounds.ts';
import { itLong } from '../../depth.ts';
import { temporaryFolder } from '../../e2e/folder.ts';
import { needs } from '../../programs.ts';
import { missingFor } from './native/running.ts';
import { missingPython, pythonWith } from './python/running.ts';

describe('a slow disk', () => {
  function world() {
    const scheduler = { nowUs: 0, after: (_: number, run: () => void) => run() };
    const reports: unknown[] = [];
    const simulation = { scheduler, history: [{}], report: (report: unknown) => reports.push(report) };
    const run = { watcher: { isWatching: true, isOverdue: false }, isInEpilogue: false };
    const setup = { node: nodeId(1), prng: createPrng(1), share: 1, longestMs: 2000, simulation, run };
    const disk = new SlowDisk(setup as unknown as SlowDiskSetup);
    /** Returns how long it took. */
    function sync(): number {
      const fromUs = scheduler.nowUs;
      for (let us = disk.firstDelayUs(); us > 0; us = disk.furtherDelayUs()) scheduler.nowUs += us;
      return scheduler.nowUs - fromUs;
    }
    return { scheduler, simulation, run, disk, sync, reports };
  }

  it('stalls for up to its limit, and for at most half of the time', () => {
    const { scheduler, sync } = world();
    const stallsUs: number[] = [];
    for (; scheduler.nowUs < 200e6; scheduler.nowUs += 1000) stallsUs.push(...[sync()].filter(Boolean));
    assert.ok(stallsUs.every((us) => us >= 100e3 && us <= 2000e3));
    assert.ok(stallsUs.some((us) => us > 1500e3));
    assert.ok(stallsUs.reduce((sum, us) => sum + us) < scheduler.nowUs / 2 + 2000e3);
  });

  it('lets other syncs overtake the one that stalls', () => {
    const { disk } = world();
    assert.deepEqual([disk.firstDelayUs(), disk.firstDelayUs(), disk.furtherDelayUs()], [50e3, 0, 50e3]);
  });

  const ends: Readonly<Record<string, (parts: ReturnType<typeof world>) => unknown>> = {
    'once progress is overdue': ({ run }) => (run.watcher.isOverdue = true),
    'after the rounds': ({ run }) => (run.watcher.isWatching = false),
    'while nodes have to catch up': ({ run }) => (run.isInEpilogue = true),
    'before the first round': ({ simulation }) => simulation.history.pop(),
  };
  for (const [when, end] of Object.entries(ends))
    it(`holds up no sync ${when}`, () => {
      const parts = world();
      parts.scheduler.nowUs += parts.disk.firstDelayUs();
      assert.equal(parts.scheduler.nowUs, 50e3);
      end(parts);
      assert.equal(parts.disk.furtherDelayUs(), 0);
      parts.scheduler.nowUs += 60e6;
      assert.equal(parts.sync(), 0);
    });

  it('keeps the state from being sampled until the sync is over, and tells the run', () => {
    const { scheduler, disk, sync, reports } = world();
    assert.deepEqual([disk.isBehind, reports], [false, []]);
    const tookMs = Math.ceil(sync() / 1000);
    assert.equal(disk.isBehind, true);
    scheduler.nowUs += 10_000;
    assert.equal(disk.isBehind, true, 'a rename and further syncs may follow');
    scheduler.nowUs += 300_000;
    assert.equal(disk.isBehind, false);
    assert.deepEqual(reports, [{ kind: 'slow-sync', node: 'n1', ms: tookMs }]);
  });
});

describe('a slow sync in a history', () => {
  it('is told in its round, or in the first if it began before that', () => {
    const events = [
      { f: 'slow-sync', value: { node: 'n1', ms: 900 } },
      { f: 'round', value: { absent: [] } },
      { f: 'round', value: { absent: [] } },
      { f: 'slow-sync', value: { node: 'n2', ms: 150 } },
    ];
    const history = events.map((event, index) => ({
      index,
      timeNs: index,
      process: 'nemesis',
      type: 'info',
      ...event,
    }));
    assert.deepEqual(roundSentences(history as Op[]), [
      'all nodes; a disk sync of n1 is held up for at most 900 ms',
      'all nodes; a disk sync of n2 is held up for at most 150 ms',
    ]);
  });
});

describe('a scenario with slow syncs', function () {
  this.timeout(120_000);
  const folder = temporaryFolder();
  const slowSyncs = { share: 1, longestMs: 500 };

  function slowestWriteMs(history: readonly Op[]): number {
    const writes = history.filter(({ f }) => f === 'write');
    const tookNs = writes.map(({ type, process, timeNs }, at) =>
      type === 'ok' ? timeNs - writes.slice(0, at).findLast((op) => op.process === process)!.timeNs : 0,
    );
    return Math.max(...tookNs) / 1e6;
  }

  async function simulated(run: readonly string[], options: { native?: true; isolation?: Isolation } = {}) {
    const submission = join(folder(), 'program');
    cpSync('test/harness/guests/programs/syncing', submission, { recursive: true });
    const api = { operations: { cas: null, delete: null, txn: null } };
    const manifest = { name: 'x', model: 'raft', nodes: 1, durable: false, run: [...run, '{port}'], api };
    writeFileSync(join(submission, 'submission.json'), JSON.stringify(manifest));
    const { campaign, program } = await openProgram({ submission, set: [], profile: 'rounds', ...options });
    const round = {
      pick: 1,
      group: 'all',
      absence: 'hold',
      writes: 3,
      awaitsWrites: true,
      reads: true,
    } as const;
    const usual = withRounds(recordSeed(campaign, 1).scenarioOf([]), [round, round]);
    const simulator = new ProgramSimulator(program);
    const play = async (scenario: Scenario) => {
      const plan = planScenario(campaign, scenario);
      const result = await simulator.simulate(plan.config, [nodeId(1)], runSetupOf(plan));
      assert.notEqual(judgeTrial(plan, result).valid, false);
      return result;
    };
    try {
      const [fast, slow] = [await play(usual), await play({ ...usual, slowSyncs })];
      assert.ok(slowestWriteMs(fast.history) < 100 && slowestWriteMs(slow.history) >= 100);
      assert.match(roundSentences(slow.history).join(), /a disk sync of n1 is held up for at most \d+ ms/);
      assert.equal((await play({ ...usual, slowSyncs })).hash, slow.hash);
      return { usual, hash: slow.hash };
    } finally {
      await simulator.close();
      await closeForkServers();
    }
  }

  it('holds up the syncs of JavaScript, and shrinks to one without', async () => {
    const { usual } = await simulated(['node', 'node.mjs']);
    const current = { scenario: { ...usual, slowSyncs }, history: [] };
    assert.deepEqual([...noSlowSyncs(current)], [usual]);
  });

  it('is that of every seed of syncs, of some of laggards, and of no other profile', async () => {
    const submission = 'test/submissions/quorum-node-forgets';
    const slowSeeds = async (profile: string): Promise<number> => {
      const { campaign } = await openProgram({ submission, set: [], profile });
      const scenarios = Array.from({ length: 12 }, (_, seed) => recordSeed(campaign, seed).scenarioOf([]));
      for (const one of scenarios)
        assert.deepEqual(planScenario(campaign, one).personality.slowSyncs, one.slowSyncs);
      return scenarios.filter((one) => one.slowSyncs !== undefined).length;
    };
    const count = await slowSeeds('laggards');
    assert.ok(count > 0 && count < 12, `${count} seeds`);
    assert.equal(await slowSeeds('syncs'), 12);
    for (const profile of ['rounds', 'swarm']) assert.equal(await slowSeeds(profile), 0);
  });

  it('holds up those of Python', async function () {
    needs(this, missingPython());
    await simulated([pythonWith()!, 'node.py']);
  });

  itLong('gives each kind of guest the same run in a host', async function () {
    needs(this, [...missingPython(), ...(await missingFor())]);
    const python = [pythonWith()!, 'node.py'];
    for (const [run, options] of [
      [['node', 'node.mjs'], {}],
      [python, {}],
      [python, { native: true }],
    ] as const) {
      const { hash } = await simulated(run, options);
      assert.equal((await simulated(run, { ...options, isolation: 'process' })).hash, hash);
    }
  });
});
