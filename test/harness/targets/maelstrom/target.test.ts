import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Json } from '../../../../harness/base/json.ts';
import type { RunConfig } from '../../../../harness/contract/config.ts';
import type { Results } from '../../../../harness/contract/results.ts';
import type { RunSettings } from '../../../../harness/contract/runOptions.ts';
import { planTest } from '../../../../harness/engine/planTest.ts';
import { reproLine } from '../../../../harness/results/repro.ts';
import { challenges } from '../../../../harness/targets/maelstrom/challenges.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { contextOf } from '../../generator/context.ts';

describe('the settings of a Maelstrom submission', () => {
  const folder = temporaryFolder();

  async function planned(settings: RunSettings): Promise<readonly unknown[]> {
    const manifest = { name: 'mine', transport: 'maelstrom', workload: 'echo', nodes: 2, run: ['true'] };
    writeFileSync(join(folder(), 'submission.json'), JSON.stringify(manifest));
    const { config } = await planTest({ submission: folder(), ...settings });
    return [config.maelstrom?.workload, config.nodes];
  }

  it('come from the flags, then the challenge, then submission.json', async () => {
    assert.deepEqual(await planned({}), ['echo', 2]);
    assert.deepEqual(await planned({ challenge: '3d' }), ['broadcast', 25]);
    assert.deepEqual(await planned({ challenge: '3d', nodes: 3 }), ['broadcast', 3]);
  });
});

describe('the plan for a Maelstrom program', () => {
  const configOf = async (settings: RunSettings): Promise<RunConfig> =>
    (await planTest({ seed: 1, ...settings })).config;

  it('has a client for every node', async () => {
    assert.equal((await configOf({ maelstrom: 'true', nodes: 25 })).concurrency, 25);
    assert.equal((await configOf({ maelstrom: 'true', nodes: 3 })).concurrency, 10);
  });

  it('has faults by default with --maelstrom, but not with --bin', async () => {
    assert.deepEqual((await configOf({ maelstrom: 'true' })).faults, ['partition', 'pause']);
    assert.deepEqual((await configOf({ bin: 'true' })).faults, []);
  });

  it('has only partitions that drop messages in challenges and with --bin', async () => {
    const modesOf = async (settings: RunSettings): Promise<readonly unknown[]> => {
      const { schedule } = await configOf({ faults: 'partition', timeLimit: 200, ...settings });
      return [...new Set(schedule.map(({ params }) => params['mode']))];
    };
    assert.deepEqual(await modesOf({ bin: 'true' }), ['drop']);
    assert.deepEqual(await modesOf({ maelstrom: 'true', challenge: '3c' }), ['drop']);
    assert((await modesOf({ maelstrom: 'true' })).includes('hold'));
  });

  it('has no latency with --latency 0', async () => {
    assert.equal((await configOf({ bin: 'true', latency: '0', latencyDist: 'uniform' })).latency, undefined);
  });

  it('has a repro command that includes settings that are defaults only for other targets', async () => {
    const { config, model } = await planTest({ bin: 'true', rate: 500, faults: 'partition,pause', seed: 1 });
    assert.match(reproLine(config, model), /--bin true .*--rate 500 .*--faults partition,pause/);
  });

  it('writes a key as often as Maelstrom does', async () => {
    const { config } = await planTest({ bin: 'true', workload: 'txn-list-append' });
    assert.equal(config.options['maxWritesPerKey'], 16);
  });

  it('generates transactions according to its options', async () => {
    const set = ['keyCount=1', 'maxTxnLength=1', 'maxWritesPerKey=2'];
    const { workload, config } = await planTest({ bin: 'true', workload: 'txn-list-append', set });
    let generator = workload.generator({ nodes: 1, concurrency: 1, options: config.options });
    const appends: Json[] = [];
    for (let seed = 0; appends.length < 3; seed++) {
      const step = generator.next(contextOf({ seed }));
      assert(step.kind === 'op');
      generator = step.rest;
      const txn = step.op.value as readonly (readonly Json[])[];
      assert.equal(txn.length, 1);
      appends.push(...txn.filter(([f]) => f === 'append'));
    }
    assert.deepEqual(appends, [
      ['append', 't0', 1],
      ['append', 't0', 2],
      ['append', 't1', 1],
    ]);
  });

  for (const [settings, flag] of [
    [{ challenge: '1' }, '--challenge'],
    [{ topology: 'line' }, '--topology'],
    [{ failIf: ['availability<1'] }, '--fail-if'],
  ] as const)
    it(`is the only one that accepts ${flag}`, async () => {
      await assert.rejects(
        planTest({ model: 'raft', ...settings }),
        new RegExp(`${flag} applies only to Maelstrom`),
      );
    });
});

describe('a challenge', () => {
  const flawless = {
    valid: true,
    gaps: [],
    deciding: ['set-full'],
    operations: { ok: 100, fail: 0, info: 0 },
    probes: {},
    checkers: { 'set-full': { stats: { stableLatencyMsP50: 1, stableLatencyMsP100: 1 } } },
  } as unknown as Results;

  async function outcomeOf(settings: RunSettings, results = flawless, interrupted = false): Promise<unknown> {
    const { target, config } = await planTest({ maelstrom: 'true', ...settings });
    const { isSolved, unmet } =
      target.extendResults?.(results, { config, interrupted }).traffic?.challenge ?? {};
    assert(unmet === undefined || isSolved === false);
    return unmet ?? isSolved;
  }

  it('is solved by a valid run with its own settings, or harder ones', async () => {
    for (const { name } of challenges) assert.equal(await outcomeOf({ challenge: name }), true, name);
    const harder = { timeLimit: 60, faults: 'partition,pause', concurrency: 8, guarantee: 'serializable' };
    assert.equal(await outcomeOf({ challenge: '6c', ...harder }), true);
    assert.equal(await outcomeOf({ challenge: '1' }, { ...flawless, valid: false }), false);
  });

  it('is not solved by an easier run, and names what it requires', async () => {
    assert.deepEqual(await outcomeOf({ challenge: '3c', faults: 'none' }), ['--faults partition']);
    assert.deepEqual(await outcomeOf({ challenge: '3d', nodes: 5, latency: '0' }), [
      '--nodes 25',
      '--latency 100ms',
    ]);
    assert.deepEqual(await outcomeOf({ challenge: '6c', guarantee: 'read-uncommitted' }), [
      '--guarantee read-committed',
    ]);
    assert.deepEqual(await outcomeOf({ challenge: '2', workload: 'echo', rate: 1 }), [
      '--workload unique-ids',
      '--rate 1000',
    ]);
    assert.deepEqual(await outcomeOf({ challenge: '1' }, flawless, true), ['an uninterrupted run']);
  });
});
