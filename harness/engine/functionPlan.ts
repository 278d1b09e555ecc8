/** `--test FILE:NAME`: plans a run that a user's function drives. */
import { resolve } from 'node:path';
import type { RuntimeAbilities } from '../contract/injection.ts';
import { UsageError } from '../contract/exit.ts';
import { functionLimits } from '../contract/functionCalls.ts';
import { functionNamed, type FunctionName } from '../contract/functionName.ts';
import { message, type Phrase } from '../contract/messages/index.ts';
import type { System } from '../contract/system.ts';
import { FunctionRun } from '../directed/functions/functionRun.ts';
import { functionClaim, functionWorkload } from '../directed/functions/workload.ts';
import { loadFunction } from '../runtime/functions/load.ts';
import type { SystemUnderTest } from '../targets/systemUnderTest.ts';
import { whyNotInjectable } from './faultChoice.ts';
import { planSeeded, type Plan, type PlanSettings } from './planner.ts';

/** The function's faults are not known beforehand, so each is checked when it is called. Throws UsageError. */
export function planFunction<Model extends System>(
  target: SystemUnderTest<Model>,
  { file, name }: FunctionName,
  settings: PlanSettings,
  runtime: RuntimeAbilities,
): Plan<Model> {
  const { testFolder = '.', seed = 1 } = settings;
  const unclaimed: SystemUnderTest<Model> = {
    ...target,
    model: { ...target.model, claim: () => functionClaim },
    claimFor: () => functionClaim,
    defaultGuarantee: () => null,
    workloadFor: () => functionWorkload,
  };
  const directed = { name: `${file}:${name}`, faults: [] };
  const timeLimit = functionLimits.timeoutMaxMs / 1000;
  const plan = planSeeded(unclaimed, { ...settings, seed, rate: 0, timeLimit, directed }, runtime);
  if (plan.config.maelstrom !== undefined) throw new UsageError(message('function.no-address'));
  const whyNot = (fault: string): Phrase | undefined =>
    target.runsAt === undefined
      ? whyNotInjectable(fault, target, runtime)
      : message('function.not-our-nodes');
  return {
    ...plan,
    testFunction: { file, name, path: resolve(testFolder, file) },
    scripted: (options) => new FunctionRun(options, whyNot),
  };
}

/** If the settings name a function, loads it, so that a wrong name is reported before anything starts. Throws UsageError. */
export async function requireFunction({
  test = '',
  testFolder = '.',
}: Pick<PlanSettings, 'test' | 'testFolder'>): Promise<void> {
  const named = functionNamed(test);
  if (named !== undefined) await loadFunction({ ...named, file: resolve(testFolder, named.file) });
  else if (/\.[cm]?[jt]s:?$/.test(test))
    throw new UsageError(message('function.unnamed', { file: test.replace(/:$/, '') }));
}
