/** A clone in which nothing is installed yet. */
import assert from 'node:assert/strict';
import { fs } from 'zx';
import { $ } from '../../../harness/build/shell.ts';
import { sourceFolders } from '../../../harness/build/compiled.js';
import { temporaryFolder } from '../../e2e/folder.ts';

describe('a fresh clone', () => {
  const folder = temporaryFolder();

  for (const [script, missing] of [
    ['prepack', 'tsx'],
    ['jepsen', 'esbuild'],
  ] as const)
    it(`asks for npm ci in one line: ${script}`, async () => {
      const cwd = folder();
      for (const name of sourceFolders) await fs.ensureDir(`${cwd}/${name}`);
      for (const path of ['package.json', 'harness/build', 'harness/cli/start.js', 'harness/cli/main.ts'])
        await fs.copy(path, `${cwd}/${path}`);
      const { exitCode, stderr } = await $({ cwd, nothrow: true })`npm run --silent ${script}`;
      assert.equal(stderr, `error: ${missing} is not installed: run \`npm ci\` in the clone first\n`);
      assert.equal(exitCode, 255);
    });
});
