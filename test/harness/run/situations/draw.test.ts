import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { withBugNeeds } from '../../../../harness/engine/bugNeeds.ts';
import { planRun, type Plan } from '../../../../harness/engine/plan.ts';
import { planTest } from '../../../../harness/engine/planTest.ts';
import { isOfSituation, turnsIn } from '../../../../harness/faults/situationEntries.ts';
import { reproLine } from '../../../../harness/results/repro.ts';
import { simulatedReference } from '../../../../harness/targets/reference/simulated.ts';

const plan = (settings = {}) => planTest({ model: 'raft', seed: 1, ...settings });
const namesIn = ({ config }: Plan) => turnsIn(config.schedule).map(({ situation }) => situation);

describe('the plan of a default run', () => {
  let folder: string;
  before(() => (folder = mkdtempSync(join(tmpdir(), 'ordeal-situations-'))));
  after(() => rmSync(folder, { recursive: true }));

  function stored(content) {
    writeFileSync(join(folder, 'config.json'), JSON.stringify(content));
    return join(folder, 'config.json');
  }

  it('has every situation before any comes again, in an order that the seed gives', async () => {
    const orders = new Set();
    for (let seed = 1; seed <= 10; seed++) {
      const names = namesIn(await plan({ seed }));
      assert.equal(new Set(names.slice(0, 12)).size, 12);
      assert.equal(new Set(names).size, 12);
      orders.add(names.join());
    }
    assert.equal(orders.size, 10);
  });

  it('has a cut that refuses connections before any kind of fault comes again', async () => {
    for (let seed = 1; seed <= 10; seed++) {
      const faults = 'partition,kill,pause';
      assert.ok(
        namesIn(await plan({ seed, faults }))
          .slice(0, 4)
          .includes('leaders-in-succession'),
      );
      assert.ok(
        namesIn(await plan({ seed, faults, model: 'quorum' }))
          .slice(0, 4)
          .includes('crash-while-cut-off'),
      );
    }
  });

  it('does not depend on the planted bug', async () => {
    assert.deepEqual((await plan({ bug: 'votes-twice' })).config.schedule, (await plan()).config.schedule);
  });

  it('has no leader in a leaderless model, and no crash in one that does not survive it', async () => {
    const names = namesIn(await plan({ model: 'crdt', set: ['durable=off'] }));
    assert.ok(names.includes('long-split'));
    assert.deepEqual(
      names.filter((name) => /leader|crash|restart/.test(name)),
      [],
    );
  });

  for (const faults of [
    'partition',
    'kill',
    'pause',
    'disk',
    'slow',
    'flaky',
    'clock,kill',
    'kill,disk,stop',
  ])
    it(`has exactly the kinds of --faults ${faults}`, async () => {
      const { schedule } = (await plan({ faults })).config;
      assert.deepEqual(new Set(schedule.map(({ fault }) => fault)), new Set(faults.split(',')));
      assert.equal(new Set(schedule.map(({ id }) => id)).size, schedule.length);
    });

  for (const settings of [{ faultInterval: 5 }, { timeLimit: 10 }, { nodes: 1 }])
    it(`is timed with ${JSON.stringify(settings)}`, async () => {
      const { config, target } = await plan(settings);
      assert.ok(!config.schedule.some(isOfSituation));
      assert.deepEqual(config, planRun(target).config);
    });

  for (const [settings, flags] of [
    [{}, ''],
    [{ faultInterval: 5 }, ' --fault-interval 5'],
    [{ faults: 'partition,kill,pause' }, ' --faults partition,kill,pause'],
    [{ set: ['snapshotEntries=1000'] }, ' --set snapshotEntries=1000'],
    [{ faultInterval: 5, set: ['snapshotEntries=50'] }, ' --fault-interval 5 --set snapshotEntries=50'],
  ] as const)
    it(`is repeated by its command, with ${JSON.stringify(settings)}`, async () => {
      const { config, model } = await plan(settings);
      assert.equal(reproLine(config, model), `npm run jepsen -- --model raft${flags} --seed 1`);
    });

  it('takes frequent snapshots, unless the user or the planted bug has chosen their interval', async () => {
    const interval = async (settings: object) => (await plan(settings)).config.options.snapshotEntries;
    assert.equal(await interval({}), 50);
    assert.equal(await interval({ model: 'leader-follower' }), 50);
    assert.equal(await interval({ schedule: stored((await plan()).config) }), 50);
    assert.equal(await interval({ set: ['snapshotEntries=1000'] }), 1000);
    const planted = withBugNeeds({ model: 'raft', bug: 'sessions-not-in-snapshot' }, { isCampaign: false });
    assert.equal(await interval(planted), 4);
    assert.equal(await interval({ faultInterval: 5 }), 1000);
  });

  it('leaves the defaults of the simulator alone, also when that plays its situations', async () => {
    const schedule = stored((await plan()).config);
    const { config } = planRun(simulatedReference({ model: 'raft', seed: 1, schedule }));
    assert.ok(config.schedule.some(isOfSituation));
    assert.equal(config.options.snapshotEntries, 1000);
  });

  it('is repeated from its config.json, whatever the seed', async () => {
    const { config } = await plan();
    assert.deepEqual((await plan({ schedule: stored(config), seed: 2 })).config.schedule, config.schedule);
  });

  it('rejects a stored situation that does not exist', async () => {
    const entry = { fault: 'kill', atMs: 0, durationMs: 1000, params: { situation: 'flood', turn: 0 } };
    await assert.rejects(plan({ schedule: stored([entry]) }), /"situation" .* full-restart.* not "flood"/);
  });
});
