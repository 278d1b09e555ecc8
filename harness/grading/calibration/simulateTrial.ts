/** Runs a directed test on a reference model in virtual time, with the same nodes, steps and checkers as a real run. */
import { createPrng } from '../../base/prng.ts';
import { nodeBudget } from '../../checkers/budget.ts';
import type { GradedTrial } from '../../contract/grading.ts';
import { withoutInvariants } from '../../runtime/sim/invariants.ts';
import { directedTestNamed } from '../../directed/index.ts';
import { outcomeOf } from '../trials/outcome.ts';
import type { PlannedTrial } from '../trials/plan.ts';
import { quietPersonality } from '../../runtime/sim/personality.ts';
import { planDirected } from '../../engine/directedPlan.ts';
import { secondsSince } from '../trials/runTrial.ts';
import { combineOptions, type TrialOptions } from '../trials/trialOptions.ts';
import { referenceTarget } from '../../targets/reference/target.ts';
import { checkPlanned } from '../../engine/planned.ts';
import { simRuntime } from '../../runtime/sim/abilities.ts';
import { simulatePlan } from '../../engine/sim/trials/trial.ts';

const searchStepsMax = 2_000_000;

/** Returns undefined for a random run, which would execute differently in virtual time. */
export async function simulateTrial(
  trial: PlannedTrial,
  program: TrialOptions,
): Promise<GradedTrial | undefined> {
  const flags = combineOptions(program, trial.options);
  const test = flags.test === undefined ? undefined : directedTestNamed(flags.test);
  if (test === undefined) return undefined;
  const startedMs = performance.now();
  const plan = planDirected(referenceTarget(flags), test.name, simRuntime);
  const { model, config } = plan;
  await model.prepare?.(config.options);
  const { history, failure } = simulatePlan({
    ...plan,
    model: withoutInvariants(model),
    personality: quietPersonality,
    prng: createPrng(`directed/${config.seed}`),
  });
  const results = checkPlanned(plan, history, { budget: nodeBudget(searchStepsMax), isBrief: true });
  const outcome =
    failure === null
      ? outcomeOf(trial, results, { sawWritten: null, isDisturbed: false })
      : { outcome: 'broken' as const, why: failure.explanation };
  return { name: trial.name, ...outcome, repeat: results.repro, seconds: secondsSince(startedMs) };
}
