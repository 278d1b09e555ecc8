/**
 * Mutation testing: plants small mistakes one at a time, and counts those that make a test fail. A release judges a
 * few mutants of each area together. Further units judge each area by itself, on ORDEAL_MUTANTS others. ORDEAL_MUTANT_SEED
 * draws other samples.
 */
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createPrng } from '../../../harness/base/prng.ts';
import { further, pooled, type Outcome, type Unit } from '../unit.ts';
import { areas, type Area } from './areas.ts';
import { buildMutants, filesIn, mutantVariable, type Mutant, type MutatedBuild } from './mutants.ts';
import { cpuSecondsOf } from './stages.ts';

const sampleSize = Number(process.env['ORDEAL_MUTANTS'] ?? 100);
const seed = process.env['ORDEAL_MUTANT_SEED'] ?? '1';
const releaseSampleSize = 20;
/** A unit tries that many, or half of them if it would be expected to take longer than this. A single survivor can take a minute. */
const unitSecondsMax = 200;
const caughtShareMin = 0.9;
/** A mutant that makes the tests this many times slower is taken to loop forever, which they would notice. */
const slowdownMax = 10;
/** Roughly the share of mutants for which even the slowest tests have to run. */
const slowShare = 0.2;
const buildSeconds = 15;
const quickSeconds = 1.5;

interface TimedStage {
  readonly tests: readonly string[];
  readonly timeoutMs: number;
}

interface TestRun {
  readonly passed: boolean;
  readonly output: string;
}

export const mutationUnits: readonly Unit[] = [
  ...pooled(
    'tests catch mutants of all areas',
    caughtShareMin,
    areas.flatMap((area) => unitsOf(area, 0, releaseSampleSize)),
  ),
  ...areas.flatMap((area) =>
    pooled(`tests catch mutants of the ${area.name}`, caughtShareMin, furtherUnits(area)),
  ),
];

function furtherUnits(area: Area): readonly Unit[] {
  return unitsOf(area, releaseSampleSize, releaseSampleSize + sampleSize).map(further);
}

function unitsOf(area: Area, start: number, end: number): readonly Unit[] {
  const isSlow = unitOf(area, 0, releaseSampleSize).seconds > unitSecondsMax;
  const size = isSlow ? releaseSampleSize / 2 : releaseSampleSize;
  const units: Unit[] = [];
  for (let from = start; from < end; from += size) units.push(unitOf(area, from, Math.min(from + size, end)));
  return units;
}

/** Tries a slice of the area's shuffled mutants. */
function unitOf(area: Area, start: number, end: number): Unit {
  const slowRuns = 1 + slowShare * (end - start);
  return {
    name: `mutants ${start + 1} to ${end} of the ${area.name}`,
    seconds: Math.round(
      buildSeconds + (end - start) * quickSeconds + slowRuns * cpuSecondsOf(filesIn(area.tests)),
    ),
    cores: 1,
    isPinned: true,
    run: () => testArea(area, start, end),
  };
}

async function testArea(area: Area, start: number, end: number): Promise<Outcome> {
  const root = mkdtempSync(join(tmpdir(), 'ordeal-mutants-'));
  try {
    return await testSample(await buildMutants(area, root), start, end);
  } finally {
    rmSync(root, { recursive: true, force: true });
  }
}

async function testSample({ mutants, stages }: MutatedBuild, start: number, end: number): Promise<Outcome> {
  const timed: TimedStage[] = [];
  for (const tests of stages) {
    const startMs = Date.now();
    const { passed, output } = await runTests(tests);
    if (!passed) return { passed: false, figure: `the tests fail without a mutant:\n${output}` };
    timed.push({ tests, timeoutMs: slowdownMax * (Date.now() - startMs) });
  }

  const drawn = new Set(createPrng(seed).shuffle(mutants).slice(start, end));
  const sample = mutants.filter((mutant) => drawn.has(mutant));
  const survivors: Mutant[] = [];
  for (const mutant of sample) if (await survives(mutant, timed)) survivors.push(mutant);
  const caught = sample.length - survivors.length;
  const lines = [
    `${caught} of ${sample.length} caught, drawn from ${mutants.length}`,
    ...survivors.map(({ place, change }) => `  ${place}  ${change}`),
  ];
  return { passed: true, figure: lines.join('\n'), count: { hits: caught, tries: sample.length } };
}

async function survives(mutant: Mutant, stages: readonly TimedStage[]): Promise<boolean> {
  for (const { tests, timeoutMs } of stages) {
    const { passed } = await runTests(tests, mutant, timeoutMs);
    if (!passed) return false;
  }
  return true;
}

function runTests(tests: readonly string[], mutant?: Mutant, timeoutMs?: number): Promise<TestRun> {
  const mocha = [
    'node_modules/mocha/bin/mocha.js',
    '--no-config',
    '--bail',
    '--no-timeouts',
    '--reporter=dot',
  ];
  const env = { ...process.env, [mutantVariable]: mutant?.id };
  const options = { env, timeout: timeoutMs, killSignal: 'SIGKILL' } as const;
  return new Promise((resolve, reject) => {
    const child = execFile(process.execPath, [...mocha, ...tests], options, (error, stdout, stderr) => {
      // Tests that never started have caught nothing.
      if (child.pid === undefined) reject(new Error(`mocha did not start: ${error?.message}`));
      else resolve({ passed: error === null, output: stdout + stderr });
    });
  });
}
