/** Schedules that are read from a file. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { planRun } from '../../../harness/engine/plan.ts';
import { readSchedule } from '../../../harness/engine/scheduleFile.ts';
import { campaignOf, simReproLine } from '../../../harness/campaign/campaign.ts';
import { UsageError } from '../../../harness/contract/exit.ts';
import { reproLine, runDefaults } from '../../../harness/results/repro.ts';
import { planTrial } from '../../../harness/campaign/trials/trialPlan.ts';
import { nodeId } from '../../../harness/base/ids.ts';
import { referenceTarget } from '../../../harness/targets/reference/target.ts';

const nodes = [1, 2, 3].map(nodeId);
const kill = { fault: 'kill', atMs: 1000, durationMs: 500, params: { nodes: ['n1'] } };

describe('a schedule file', () => {
  let folder = '';
  before(() => {
    folder = mkdtempSync(join(tmpdir(), 'ordeal-schedule-'));
  });
  after(() => rmSync(folder, { recursive: true, force: true }));

  function fileWith(text: string): string {
    const file = join(folder, 'schedule.json');
    writeFileSync(file, text);
    return file;
  }

  it('may omit the ids and seeds of its entries', () => {
    const read = readSchedule(fileWith(JSON.stringify([kill, { ...kill, atMs: 2000 }])), nodes);
    assert.deepEqual(read, [
      { id: 0, seed: '0', ...kill },
      { id: 1, seed: '1', ...kill, atMs: 2000 },
    ]);
  });

  it('may contain membership changes', () => {
    const change = { ...kill, fault: 'membership', params: { mode: 'replace', nodes: ['n2'] } };
    const loss = { ...kill, fault: 'rejoin-empty', params: { target: 'leader' } };
    assert.equal(readSchedule(fileWith(JSON.stringify([change, loss])), nodes).length, 2);
  });

  it('may be the config.json of a run', () => {
    const entry = { id: 7, seed: 's', ...kill };
    assert.deepEqual(readSchedule(fileWith(JSON.stringify({ model: 'raft', schedule: [entry] })), nodes), [
      entry,
    ]);
  });

  for (const [what, text, expected] of [
    ['invalid JSON', '{', /not a valid schedule: .*JSON/],
    ['no list of entries', '{"schedule": 1}', /must be a list/],
    ['an entry without a time', '[{"fault": "kill", "durationMs": 1}]', /0 is missing 'atMs'/],
    ['a misspelt property', JSON.stringify([{ ...kill, atMS: 1 }]), /unknown field 'atMS'/],
    ['a time before the start', JSON.stringify([{ ...kill, atMs: -1 }]), /atMs must be at least 0/],
    [
      'an unknown fault',
      JSON.stringify([{ ...kill, fault: 'flood' }]),
      /unknown fault 'flood'. Choose from: partition,/,
    ],
    [
      'an unknown node',
      JSON.stringify([{ ...kill, params: { nodes: ['n9'] } }]),
      /must list one or more of n1.*, not \["n9"\]/,
    ],
    [
      'a misspelt parameter',
      JSON.stringify([{ ...kill, params: { targt: 'all' } }]),
      /kill has no parameter "targt"/,
    ],
    [
      'an unknown role',
      JSON.stringify([{ ...kill, params: { role: 'app' } }]),
      /unknown role "app". The roles are nodes/,
    ],
    [
      'an impossible partition',
      JSON.stringify([{ ...kill, fault: 'partition', params: { shape: 'majorities-ring', mode: 'hold' } }]),
      /a cluster of 3 cannot be partitioned/,
    ],
    [
      'two entries with one id',
      JSON.stringify([
        { ...kill, id: 1 },
        { ...kill, id: 1 },
      ]),
      /two entries have the id 1/,
    ],
  ] as const) {
    it(`is rejected if it has ${what}`, () => {
      const file = fileWith(text);
      assert.throws(
        () => readSchedule(file, nodes),
        (error) =>
          error instanceof UsageError && expected.test(error.message) && error.message.includes(file),
      );
    });
  }

  it('is rejected if it does not exist', () => {
    assert.throws(
      () => readSchedule(join(folder, 'nothing.json'), nodes),
      /there is no file .*nothing\.json/,
    );
  });

  it('replaces the generated schedule in real runs, simulated runs and their repro commands', () => {
    const schedule = fileWith(JSON.stringify([kill]));
    const flags = {
      model: 'raft',
      set: [],
      network: 'links',
      seed: 1,
      schedule,
      timeLimit: runDefaults.timeLimitSeconds,
      faultInterval: runDefaults.faultIntervalSeconds,
      concurrency: runDefaults.concurrency,
    };
    const { config, model } = planRun(referenceTarget(flags));
    assert.deepEqual(config.schedule, [{ id: 0, seed: '0', ...kill }]);
    assert.deepEqual(config.faults, ['kill']);
    assert.equal(reproLine(config, model), `npm run jepsen -- --model raft --schedule ${schedule} --seed 1`);
    const simFlags = { model: 'raft', set: [], schedule, timeLimit: 8 };
    const planned = planTrial(campaignOf(simFlags), 3).config;
    assert.deepEqual([planned.schedule, planned.nodes], [config.schedule, 5]);
    assert.match(
      simReproLine(simFlags, { seed: 3, profile: 'crash' }),
      new RegExp(`--schedule ${schedule}$`),
    );
    assert.throws(() => planRun(referenceTarget({ ...flags, faults: 'kill' })), /--faults .* --schedule/);
  });
});
