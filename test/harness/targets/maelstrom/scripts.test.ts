import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { chmodSync, realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseCommand } from '../../../../harness/guests/javascript/command.ts';
import { commandFor } from '../../../../harness/targets/maelstrom/scripts.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';

describe('a script for Maelstrom', () => {
  const folder = temporaryFolder();

  it('runs through its interpreter unless it is executable and has a shebang', () => {
    const [script, plain] = [join(folder(), 'echo.py'), join(folder(), 'echo')];
    writeFileSync(script, '#!/usr/bin/env python3\n');
    writeFileSync(plain, '');
    assert.deepEqual(commandFor(script), ['python3', script]);
    chmodSync(script, 0o755);
    assert.deepEqual(commandFor(script), [script]);
    writeFileSync(script, 'import sys\n');
    assert.deepEqual(commandFor(script), ['python3', script]);
    assert.deepEqual(commandFor(plain), [plain]);
  });

  it('runs TypeScript outside a project, with a command that the simulator also accepts', () => {
    const script = join(realpathSync(folder()), 'echo.ts');
    writeFileSync(script, 'const answer: number = 42;\nconsole.log(String(answer));\n');
    const [program = '', ...args] = commandFor(script);
    assert.equal(execFileSync(program, args, { cwd: folder(), encoding: 'utf8' }), '42\n');
    assert.deepEqual(parseCommand([program, ...args], folder()), { script, args: [] });
  });
});
