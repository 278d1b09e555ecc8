/**
 * A planted bug under a directed test, in virtual time: the nodes, steps and checkers are those of a run on real processes, and
 * it takes a fraction of a second.
 */
import { Command } from 'commander';
import { nodeId } from '../../../nodes/kernel/ids.ts';
import { createPrng } from '../../../nodes/kernel/prng.ts';
import { nodeBudget } from '../../checkers/budget.ts';
import type { Trial } from '../../contract/grading.ts';
import { asClientsSee, directedRun, directedTestNamed } from '../../directed/index.ts';
import { outcomeOf } from '../../grading/outcome.ts';
import type { PlannedTrial } from '../../grading/plannedTrial.ts';
import { judge } from '../../run/judgeRun.ts';
import { calm } from '../../runtime/sim/personality.ts';
import { simulate } from '../../runtime/sim/simulation.ts';
import { addPlanFlags, type PlanFlags } from '../jepsen/planFlags.ts';
import { planTest } from '../../engine/directedPlan.ts';

/** Of virtual time: ten times what the longest test takes. */
const limitMs = 600_000;
const searchStepsMax = 2_000_000;

/** Undefined for a random run: that is not the same in virtual time. `program` is that of the trial: `--model`, `--bug`. */
export async function playedTrial(
  trial: PlannedTrial,
  program: readonly string[],
): Promise<Trial | undefined> {
  const flags = addPlanFlags(new Command())
    .option('--test <name>')
    .parse([...program, ...trial.flags], { from: 'user' })
    .opts<PlanFlags & { readonly test?: string }>();
  const test = flags.test === undefined ? undefined : directedTestNamed(flags.test);
  if (test === undefined) return undefined;
  const startedMs = performance.now();
  const { model, workload, config, profile } = planTest(test.name, flags);
  const { options, bug, seed } = config;
  await model.prepare?.(options);
  const { history, failure } = simulate({
    model: asClientsSee(model),
    ...{ options, bug, limitMs, personality: calm, prng: createPrng(`directed/${seed}`) },
    nodes: Array.from({ length: config.nodes }, (_, at) => nodeId(at + 1)),
    run: directedRun(test, { config, workload, model, profile }),
  });
  const results = judge({
    ...{ history, config, workload, model, claim: model.claim(options), isBrief: true, faults: {} },
    budget: nodeBudget(searchStepsMax),
  });
  const judged =
    failure === null
      ? outcomeOf(trial, results, { sawWritten: null, isDisturbed: false })
      : { outcome: 'broken' as const, why: failure.explanation };
  const seconds = Math.round((performance.now() - startedMs) / 100) / 10;
  return { name: trial.name, ...judged, repeat: results.repro, seconds };
}
