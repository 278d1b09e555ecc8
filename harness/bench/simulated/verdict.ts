/** Checks a system's claimed guarantee, and linearizability, by simulated runs with faults, as `npm run sim` does. */
import type { Guarantee } from '../../contract/guarantee.ts';
import type { BenchVerdict } from '../../contract/bench.ts';
import { simReproLine } from '../../engine/sim/campaign.ts';
import { runTrial, type Campaign, type Trial } from '../../runtime/sim/trial.ts';
import { longEffort } from '../plan/effort.ts';
import type { ReferenceSystem } from '../system.ts';
import { verdictBy, type LevelVerdict } from '../verdicts.ts';

const timeLimitSeconds = 8;

export function verdictOf(system: ReferenceSystem, effort = longEffort): BenchVerdict {
  // The search for a violation of an unclaimed level stops at the first one, so it can always afford all seeds.
  return verdictBy(system, (level) =>
    checkSeeds(system, level, (level === null ? effort : longEffort).sim.seeds),
  );
}

/** Stops at the first violation. */
function checkSeeds(
  { subject, model, workload, config }: ReferenceSystem,
  guarantee: Guarantee | null,
  seeds: number,
): LevelVerdict {
  const campaign: Campaign = {
    model,
    workload,
    profile: null,
    nodes: config.nodes,
    concurrency: null,
    rate: 'drawn',
    timeLimitSeconds,
    faults: null,
    faultIntervalSeconds: null,
    options: subject.options,
    guarantee,
    bug: null,
  };
  const flags = {
    model: subject.model,
    workload: workload.name,
    nodes: subject.nodes,
    timeLimit: timeLimitSeconds,
    set: Object.entries(subject.options).map(([name, value]) => `${name}=${value}`),
    ...(guarantee !== null && { guarantee }),
  };
  const inconclusive: Trial[] = [];
  for (let seed = 1; seed <= seeds; seed++) {
    const trial = runTrial(campaign, seed);
    if (trial.kind !== null)
      return { valid: false, runs: seed, why: trial.explanation, repro: simReproLine(flags, trial) };
    if (trial.unknown !== null || trial.vacuous) inconclusive.push(trial);
  }
  const firstUnknown = inconclusive.find(({ unknown }) => unknown !== null);
  if (firstUnknown === undefined && inconclusive.length < seeds) return { valid: true, runs: seeds };
  const why = firstUnknown?.unknown ?? 'in every run, at least one kind of operation never succeeded';
  return { valid: 'unknown', runs: seeds, why };
}
