/**
 * The files `*.fuzz.test.ts` on other histories than in `npm test`: as many for a release, and ten times as many in a further unit. The
 * count is fixed, not the time, so every machine tries the same histories.
 */
import { costOf, readCosts } from '../suite/costs.ts';
import { reaching, readReferrers } from '../suite/references.ts';
import { mochaUnit } from './tests.ts';
import { further, type Unit } from './unit.ts';

const costs = readCosts();
const startSeconds = 3;
/** For one further unit. A costly file spreads its histories over several, each with its own seed. */
const workSecondsMax = 200;
const furtherScale = 10;

function fuzzUnit(file: string, scale: number, seed: number): Unit {
  const subject = file.replace(/^test\/harness\/(.*)\.fuzz\.test\.ts$/, '$1');
  const env = { ORDEAL_FUZZ_SCALE: String(scale), ORDEAL_FUZZ_SEED: String(seed) };
  return {
    ...mochaUnit(`fuzzing ${subject} (seed ${seed}, scale ${scale})`, file, env),
    seconds: Math.ceil(startSeconds + scale * costOf(file, costs).cpuSeconds),
    cores: 1,
    isPinned: true,
  };
}

function unitsOf(file: string): readonly Unit[] {
  const parts = Math.ceil((furtherScale * costOf(file, costs).cpuSeconds) / workSecondsMax) || 1;
  const scale = Math.ceil(furtherScale / parts);
  const more = Array.from({ length: parts }, (_, part) => further(fuzzUnit(file, scale, 2 + part)));
  return [fuzzUnit(file, 1, 1), ...more];
}

/** A file that does not use this helper has fixed cases, so it would only repeat CI. */
const seeded = reaching(['test/harness/checkers/fuzz.ts'], readReferrers(['test/harness']));
const files = [...seeded].filter((file) => file.endsWith('.fuzz.test.ts')).sort();

export const fuzzUnits: readonly Unit[] = files.flatMap(unitsOf);
