/**
 * Mutation testing: plants small mistakes one at a time, and counts those that make a test fail. ORDEAL_MUTANTS sets
 * the size of each area's sample, and ORDEAL_MUTANT_SEED draws another.
 */
import { spawnSync, type SpawnSyncReturns } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createPrng } from '../../../harness/base/prng.ts';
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

export const mutationUnits: readonly Unit[] = areas.map((area) => ({
  name: `tests catch mutants of the ${area.name}`,
  seconds: Math.round(120 + sampleSize * slowShare * cpuSecondsOf(filesIn(area.tests))),
  run: () => testArea(area),
}));

async function testArea(area: Area): Promise<Outcome> {
  const root = mkdtempSync(join(tmpdir(), 'ordeal-mutants-'));
  try {
    return testSample(await buildMutants(area, root));
  } finally {
    rmSync(root, { recursive: true, force: true });
  }
}

function testSample({ mutants, stages }: MutatedBuild): Outcome {
  const timed: { readonly tests: readonly string[]; readonly timeoutMs: number }[] = [];
  for (const tests of stages) {
    const startMs = Date.now();
    const { status, stdout, stderr } = runTests(tests);
    if (status !== 0)
      return { passed: false, figure: `the tests fail without a mutant:\n${stdout}${stderr}` };
    timed.push({ tests, timeoutMs: slowdownMax * (Date.now() - startMs) });
  }

  const drawn = new Set(createPrng(seed).shuffle(mutants).slice(0, sampleSize));
  const sample = mutants.filter((mutant) => drawn.has(mutant));
  const survivors = sample.filter((mutant) =>
    timed.every(({ tests, timeoutMs }) => runTests(tests, mutant, timeoutMs).status === 0),
  );
  const caught = sample.length - survivors.length;
  const lines = [
    `${caught} of ${sample.length} caught, drawn from ${mutants.length}`,
    ...survivors.map(({ place, change }) => `  ${place}  ${change}`),
  ];
  return { passed: caught / sample.length >= caughtShareMin, figure: lines.join('\n') };
}

function runTests(tests: readonly string[], mutant?: Mutant, timeoutMs?: number): SpawnSyncReturns<string> {
  const mocha = [
    'node_modules/mocha/bin/mocha.js',
    '--no-config',
    '--bail',
    '--no-timeouts',
    '--reporter=dot',
  ];
  return spawnSync(process.execPath, [...mocha, ...tests], {
    env: { ...process.env, [mutantVariable]: mutant?.id },
    encoding: 'utf8',
    timeout: timeoutMs,
    killSignal: 'SIGKILL',
  });
}
