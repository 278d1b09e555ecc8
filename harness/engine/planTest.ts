/** Plans the run that `runTest` would execute for the same settings, whatever system they select. */
import type { RunSettings } from '../contract/runOptions.ts';
import { message } from '../contract/messages/index.ts';
import { requirePosix } from '../runtime/platform.ts';
import { openTarget } from '../targets/index.ts';
import { planDirected } from './directedPlan.ts';
import { requireFunction } from './functionPlan.ts';
import { planRun, type Plan } from './plan.ts';

/** Starts nothing. Throws UsageError. */
export async function planTest(settings: RunSettings): Promise<Plan> {
  requirePosix(message('machine.real-test'));
  await requireFunction(settings);
  const target = await openTarget(settings);
  if (settings.test !== undefined) return planDirected(target, settings.test);
  return planRun(target, { ...target.settings, prefersSituations: true });
}
