/** A clone in which nothing is installed or compiled yet. */
import assert from 'node:assert/strict';
import { fs } from 'zx';
import { $ } from '../../../harness/build/shell.ts';
import { sourceFolders } from '../../../harness/build/compiled.js';
import { temporaryFolder } from '../../e2e/folder.ts';

describe('a fresh clone', () => {
  const folder = temporaryFolder();

  async function clone(): Promise<string> {
    const cwd = folder();
    for (const name of sourceFolders) await fs.ensureDir(`${cwd}/${name}`);
    for (const path of ['package.json', 'harness/build', 'harness/cli/start.js', 'harness/cli/main.ts'])
      await fs.copy(path, `${cwd}/${path}`);
    return cwd;
  }

  for (const [flag, notice] of [
    ['--seed=1', /^compiling Ordeal.*\n$/],
    ['--language=es', /^compilando Ordeal.*\n$/],
    ['--json', /^$/],
  ] as const)
    it(`says once that it compiles, unless JSON is asked for: ${flag}`, async () => {
      const cwd = await clone();
      await fs.ensureSymlink(await fs.realpath('node_modules/esbuild'), `${cwd}/node_modules/esbuild`);
      // The clone lacks the other programs, so compiling them would fail.
      await fs.outputFile(`${cwd}/harness/cli/main.ts`, 'console.log("started");');
      for (const expected of [notice, /^$/]) {
        const { stdout, stderr } = await $({ cwd })`${process.execPath} harness/cli/start.js jepsen ${flag}`;
        assert.equal(stdout, 'started\n');
        assert.match(stderr, expected);
      }
    });

  for (const [script, missing] of [
    ['prepack', 'tsx'],
    ['jepsen', 'esbuild'],
  ] as const)
    it(`asks for npm ci in one line: ${script}`, async () => {
      const cwd = await clone();
      const { exitCode, stderr } = await $({ cwd, nothrow: true })`npm run --silent ${script}`;
      assert.equal(stderr, `error: ${missing} is not installed: run \`npm ci\` in the clone first\n`);
      assert.equal(exitCode, 255);
    });
});
