import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { requireGdb } from '../../../../harness/guests/native/debugger/gdbProcess.ts';
import { gdbSignalOf } from '../../../../harness/guests/native/debugger/signalNumbers.ts';
import { signals } from '../../../../harness/guests/native/kernel/signals.ts';
import { watchpointsFor } from '../../../../harness/guests/native/x64/debugRegisters.ts';
import { commandLine, watch } from '../../../command.ts';
import { missingProgram, needs } from '../../../programs.ts';
import { withFiles } from '../python/running.ts';
import { missingFor } from './running.ts';

const builds = {
  'main.c': ['cc', '-g', '-pthread', '-o', 'main', 'main.c'],
  'main.rs': ['rustc', '-g', 'main.rs'],
  'main.go': ['go', 'build', '-gcflags=-N -l', 'main.go'],
} as const;

/** The node is killed after the first operation. The last one reads too old a value, unless the node crashes at it. */
const scenario = {
  seed: 1,
  profile: 'crash',
  timing: 0,
  nodes: 1,
  concurrency: 1,
  timeLimitMs: 2000,
  rate: null,
  hasFinalReads: false,
  hasQuietNetwork: true,
  schedule: [{ id: 0, fault: 'kill', atMs: 300, durationMs: 100, params: { target: 'one' }, seed: '1' }],
  operations: [
    { key: 'k0', f: 'read', value: null, thread: 0, atUs: 100_000 },
    { key: 'k0', f: 'read', value: null, thread: 0, atUs: 1_000_000 },
    { key: 'k0', f: 'write', value: 1, thread: 0, atUs: 1_100_000 },
    { key: 'k0', f: 'read', value: null, thread: 0, atUs: 1_200_000 },
  ],
};

/** A command for gdb, and what it must print. */
type Exchange = readonly [command: string, answer?: RegExp];

const sameHash = /The run was the same as without the debugger/;

/** Pipes the commands to `sim --debug`, and checks each answer. Returns what is printed after gdb has ended. */
async function converse(
  context: Mocha.Context,
  name: keyof typeof builds,
  manifest: object,
  exchanges: readonly Exchange[],
): Promise<string> {
  needs(context, [...(await missingFor(name)), ...missingProgram('gdb')]);
  const files = {
    [name]: readFileSync(new URL(`debugged/${name}`, import.meta.url), 'utf8'),
    'start.sh': '#!/bin/sh\nmkdir -p /data/logs\n./main "$1" | cat\n',
    'submission.json': JSON.stringify({
      name: 'forgetful',
      model: 'eventual',
      build: builds[name],
      ...manifest,
    }),
  };
  return withFiles(files, async (folder) => {
    const path = join(folder, 'scenario.json');
    const options = { submission: folder, nodes: 1, set: [], timeLimit: 2 };
    writeFileSync(path, JSON.stringify({ version: 1, options, scenario }));
    const child = spawn(process.execPath, [commandLine, 'sim', '--replay', path, '--debug', 'n1']);
    child.stdin.end(exchanges.map(([command]) => `${command}\n`).join(''));
    // This waits for every process that holds the pipes, so also for gdb and the worker.
    const { code, stdout, stderr } = await watch(child).ended;
    assert.equal(code, 1, stdout + stderr);
    const answers = stdout.split('(gdb) ').slice(1);
    for (const [at, [command, answer]] of exchanges.entries())
      if (answer)
        assert.match(answers[at] ?? '', answer, `${command}: no ${answer.source} in\n${stdout}${stderr}`);
    return answers.at(-1)!;
  });
}

