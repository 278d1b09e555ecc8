/** `--test all`: the directed tests and sweeps that a system has to pass. */
import type { ActionKind } from '../contract/action.ts';
import { UsageError } from '../contract/exit.ts';
import type { RunSettings } from '../contract/runOptions.ts';
import { testsFor, type ProgramTraits } from '../directed/applicable.ts';
import { openTarget } from '../targets/index.ts';
import { planRun } from './plan.ts';
import { processRuntime } from '../runtime/process/abilities.ts';
import { describedFaults } from './faultChoice.ts';
import type { RuntimeAbilities } from '../contract/injection.ts';
import type { SystemUnderTest } from '../targets/systemUnderTest.ts';

/**
 * Selects tests by the system's claim, options, operations and size. Tests that use a fault that the system does not
 * claim to survive are excluded. Throws UsageError.
 */
export async function applicableTests(settings: RunSettings): Promise<readonly string[]> {
  return testsOf(await openTarget(settings), processRuntime);
}

export function traitsOf(target: SystemUnderTest, runtime: RuntimeAbilities): ProgramTraits {
  const { model, description, profile, config } = planRun(target, target.settings, runtime);
  const { options, nodes } = config;
  const offered = target.offered ?? (Object.keys(profile.operations) as ActionKind[]);
  const faults = describedFaults(target, description, runtime);
  return { model, options, nodes, profile, faults, offered };
}

export function testsOf(target: SystemUnderTest, runtime: RuntimeAbilities): readonly string[] {
  const traits = traitsOf(target, runtime);
  const { model } = traits;
  const tests = testsFor(traits);
  if (tests.length === 0)
    throw new UsageError(`no directed test applies to ${model.name}: omit --test to run random operations`);
  return tests.map(({ name }) => name);
}
