import assert from 'node:assert/strict';
import { mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseCommand } from '../../../harness/guests/javascript/command.ts';

describe('the command of a JavaScript program', () => {
  let folder = '';
  before(() => {
    folder = realpathSync(mkdtempSync(join(tmpdir(), 'ordeal-command-')));
    const scripts = { start: 'tsx main.ts', both: 'tsc && node main.js' };
    writeFileSync(join(folder, 'package.json'), JSON.stringify({ scripts }));
    writeFileSync(join(folder, 'server'), '#!/usr/bin/env -S npx ts-node\n');
    writeFileSync(join(folder, 'other.ts'), '#!/usr/bin/env -S deno run\n');
  });
  after(() => rmSync(folder, { recursive: true }));

  for (const [command, script] of [
    ['node --no-warnings main.js --port 1', 'main.js'],
    ['node --import tsx main.ts --port 1', 'main.ts'],
    ['npx --yes tsx main.ts --port 1', 'main.ts'],
    ['npm start -- --port 1', 'main.ts'],
    ['vendor/bin/node main.js --port 1', 'main.js'],
    ['./server --port 1', 'server'],
  ] as const)
    it(`finds the script in ${command}`, () => {
      assert.deepEqual(parseCommand(command.split(' '), folder), {
        script: join(folder, script),
        args: ['--port', '1'],
      });
    });

  it('leaves other languages and shell commands alone', () => {
    for (const command of ['python3 main.py', 'sh run.sh', 'npm run both', './node --port 1', 'bin/node 1'])
      assert.equal(parseCommand(command.split(' '), folder), null);
  });

  for (const option of ['--env-file-if-exists', '--run', '--conditions', '--expose-gc', '--of-a-later-node'])
    it(`names an option that may matter: ${option}`, () => {
      assert.throws(() => parseCommand(['node', option, 'main.js'], folder), {
        name: 'Unsupported',
        message: option,
      });
    });

  it('names a runtime or a preloaded module that it would otherwise ignore', () => {
    assert.throws(() => parseCommand(['./other.ts'], folder), /deno/);
    assert.throws(
      () => parseCommand(['node', '-r', 'dotenv/config', 'main.js'], folder),
      /-r dotenv\/config/,
    );
  });
});
