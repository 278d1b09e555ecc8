/** Plans across regions, and their results without a simulation. */
import type { BenchConfig } from '../../../../harness/bench/config.ts';
import { planBench, systemOf, type BenchPlan } from '../../../../harness/bench/plan/plan.ts';
import { resultsOf } from '../../../../harness/bench/results.ts';
import { claimsLinearizable } from '../../../../harness/bench/verdicts.ts';
import type { BenchResults } from '../../../../harness/contract/bench.ts';
import { load, measured } from '../plan/measured.ts';

export const threeRegions = 'regions:mumbai=1,singapore=58/1,london=112/168/1';

export function planOf(flags: Partial<BenchConfig>): BenchPlan {
  return planBench({ sim: true, latency: threeRegions, set: [], sweep: [], seed: 1, ...flags });
}

/** Every subject keeps its claim, and has the same measurements. */
export function resultsFor(flags: Partial<BenchConfig>): BenchResults {
  const plan = planOf(flags);
  const sim = plan.subjects.map((subject) => {
    const verdict = { valid: true, linearizable: claimsLinearizable(systemOf(plan, subject)), runs: 1 };
    return [subject.name, measured({ verdict, loads: [load(plan.loads[0])] })] as const;
  });
  return resultsOf(plan, { sim: new Map(sim), real: new Map(), isPartial: false, error: null }, '');
}
