/** A unit that runs a file with mocha's own command, under other settings or on another Node. */
import { $ } from '../../harness/build/shell.ts';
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
