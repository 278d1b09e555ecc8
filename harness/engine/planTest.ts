/** Plans the run that `runTest` would execute for the same settings, whatever system they select. */
import { basename } from 'node:path';
import { createPrng } from '../base/prng.ts';
import type { RunSettings } from '../contract/runOptions.ts';
import { message } from '../contract/messages/index.ts';
import type { Manifest } from '../contract/submission.ts';
import { isOfSituation } from '../faults/situationEntries.ts';
import { processRuntime } from '../runtime/process/abilities.ts';
import { searchName } from '../contract/statement.ts';
import { requirePosix } from '../runtime/platform.ts';
import { openTarget } from '../targets/index.ts';
import { withOpeningFault, withSkewedClocks } from './addedFaults.ts';
import { planDirected } from './directedPlan.ts';
import { isInjectable } from './faultChoice.ts';
import { requireFunction } from './functionPlan.ts';
import { planRun, type Plan } from './plan.ts';
import { planRealSearch } from './searchPlan.ts';

/** Starts nothing. Throws UsageError. */
export async function planTest(settings: RunSettings): Promise<Plan> {
  requirePosix(message('machine.real-test'));
  await requireFunction(settings);
  const target = await openTarget(settings);
  if (settings.test === searchName) return planRealSearch(target);
  if (settings.test !== undefined) return planDirected(target, settings.test);
  return withAddedFaults(planRun(target, { ...target.settings, prefersSituations: true }));
}

/** Only a run of situations gets them: the user has set the timing of any other. */
function withAddedFaults(drawn: Plan): Plan {
  const { config, target, defaultFaults } = drawn;
  if (config.scheduleFile !== undefined || !config.schedule.some(isOfSituation)) return drawn;
  const prng = createPrng(config.seed).fork('added-faults');
  const plan = withOpeningFault(drawn, prng.fork('opening'));
  const maySkew = defaultFaults !== undefined && isInterpreted(config.submission?.manifest);
  return maySkew && isInjectable('clock', target, processRuntime)
    ? withSkewedClocks(plan, prng.fork('skew'))
    : plan;
}

/** Only then is libfaketime known to reach every node. A fault without effect would withhold the pass. */
function isInterpreted(manifest: Manifest | undefined): boolean {
  if (manifest === undefined || (manifest.processes ?? manifest.proxy ?? manifest.leader) !== undefined)
    return false;
  return /^(?:python[\d.]*|node)$/.test(basename(manifest.run[0] ?? ''));
}
