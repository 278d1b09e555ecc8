/** Runs cases with one process per round, and summarizes the rounds. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { HarnessError } from '../../contract/exit.ts';
import type { BenchCase, Measured, CasePaths, RoundRequest } from './benchCase.ts';
import { median } from '../../base/median.ts';

/** The summary of a case's rounds. `milliseconds` is sorted in ascending order. */
export interface CaseSummary {
  readonly name: string;
  readonly meaning: string;
  readonly operations: number;
  readonly aimMs: number;
  readonly aimMib?: number;
  readonly medianMs: number;
  readonly milliseconds: readonly number[];
  readonly medianCpuMs: number;
  readonly medianPreparationMs: number;
  readonly peakMib: number;
  /** The result of the timed part, and whether it was the expected one. */
  readonly result: string;
  readonly isExpected: boolean;
}

export interface RoundSettings {
  /** The program that runs a round, and any arguments that precede the `RoundRequest`. */
  readonly program: readonly string[];
  readonly rounds: number;
  readonly place: CasePaths;
  readonly onRound: (name: string, measured: Measured) => void;
  /** Aborts the current round. */
  readonly signal: AbortSignal;
}

/** Runs a case; undefined if interrupted. Throws HarnessError if a round fails. */
export async function runCase(
  benchCase: BenchCase,
  settings: RoundSettings,
): Promise<CaseSummary | undefined> {
  const { rounds, place, onRound, signal } = settings;
  const { name } = benchCase;
  const measured: Measured[] = [];
  try {
    if (benchCase.makeFiles) await runPart(settings, { name, place, part: 'files' });
    for (let round = 0; round < rounds; round++) {
      const one = await runPart(settings, { name, place, part: 'round' });
      if (one === null) throw new HarnessError(`a round of the benchmark ${name} returned no measurement`);
      onRound(name, one);
      measured.push(one);
    }
  } catch (error) {
    if (signal.aborted) return undefined;
    throw error;
  }
  return summaryOf(benchCase, measured);
}

/** Checkers that allocate objects need more than the default heap for large histories. */
const heapMib = 8192;

async function runPart({ program, signal }: RoundSettings, request: RoundRequest): Promise<Measured | null> {
  try {
    const args = [`--max-old-space-size=${heapMib}`, ...program, JSON.stringify(request)];
    const { stdout } = await promisify(execFile)(process.execPath, args, {
      maxBuffer: 1 << 26,
      signal,
      killSignal: 'SIGKILL',
    });
    return JSON.parse(stdout) as Measured | null;
  } catch (error) {
    const { stderr = '' } = error as { stderr?: string };
    throw new HarnessError(`the case ${request.name} failed: ${stderr.trim() || String(error)}`);
  }
}

export function summaryOf(benchCase: BenchCase, measured: readonly Measured[]): CaseSummary {
  const { name, meaning, aimMs, aimMib } = benchCase;
  const milliseconds = measured.map((one) => one.milliseconds).sort((a, b) => a - b);
  const unexpected = measured.find(({ result, expected }) => !isAsExpected(result, expected));
  return {
    name,
    meaning,
    operations: measured[0]?.operations ?? 0,
    aimMs,
    ...(aimMib === undefined ? {} : { aimMib }),
    medianMs: median(milliseconds),
    milliseconds,
    medianCpuMs: median(measured.map(({ cpuMs }) => cpuMs)),
    medianPreparationMs: median(measured.map(({ preparationMs }) => preparationMs)),
    peakMib: Math.max(...measured.map(({ peakMib }) => peakMib)),
    result: (unexpected ?? measured[0])?.result ?? '',
    isExpected: unexpected === undefined,
  };
}

/** For an invalid history, the expected kind of anomaly must be among those found. */
function isAsExpected(result: string, expected: string): boolean {
  const [, kind] = /^invalid: (.*)$/.exec(expected) ?? [];
  if (kind === undefined) return result === expected;
  const [, kinds] = /^invalid: (.*)$/.exec(result) ?? [];
  return kinds !== undefined && kinds.split(', ').includes(kind);
}
