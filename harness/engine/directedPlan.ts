/** `--test NAME`: plans a run that a directed test drives, instead of random operations and faults. */
import { functionNamed } from '../contract/functionName.ts';
import { message } from '../contract/messages/index.ts';
import type { System } from '../contract/system.ts';
import { choose } from '../text/choice.ts';
import { UsageError } from '../contract/exit.ts';
import type { RunSettings } from '../contract/runOptions.ts';
import { nodesMinDefault } from '../directed/directedTest.ts';
import {
  directedRun,
  isUnitTest,
  namedTests,
  withExpectations,
  faultsIn,
  type DirectedTest,
} from '../directed/index.ts';
import { neededOptions } from '../directed/applicable.ts';
import { withoutSteps } from '../directed/omissions.ts';
import { optionName } from '../targets/modelOptions.ts';
import type { SystemUnderTest } from '../targets/systemUnderTest.ts';
import { flagArgs } from '../text/flags.ts';
import { planRun, type Plan, type PlanSettings } from './plan.ts';
import { checkedStatement } from './searchPlan.ts';
import type { RuntimeAbilities } from '../contract/injection.ts';

/** Far longer than any test takes, even with an attempt for each node. It only stops a test that hangs. */
const timeLimitSeconds = 600;
/** The seed has almost no effect on a directed test. */
const defaultSeed = 1;

/** Throws UsageError if the system lacks the test's operations, or the settings contradict the test. */
export function planDirected<Model extends System>(
  target: SystemUnderTest<Model>,
  name: string,
  runtime?: RuntimeAbilities,
  omittedSteps?: readonly number[],
): Plan<Model> {
  const { settings, baseModel } = target;
  if (name === 'all')
    throw new UsageError('a run takes a single directed test: name one, or use `ordeal jepsen --test all`');
  if (functionNamed(name) !== undefined) {
    const [flag] = flagArgs(settings, ['workload', 'faults', 'schedule', 'guarantee']);
    if (flag !== undefined) throw new UsageError(message('function.needs-no-flag', { flag }));
    return planRun(target, { ...settings, test: name }, runtime);
  }
  const test = withoutSteps(choose('directed test', namedTests, name), omittedSteps);
  const level = test.level === 'none' ? undefined : test.level;
  const { nodesMin = nodesMinDefault } = test;
  const directed: PlanSettings = {
    nodes: Math.max(nodesMin, target.model.nodesDefault),
    seed: defaultSeed,
    ...settings,
    test: name,
    workload: test.workload,
    set: withRequiredOptions(test, settings, baseModel),
    // Each node has two clients of its own.
    concurrency: '2n',
    rate: 0,
    timeLimit: timeLimitSeconds,
    directed: { name, faults: faultsIn(test), ...(level !== undefined && { level }) },
  };
  const plan = planRun(target, directed, runtime);
  const { nodes, options } = plan.config;
  if (plan.model.hasSpecialQuorums?.(options)) throw new UsageError(message('test-needs-plain-quorums'));
  if (nodes < nodesMin) throw new UsageError(message('test-needs-nodes', { name, nodesMin, nodes }));
  if (isUnitTest(name) && plan.config.submission?.manifest.statement !== undefined)
    checkedStatement(plan.config);
  const workload = withExpectations(plan.workload, test, plan.config);
  return { ...plan, workload, scripted: (options) => directedRun(test, options) };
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
        throw new UsageError(message('test-needs-option', { name: test.name, need, pair }));
  return [...set, ...required.filter((need) => !set.includes(need))];
}
