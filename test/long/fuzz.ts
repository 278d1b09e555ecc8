/**
 * Every `*.fuzz.test.ts` on ten times as many histories as in `npm test`. The count is fixed, not the time, so every machine
 * tries the same histories.
 */
import { glob } from 'zx';
import { mochaUnit } from './tests.ts';
import type { Unit } from './unit.ts';

export const fuzzUnits: readonly Unit[] = glob
  .sync('test/harness/**/*.fuzz.test.ts')
  .sort()
  .map((file) => {
    const name = file.replace(/^test\/harness\/(.*)\.fuzz\.test\.ts$/, 'fuzzing $1');
    return { ...mochaUnit(name, file, { ORDEAL_FUZZ_SCALE: '10' }), usesOneCore: true };
  });
