/**
 * Implements `check --spec FILE`: loads the spec and checkers that a user's file exports, as a test or as a bare
 * spec.
 */
import { basename } from 'node:path';
import { workloads } from '../../workloads/index.ts';
import { choose } from '../text/choice.ts';
import { UsageError } from '../contract/exit.ts';
import { specOfWorkload, type Workload } from '../generator/workload.ts';
import { claimPlan } from '../results/claimPlan.ts';
import { stats } from '../results/evidence/successes.ts';
import { importUserModule } from '../runtime/userModule.ts';
import { testWithDeadlines } from '../targets/custom/deadlines.ts';
import type { TestDefinition } from '../targets/custom/defineTest.ts';
import { definitionOf, fileAt } from '../targets/custom/load.ts';
import { checkersOf, withCheckers } from '../targets/custom/checkers.ts';
import { isReplicas } from '../targets/custom/replicas/asTest.ts';
import { claimOf, customWorkload } from '../targets/custom/workload.ts';
import { recordedCheckPlan } from '../verdict/checkPlan.ts';
import { defaultLevels } from '../verdict/levels.ts';
import { defaultBudgetSeconds, type CustomChecks } from './options.ts';

/** Executes the file. Throws UsageError. */
export async function loadSpecFile(
  path: string,
  budgetSeconds: number = defaultBudgetSeconds,
): Promise<CustomChecks> {
  const file = fileAt(path);
  const { test, name, isBare = false } = testIn(await importUserModule(file), file, 1000 * budgetSeconds);
  const custom = test.workload === undefined ? customWorkload(test, name) : undefined;
  const claim = claimOf(test, custom);
  return (config, guarantee) => {
    // The run may have used a built-in workload other than the test's default.
    const base: Workload = custom ?? choose('workload', workloads, config?.workload ?? test.workload ?? '');
    const workload = withCheckers(base, checkersOf(test));
    const plan = claimPlan(workload, claim, guarantee ?? config?.guarantee ?? null);
    const spec = specOfWorkload(workload);
    if (config !== undefined) return { spec, plan };
    // No workload generated this history, so it gets the plan of the library's `check`.
    if (isBare && spec !== undefined)
      return {
        spec,
        plan: recordedCheckPlan({ spec }, guarantee === undefined ? defaultLevels(spec) : [guarantee]),
      };
    return { spec, plan: { ...plan, always: plan.always.filter((checker) => checker !== stats) } };
  };
}

/** Wraps a bare spec in an otherwise empty test. */
function testIn(
  exported: unknown,
  file: string,
  budgetMs: number,
): { readonly test: TestDefinition; readonly name: string; readonly isBare?: true } {
  const fields = Object(exported) as Readonly<Record<string, unknown>>;
  // A module without a default export may have a single named one.
  const [only, other] = Object.values(fields);
  const spec = [fields, ...(other === undefined ? [Object(only) as object] : [])].find(
    (one) => 'step' in one,
  );
  const [name = ''] = basename(file).split('.');
  if (spec !== undefined)
    return {
      test: testWithDeadlines({ spec, operations: {} } as unknown as TestDefinition),
      name,
      isBare: true,
    };
  const loaded = 'nodes' in fields || isReplicas(fields) ? definitionOf(fields, file, budgetMs) : undefined;
  if (loaded !== undefined && 'test' in loaded) return loaded;
  throw new UsageError(`--spec ${file} must export a test or a spec as its default export`);
}
