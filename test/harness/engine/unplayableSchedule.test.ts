/** Stored runs as `--schedule`: it plays all their faults, or refuses and names the command that does. */
import assert from 'node:assert/strict';
import { copyFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { campaignOf, withDefaults, type CampaignOptions } from '../../../harness/campaign/campaign.ts';
import { writeRunFolder } from '../../../harness/campaign/failureFolder.ts';
import { record, referenceSubject } from '../../../harness/campaign/serve.ts';
import { simulate } from '../../../harness/campaign/simulate.ts';
import type { Scenario } from '../../../harness/campaign/trials/scenario.ts';
import { recordSeed } from '../../../harness/campaign/trials/trialPlan.ts';
import { simulatePlan } from '../../../harness/campaign/trials/trial.ts';
import type { RunConfig } from '../../../harness/contract/config.ts';
import { UsageError } from '../../../harness/contract/exit.ts';
import { planDirected } from '../../../harness/engine/directedPlan.ts';
import { planRun, type PlanSettings } from '../../../harness/engine/plan.ts';
import { runTest } from '../../../harness/engine/runTest.ts';
import { effectiveSettings } from '../../../harness/engine/userSettings.ts';
import { reproLine } from '../../../harness/results/repro.ts';
import { referenceTarget } from '../../../harness/targets/reference/target.ts';

const raft = { model: 'raft', set: [], seed: 1 };
const kill = { fault: 'kill', atMs: 1000, durationMs: 500 };

describe('a stored run as a schedule', function () {
  this.timeout(60_000);
  let out = '';
  before(() => (out = mkdtempSync(join(tmpdir(), 'ordeal-stored-schedule-'))));
  after(() => rmSync(out, { recursive: true, force: true }));

  const configOf = (settings: PlanSettings): RunConfig =>
    planRun(referenceTarget({ ...raft, ...settings })).config;

  /** The folder of a simulated seed, whose scenario has these changes. */
  async function storedSeed(
    given: Partial<CampaignOptions>,
    changes: Partial<Scenario> = {},
  ): Promise<string> {
    const options = withDefaults({ model: 'raft', nodes: 3, timeLimit: 2, ...given });
    const reference = await referenceSubject(options);
    const subject = { ...reference, campaign: { ...reference.campaign, test: given.test } };
    const { plan, scenarioOf } = recordSeed(subject.campaign, 1);
    const scenario = { ...scenarioOf(simulatePlan(plan).history), ...changes };
    return writeRunFolder(subject.campaign, options, await record(subject, scenario), { out });
  }

  function folderWith(config: unknown): string {
    const folder = mkdtempSync(join(out, 'run-'));
    writeFileSync(join(folder, 'config.json'), JSON.stringify(config));
    return folder;
  }

  /** `jepsen`, `sim`, and the check of a planted bug's needs have to give the same refusal. */
  function refusalOf(schedule: string): string {
    const attempts = [
      () => configOf({ schedule }),
      () => campaignOf(withDefaults({ model: 'raft', schedule })),
      () => effectiveSettings({ ...raft, schedule, bug: 'no-election-restriction' }),
    ];
    const refusals = new Set<string>();
    for (const attempt of attempts)
      assert.throws(
        attempt,
        (error) => error instanceof UsageError && refusals.add(error.message).size === 1,
      );
    return [...refusals][0]!;
  }

  const commandIn = (refusal: string): string => refusal.split('\n').at(-1)!.trim();

  const script = {
    kind: 'session',
    steps: [{ kind: 'kill', node: 'n1', atUs: 1_000_000 }],
  } as unknown as Scenario['script'];
  const scripted: Record<string, () => Promise<string>> = {
    rounds: () => storedSeed({ profile: 'rounds' }),
    syncs: () => storedSeed({ profile: 'syncs' }),
    laggards: () => storedSeed({ profile: 'laggards' }),
    traps: () => storedSeed({ profile: 'messages' }),
    'a directed test': () => storedSeed({ test: 'old-leader-reads' }),
    'a playground session': () => storedSeed({ faults: 'none' }, { script, profile: 'playground' }),
  };
  for (const [name, store] of Object.entries(scripted))
    it(`is refused for ${name}, in favour of a replay`, async () => {
      const folder = await store();
      const scenario = join(folder, 'scenario.json');
      assert.equal(commandIn(refusalOf(join(folder, 'config.json'))), `npm run sim -- --replay ${folder}`);
      assert.equal(commandIn(refusalOf(folder)), `npm run sim -- --replay ${folder}`);
      assert.equal(commandIn(refusalOf(scenario)), `npm run sim -- --replay ${scenario}`);
    });

  it('names the directed test whose steps had the faults', async () => {
    const folder = await storedSeed({ test: 'old-leader-reads' });
    assert.match(refusalOf(join(folder, 'config.json')), /steps of the directed test old-leader-reads/);
  });

  it('is refused for rounds whose config.json has left its folder', async () => {
    const alone = join(out, 'alone');
    mkdirSync(alone);
    copyFileSync(join(await storedSeed({ profile: 'rounds' }), 'config.json'), join(alone, 'config.json'));
    assert.match(refusalOf(join(alone, 'config.json')), /its schedule is empty.*Give the run's folder/);
  });

  it('is refused for a directed test on real processes, in favour of that test', () => {
    const folder = folderWith(planDirected(referenceTarget(raft), 'old-leader-reads').config);
    for (const path of [folder, join(folder, 'config.json')])
      assert.match(commandIn(refusalOf(path)), /^npm run jepsen -- --model raft --test old-leader-reads/);
  });

  it('is refused if an entry waits for a trap that it lacks', () => {
    const file = join(folderWith([{ ...kill, params: { after: 3, hits: 'sender' } }]), 'config.json');
    assert.match(refusalOf(file), /some of its faults wait for a message/);
  });

  it('is refused as a folder of a real run, in favour of its config.json', () => {
    const folder = folderWith(configOf({}));
    assert.ok(refusalOf(folder).endsWith(`Use --schedule ${join(folder, 'config.json')}`));
  });

  it('is accepted if the run had no faults', async () => {
    const folders = [
      folderWith(configOf({ faults: 'none' })),
      await storedSeed({ faults: 'none' }),
      await storedSeed({ profile: 'rounds' }, { script: { kind: 'rounds', steps: [] } }),
    ];
    for (const folder of folders)
      assert.deepEqual(configOf({ schedule: join(folder, 'config.json') }).schedule, []);
  });

  it("plays all of a default run's situations, in both commands", () => {
    const stored = configOf({ prefersSituations: true, timeLimit: 45 });
    const schedule = join(folderWith(stored), 'config.json');
    const real = configOf({ schedule });
    const { settings } = campaignOf(withDefaults({ model: 'raft', schedule }));
    assert.deepEqual([real.schedule, real.timeLimitSeconds], [stored.schedule, 45]);
    assert.deepEqual([settings.entries, settings.timeLimit], [stored.schedule, 45]);
  });

  it('prolongs the default time limit only for an entry that would not start', () => {
    const limitFor = (entry: object): number =>
      configOf({ schedule: join(folderWith([entry]), 'config.json') }).timeLimitSeconds;
    assert.equal(limitFor({ ...kill, durationMs: 1e9 }), 30);
    assert.equal(limitFor({ ...kill, atMs: 40_000 }), 41);
    assert.equal(limitFor({ ...kill, atMs: 40_000, durationMs: 1e9 }), 45);
  });

  it('keeps a given time limit, and says that it left faults out', async () => {
    const schedule = join(folderWith([kill, { ...kill, atMs: 40_000 }]), 'config.json');
    assert.match(reproLine(configOf({ schedule, timeLimit: 30 })), / --time-limit 30 /);
    const { caveats } = await simulate({ ...raft, schedule, timeLimit: 2, seeds: 1, jobs: 1 });
    assert.deepEqual(caveats, [
      'the time limit of 2 s left out some faults of the schedule; --time-limit 41 plays them all',
    ]);
  });

  it('says so on real processes too, and cannot pass without a fault', async () => {
    const schedule = join(folderWith([{ ...kill, atMs: 40_000 }]), 'config.json');
    const { valid, warnings } = await runTest({ model: 'quorum', nodes: 3, schedule, timeLimit: 1, out });
    assert.equal(valid, 'unknown');
    assert.match(warnings.join('\n'), /^the time limit of 1 s left out some faults .* --time-limit 41 /m);
  });

  it('plays a stored entry with a parameter that does nothing, and names that', async () => {
    const entry = { ...kill, atMs: 500, params: { target: 'one', damage: 'tear' } };
    const schedule = join(folderWith([entry]), 'config.json');
    const { caveats } = await simulate({ ...raft, schedule, timeLimit: 2, seeds: 1, jobs: 1 });
    assert.match(String(caveats), /^these parameters of faults do nothing: "damage" \(kill\)\./);
  });

  const skipped = {
    'a change of fixed members': { ...kill, fault: 'membership' },
    'a leader that does not exist': { ...kill, params: { target: 'leader' } },
  };
  for (const [name, entry] of Object.entries(skipped))
    it(`cannot pass with nothing but ${name}`, async () => {
      const schedule = join(folderWith([entry]), 'config.json');
      const options = { model: 'quorum', nodes: 3, schedule, timeLimit: 2, seed: 1, seeds: 1, jobs: 1 };
      const { gaps } = await simulate(options);
      assert.deepEqual(
        gaps.map(({ code }) => code),
        ['no-fault'],
      );
      if ('params' in entry) assert.match(gaps[0].text, /has no leader, aim no fault at one/);
    });
});
