import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { nodeId } from '../../../../harness/base/ids.ts';
import type { SimOptions } from '../../../../harness/campaign/simulate.ts';
import { runDebugger } from '../../../../harness/cli/sim/debug.ts';
import { DebuggedRun, refusalOf } from '../../../../harness/campaign/replay/debuggedRun.ts';
import { javascript } from '../../../../harness/guests/javascript/language.ts';
import { missingForNative } from '../../../../harness/guests/native/installation.ts';
import { native } from '../../../../harness/guests/native/language.ts';
import { commandLine, watch, type CommandResult, type RunningCommand } from '../../../command.ts';
import { itFurther, itLong } from '../../../depth.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { processesWith } from '../../../e2e/processes.ts';
import { eventually } from '../../../eventually.ts';
import { missingProgram, needs } from '../../../programs.ts';
import { missingPython, pythonWith, simulatedSource } from '../../guests/python/running.ts';

const forgetful = readFileSync('test/harness/campaign/replay/forgetful.py', 'utf8');

/** The read at 0.6 s misses the write before the restart. */
const scenario = {
  seed: 1,
  profile: 'crash',
  timing: 0,
  nodes: 1,
  concurrency: 1,
  timeLimitMs: 1000,
  schedule: [{ id: 0, fault: 'kill', atMs: 200, durationMs: 100, params: { target: 'one' }, seed: '1' }],
  operations: [
    { key: 'k0', f: 'write', value: 1, thread: 0, atUs: 0 },
    { key: 'k0', f: 'read', value: null, thread: 0, atUs: 600_000 },
    { key: 'k1', f: 'write', value: 2, thread: 0, atUs: 800_000 },
  ],
  rate: null,
  hasFinalReads: false,
  hasQuietNetwork: true,
};

const sameHash = /The run was the same as without the debugger/;

function assertInOrder({ stdout, stderr }: CommandResult, patterns: readonly RegExp[]): void {
  let rest = stdout;
  for (const pattern of patterns) {
    const found = pattern.exec(rest);
    assert.ok(found, `${pattern} is missing or out of order in\n${stdout}${stderr}`);
    rest = rest.slice(found.index + found[0].length);
  }
}

