/** `--test NAME`: plans a run that a directed test drives, instead of random operations and faults. */
import type { System } from '../contract/system.ts';
import { choose } from '../text/choice.ts';
import { UsageError } from '../contract/exit.ts';
import type { RunSettings } from '../contract/runOptions.ts';
import { nodesMinDefault } from '../directed/directedTest.ts';
import { directedTests, withExpectations, faultsIn, type DirectedTest } from '../directed/index.ts';
import { neededOptions } from '../directed/applicable.ts';
import { optionName } from '../targets/modelOptions.ts';
import type { SystemUnderTest } from '../targets/systemUnderTest.ts';
import { implies } from '../verdict/levels.ts';
import { planRun, type Plan } from './plan.ts';
import { requireInjectable } from './faultChoice.ts';
import { processRuntime } from '../runtime/process/abilities.ts';
import { describeTarget } from '../contract/target.ts';

/** Far longer than any test takes. It only stops a test that hangs. */
const timeLimitSeconds = 120;
/** The seed has almost no effect on a directed test. */
const defaultSeed = 1;

/** Throws UsageError if the test does not apply to the model, or the settings contradict it. */
export function planDirected<Model extends System>(
  target: SystemUnderTest<Model>,
  name: string,
): Plan<Model> {
  const { settings, baseModel } = target;
  if (name === 'all')
    throw new UsageError('a run takes a single directed test: name one, or use `ordeal jepsen --test all`');
  const test = choose('directed test', directedTests, name);
  requireApplicable(test, baseModel.name);
  const level = test.level === 'none' ? undefined : test.level;
  const { nodesMin = nodesMinDefault } = test;
  const plan = planRun(target, {
    nodes: Math.max(nodesMin, target.model.nodesDefault),
    seed: defaultSeed,
    ...(level !== undefined && { guarantee: level }),
    ...settings,
    workload: test.workload,
    faults: 'none',
    set: withRequiredOptions(test, settings, baseModel),
    rate: 0,
    timeLimit: timeLimitSeconds,
  });
  const { config, model, workload } = plan;
  const { nodes } = config;
  if (nodes < nodesMin)
    throw new UsageError(`the directed test ${name} needs ${nodesMin} nodes, not ${nodes}`);
  const faults = faultsIn(test);
  requireInjectable(faults, target, processRuntime, describeTarget(config).name);
  const claimed = model.claim(config.options).guarantees;
  const isClaimed = level === undefined || claimed.some((one) => implies(one, level));
  const guarantee = settings.guarantee === undefined && isClaimed ? null : config.guarantee;
  return {
    ...plan,
    workload: withExpectations(workload, test),
    // Each node has two clients of its own.
    config: { ...config, test: name, faults, concurrency: 2 * nodes, guarantee },
  };
}

function requireApplicable({ name, models }: DirectedTest, model: string): void {
  if (models.includes(model)) return;
  const applicable = directedTests.filter((test) => test.models.includes(model)).map((test) => test.name);
  throw new UsageError(
    `the directed test ${name} applies to ${models.join(', ')}, not to ${model}. Tests for ${model}: ${applicable.join(', ')}`,
  );
}

function withRequiredOptions(test: DirectedTest, settings: RunSettings, model: System): readonly string[] {
  const fixed = (['workload', 'faults', 'schedule'] as const).filter((flag) => settings[flag] !== undefined);
  if (fixed.length > 0)
    throw new UsageError(
      `--test defines its own operations and faults: omit ${fixed.map((flag) => `--${flag}`).join(', ')}`,
    );
  const { set = [] } = settings;
  const required = Object.entries(neededOptions(test, model)).map(([option, value]) => `${option}=${value}`);
  for (const pair of set)
    for (const need of required)
      if (optionName(pair) === optionName(need) && pair !== need)
        throw new UsageError(`the directed test ${test.name} needs ${need}: omit --set ${pair}`);
  return [...set, ...required.filter((need) => !set.includes(need))];
}
