/** Measures the share of planted bugs that one default run on real processes finds, beside correct runs that must pass. */
import { createPrng } from '../../harness/base/prng.ts';
import { withBugNeeds } from '../../harness/engine/bugNeeds.ts';
import { flagArgs } from '../../harness/text/flags.ts';
import { models } from '../../nodes/index.ts';
import type { NodeModel } from '../../nodes/kernel/model.ts';
import { plantableBugs } from '../../nodes/kernel/processConfig.ts';
import { realRun, type RealRun } from './runs.ts';
import { pooled, type Outcome, type Unit } from './unit.ts';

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

/** It has the machine to itself, since a busy one finds less. */
function defaultRun(claim: string, flags: readonly string[], judge: (run: RealRun) => Outcome): Unit {
  const name = `default run: ${claim} ${flags.join(' ')}`;
  return {
    name,
    seconds: runSeconds,
    isFurther: true,
    run: async () => judge(await realRun([...flags, '--seed', String(createPrng(name).int(0, 1e6))])),
  };
}

/** One run may miss its bug, so only the pool can fail. */
function share(title: string, bugs: readonly Planted[]): readonly Unit[] {
  const units = bugs.map((planted) =>
    defaultRun('looks for', flagArgs(planted, ['model', 'bug']), ({ code, repro }) => ({
      passed: true,
      figure: code === 1 ? 'found' : `missed, with exit ${code}: ${repro}`,
      count: { hits: code === 1 ? 1 : 0, tries: 1 },
    })),
  );
  return pooled(`default runs find the bugs of ${title}`, shareMin, units);
}

/** Each distinct set of flags that `--bug` implies, without the bug. */
function withoutBugs(model: NodeModel): readonly Unit[] {
  const lines = bugsOf(model).map((planted) => {
    const settings = withBugNeeds(planted, { isCampaign: false });
    return flagArgs(settings, ['model', 'workload', 'nodes', 'faults', 'set']).join(' ');
  });
  return [...new Set(lines)].map((line) =>
    defaultRun('passes', line.split(' '), ({ code, repro }) => ({
      passed: code === 0,
      figure: `exit ${code}: ${repro}`,
    })),
  );
}

export const defaultRunUnits: readonly Unit[] = [
  ...share('raft', models.filter(({ name }) => name === 'raft').flatMap(bugsOf)),
  ...share('the other models', models.filter(({ name }) => name !== 'raft').flatMap(bugsOf)),
  ...models.flatMap(withoutBugs),
];