describe('sim --debug', () => {
  const folder = temporaryFolder();

  function storeScenario(selection: SimOptions, changes: object = {}): string {
    const path = join(folder(), 'stored.json');
    const options = { ...selection, set: [], timeLimit: 1 };
    writeFileSync(path, JSON.stringify({ version: 1, options, scenario: { ...scenario, ...changes } }));
    return path;
  }

  function storeProgram(source: string, changes?: object): string {
    const run = [pythonWith(), 'node.py', '{port}'];
    writeFileSync(join(folder(), 'node.py'), source);
    writeFileSync(
      join(folder(), 'submission.json'),
      JSON.stringify({ name: 'forgetful', model: 'quorum', run }),
    );
    return storeScenario({ submission: folder() }, changes);
  }

  /** The variable marks its processes. */
  function start(path: string): RunningCommand {
    const args = [commandLine, 'sim', '--replay', path, '--debug', 'n1'];
    return watch(spawn(process.execPath, args, { env: { ...process.env, MARK: folder() }, detached: true }));
  }

  async function stoppedAt(prompt: string, path: string): Promise<RunningCommand> {
    const running = start(path);
    let printed = '';
    running.child.stdout!.on('data', (chunk: Buffer) => (printed += chunk.toString()));
    await eventually(
      () => `a prompt in ${printed}`,
      () => printed.includes(prompt) || running.child.exitCode !== null,
    );
    return running;
  }

  async function finish(
    { child, ended }: RunningCommand,
    commands: readonly string[],
  ): Promise<CommandResult> {
    child.stdin!.end(commands.map((line) => `${line}\n`).join(''));
    const result = await ended;
    await eventually('no process is left', () => processesWith(folder()).length === 0);
    return result;
  }

  it('refuses what it cannot debug, and says what to do', async () => {
    const refuses = (options: SimOptions, why: RegExp, json = false): Promise<void> =>
      assert.rejects(runDebugger('n7', options, { json, language: 'en', reporter: [] }), why);
    const submission = resolve('test/submissions/quorum-node-forgets');
    await refuses({}, /add --replay/);
    await refuses({ isolation: 'sandbox' }, /omit --sandbox/);
    await refuses({}, /combined with --json/, true);
    await refuses({ replay: storeScenario({ model: 'raft' }) }, /not offered for reference models/);
    await refuses({ replay: storeScenario({ submission, isolation: 'sandbox' }) }, /remove "isolation"/);
    await refuses({ replay: storeScenario({ submission }, { nodes: 3 }) }, /no node n7: .* n1, n2, n3/);
    await refuses({ replay: folder() }, /is a folder of runs/);
  });

  it('is not offered for JavaScript, Java, or Python at its system calls', () => {
    const node = nodeId(1);
    const run = new DebuggedRun({ node, language: 'en', failure: undefined });
    for (const [language, script, why] of [
      [javascript, '/app/server', /not offered for JavaScript/],
      [native, '/usr/bin/node', /not offered for JavaScript/],
      [native, '/usr/bin/java', /not offered for Java\./],
      [native, '/usr/bin/python3', /pdb is not offered here/],
    ] as const)
      assert.throws(() => run.open([{ node, language, script, args: ['main.js'] }]), why);
  });

  it('takes a compiled server that is called node', () => {
    const launch = { node: nodeId(1), language: native, script: '/app/node', args: ['8000'] };
    assert.equal(refusalOf(launch), undefined);
  });

  itFurther('ends nothing in a stop of two minutes in gdb', async function () {
    const missing = missingForNative();
    needs(this, missing === undefined ? missingProgram('gdb') : [missing]);
    this.timeout(300_000);
    const operations = [{ key: 'k0', f: 'read', value: null, thread: 0, atUs: 0 }];
    const submission = resolve('test/submissions/counter-c');
    const path = storeScenario({ submission }, { nodes: 3, operations, schedule: [] });
    const running = await stoppedAt('(gdb)', path);
    await sleep(120_000);
    assertInOrder(await finish(running, ['continue']), [sameHash]);
  });

  describe('with pdb', () => {
    before(function () {
      needs(this, missingPython());
    });

    it('steps through threads and tasks, keeps breakpoints in a restart, and stops at the failure', async () => {
      const commands = [
        ['tbreak store, key == "k0"', 'b Handler.do_GET, "k0" in self.path'],
        ['b node.py:36', 'commands', 'silent', 'p "stored", sent["key"]', 'c'],
        ['c', 'n', 'threads', 'p __import__("time").sleep(1)'],
        ['c', 'b', 's', 'r', 'n'],
        ['c', 'p values', 'threads 4', 'p ticks > 0', 'c'],
      ];
      const result = await finish(start(storeProgram(forgetful)), commands.flat());
      assertInOrder(result, [
        /-> await asyncio.sleep\(0.05\)\n\(Pdb n1 0\.00\d+ s\) n/,
        /^\n.*\n-> values\[key\] = value\n\(Pdb n1 0\.0[56]/,
        /\* 1 MainThread: node.py:14 in store/,
        /node.py:35 in do_POST/,
        /node.py:20 in tick/,
        /time stands still/,
        /\('stored', 'k0'\)/,
        /"POST .*" 200/,
        /\[0\.200000 s\] n1 has ended\n.* n1 starts again/,
        /node.py\(30\)do_GET/,
        /\n2 +breakpoint .*node.py:30\n\tstop only if/,
        /node.py\(25\)look_up/,
        /--Return--/,
        /node.py\(31\)do_GET/,
        /\[0\.6\d+ s\] The run fails here. regular/,
        /p values\n\{\}/,
        /p ticks > 0\nTrue/,
        /\('stored', 'k1'\)/,
        sameHash,
      ]);
      assert.doesNotMatch(result.stdout, /another thread/);
      assert.equal(result.code, 1);
    });

    it('stops in another task during a step, at breakpoint(), and in the frame of an uncaught exception', async () => {
      const crash =
        'ticks += 1\n        if "k0" in values:\n            breakpoint()\n            values[ticks]';
      const path = storeProgram(forgetful.replace('ticks += 1', crash));
      const interruptedStep = ['tbreak node.py:13', 'c', 'tbreak node.py:21', 'n'];
      assertInOrder(await finish(start(path), [...interruptedStep, 'c', 'c', 'p ticks', 'c']), [
        /another thread or task of n1 has reached a breakpoint.*\n.*node.py\(21\)tick/,
        /-> values\[ticks\]/,
        /n1 did not catch KeyError: \d/,
        /p ticks\n\d/,
        /The run fails here. crash/,
        sameHash,
      ]);
    });

    it('stops at a time, and in the handler of the stale read', async () => {
      const commands = ['tbreak node.py:21, ordeal_time() > 0.5', 'c', 'c', 'u', 'p value, self.path', 'c'];
      assertInOrder(await finish(start(storeProgram(forgetful)), commands), [
        /\(Pdb n1 -0\.\d+ s\) tbreak/,
        /node.py\(21\)tick.*\n.*\n\(Pdb n1 0\.5[0-4]/,
        /The run fails here. regular.*\n.*n1 is about to give the response/,
        /node.py\(31\)do_GET/,
        /\(None, '.*k0/,
        sameHash,
      ]);
    });

    it('stops between two steps if another node gave the stale read', async () => {
      const [write, read] = scenario.operations;
      const operations = [write, { ...read, thread: 1 }];
      const path = storeProgram(forgetful, { nodes: 2, concurrency: 2, schedule: [], operations });
      const result = await finish(start(path), ['c', 'p "k0" in values', 'threads 3', 'p ticks > 0', 'c']);
      assertInOrder(result, [/fails here.* read of k0 at n2/, /values\nTrue/, /p ticks > 0\nTrue/, sameHash]);
      assert.doesNotMatch(result.stdout, /about to give/);
    });

    it('survives Ctrl-C at a prompt, and quits at the end of its input', async () => {
      const running = await stoppedAt('(Pdb', storeProgram(forgetful));
      process.kill(-running.child.pid!, 'SIGINT');
      const result = await finish(running, ['c']);
      assertInOrder(result, [/The run fails here/, /\(Pdb/, /You left the debugger/]);
      assert.equal(result.code, 1);
    });

    it('ignores breakpoints without the flag, also where threads are pre-empted', async () => {
      const source = (added: string): string => `import threading, time
def count():
    for n in range(20):
        ${added}
        print(n, time.time())
for _ in range(3):
    threading.Thread(target=count).start()
`;
      const added = 'if n > 1: breakpoint(); import pdb; pdb.set_trace()';
      assert.deepEqual(await simulatedSource(source(added), [3]), await simulatedSource(source(''), [3]));
    });

    itLong('stops in an endless loop', async () => {
      const path = storeProgram(
        forgetful.replace('values[key] = value', 'for _ in iter(lambda: key, "probe"):\n        pass'),
      );
      const result = await finish(start(path), ['c', 'q']);
      assertInOrder(result, [/has computed for 3 s/, /node.py\(1[45]\)/, /You left the debugger/]);
    });

    itLong('ends nothing in a stop of two minutes', async function () {
      this.timeout(300_000);
      const running = await stoppedAt('(Pdb', storeProgram(forgetful));
      await sleep(120_000);
      assertInOrder(await finish(running, ['c', 'c']), [/The run fails here. regular/, sameHash]);
    });
  });
});
