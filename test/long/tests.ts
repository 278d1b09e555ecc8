/** Units that are mocha files: those too slow for `npm test`, and those that do more when the environment asks for it. */
import { $ } from '../../harness/build/shell.ts';
import { reaching, readReferrers } from '../suite/references.ts';
import { allTestFiles, rootMark } from '../suite/selection.ts';
import type { Unit } from './unit.ts';

export function mochaUnit(
  name: string,
  file: string,
  env: Readonly<Record<string, string>> = {},
  node: string = process.execPath,
): Unit {
  return {
    name,
    file,
    seconds: 60,
    run: async () => {
      const mocha = $({ env: { ...process.env, ...env }, nothrow: true });
      const { ok, stdall } = await mocha`${node} node_modules/mocha/bin/mocha.js --no-color ${file}`;
      const passing = Number(/(\d+) passing/.exec(stdall)?.[1] ?? 0);
      // A test that skipped itself has not passed.
      const passed = ok && passing > 0 && !/\d+ pending/.test(stdall);
      return { passed, figure: passed ? `${passing} tests` : stdall.slice(-2_000) };
    },
  };
}

/** The files that take much longer than a minute, in seconds. */
const slowFiles: Readonly<Record<string, number>> = {
  'test/e2e/leases.root.test.ts': 120,
  'test/e2e/package.test.ts': 300,
  'test/e2e/tutorial.test.ts': 400,
  'test/harness/directed/attempts.test.ts': 120,
  'test/harness/directed/programMistakes.test.ts': 200,
  'test/harness/directed/raftRules.test.ts': 180,
  'test/harness/grading/catalogue/sample.test.ts': 400,
  'test/harness/grading/simulation/cluster.test.ts': 180,
  'test/harness/grading/simulation/compiled.test.ts': 120,
  'test/harness/grading/simulation/pace.test.ts': 180,
  'test/harness/grading/units/units.test.ts': 900,
  'test/harness/guests/saving/ways.test.ts': 400,
  'test/harness/targets/database/virtual.test.ts': 300,
};

const deeper = reaching(['test/depth.ts'], readReferrers(['test']));

/** The test files that do more in the long run. */
export const deeperUnits: readonly Unit[] = allTestFiles()
  .filter((file) => deeper.has(file) && !file.startsWith('test/long/'))
  // As in `npm test`. GitHub runs these files in depth for every commit, with sudo.
  .filter((file) => !file.includes(rootMark) || process.getuid?.() === 0)
  .map((file) => {
    const unit = mochaUnit(`in depth: ${file}`, file, { ORDEAL_LONG: 'yes' });
    return { ...unit, seconds: slowFiles[file] ?? unit.seconds };
  });
