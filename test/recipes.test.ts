/** The recipes (recipes/README.md) work: their patches apply to a copy of the sources, compile, and run. */
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { itLong } from './depth.ts';

const recipes = readdirSync('test/recipes')
  .filter((name) => name.endsWith('.patch'))
  .map((name) => resolve('test/recipes', name));
const sources = ['nodes', 'harness', 'workloads', 'reports', 'package.json', 'tsconfig.json'];

describe('the recipes', () => {
  it('apply to the sources', () => {
    const { status, stderr } = spawnSync('git', ['apply', '--check', ...recipes], { encoding: 'utf8' });
    assert.equal(status, 0, stderr);
  });
});

describe('the recipe', () => {
  let copy = '';
  after(() => rmSync(copy, { recursive: true }));

  before(() => {
    copy = mkdtempSync(join(tmpdir(), 'ordeal-recipes-'));
    for (const part of [...sources, 'test/workloads/wrongResponses/table.ts'])
      cpSync(part, join(copy, part), { recursive: true });
    // The copy gets its own build cache.
    mkdirSync(join(copy, 'node_modules'));
    for (const name of readdirSync('node_modules').filter((name) => name !== '.cache'))
      symlinkSync(resolve('node_modules', name), join(copy, 'node_modules', name));
    execFileSync('git', ['apply', ...recipes], { cwd: copy });
  });

  for (const recipe of recipes)
    itLong(`${basename(recipe)} ends in a valid run`, () => {
      const [, script = '', args = ''] =
        /^npx --no-install ordeal (\w+) (.*)\n/.exec(readFileSync(recipe, 'utf8')) ?? [];
      const run = spawnSync(
        process.execPath,
        ['harness/cli/start.js', script, ...args.split(' '), '--seed', '1', '--jobs', '1'],
        {
          cwd: copy,
          encoding: 'utf8',
        },
      );
      assert.equal(run.status, 0, run.stdout + run.stderr);
    });

  itLong('shows code that the compiler accepts', () => {
    const args = ['node_modules/typescript/bin/tsc', '--noEmit'];
    const { status, stdout } = spawnSync(process.execPath, args, { cwd: copy, encoding: 'utf8' });
    assert.equal(status, 0, stdout);
  });
});
