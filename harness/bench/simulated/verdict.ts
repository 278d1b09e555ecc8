/** Checks a system's claimed guarantee, and linearizability, by simulated runs with faults, as `npm run sim` does. */
import type { Guarantee } from '../../contract/guarantee.ts';
import type { BenchVerdict } from '../../contract/bench.ts';
import { campaignOf, simReproLine, type CampaignOptions } from '../../campaign/campaign.ts';
import { runTrial } from '../../campaign/trials/trial.ts';
import { longEffort } from '../plan/effort.ts';
import type { ReferenceSystem } from '../system.ts';
import { verdictBy, type LevelVerdict } from '../verdicts.ts';
import { Tally, validityOf } from '../../campaign/trials/tally.ts';
import { phraseOf, withCoded } from '../../contract/messages/index.ts';

const timeLimitSeconds = 8;

export function verdictOf(system: ReferenceSystem, effort = longEffort): BenchVerdict {
  // The search for a violation of an unclaimed level stops at the first one, so it can always afford all seeds.
  return verdictBy(system, (level) =>
    checkSeeds(system, level, (level === null ? effort : longEffort).sim.seeds),
  );
}

export function verdictFlags(
  { subject, workload }: ReferenceSystem,
  guarantee: Guarantee | null,
): CampaignOptions {
  return {
    model: subject.model,
    workload: workload.name,
    nodes: subject.nodes,
    timeLimit: timeLimitSeconds,
    set: Object.entries(subject.options).map(([name, value]) => `${name}=${value}`),
    ...(guarantee !== null && { guarantee }),
  };
}

/** Stops at the first violation. */
function checkSeeds(system: ReferenceSystem, guarantee: Guarantee | null, seeds: number): LevelVerdict {
  const flags = verdictFlags(system, guarantee);
  const campaign = campaignOf(flags);
  const tally = new Tally();
  for (let seed = 1; seed <= seeds; seed++) {
    const trial = runTrial(campaign, seed);
    if (trial.kind !== null)
      return withCoded({
        valid: false,
        runs: seed,
        why: phraseOf(trial, trial.explanation),
        repro: simReproLine(flags, trial),
      });
    tally.add(trial);
  }
  const summary = tally.summary();
  const why = summary.firstUnknown?.reason ?? summary.gaps[0]?.text;
  return { valid: validityOf(summary), runs: seeds, ...(why !== undefined && { why }) };
}
