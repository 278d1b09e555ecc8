/** Files of `npm test` that do more here, as their environment tells them. */
import { spawn } from 'node:child_process';
import type { Unit } from './unit.ts';

interface Tested {
  /** Whether mocha says so, and there was anything to pass. */
  readonly passed: boolean;
  readonly passing: number;
  /** The end of it. */
  readonly printed: string;
}

export function runTests(file: string, env: Readonly<Record<string, string>>): Promise<Tested> {
  const child = spawn(process.execPath, ['node_modules/mocha/bin/mocha.js', '--reporter', 'dot', file], {
    env: { ...process.env, ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  let printed = '';
  child.stdout.on('data', (chunk: Buffer) => (printed += chunk.toString()));
  child.stderr.on('data', (chunk: Buffer) => (printed += chunk.toString()));
  return new Promise((resolve, reject) => {
    child.on('error', reject);
    child.on('close', (code) => {
      const passing = Number(/(\d+) passing/.exec(printed)?.[1] ?? 0);
      resolve({ passed: code === 0 && passing > 0, passing, printed: printed.slice(-2_000) });
    });
  });
}

/** Short runs that show what no figure does: that nothing is left. */
export const databasesByHand: Unit = {
  name: 'etcd, PostgreSQL and MariaDB are run as a person runs them',
  seconds: 60,
  run: async () => {
    const files = ['test/long/databases/etcd.spec.ts', 'test/long/databases/relational.spec.ts'];
    const all = await Promise.all(files.map((file) => runTests(file, {})));
    const passed = all.every((tested) => tested.passed);
    return {
      passed,
      figure: all.map(({ passing, printed }) => (passed ? `${passing}` : printed)).join(' and '),
    };
  },
};

export const examplePrograms: Unit = {
  name: 'example programs are judged right',
  seconds: 60,
  run: async () => {
    const file = 'test/harness/targets/submission/run.test.ts';
    const { passed, passing, printed } = await runTests(file, { ORDEAL_LONG: 'yes' });
    return { passed, figure: passed ? `${passing} tests of them` : printed };
  },
};

export const brokenPrograms: Unit = {
  name: 'broken programs lose their own points alone',
  seconds: 60,
  run: async () => {
    const file = 'test/harness/cli/grade/brokenPrograms.test.ts';
    const { passed, passing, printed } = await runTests(file, { ORDEAL_LONG: 'yes' });
    return { passed, figure: passed ? `${passing} classes of them` : printed };
  },
};
