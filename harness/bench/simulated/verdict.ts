/** Whether a system keeps its claim, and whether it is linearizable: by simulated runs with faults, as `npm run sim` does. */
import type { Guarantee } from '../../../nodes/kernel/model.ts';
import type { BenchVerdict } from '../../contract/bench.ts';
import { simReproLine } from '../../engine/sim/campaign.ts';
import { runTrial, type Campaign, type Trial } from '../../runtime/sim/trial.ts';
import type { System } from '../system.ts';
import { verdictBy, type LevelVerdict } from '../verdicts.ts';

const seeds = 20;
const timeLimitSeconds = 8;

export function verdictOf(system: System): BenchVerdict {
  return verdictBy(system, (level) => judged(system, level));
}

/** Up to the first violation. */
function judged({ subject, model, workload, config }: System, guarantee: Guarantee | null): LevelVerdict {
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
  const open: Trial[] = [];
  for (let seed = 1; seed <= seeds; seed++) {
    const trial = runTrial(campaign, seed);
    if (trial.kind !== null)
      return { valid: false, runs: seed, why: trial.explanation, repro: simReproLine(flags, trial) };
    if (trial.unknown !== null || trial.vacuous) open.push(trial);
  }
  const undecided = open.find(({ unknown }) => unknown !== null);
  if (undecided === undefined && open.length < seeds) return { valid: true, runs: seeds };
  const why = undecided?.unknown ?? 'no run had successful operations of every kind';
  return { valid: 'unknown', runs: seeds, why };
}
