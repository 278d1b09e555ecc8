/** `jepsen --faults disk` on real programs: it finds a missing sync, blames no other program, and leaves nothing behind. */
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { RunConfig } from '../../harness/contract/config.ts';
import { missingForPowerLoss } from '../../harness/runtime/power/unplug.ts';
import { runCommand, startCommand, type CommandResult } from '../command.ts';
import { itLong } from '../depth.ts';
import { eventually } from '../eventually.ts';
import { needs } from '../programs.ts';
import { writeStore } from './fileStore.ts';
import { folderOfCheckedRuns } from './checkedRuns.ts';
import { processesWith } from './processes.ts';

describe('power loss on real processes', () => {
  const folder = folderOfCheckedRuns();
  const latest = (file: string): string => readFileSync(join(folder(), 'latest', file), 'utf8');
  const argsFor = (...flags: readonly string[]): readonly string[] => [
    ...['jepsen', '--faults', 'disk', '--fault-interval', '1', '--time-limit', '2', '--rate', '50'],
    ...['--seed', '1', '--out', folder(), ...flags],
  ];
  const runStore = (...flags: readonly string[]): Promise<CommandResult> =>
    runCommand(argsFor('--system', writeStore(folder()), ...flags));

  before(function () {
    needs(this, missingForPowerLoss());
  });

  it('finds a missing sync, and says how much was undone', async () => {
    const { code, stdout, stderr } = await runStore('--set', 'mode=unsynced');
    assert.equal(code, 1, stdout + stderr);
    assert.match(
      stdout,
      /lost write on "s0", after n1 lost power\n[^]*\n {2}power loss undid \d+ unsynced bytes\n/,
    );
    assert.match(latest('report.html'), /power loss undid \d+ unsynced bytes/);
    const { schedule } = JSON.parse(latest('config.json')) as RunConfig;
    assert.ok(schedule.every(({ params }) => params['damage'] === 'cut'));
    assert.deepEqual(processesWith(folder()), []);
  });

  it('passes its twin that syncs, without a warning, even with torn writes', async () => {
    const { code, stdout, stderr } = await runStore('--torn-writes');
    assert.equal(code, 0, stdout + stderr);
    assert.match(
      stdout,
      /faults: disk \d+× \(power loss .*\)\n[^!]*not tested: .*\nrepeat .* --torn-writes /,
    );
    const { schedule } = JSON.parse(latest('config.json')) as RunConfig;
    assert.ok(schedule.some(({ params }) => params['damage'] === 'tear'));
  });

  itLong("cannot pass a store whose file is outside the node's folder, and names that file", async () => {
    const { code, stdout, stderr } = await runStore(
      '--set',
      'mode=unsynced',
      '--set',
      'file=../../elsewhere',
    );
    assert.equal(code, 2, stdout + stderr);
    assert.match(stdout, /could not reach \S+\/nodes\/elsewhere: unsynced writes survived there/);
    assert.equal((await runCommand(['check', join(folder(), 'latest')])).code, 2);
  });

  itLong('leads with the node that cannot restart, and its error', async () => {
    const { code, stdout, stderr } = await runStore('--set', 'mode=brittle');
    assert.notEqual(code, 0, stdout + stderr);
    assert.match(stdout, /^.*n1 could not restart: Error: the snapshot is empty/);
    assert.doesNotMatch(stdout, /could not be injected/);
  });

  it('is refused with the reason if the program behind it cannot be built', async () => {
    const compiler = '#!/bin/sh\necho "error: no errno.h" >&2; exit 1';
    writeFileSync(join(folder(), 'cc'), compiler, { mode: 0o755 });
    const env = { ...process.env, PATH: `${folder()}:${process.env['PATH']}` };
    const { code, stderr } = await startCommand(argsFor('--system', writeStore(folder())), env).ended;
    assert.equal(code, 254, stderr);
    assert.match(stderr, /power loss needs a C compiler .*: error: no errno\.h/);
  });

  itLong('leaves no process after SIGKILL', async () => {
    const { child, ended } = startCommand(
      argsFor('--submission', 'test/submissions/eventual-node', '--time-limit', '100'),
    );
    const left = (): string[] =>
      processesWith(folder()).flatMap(({ pid, commandLine }) => (pid === child.pid ? [] : [commandLine]));
    await eventually('nodes', () => left().some((line) => line.startsWith('node store.mjs')));
    assert.ok(left().some((line) => line.includes('/unplug watch ')));
    child.kill('SIGKILL');
    await ended;
    await eventually(
      () => `the exit of ${left().join('; ')}`,
      () => left().length === 0,
    );
  });
});
