/** How many seeds the simulator runs and checks per minute. Times the whole command, start-up included. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { exitCodes, HarnessError } from '../contract/exit.ts';
import { median } from '../base/median.ts';
import { referenceCase, type SimAims, type SimCase } from './simCases.ts';
import { timedProcess, type Times } from './timedProcess.ts';

export interface SimRound extends Times {
  readonly operations: number;
  readonly virtualMs?: number | undefined;
}

export interface SimBenchSettings {
  /** The commands that start `sim` and `jepsen`. */
  readonly sim: readonly string[];
  readonly jepsen: readonly string[];
  readonly timed: SimCase;
  readonly seeds: number;
  readonly rounds: number;
  readonly signal: AbortSignal;
  readonly onRound: (round: SimBenchSummary) => void;
}

/** The output of `--json`; see benchSim.schema.json. The measurements are medians over the rounds. */
export interface SimBenchSummary extends SimAims {
  readonly seeds: number;
  readonly rounds: number;
  readonly seedsPerMinute: number;
  readonly seedsPerMinuteAim: number;
  readonly cpuMsPerSeed: number;
  readonly operationsPerSeed: number;
  /** Only with `speedUpAim`: checked runs on real processes. */
  readonly realRunsPerMinute?: number;
  /** Only for the native guest. */
  readonly virtualSecondsPerSecond?: number;
}

/** A single job makes results independent of the core count. */
const simFlags = '--seed 1 --jobs 1 --no-store --json'.split(' ');
/** Real runs last 20 s, at a rate that slow programs can serve. */
const realFlags = '--rate 30 --time-limit 20 --seed 1 --json'.split(' ');

/** Throws HarnessError if a seed fails, unless the case allows that. */
export async function benchSim(settings: SimBenchSettings): Promise<SimBenchSummary> {
  const { sim, jepsen, timed, signal, onRound } = settings;
  const { flags, aims, mayFail } = timed;
  const rounds: SimRound[] = [];
  const realMs: number[] = [];
  let { seeds } = settings;
  while (rounds.length < settings.rounds) {
    const command = [...sim, '--seeds', String(settings.seeds), ...simFlags, ...flags];
    const { code, stdout, stderr, wallMs, cpuMs } = await timedProcess(command, signal);
    if (mayFail ? stdout === '' : code !== 0)
      throw new HarnessError(`sim exited with code ${code}: ${stdout || stderr.trim()}`);
    const result = JSON.parse(stdout) as Omit<SimRound, keyof Times> & { readonly seeds: number };
    // A campaign with failures may stop early, at the same seed in every round.
    seeds = result.seeds;
    rounds.push({ wallMs, cpuMs, operations: result.operations, virtualMs: result.virtualMs });
    onRound(summaryOf(seeds, rounds.slice(-1)));
    if (aims.speedUpAim !== undefined) realMs.push(await realRunMs([...jepsen, ...realFlags], flags, signal));
  }
  return {
    ...summaryOf(seeds, rounds),
    ...aims,
    ...(realMs.length > 0 && { realRunsPerMinute: 60_000 / median(realMs) }),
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
  const pace = median(rounds.map(({ virtualMs = 0, wallMs }) => virtualMs / wallMs));
  return {
    seeds,
    rounds: rounds.length,
    seedsPerMinute: (60_000 * seeds) / median(rounds.map(({ wallMs }) => wallMs)),
    ...referenceCase.aims,
    cpuMsPerSeed: median(rounds.map(({ cpuMs }) => cpuMs)) / seeds,
    operationsPerSeed: median(rounds.map(({ operations }) => operations)) / seeds,
    ...(pace > 0 && { virtualSecondsPerSecond: pace }),
  };
}
