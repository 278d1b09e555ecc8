import assert from 'node:assert/strict';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { BenchConfig } from '../../../../harness/bench/config.ts';
import { withComparison, withProgramNetwork } from '../../../../harness/bench/plan/defaults.ts';
import { simSeconds } from '../../../../harness/bench/plan/duration.ts';
import { planBench, systemOf, type BenchPlan } from '../../../../harness/bench/plan/plan.ts';
import { loadTarget } from '../../../../harness/bench/plan/targets.ts';
import { choose } from '../../../../harness/text/choice.ts';
import { databases } from '../../../../harness/targets/database/index.ts';
import { databaseTarget } from '../../../../harness/targets/database/target.ts';
import { missingProgram, needs } from '../../../programs.ts';
import { needsNamespaces } from '../../runtime/netns/needsNamespaces.ts';
import { results, subject } from './measured.ts';

async function planOf(flags: Partial<BenchConfig>): Promise<BenchPlan> {
  const config = { set: [], sweep: [], seed: 1, ...flags };
  return planBench(config, await loadTarget(config));
}

describe('a benchmark plan', () => {
  it('rejects a submission with the same name as a compared model', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'ordeal-test-'));
    try {
      cpSync('test/submissions/eventual-node', folder, { recursive: true });
      const file = join(folder, 'submission.json');
      const manifest = JSON.parse(readFileSync(file, 'utf8')) as object;
      writeFileSync(file, JSON.stringify({ ...manifest, name: 'eventual' }));
      const plan = (compare?: string) => planOf({ submission: folder, ...(compare && { compare }) });
      assert.equal((await plan()).subjects.length, 1);
      assert.equal((await plan('quorum')).subjects.length, 2);
      await assert.rejects(plan('quorum,eventual'), /the submission has the same name as the model eventual/);
    } finally {
      rmSync(folder, { recursive: true, force: true });
    }
  });

  it('has the one-round grid and then the ABD grid by default, in the short form', async () => {
    const { subjects, effort } = await planOf({});
    assert.deepEqual([subjects.length, effort.name], [18, 'short']);
    assert.deepEqual(
      [subjects[2], subjects[11]].map((subject) => [subject?.name, subject?.options]),
      [
        ['quorum one-round r=1 w=3', { readRepair: 'off', timestamps: 'wall', r: 1, w: 3 }],
        ['quorum r=1 w=3', { r: 1, w: 3 }],
      ],
    );
  });

  it('keeps the long form for sweeps and --full, and one grid for a chosen protocol', async () => {
    const cases: readonly (readonly [Partial<BenchConfig>, number, string])[] = [
      [{ sweep: ['r=1..n', 'w=1..n'] }, 9, 'long'],
      [{ full: true }, 18, 'long'],
      [{ set: ['readRepair=async'] }, 9, 'short'],
    ];
    for (const [flags, ...expected] of cases) {
      const { subjects, effort } = await planOf(flags);
      assert.deepEqual([subjects.length, effort.name], expected, JSON.stringify(flags));
    }
  });

  it('sweeps the options of a database, and checks only what it claims', function () {
    needs(this, missingProgram('redis-server'));
    const target = databaseTarget(choose('system', databases, 'redis'), 'redis', { network: 'loopback' });
    const plan = planBench({ system: 'redis', set: [], sweep: ['wait=0..3'], seed: 1 }, target);
    assert.deepEqual(
      plan.subjects.map(({ name }) => name),
      ['redis wait=0', 'redis wait=1', 'redis wait=2'],
    );
    assert.match(plan.skipped[0]?.why ?? '', /need 3 replicas/);
    assert.deepEqual(plan.modes, { sim: false, real: true });
    for (const subject of plan.subjects) assert.equal(systemOf(plan, subject).config.guarantee, null);
  });

  it("compares a database's own quorum settings, unless the user chose options or an earlier baseline did", function () {
    needs(this, missingProgram('redis-server'));
    const target = databaseTarget(choose('system', databases, 'redis'), 'redis', { network: 'loopback' });
    const config = { system: 'redis', set: [], sweep: [], nodes: 5, seed: 1 };
    const { set, sweep } = withComparison(config, target, undefined);
    assert.deepEqual([set, sweep], [['reads=any'], ['wait=0,1,2,3,4']]);
    assert.deepEqual(withComparison({ ...config, set: ['wait=1'] }, target, undefined).sweep, []);
    assert.deepEqual(withComparison({ ...config, nodes: 1 }, target, undefined).sweep, []);
    assert.deepEqual(withComparison(config, target, results(subject('redis', {}))), config);
  });

  it('delays the links of a database in namespaces', async function () {
    needs(this, missingProgram('redis-server'));
    needsNamespaces(this);
    const config = await withProgramNetwork({ system: 'redis', set: [], sweep: [], seed: 1 }, undefined);
    const plan = await planOf(config);
    const { network, latency, faults } = systemOf(plan, plan.subjects[0]!).config;
    assert.deepEqual([network, latency, faults.includes('partition')], ['netns', 'exponential:2ms', true]);
  });

  it('rejects flags that do not apply to --system', async () => {
    await assert.rejects(planOf({ system: 'redis', model: 'raft' }), /--system cannot be used with --model/);
  });

  const program = { submission: 'test/submissions/quorum-python', sim: true };
  const namesOf = ({ subjects }: BenchPlan): string[] =>
    subjects.map(({ name }) => name.replace(/^\S+ ?/, ''));

  it('gives a simulated program the grid, if it takes r and w and neither is fixed', async () => {
    const plan = await planOf(program);
    assert.deepEqual(plan.modes, { sim: true, real: false });
    assert.deepEqual(
      namesOf(plan),
      [1, 2, 3].flatMap((r) => [1, 2, 3].map((w) => `r=${r} w=${w}`)),
    );
    for (const flags of [{ set: ['r=1'] }, { sim: false }, { submission: 'test/submissions/eventual-node' }])
      assert.deepEqual(namesOf(await planOf({ ...program, ...flags })), ['']);
  });

  it('requires the claim of a simulated program, unless --guarantee is given', async () => {
    const requiredOf = async (flags: Partial<BenchConfig>) =>
      (await planOf({ ...program, ...flags })).requirements?.guarantee;
    assert.equal(await requiredOf({}), 'linearizable');
    assert.equal(await requiredOf({ submission: 'test/submissions/eventual-node' }), 'convergence');
    assert.equal(await requiredOf({ guarantee: 'none' }), 'none');
    assert.equal(await requiredOf({ sim: false }), undefined);
  });

  it('prunes the default grid above seven nodes, but no sweep', async () => {
    const [seven, eight] = [await planOf({ nodes: 7 }), await planOf({ nodes: 8 })];
    assert.deepEqual([seven.subjects.length, seven.isGridPruned, eight.isGridPruned], [98, undefined, true]);
    for (const name of ['r=5 w=4', 'r=1 w=8', 'one-round r=1 w=1', 'one-round r=2 w=4'])
      assert(namesOf(eight).includes(name), name);
    for (const name of ['r=5 w=5', 'one-round r=1 w=8']) assert(!namesOf(eight).includes(name), name);
    assert.equal((await planOf({ nodes: 15 })).subjects.length, 24);
    assert((await planOf({ nodes: 25 })).subjects.length < 70);
    assert(namesOf(await planOf({ nodes: 8, real: true })).includes('r=5 w=5'));
    const swept = await planOf({ nodes: 8, sweep: ['r=1..n', 'w=1..n'] });
    assert.deepEqual([swept.subjects.length, swept.isGridPruned], [64, undefined]);
  });

  it('estimates the time from the replicas of a key, for models and programs', async () => {
    const secondsOf = async (flags: Partial<BenchConfig>): Promise<number> => {
      const { subjects, effort } = await planOf(flags);
      return simSeconds(subjects[0]!, effort.seconds);
    };
    for (const flags of [{}, program])
      assert.equal(await secondsOf({ ...flags, nodes: 15 }), 5 * (await secondsOf({ ...flags, nodes: 3 })));
    assert.equal(await secondsOf({ nodes: 15, set: ['n=3'] }), await secondsOf({}));
  });

  it('keeps the sizes that survive the lost disks that were asked for', async () => {
    assert(
      namesOf(await planOf({ nodes: 9, surviveDisks: 1, guarantee: 'none' })).includes('one-round r=1 w=2'),
    );
  });

  it('rejects an extra comma between models', () => {
    const config = { compare: 'raft,,quorum', set: [], sweep: [], seed: 1 };
    assert.throws(() => planBench(config), /'raft,,quorum' has an extra comma/);
  });

  it('suggests the closest name for an unknown model', () => {
    const config = { model: 'quorun', set: [], sweep: [], seed: 1 };
    assert.throws(() => planBench(config), /Did you mean 'quorum'\?/);
  });
});

describe('the load on a slow network', () => {
  it('is lowered only if some model waits for its peers', () => {
    const rateOf = (compare: string) =>
      planBench({ sim: true, nodes: 3, set: [], sweep: [], seed: 1, latency: '100ms', compare }).effort
        .latencyRate;
    assert.deepEqual(['eventual,crdt', 'eventual,raft'].map(rateOf), [1000, 5]);
  });
});
