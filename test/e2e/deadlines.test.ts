/** A user's hook that misses its deadline ends the command and is named. Slow or suspended hooks are left alone. */
import assert from 'node:assert/strict';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { verify } from '../../harness/engine/verify.ts';
import { startCommand, type CommandResult, type RunningCommand } from '../command.ts';
import { describeDeeper, itLong } from '../depth.ts';
import { eventually } from '../eventually.ts';
import { temporaryFolder } from './folder.ts';
import { writeHookedTest } from './hookedTest.ts';
import { processesWith } from './processes.ts';

describeDeeper('the deadlines of hooks', (isDeep) => {
  /** A hook that never returns. A loop would use a core until the deadline, so only some hooks loop in every run. */
  const hang = isDeep ? 'spin()' : 'block()';
  const folder = temporaryFolder();
  const start = (args: readonly string[], seconds = 2): RunningCommand =>
    startCommand(args, { ...process.env, ORDEAL_HOOK_SECONDS: String(seconds) });
  const jepsen = async (change: string, ...flags: string[]): Promise<CommandResult> => {
    const file = await writeHookedTest(folder(), change);
    const brief = ['--time-limit', '1', '--rate', '20', '--concurrency', '2', '--seed', '1'];
    return start(['jepsen', '--system', file, ...brief, '--out', join(folder(), 'runs'), ...flags]).ended;
  };
  const check = async (change: string, seconds?: number): Promise<RunningCommand> => {
    const history = join(folder(), 'history.jsonl');
    const events = [1, 2, 3, 4].flatMap((value) => [
      { process: 0, type: 'invoke', f: 'next', key: 'k', value: null },
      { process: 0, type: 'ok', f: 'next', key: 'k', value },
    ]);
    writeFileSync(history, events.map((event) => `${JSON.stringify(event)}\n`).join(''));
    return start(['check', history, '--spec', await writeHookedTest(folder(), change)], seconds);
  };
  const assertNamed = async ({ code, stderr }: CommandResult, message: RegExp): Promise<void> => {
    assert.equal(code, 254, stderr);
    assert.match(stderr, message);
    assert.doesNotMatch(stderr, /debugger|Killed/);
    await eventually('the exit of every process', () => processesWith(folder()).length === 0);
  };

  it('names an operation that blocks after an await, with its line', async () => {
    const change = 'test.operations.next = async (...args) => { await next(...args); for (;;); }';
    await assertNamed(
      await jepsen(change),
      /error: your operation next on n1 did not return within 2 s \(at .*hooked\.mjs:7\)/,
    );
  });

  itLong('names a generator that hangs, also outside namespaces', async () => {
    await assertNamed(
      await jepsen(`test.generate = () => ${hang}`, '--network', 'loopback'),
      /your generate did/,
    );
  });

  itLong('names a checker of a run', async () => {
    await assertNamed(
      await jepsen(`test.checkers = { slow: () => ${hang} }`),
      /your checker slow did not return/,
    );
  });

  itLong('rejects `verify` with the name of the hook', async () => {
    const file = await writeHookedTest(folder(), 'test.connect = () => block()');
    process.env['ORDEAL_HOOK_SECONDS'] = '2';
    try {
      await assert.rejects(verify(file, { timeLimit: 1, out: folder() }), {
        name: 'UsageError',
        message: /^your connect on n1 did not return/,
      });
    } finally {
      delete process.env['ORDEAL_HOOK_SECONDS'];
    }
  });

  itLong('names an operation that blocks `bench`', async () => {
    const file = await writeHookedTest(folder(), 'test.operations.next = () => block()');
    const { ended } = start(['bench', '--system', file, '--out', join(folder(), 'bench')]);
    await assertNamed(await ended, /your operation next on n1 did not return/);
  });

  it('passes a run whose hooks all return', async () => {
    const { code, stdout, stderr } = await jepsen('test.checkers = { slow: () => (block(500), []) }');
    assert.equal(code, 0, stdout + stderr);
  });

  const misses: readonly (readonly [string, string, RegExp])[] = [
    [
      'a top-level await',
      'await new Promise(() => setInterval(() => {}, 99))',
      /your file .* did not finish/,
    ],
    ['top-level code', hang, /your file .*hooked\.mjs did not return/],
    ['a loop of awaits', 'for (;;) await null', /your file .*hooked\.mjs did not return/],
    ["a spec's step", `test.spec.step = () => ${hang}`, /your spec's step did not return/],
    [
      'a synchronous command, which is killed,',
      "test.checkers = { waits: () => execSync('sleep 999; true', { cwd: import.meta.dirname }) }",
      /your checker waits did not return/,
    ],
  ];
  for (const [what, change, message] of misses)
    it(`ends \`check\` if ${what} never finishes`, async () => {
      await assertNamed(await (await check(change)).ended, message);
    });

  itLong('gives the line in a TypeScript source, not in its compiled form', async () => {
    const [history, spec] = [join(folder(), 'history.jsonl'), join(folder(), 'spec.ts')];
    writeFileSync(history, '{"process":0,"type":"invoke","f":"a"}\n{"process":0,"type":"ok","f":"a"}\n');
    writeFileSync(
      spec,
      'type State = number;\n\nexport default {\n  init: 0,\n  step(): State { for (;;); },\n};',
    );
    // Compiling counts as loading, which has the same deadline here.
    await assertNamed(await start(['check', history, '--spec', spec], 5).ended, /\(at .*spec\.ts:5\)/);
  });

  it('limits each step of a spec, not their sum', async () => {
    const { ended } = await check('test.spec.step = (...args) => (block(700), step(...args))');
    const { code, stderr } = await ended;
    assert.equal(code, 0, stderr);
  });

  it('does not count the time for which the process is suspended', async () => {
    const { child, ended } = await check('test.checkers = { slow: () => (mark(), block(3400), []) }');
    await eventually('the checker', () => existsSync(join(folder(), 'reached')));
    child.kill('SIGSTOP');
    // The suspension itself is the input.
    await sleep(2800);
    child.kill('SIGCONT');
    const { code, stderr } = await ended;
    assert.equal(code, 0, stderr);
  });

  it('rejects a deadline that is not a number', async () => {
    await assertNamed(await (await check('', NaN)).ended, /ORDEAL_HOOK_SECONDS must be a number/);
  });
});
