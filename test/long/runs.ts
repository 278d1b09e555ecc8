/** Runs commands for the long tests as a user would, and parses their `--json` output. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Results } from '../../harness/contract/results.ts';
import { runDefaults } from '../../harness/results/repro.ts';
import { npmRun } from '../command.ts';
import type { Outcome, Unit } from './unit.ts';

export interface SimSummary {
  readonly seeds: number;
  readonly failures: readonly {
    readonly seed: number;
    readonly profile: string;
    readonly kind: string;
    readonly repro: string;
  }[];
  readonly unknown: number;
  readonly operations: number;
  readonly seedsPerMinute: number;
  readonly hash: string;
}

/** Throws if it printed nothing. */
export async function simulate(args: readonly string[], limitSeconds: number): Promise<SimSummary> {
  const { code, stdout, stderr } = await npmRun('sim', ['--json', '--no-store', ...args], limitSeconds);
  if (stdout === '') throw new Error(`sim ended with ${code}: ${stderr.slice(-400)}`);
  return JSON.parse(stdout) as SimSummary;
}

export interface RealRun extends Results {
  readonly code: number | null;
  /** How long it took beyond its time limit. */
  readonly overSeconds: number;
}

/**
 * A run on real processes, in a temporary folder. `programArgs` go to the program under test. Throws if it printed no
 * results.
 */
export async function realRun(
  args: readonly string[],
  timeLimitSeconds?: number,
  programArgs: readonly string[] = [],
): Promise<RealRun> {
  const out = mkdtempSync(join(tmpdir(), 'ordeal-long-'));
  try {
    const limit = timeLimitSeconds === undefined ? [] : ['--time-limit', String(timeLimitSeconds)];
    const mainSeconds = timeLimitSeconds ?? runDefaults.timeLimitSeconds;
    // Without a limit, a held fault may prolong the run. A reference model that stalls takes another 20 s.
    const endingSeconds = timeLimitSeconds === undefined ? 200 : 80;
    const all = [...args, ...limit, '--out', out, '--json'];
    const { code, stdout, stderr, seconds } = await npmRun(
      'jepsen',
      [...all, '--', ...programArgs],
      mainSeconds + endingSeconds,
    );
    if (stdout === '') throw new Error(`jepsen ended with ${code}: ${stderr.slice(-400)}`);
    return { ...(JSON.parse(stdout) as Results), code, overSeconds: seconds - mainSeconds };
  } finally {
    rmSync(out, { recursive: true, force: true });
  }
}

/** The seeds from `first` to `last`, inclusive. */
export function seedRange(first: number, last: number): readonly number[] {
  return Array.from({ length: last - first + 1 }, (_, at) => first + at);
}

/** Runs the seeds in turn, until all are done or one satisfies `shouldStop`. */
export async function seededRuns(
  seeds: readonly number[],
  run: (seed: number) => Promise<RealRun>,
  shouldStop: (result: RealRun) => boolean = () => false,
): Promise<readonly RealRun[]> {
  const results: RealRun[] = [];
  for (const seed of seeds) {
    results.push(await run(seed));
    if (results.some(shouldStop)) break;
  }
  return results;
}

/**
 * A claim about each of ten seeds, as two units: the first seed for a release, and the others as a further unit. `seconds` is the
 * time of one run. Runs on neighbouring cores disturb each other a little, as they would on a user's machine.
 */
export function inTenSeeds(
  { name, seconds, ...needs }: Pick<Unit, 'name' | 'seconds' | 'lacking'>,
  check: (seeds: readonly number[]) => Promise<Outcome>,
): readonly Unit[] {
  const others = seedRange(2, 10);
  return [
    { ...needs, name: `${name} (seed 1)`, seconds, cores: 1, run: () => check([1]) },
    {
      ...needs,
      name: `${name} (seeds 2 to 10)`,
      seconds: others.length * seconds,
      cores: 1,
      isFurther: true,
      run: () => check(others),
    },
  ];
}

const searchedSeeds = seedRange(1, 10);
export const timeLimitSeconds = 8;

export interface SeedSearch {
  readonly runs: readonly RealRun[];
  readonly found: readonly RealRun[];
}

/** Runs up to ten seeds with these flags, until one satisfies `isFound`. */
export async function searchSeeds(
  args: readonly string[],
  isFound: (result: RealRun) => boolean,
): Promise<SeedSearch> {
  const runs = await seededRuns(
    searchedSeeds,
    (seed) => realRun([...args, '--seed', String(seed)], timeLimitSeconds),
    isFound,
  );
  return { runs, found: runs.filter(isFound) };
}

export function describeSearch({ runs, found }: SeedSearch): string {
  const [first] = found;
  return first === undefined
    ? `in none of ${runs.length} seeds: ${runs.map(({ code }) => `exit ${code}`).join(', ')}`
    : `at seed ${first.seed}: ${first.repro}`;
}
