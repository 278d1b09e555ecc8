import assert from 'node:assert/strict';
import {
  chmodSync,
  existsSync,
  lstatSync,
  mkdirSync,
  readFileSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { makeRunnable } from '../../../../harness/runtime/process/makeRunnable.ts';
import { copyFolder } from '../../../../harness/targets/submission/workingCopies.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';

describe('working copies', () => {
  const folder = temporaryFolder();
  const at = (...names: string[]): string => join(folder(), ...names);

  beforeEach(() => {
    mkdirSync(at('program', 'src'), { recursive: true });
    writeFileSync(at('program', 'src', 'a.txt'), 'a');
    writeFileSync(at('outside.txt'), 'outside');
  });

  it('have the same files with the same modes, without the repository', () => {
    writeFileSync(at('program', 'start'), '#!/bin/sh');
    chmodSync(at('program', 'start'), 0o755);
    mkdirSync(at('program', '.git'));
    copyFolder(at('program'), at('copy'), []);
    assert.equal(readFileSync(at('copy', 'src', 'a.txt'), 'utf8'), 'a');
    assert.equal(statSync(at('copy', 'start')).mode & 0o777, 0o755);
    assert.ok(!existsSync(at('copy', '.git')));
  });

  it('make the program executable, which Windows archives do not', () => {
    writeFileSync(at('program', 'start'), '#!/bin/sh');
    makeRunnable(at('program'), ['./start']);
    assert.equal(statSync(at('program', 'start')).mode & 0o111, 0o111);
    makeRunnable(at('program'), ['../outside.txt']);
    assert.equal(statSync(at('outside.txt')).mode & 0o111, 0);
  });

  it('keep internal symlinks, and copy the targets of external ones', () => {
    symlinkSync('src/a.txt', at('program', 'inner'));
    symlinkSync('../outside.txt', at('program', 'outer'));
    symlinkSync('nowhere', at('program', 'broken'));
    copyFolder(at('program'), at('deep', 'er', 'copy'), []);
    const copy = (name: string): string => at('deep', 'er', 'copy', name);
    writeFileSync(copy('src/a.txt'), 'changed');
    assert.equal(readFileSync(copy('inner'), 'utf8'), 'changed');
    assert.equal(readFileSync(at('program', 'inner'), 'utf8'), 'a');
    assert.equal(readFileSync(copy('outer'), 'utf8'), 'outside');
    assert.ok(lstatSync(copy('outer')).isFile());
    assert.ok(lstatSync(copy('broken')).isSymbolicLink());
  });

  it('keep external symlinks too, for a sandbox', () => {
    symlinkSync('../outside.txt', at('program', 'outer'));
    copyFolder(at('program'), at('copy'), [], undefined, { keepsLinks: true });
    assert.ok(lstatSync(at('copy', 'outer')).isSymbolicLink());
  });

  it('make no file executable through a symlink', () => {
    symlinkSync('..', at('program', 'up'));
    makeRunnable(at('program'), ['./up/outside.txt']);
    assert.equal(lstatSync(at('outside.txt')).mode & 0o111, 0);
  });

  it('make absolute internal symlinks point into the copy', () => {
    symlinkSync(at('program', 'src', 'a.txt'), at('program', 'whole'));
    symlinkSync(at('program', 'src'), at('program', 'src', 'around'));
    copyFolder(at('program'), at('copy'), []);
    writeFileSync(at('copy', 'whole'), 'changed');
    assert.equal(readFileSync(at('program', 'src', 'a.txt'), 'utf8'), 'a');
    assert.equal(readFileSync(at('copy', 'src', 'around', 'a.txt'), 'utf8'), 'changed');
  });

  it('exclude the run folder, even if the source is reached through a symlink', () => {
    symlinkSync('program', at('alias'));
    const run = at('program', 'runs', 'first');
    copyFolder(at('alias'), join(run, 'work'), [run]);
    assert.equal(readFileSync(join(run, 'work', 'src', 'a.txt'), 'utf8'), 'a');
    assert.ok(!existsSync(join(run, 'work', 'runs', 'first')));
  });

  it('may be created inside the source folder', () => {
    const run = at('program', 'runs', 'first');
    copyFolder(at('program'), join(run, 'work'), [run]);
    assert.equal(readFileSync(join(run, 'work', 'src', 'a.txt'), 'utf8'), 'a');
    assert.ok(!existsSync(join(run, 'work', 'runs', 'first')));
  });
});
