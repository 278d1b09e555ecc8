/** Measures the share of planted bugs that one default run on real processes finds, beside correct runs that must pass. */
import { createPrng } from '../../harness/base/prng.ts';
import { withBugNeeds } from '../../harness/engine/bugNeeds.ts';
import { flagArgs } from '../../harness/text/flags.ts';
import { models } from '../../nodes/index.ts';
import type { NodeModel } from '../../nodes/kernel/model.ts';
import { plantableBugs } from '../../nodes/kernel/processConfig.ts';
import { realRun } from './runs.ts';
import type { Unit } from './unit.ts';

const shareMin = 0.7;
const runSeconds = 35;

interface Planted {
  readonly model: string;
  readonly bug: string;
}

/** Without those that need a request which no run sends. */
function bugsOf(model: NodeModel): readonly Planted[] {
  return plantableBugs(model)
    .filter(({ needs }) => needs?.request === undefined)
    .map(({ name }) => ({ model: model.name, bug: name }));
}

/** Runs one at a time, since a busy machine finds less. Returns the commands that ended with another code. */
async function deviating(runs: readonly (readonly string[])[], expected: number): Promise<readonly string[]> {
  const prng = createPrng('default runs');
  const commands: string[] = [];
  for (const flags of runs) {
    const { code, repro } = await realRun([...flags, '--seed', String(prng.int(0, 1e6))]);
    if (code !== expected) commands.push(`exit ${code}: ${repro}`);
  }
  return commands;
}

function share(title: string, bugs: readonly Planted[]): Unit {
  return {
    name: `default run: finds the bugs of ${title}`,
    seconds: bugs.length * runSeconds,
    run: async () => {
      const missed = await deviating(
        bugs.map((planted) => flagArgs(planted, ['model', 'bug'])),
        1,
      );
      const found = bugs.length - missed.length;
      return {
        passed: found >= shareMin * bugs.length,
        figure: [`${found} of ${bugs.length}`, ...missed].join('; '),
      };
    },
  };
}

/** Each distinct set of flags that `--bug` implies, without the bug. */
function withoutBugs(model: NodeModel): Unit {
  const lines = bugsOf(model).map((planted) => {
    const settings = withBugNeeds(planted, { isCampaign: false });
    return flagArgs(settings, ['model', 'workload', 'nodes', 'faults', 'set']).join(' ');
  });
  const runs = [...new Set(lines)].map((line) => line.split(' '));
  return {
    name: `default run: passes ${model.name} with the options of its bugs`,
    seconds: runs.length * runSeconds,
    run: async () => {
      const accused = await deviating(runs, 0);
      const passes = `${runs.length - accused.length} of ${runs.length}`;
      return { passed: accused.length === 0, figure: [passes, ...accused].join('; ') };
    },
  };
}

export const defaultRunUnits: readonly Unit[] = [
  share('raft', models.filter(({ name }) => name === 'raft').flatMap(bugsOf)),
  share('the other models', models.filter(({ name }) => name !== 'raft').flatMap(bugsOf)),
  ...models.map(withoutBugs),
];
