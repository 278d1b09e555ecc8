/** The repro command of a run plans the same run again, including its options, faults and schedule. */
import assert from 'node:assert/strict';
import { Command } from 'commander';
import { addRunFlags, settingsIn } from '../../../../harness/cli/jepsen/flags.ts';
import { planRun } from '../../../../harness/engine/plan.ts';
import { workloadsOf } from '../../../../harness/engine/workloadSupport.ts';
import { reproLine } from '../../../../harness/results/repro.ts';
import { models } from '../../../../nodes/index.ts';
import { referenceTarget } from '../../../../harness/targets/reference/target.ts';
import type { RunSettings } from '../../../../harness/contract/runOptions.ts';

/** Parses flags as the command line does. */
function flagsOf(words: readonly string[]): RunSettings {
  return settingsIn(
    addRunFlags(new Command())
      .exitOverride()
      .parse([...words], { from: 'user' }),
  );
}

/** Splits the words after `npm run jepsen --` as a shell would. */
function wordsOf(line: string): string[] {
  const [, flags = ''] = /^npm run jepsen --(.*)$/.exec(line) ?? [];
  return [...flags.matchAll(/'([^']*)'|([^\s']+)/g)].map(([, quoted, bare]) => quoted ?? bare ?? '');
}

function assertRepeats(words: readonly string[]): void {
  const { model, config } = planRun(referenceTarget(flagsOf(words)));
  const line = reproLine(config, model);
  assert.deepEqual(planRun(referenceTarget(flagsOf(wordsOf(line)))).config, config, line);
  // Without the model's defaults everything is spelled out.
  assert.deepEqual(
    planRun(referenceTarget(flagsOf(wordsOf(reproLine(config))))).config,
    config,
    reproLine(config),
  );
}

describe('the repro command of a run', () => {
  for (const model of models) {
    it(`plans the same run of ${model.name}: every workload, every choice of every option`, () => {
      const seed = ['--model', model.name, '--seed', '7'];
      let repeated = 0;
      for (const { name } of workloadsOf(model)) assertRepeats([...seed, '--workload', name]);
      for (const option of model.options) {
        if (option.type === 'text') continue;
        const values = option.type === 'choice' ? option.choices : [option.min, option.default];
        for (const value of values) {
          // Every model can be checked for this level, even if its own claim is too weak to check.
          const set = ['--set', `${option.name}=${value}`, '--guarantee', 'no-lost-writes'];
          if (!isPossible([...seed, ...set])) continue;
          assertRepeats([...seed, ...set]);
          repeated += 1;
        }
      }
      assert(repeated >= model.options.length, `only ${repeated} lines were repeated`);
    });
  }

  it('plans the same run with non-default quorum sizes', () => {
    for (const sizes of [['r=1'], ['w=1'], ['r=1', 'w=1'], ['n=5', 'r=2', 'w=4'], ['n=1']])
      for (const nodes of [[], ['--nodes', '5']])
        if (isPossible(['--model', 'quorum', ...nodes, ...sets(sizes)]))
          assertRepeats(['--model', 'quorum', '--seed', '3', ...nodes, ...sets(sizes)]);
  });

  it('plans the same run with every other flag', () => {
    const flags = [
      '--nodes',
      '4',
      '--concurrency',
      '3',
      '--rate',
      '0',
      '--time-limit',
      '12.5',
      '--seed',
      '0',
    ];
    assertRepeats(['--model', 'raft', ...flags, '--faults', 'none']);
    assertRepeats(['--model', 'raft', ...flags, '--faults', 'slow,kill', '--fault-interval', '1.5']);
    assertRepeats(['--model', 'raft', ...flags, '--bug', 'vote-not-persisted', '--guarantee', 'sequential']);
    assertRepeats(['--model', 'raft', ...flags, '--latency', 'WAN:Tokyo, Ireland']);
    assertRepeats(['--model', 'raft', ...flags, '--network', 'netns', '--sandbox']);
    assertRepeats(['--model', 'crdt', '--workload', 'inventory', '--set', 'syncInterval=5s', '--seed', '1']);
  });
});

const sets = (pairs: readonly string[]): string[] => pairs.flatMap((pair) => ['--set', pair]);

/** Conflicting options are rejected, so there is no run to repeat. */
function isPossible(words: readonly string[]): boolean {
  try {
    planRun(referenceTarget(flagsOf(words)));
    return true;
  } catch (error) {
    assert.equal((error as Error).name, 'UsageError');
    return false;
  }
}
