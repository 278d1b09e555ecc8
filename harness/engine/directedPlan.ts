/** `--test NAME`: the plan of a run that a directed test leads, instead of random operations and faults. */
import { models } from '../../nodes/index.ts';
import type { NodeModel, System } from '../../nodes/kernel/model.ts';
import type { Submission } from '../contract/submission.ts';
import { UsageError } from '../contract/exit.ts';
import { nodesUsual } from '../directed/directedTest.ts';
import { directedTests, expecting, faultsIn, type DirectedTest } from '../directed/index.ts';
import { neededOptions } from '../directed/suited.ts';
import { nodesDefault } from '../targets/submission/asModel.ts';
import { implies } from '../verdict/levels.ts';
import { choose } from '../contract/choice.ts';
import type { PlanFlags } from '../cli/jepsen/planFlags.ts';
import { planRun, type Plan } from './plan.ts';
import { refuseImpossible } from '../targets/submission/target.ts';

/** Far more than any test takes: whatever hangs ends then. */
const timeLimitSeconds = 120;
/** The seed decides next to nothing here. */
const seedUsual = 1;

/** Throws UsageError for a test that is not made for the model, or that the flags contradict. */
export function planTest(name: string, flags: PlanFlags, submission?: Submission): Plan<NodeModel> {
  const test = choose('directed test', directedTests, name);
  const { level: about, workload: played } = test;
  const level = about === 'none' ? undefined : about;
  const base = models.find((model) => model.name === (submission?.manifest.model ?? flags.model));
  if (base !== undefined) refuseOthers(test, base.name);
  const { nodesMin = nodesUsual } = test;
  const usual = submission === undefined ? base?.nodesDefault : (submission.manifest.nodes ?? nodesDefault);
  const plan = planRun(
    {
      ...flags,
      nodes: flags.nodes ?? Math.max(nodesMin, usual ?? 0),
      workload: played,
      faults: 'none',
      set: withNeeded(test, flags, base),
      rate: 0,
      timeLimit: timeLimitSeconds,
      seed: flags.seed ?? seedUsual,
      ...(level !== undefined && { guarantee: flags.guarantee ?? level }),
    },
    submission,
  );
  const { config, model, workload } = plan;
  const { nodes } = config;
  if (nodes < nodesMin)
    throw new UsageError(`the directed test ${name} takes ${nodesMin} nodes, not ${nodes}`);
  const faults = faultsIn(test);
  if (submission !== undefined) refuseImpossible(submission, faults, config.network);
  const claimed = model.claim(config.options).guarantees;
  const isClaimed = level === undefined || claimed.some((one) => implies(one, level));
  const guarantee = flags.guarantee === undefined && isClaimed ? null : config.guarantee;
  return {
    ...plan,
    workload: expecting(workload, test),
    // Each node has two clients of its own.
    config: { ...config, test: name, faults, concurrency: 2 * nodes, guarantee },
  };
}

function refuseOthers({ name, models: made }: DirectedTest, model: string): void {
  if (made.includes(model)) return;
  const others = directedTests.filter((test) => test.models.includes(model)).map((test) => test.name);
  throw new UsageError(
    `the directed test ${name} is made for ${made.join(', ')}, not for ${model}, which has ${others.join(', ')}`,
  );
}

/** The options that were given, and those that the test needs. Throws UsageError if they contradict each other. */
function withNeeded(test: DirectedTest, flags: PlanFlags, model: System | undefined): readonly string[] {
  const own = (['workload', 'faults', 'schedule'] as const).filter((flag) => flags[flag] !== undefined);
  if (own.length > 0)
    throw new UsageError(
      `--test brings its own operations and faults: leave out ${own.map((flag) => `--${flag}`).join(', ')}`,
    );
  const needed = Object.entries(model === undefined ? {} : neededOptions(test, model)).map(
    ([option, value]) => `${option}=${value}`,
  );
  for (const pair of flags.set)
    for (const need of needed)
      if (optionIn(pair) === optionIn(need) && pair !== need)
        throw new UsageError(`the directed test ${test.name} needs ${need}: leave out --set ${pair}`);
  return [...flags.set, ...needed.filter((need) => !flags.set.includes(need))];
}

function optionIn(pair: string): string {
  return pair.slice(0, pair.indexOf('='));
}
