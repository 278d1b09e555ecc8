/** The table of planted bugs is complete, and its flags are valid. */
import assert from 'node:assert/strict';
import { Command } from 'commander';
import { addRunFlags, settingsIn } from '../../harness/cli/jepsen/flags.ts';
import { planRun } from '../../harness/engine/plan.ts';
import { effectiveSettings } from '../../harness/engine/userSettings.ts';
import { models } from '../../nodes/index.ts';
import { plantableBugs } from '../../nodes/kernel/processConfig.ts';
import { plantedBugs } from './plantedBugs.ts';
import { referenceTarget } from '../../harness/targets/reference/target.ts';
import type { RunSettings } from '../../harness/contract/runOptions.ts';

function flagsOf(words: readonly string[]): RunSettings {
  const command = addRunFlags(new Command()).exitOverride();
  return settingsIn(command.parse(words, { from: 'user' }));
}

describe('the planted bugs on real processes', () => {
  it('are all in the table, with flags that expose them or the reason why none do', () => {
    const named = Object.entries(plantedBugs).map(([model, bugs]) => [model, Object.keys(bugs).sort()]);
    const known = models.map((model) => [
      model.name,
      plantableBugs(model)
        .map(({ name }) => name)
        .sort(),
    ]);
    assert.deepEqual(Object.fromEntries(named), Object.fromEntries(known));
  });

  it('have valid flags, with and without the bug', () => {
    for (const [model, bugs] of Object.entries(plantedBugs)) {
      for (const [bug, detection] of Object.entries(bugs)) {
        if ('unseen' in detection) continue;
        const words = ['--model', model, ...detection.flags.split(' ')];
        const planted = flagsOf([...words, '--bug', bug]);
        assert.equal(planRun(referenceTarget(planted)).config.bug, bug);
        // The run without the bug is a control only if the bug adds no settings.
        assert.deepEqual(effectiveSettings(planted), { set: [], ...planted });
        assert.equal(planRun(referenceTarget(flagsOf(words))).config.bug, null);
      }
    }
  });
});
