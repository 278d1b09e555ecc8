/** How many seeds the simulator runs and checks per minute. Times the whole command, start-up included. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { projectFile } from '../../build/projectFile.ts';
import { exitCodes, HarnessError } from '../../contract/exit.ts';
import { median } from '../statistics/median.ts';
import { timedProcess, type Times } from './timedProcess.ts';

export interface SimRound extends Times {
  readonly operations: number;
}

export interface SimBenchSettings {
  /** The command that starts `sim`. */
  readonly sim: readonly string[];
  /** To compare a user's program with real runs: the flags that select it, and the command that starts `jepsen`. */
  readonly program?: { readonly flags: readonly string[]; readonly jepsen: readonly string[] };
  /** Times the Yjs example instead of the reference Raft. */
  readonly library?: boolean | undefined;
  readonly seeds: number;
  readonly rounds: number;
  readonly signal: AbortSignal;
  readonly onRound: (round: SimBenchSummary) => void;
}

/** The output of `--json`; see benchSim.schema.json. The measurements are medians over the rounds. */
export interface SimBenchSummary {
  readonly seeds: number;
  readonly rounds: number;
  readonly seedsPerMinute: number;
  readonly seedsPerMinuteAim: number;
  readonly cpuMsPerSeed: number;
  readonly operationsPerSeed: number;
  /** Only for a user's program: checked runs on real processes. */
  readonly realRunsPerMinute?: number;
}

/** The target for one idle core. */
const seedsPerMinuteAim = 4000;
const libraryAim = 300;
const libraryExample = 'test/examples/yjs/yjs.ordeal.ts';

/** A fixed workload keeps results comparable over time; a single job makes them independent of the core count. */
const referenceFlags = '--model raft --nodes 5 --time-limit 8 --seed 1 --jobs 1 --json'.split(' ');

/** A program gets its default seeds on one core, and real runs of 20 s at a rate that slow programs can serve. */
const programFlags = '--seed 1 --jobs 1 --no-store --json'.split(' ');
const realFlags = '--rate 30 --time-limit 20 --seed 1 --json'.split(' ');
/** Simulated seeds per real run. */
export const speedUpTarget = 35;

/** Throws HarnessError if a seed of the reference model or of the library fails. A user's program may have violations. */
export async function benchSim(settings: SimBenchSettings): Promise<SimBenchSummary> {
  const { sim, program, library, seeds, signal, onRound } = settings;
  const rounds: SimRound[] = [];
  const realMs: number[] = [];
  const selection = library ? ['--system', projectFile(libraryExample)] : program?.flags;
  const ownFlags = selection ? [...programFlags, ...selection] : referenceFlags;
  while (rounds.length < settings.rounds) {
    const command = [...sim, '--seeds', String(seeds), ...ownFlags];
    const { code, stdout, stderr, wallMs, cpuMs } = await timedProcess(command, signal);
    if (program ? stdout === '' : code !== 0)
      throw new HarnessError(`sim exited with code ${code}: ${stdout || stderr.trim()}`);
    const { operations } = JSON.parse(stdout) as { readonly operations: number };
    rounds.push({ wallMs, cpuMs, operations });
    onRound(summaryOf(seeds, rounds.slice(-1)));
    if (program) realMs.push(await realRunMs([...program.jepsen, ...realFlags], program.flags, signal));
  }
  return {
    ...summaryOf(seeds, rounds),
    ...(library && { seedsPerMinuteAim: libraryAim }),
    ...(program && { realRunsPerMinute: 60_000 / median(realMs) }),
  };
}

async function realRunMs(
  jepsen: readonly string[],
  flags: readonly string[],
  signal: AbortSignal,
): Promise<number> {
  const out = mkdtempSync(join(tmpdir(), 'ordeal-bench-'));
  try {
    const { code, stderr, wallMs } = await timedProcess([...jepsen, '--out', out, ...flags], signal);
    if (code === null || code > exitCodes.unknown)
      throw new HarnessError(`jepsen exited with code ${code}: ${stderr.trim()}`);
    return wallMs;
  } finally {
    rmSync(out, { recursive: true, force: true });
  }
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