describe('a replay under gdb', () => {
  it('steps through C, keeps breakpoints across a restart, and stops at the fatal signal', async function () {
    const end = await converse(this, 'main.c', { run: ['./main', '{port}', 'crash'] }, [
      ['break warm_up'],
      ['dprintf tick,"tick %d\\n",ticks'],
      ['continue', /tick 0\n.*warm_up \(start=1\).*usleep\(250000\)/s],
      ['thread apply all backtrace', /keep_ticking.*warm_up/s],
      ['set variable start = 7'],
      ['next', /tick 1\ntick 2\n.*return start/],
      ['finish', /Value returned is \$1 = 1\.5/],
      ['watch requests'],
      ['continue', /Old value = 0\nNew value = 1\nanswer/],
      ['delete 3'],
      ['continue', /n1 starts again.*warm_up \(start=2\)/s],
      ['delete'],
      ['tbreak answer if $time() > 1.05'],
      ['continue', /answer \(client.*\[1\.10\d+ s\] $/s],
      ['tbreak close'],
      ['continue'],
      ['stepi 60'],
      ['continue', /SIGSEGV.*count=0x0.*\*count \+= 1/s],
      ['continue', /The run fails here/],
    ]);
    assert.match(end, sameHash);
  });

  it('finds the server behind a wrapper, and stops after the guilty operation', async function () {
    const end = await converse(this, 'main.c', { run: ['./start.sh', '{port}'], model: 'raft' }, [
      ['set print address off'],
      ['break warm_up if start == 2'],
      // Only the C library calls this, so the executable has no symbol for it.
      ['dprintf clock_nanosleep,"sleeps\\n"'],
      ['continue', /n1 starts again.*warm_up \(start=2\)/s],
      ['continue', /sleeps\n.*\[1\.20\d+ s\] The run fails here.*stopped/s],
      ['print main::start', /= 2/],
      ['quit'],
    ]);
    assert.match(end, /You left the debugger/);
  });

  it('counts the start-up down to 0, and shows the end of the run as a normal exit', async function () {
    await converse(this, 'main.c', { run: ['./main', '{port}'], model: 'raft' }, [
      ['print $time()', /= -0\.\d+/],
      ['continue', /The run fails here/],
      ['continue', /exited normally/],
    ]);
  });

  it('follows Rust into a thread, across a restart, and to its panic', async function () {
    const end = await converse(this, 'main.rs', { run: ['./main', '{port}'] }, [
      ['break main::warm_up'],
      ['continue', /warm_up \(start=1\)/],
      ['next', /start \* 10/],
      ['finish', /Value returned is \$1 = 10/],
      ['continue', /n1 starts again.*warm_up \(start=2\)/s],
      ['continue', /rust_panic/],
      ['backtrace', /main::main \(\) at main\.rs:16/],
      ['continue', /about to exit with code 101/],
      ['continue', /The run fails here/],
    ]);
    assert.match(end, sameHash);
  });

  it('follows Go across a restart, to its nil pointer and its panic', async function () {
    const end = await converse(this, 'main.go', { run: ['./main', '{port}'] }, [
      ['break main.go:11'],
      ['continue', /warmUp \(start=1/],
      ['goroutine 2 backtrace', /forcegchelper/],
      ['next', /return start/],
      ['continue', /n1 starts again.*warmUp \(start=2/s],
      ['continue', /SIGSEGV.*\*count\+\+/s],
      ['continue', /fatalpanic/],
      ['backtrace', /main\.answer/],
      ['continue', /about to exit with code 2/],
      ['continue', /The run fails here/],
    ]);
    assert.match(end, sameHash);
  });

  it('says what to install', () => {
    const { PATH } = process.env;
    process.env['PATH'] = '';
    try {
      assert.throws(requireGdb, /apt-get install gdb/);
    } finally {
      process.env['PATH'] = PATH;
    }
  });

  it("translates Linux's signals to gdb's", () => {
    const numbers = [0, signals.SIGABRT, signals.SIGBUS, signals.SIGURG, signals.SIGUSR1, 32, 34, 64];
    assert.deepEqual(numbers.map(gdbSignalOf), [0, 6, 10, 16, 30, 77, 46, 78]);
  });

  it('watches an unaligned range in aligned pieces', () => {
    assert.deepEqual(watchpointsFor(6, 11), [
      { address: 6, watchedBytes: 2 },
      { address: 8, watchedBytes: 8 },
      { address: 16, watchedBytes: 1 },
    ]);
  });
});
