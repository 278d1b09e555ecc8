/**
 * Mutation testing: plants small mistakes one at a time, and counts those that make a test fail. ORDEAL_MUTANTS sets
 * the size of each area's sample, and ORDEAL_MUTANT_SEED draws another.
 */
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createPrng } from '../../../harness/base/prng.ts';
import { twoAtATime } from '../twoAtATime.ts';
import type { Outcome, Unit } from '../unit.ts';
import { areas, type Area } from './areas.ts';
import { buildMutants, filesIn, mutantVariable, type Mutant, type MutatedBuild } from './mutants.ts';
import { cpuSecondsOf } from './stages.ts';

const sampleSize = Number(process.env['ORDEAL_MUTANTS'] ?? 100);
const seed = process.env['ORDEAL_MUTANT_SEED'] ?? '1';
const caughtShareMin = 0.9;
/** A mutant that makes the tests this many times slower is taken to loop forever, which they would notice. */
const slowdownMax = 10;
/** Roughly the share of mutants for which even the slowest tests have to run. */
const slowShare = 0.2;

interface TimedStage {
  readonly tests: readonly string[];
  readonly timeoutMs: number;
}

interface TestRun {
  readonly passed: boolean;
  readonly output: string;
}

export const mutationUnits: readonly Unit[] = areas.map((area) => ({
  name: `tests catch mutants of the ${area.name}`,
  seconds: Math.round(120 + (sampleSize * slowShare * cpuSecondsOf(filesIn(area.tests))) / 2),
  run: () => testArea(area),
}));

async function testArea(area: Area): Promise<Outcome> {
  const root = mkdtempSync(join(tmpdir(), 'ordeal-mutants-'));
  try {
    return await testSample(await buildMutants(area, root));
  } finally {
    rmSync(root, { recursive: true, force: true });
  }
}

async function testSample({ mutants, stages }: MutatedBuild): Promise<Outcome> {
  const timed: TimedStage[] = [];
  for (const tests of stages) {
    const startMs = Date.now();
    const { passed, output } = await runTests(tests);
    if (!passed) return { passed: false, figure: `the tests fail without a mutant:\n${output}` };
    timed.push({ tests, timeoutMs: slowdownMax * (Date.now() - startMs) });
  }

  const drawn = new Set(createPrng(seed).shuffle(mutants).slice(0, sampleSize));
  const sample = mutants.filter((mutant) => drawn.has(mutant));
  const missed = new Set<Mutant>();
  await twoAtATime(sample, async (mutant) => {
    if (await survives(mutant, timed)) missed.add(mutant);
  });
  const survivors = sample.filter((mutant) => missed.has(mutant));
  const caught = sample.length - survivors.length;
  const lines = [
    `${caught} of ${sample.length} caught, drawn from ${mutants.length}`,
    ...survivors.map(({ place, change }) => `  ${place}  ${change}`),
  ];
  return { passed: caught / sample.length >= caughtShareMin, figure: lines.join('\n') };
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
