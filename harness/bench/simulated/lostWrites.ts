/** Counts lost writes in virtual time. */
import type { LostWrites } from '../../contract/bench.ts';
import { cutDeadlineMs, CutRun } from '../lostWrites/cutRun.ts';
import { cutsOf, totalOf } from '../lostWrites/cuts.ts';
import type { Effort } from '../plan/effort.ts';
import { simulateRun } from './simulateLoad.ts';
import type { VirtualSystem } from './virtualSystem.ts';

/** Undefined if the system's writes cannot be counted. */
export async function lostWritesOf(system: VirtualSystem, effort: Effort): Promise<LostWrites | undefined> {
  const { description, profile, config } = system;
  const cuts: LostWrites[] = [];
  for (const plan of cutsOf(system, effort.sim.failureRate)) {
    const seed = `${config.seed}/cut ${plan.size}`;
    const run = new CutRun({ description, profile, plan, seed });
    await simulateRun(system, run, seed, cutDeadlineMs(plan));
    cuts.push(run.results());
  }
  return totalOf(cuts);
}
