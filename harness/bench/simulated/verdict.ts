/** Checks a system's claimed guarantee, and linearizability, by simulated runs with faults, as `npm run sim` does. */
import type { Guarantee } from '../../contract/guarantee.ts';
import type { BenchVerdict } from '../../contract/bench.ts';
import { simReproLine, type CampaignOptions } from '../../campaign/campaign.ts';
import { trialOf } from '../../campaign/trials/trial.ts';
import { planTrial } from '../../campaign/trials/trialPlan.ts';
import { longEffort } from '../plan/effort.ts';
import { combined, missingFault, notTested, settledBy, type LevelVerdict } from '../verdicts.ts';
import { Tally } from '../../campaign/trials/tally.ts';
import { phraseOf, withCoded } from '../../contract/messages/index.ts';
import type { VirtualSystem } from './virtualSystem.ts';

export async function verdictOf(system: VirtualSystem, { sim } = longEffort): Promise<BenchVerdict> {
  const claim = await checkSeeds(system, null, sim.seeds);
  return (
    settledBy(system, claim) ??
    combined(system, claim, await checkSeeds(system, 'linearizable', sim.searchSeeds))
  );
}

export function verdictFlags(
  { subject, workload, selection }: Pick<VirtualSystem, 'subject' | 'workload' | 'selection'>,
  guarantee: Guarantee | null,
): CampaignOptions {
  return {
    ...selection,
    workload: workload.name,
    nodes: subject.nodes,
    set: Object.entries(subject.options).map(([name, value]) => `${name}=${value}`),
    ...(guarantee !== null && { guarantee }),
  };
}

const seedsMax = 20;

/** Stops at the first violation. The claim gets more than `seeds` if none of them had the fault that it needs. */
async function checkSeeds(
  system: VirtualSystem,
  guarantee: Guarantee | null,
  seeds: number,
): Promise<LevelVerdict> {
  const flags = verdictFlags(system, guarantee);
  const subject = await system.open(flags);
  const tally = new Tally();
  const effective: string[] = [];
  const missing = (): string | undefined => missingFault(system.description, effective);
  const isWorthWaiting =
    guarantee === null && missingFault(system.description, system.config.faults) === undefined;
  let seed = 0;
  while (seed < seeds || (isWorthWaiting && missing() !== undefined && seed < seedsMax)) {
    seed++;
    const plan = planTrial({ ...subject.campaign, skipsEdgeCases: true }, seed);
    const trial = trialOf(plan, await subject.simulate(plan));
    if (trial.kind !== null)
      return withCoded({
        valid: false,
        runs: seed,
        why: phraseOf(trial, trial.explanation),
        repro: simReproLine(flags, trial),
      });
    tally.add(trial);
    effective.push(...(trial.faults?.injected ?? []));
  }
  const summary = tally.summary();
  const fault = missing();
  if (summary.valid === true && fault !== undefined) return notTested(fault, seed);
  const why = summary.firstUnknown?.reason ?? summary.gaps[0]?.text;
  return { valid: summary.valid, runs: seed, ...(why !== undefined && { why }) };
}
