import assert from 'node:assert/strict';
import { chmodSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { commandFor } from '../../../../harness/targets/maelstrom/scripts.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';

describe('a script for Maelstrom', () => {
  const folder = temporaryFolder();

  it('is started by its language where it cannot start itself', () => {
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
});
