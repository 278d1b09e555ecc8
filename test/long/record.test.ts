/** A pass stands until something near its unit changes, whether committed or not. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '../e2e/folder.ts';
import {
  addResults,
  currentCode,
  forget,
  readResults,
  recordFile,
  standingPasses,
  type Code,
} from './record.ts';
import type { Unit } from './unit.ts';

describe('the record of the long tests', () => {
  const parent = temporaryFolder();
  let folder = '';
  const write = (file: string, text: string): void => writeFileSync(join(folder, file), text);
  /** Each file has a unit of the same name near it. */
  const unitOf = (name: string): Unit => ({ name, seconds: 1, run: () => assert.fail() });

  function git(...args: string[]): void {
    const author = [
      '-c',
      'user.name=Test',
      '-c',
      'user.email=test@example.com',
      '-c',
      'commit.gpgsign=false',
    ];
    execFileSync('git', [...author, ...args], { cwd: folder, stdio: 'pipe' });
  }

  function commit(): void {
    git('add', '.');
    git('commit', '--message', 'Change');
  }

  function record(name: string, passed = true, code: Code = currentCode(folder)): void {
    addResults(recordFile(folder), {
      [name]: { outcome: { passed, figure: '' }, seconds: 5, endedMs: 1, code },
    });
  }

  function standing(): readonly string[] {
    const passes = standingPasses(readResults(recordFile(folder)), (changed) => changed.map(unitOf), folder);
    return [...passes].map(
      ([name, { isOnThisCode }]) => `${name} on ${isOnThisCode ? 'this' : 'earlier'} code`,
    );
  }

  beforeEach(() => {
    folder = mkdtempSync(join(parent(), 'repository-'));
    git('init');
    write('a', 'one');
    write('b', 'one');
    commit();
  });

  it('keeps a pass after a change elsewhere, and says that the code is another', () => {
    record('a');
    record('b');
    assert.deepEqual(standing(), ['a on this code', 'b on this code']);
    write('b', 'two');
    assert.deepEqual(standing(), ['a on earlier code']);
    commit();
    assert.deepEqual(standing(), ['a on earlier code']);
  });

  it('ties a pass to the edits that were not committed', () => {
    write('a', 'two');
    write('new', 'one');
    record('a');
    record('new');
    write('a', 'one');
    assert.deepEqual(standing(), ['new on earlier code']);
    write('a', 'two');
    commit();
    assert.deepEqual(standing(), ['a on this code', 'new on this code']);
    rmSync(join(folder, 'new'));
    assert.deepEqual(standing(), ['a on earlier code']);
  });

  it('has no pass after a failure, on an unknown commit, or with other settings', () => {
    record('a');
    record('a', false);
    record('b', true, { ...currentCode(folder), commit: '1'.repeat(40) });
    record('c', true, { ...currentCode(folder), settings: 'v0' });
    assert.deepEqual(standing(), []);
  });

  it('forgets the passes of some units, and keeps their times', () => {
    record('a');
    record('b');
    forget(recordFile(folder), [unitOf('a')]);
    assert.deepEqual(standing(), ['b on this code']);
    assert.equal(readResults(recordFile(folder))['a']?.seconds, 5);
  });
});
