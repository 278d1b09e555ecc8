/** Runs a directed test on a reference model in virtual time, with the same nodes, steps and checkers as a real run. */
import { nodeId } from '../../base/ids.ts';
import { createPrng } from '../../base/prng.ts';
import { nodeBudget } from '../../checkers/budget.ts';
import type { GradedTrial } from '../../contract/grading.ts';
import { withoutInvariants, directedRun, directedTestNamed } from '../../directed/index.ts';
import { outcomeOf } from '../trials/outcome.ts';
import type { PlannedTrial } from '../trials/plan.ts';
import { checkRun } from '../../results/checkRun.ts';
import { quietPersonality } from '../../runtime/sim/personality.ts';
import { simulate } from '../../runtime/sim/simulation.ts';
import { planDirected } from '../../engine/directedPlan.ts';
import { secondsSince } from '../trials/runTrial.ts';
import { combineOptions, type TrialOptions } from '../trials/trialOptions.ts';
import { referenceTarget } from '../../targets/reference/target.ts';

/** Virtual time limit: ten times the duration of the longest test. */
const limitMs = 600_000;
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
  const { model, workload, config, profile } = planDirected(referenceTarget(flags), test.name);
  const { options, bug, seed } = config;
  await model.prepare?.(options);
  const { history, failure } = simulate({
    model: withoutInvariants(model),
    ...{ options, bug, limitMs, personality: quietPersonality, prng: createPrng(`directed/${seed}`) },
    nodes: Array.from({ length: config.nodes }, (_, at) => nodeId(at + 1)),
    run: directedRun(test, { config, workload, model, profile }),
  });
  const results = checkRun({
    ...{ history, config, workload, model, claim: model.claim(options), isBrief: true, faults: {} },
    inCampaign: true,
    budget: nodeBudget(searchStepsMax),
  });
  const outcome =
    failure === null
      ? outcomeOf(trial, results, { sawWritten: null, isDisturbed: false })
      : { outcome: 'broken' as const, why: failure.explanation };
  return { name: trial.name, ...outcome, repeat: results.repro, seconds: secondsSince(startedMs) };
}
