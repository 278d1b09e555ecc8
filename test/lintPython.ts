/** Lints and type-checks the simulator's Python guest and the catalogue's programs. A missing tool is skipped, except in CI. */
import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import { missingProgram } from './programs.ts';

/** The modules that mypy checks in each folder. */
const folders = {
  'harness/guests/python': ['main.py', 'ordeal_guest'],
  'harness/grading/catalogue/programs': ['.'],
  // It imports gdb's module, which has no types.
  'harness/guests/native/debugger': [],
  // Written for beginners, without annotations.
  'harness/grading/units': [],
  'test/harness/grading/units/programs': [],
  'test/examples/job-queue': [],
};

for (const tool of ['flake8', 'mypy'] as const) {
  const [missing] = missingProgram(tool);
  if (missing !== undefined) {
    process.stderr.write(`skipped: needs ${missing}\n`);
    if (process.env['CI']) process.exitCode = 1;
    continue;
  }
  for (const [cwd, modules] of Object.entries(folders)) {
    if (tool === 'mypy' && modules.length === 0) continue;
    const cache = resolve('node_modules/.cache/mypy');
    const args = tool === 'flake8' ? ['.'] : ['--no-error-summary', '--cache-dir', cache, ...modules];
    if (spawnSync(tool, args, { cwd, stdio: 'inherit' }).status !== 0) process.exitCode = 1;
  }
}
