/** How many seeds the simulator runs and checks per minute. Times the whole command, start-up included. */
import { HarnessError } from '../../contract/exit.ts';
import { median } from '../statistics/median.ts';
import { timedProcess, type Times } from './timedProcess.ts';

export interface SimRound extends Times {
  readonly operations: number;
}

export interface SimBenchSettings {
  /** The command that starts `sim`. */
  readonly sim: readonly string[];
  readonly seeds: number;
  readonly rounds: number;
  readonly signal: AbortSignal;
  readonly onRound: (round: SimBenchSummary) => void;
}

/** What `--json` prints; see benchSim.schema.json. The measurements are medians over the rounds. */
export interface SimBenchSummary {
  readonly seeds: number;
  readonly rounds: number;
  readonly seedsPerMinute: number;
  readonly seedsPerMinuteAim: number;
  readonly cpuMsPerSeed: number;
  readonly operationsPerSeed: number;
}

/** The target for one idle core. */
const seedsPerMinuteAim = 4000;

/** A fixed workload keeps results comparable over time; a single job makes them independent of the core count. */
const work = '--model raft --nodes 5 --time-limit 8 --seed 1 --jobs 1 --json'.split(' ');

/** Throws HarnessError if a seed fails. */
export async function benchSim(settings: SimBenchSettings): Promise<SimBenchSummary> {
  const { sim, seeds, signal, onRound } = settings;
  const rounds: SimRound[] = [];
  while (rounds.length < settings.rounds) {
    const command = [...sim, ...work, '--seeds', String(seeds)];
    const { code, stdout, stderr, wallMs, cpuMs } = await timedProcess(command, signal);
    if (code !== 0) throw new HarnessError(`sim exited with code ${code}: ${stdout || stderr.trim()}`);
    const { operations } = JSON.parse(stdout) as { readonly operations: number };
    rounds.push({ wallMs, cpuMs, operations });
    onRound(summaryOf(seeds, rounds.slice(-1)));
  }
  return summaryOf(seeds, rounds);
}

export function summaryOf(seeds: number, rounds: readonly SimRound[]): SimBenchSummary {
  return {
    seeds,
    rounds: rounds.length,
    seedsPerMinute: (60_000 * seeds) / median(rounds.map(({ wallMs }) => wallMs)),
    seedsPerMinuteAim,
    cpuMsPerSeed: median(rounds.map(({ cpuMs }) => cpuMs)) / seeds,
    operationsPerSeed: median(rounds.map(({ operations }) => operations)) / seeds,
  };
}
