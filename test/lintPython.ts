/** Lints and type-checks the simulator's Python guest. A missing tool is skipped, except in CI. */
import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import { missingProgram } from './programs.ts';

const checks = {
  flake8: ['.'],
  mypy: ['--no-error-summary', '--cache-dir', resolve('node_modules/.cache/mypy'), 'main.py', 'ordeal_guest'],
};

for (const tool of ['flake8', 'mypy'] as const) {
  const [missing] = missingProgram(tool);
  if (missing !== undefined) process.stderr.write(`skipped: needs ${missing}\n`);
  const options = { cwd: 'harness/runtime/guest/python', stdio: 'inherit' } as const;
  const hasFailed =
    missing === undefined ? spawnSync(tool, checks[tool], options).status !== 0 : process.env['CI'];
  if (hasFailed) process.exitCode = 1;
}
