/** The lives of a Python node: they repeat exactly, follow the faults, and leave nothing behind. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { nodeId } from '../../../../harness/base/ids.ts';
import { orElse } from '../../../../harness/base/orElse.ts';
import { createPrng } from '../../../../harness/base/prng.ts';
import { closeForkServers, python } from '../../../../harness/guests/python/language.ts';
import type { GuestTransport } from '../../../../harness/guests/transport.ts';
import { Turns } from '../../../../harness/guests/turns.ts';
import { VirtualProcess } from '../../../../harness/guests/virtualProcess.ts';
import { Scheduler } from '../../../../harness/simulator/scheduler.ts';
import type { Simulation } from '../../../../harness/simulator/simulation.ts';
import { TraceHash } from '../../../../harness/simulator/traceHash.ts';
import { eventually } from '../../../eventually.ts';
import { needs } from '../../../programs.ts';
import { missingPython, pythonWith, simulated, simulatedSource, withFiles } from './running.ts';

/** Starts a node, does one action each second, and returns the lines that it printed. */
function printedDuring(
  source: string,
  actions: readonly ((node: VirtualProcess) => unknown)[],
): Promise<string[]> {
  return withFiles({ 'node.py': source }, async (folder) => {
    const script = join(folder, 'node.py');
    const create = await python.load(script, { command: [pythonWith() ?? '', script], folder, env: {} });
    const scheduler = new Scheduler();
    const simulation = { scheduler, hash: new TraceHash(), steps: 0 } as Simulation;
    let printed = '';
    const ignore = (): void => undefined;
    const stdout = (_: unknown, text: string): void => void (printed += text);
    const transport = { started: ignore, ended: ignore, stdout } as unknown as GuestTransport;
    const turns = new Turns();
    const node = new VirtualProcess({
      ...{ node: nodeId(1), script, args: [], env: {}, workingDirectory: folder, stdin: undefined, create },
      ...{ preempts: false, losesPower: false },
      ...{ prng: createPrng(1), simulation, transport, turns, trace: undefined, excusesExit: () => false },
    });
    node.start(ignore);
    for (const [at, action] of [...actions, () => node.discard()].entries())
      scheduler.after((at + 1) * 1e6, () => void action(node));
    await turns.run(() => scheduler.step());
    return printed.trimEnd().split('\n');
  });
}

describe('the life of a Python node', function () {
  this.timeout(120_000);
  beforeEach(function () {
    needs(this, missingPython());
  });

  afterEach(closeForkServers);

  it('depends on its seed, and on neither earlier seeds nor the process', async () => {
    const folder = resolve('test/harness/guests/python/programs');
    const program = { folder, command: [pythonWith() ?? '', 'chance.py'] };
    const [first, second, again] = await simulated(program, [1, 2, 1]);
    assert.equal(first?.failure?.explanation, 'n1 exited with code 0');
    assert.deepEqual(again, first);
    assert.deepEqual(await simulated(program, [2]), [second]);
    for (const line of first.stdout.split('\n').slice(0, 6)) assert(!second?.stdout.includes(line), line);
  });

  it("depends on neither the machine's time zone nor the order of its folders", async () => {
    const [outcome] = await simulatedSource(`
import ctypes, glob
getenv = ctypes.CDLL(None).getenv
getenv.restype = ctypes.c_char_p
for name in "dbfeac": open(name, "w").close()
print(getenv(b"TZ").decode(), *glob.glob("?"))`);
    assert.equal(outcome?.stdout, 'UTC a b c d e f\n');
  });

  it('has its own temporary folder, even if a library has looked for one', async () => {
    const files = {
      'site-packages/early.py': 'import tempfile\ntempfile.gettempdir()',
      'node.py': 'import early, tempfile\ntempfile.NamedTemporaryFile()\nprint("written")',
    };
    await withFiles(files, async (folder) => {
      const env = { PYTHONPATH: join(folder, 'site-packages') };
      const [outcome] = await simulated({ folder, command: [pythonWith() ?? '', 'node.py'], env });
      assert.equal(outcome?.stdout, 'written\n');
    });
  });

  it('sees a clock fault in wall time only', async () => {
    const source = `
import datetime, time
wall, steady = time.time(), time.monotonic()
time.sleep(1.5)
print(round(time.time() - wall, 1), round(datetime.datetime.now().timestamp() - wall, 1), round(time.monotonic() - steady, 1))
input()`;
    assert.deepEqual(await printedDuring(source, [(node) => (node.clockOffsetMs = -60_000)]), [
      '-58.5 -58.5 1.5',
    ]);
  });

  it('runs no timer during a pause', async () => {
    const source = 'import time\ntime.sleep(1.5)\nprint(round(time.monotonic()))\ninput()';
    const actions = [
      (node: VirtualProcess) => node.pause(),
      () => undefined,
      (node: VirtualProcess) => node.resume(),
    ];
    assert.deepEqual(await printedDuring(source, actions), ['3']);
  });

  it('gets input that arrived during a pause before its wait for that input times out', async () => {
    const source = `
import select, sys, threading, time
threading.Timer(1.1, lambda: None).start()
print(len(select.select([sys.stdin], [], [], 2.5)[0]))
time.sleep(60)`;
    const actions = [
      (node: VirtualProcess) => node.pause(),
      (node: VirtualProcess) => node.input('line\n'),
      (node: VirtualProcess) => node.resume(),
    ];
    assert.deepEqual(await printedDuring(source, actions), ['1']);
  });

  const logging = `
import signal, sys
log = open("log", "a+")
log.seek(0)
print(repr(log.read()))
log.write("buffered")
HANDLER
input()`;
  const restart = (node: VirtualProcess): void => node.start(() => undefined);
  const orderly = 'signal.signal(signal.SIGTERM, lambda *_: sys.exit())';
  for (const [title, handler, end, kept] of [
    ['loses its buffers when it is killed', orderly, 'kill', "''"],
    ['loses its buffers on SIGTERM without a handler', '', 'stop', "''"],
    ['flushes its buffers when it exits on SIGTERM', orderly, 'stop', "'buffered'"],
  ] as const)
    it(title, async () => {
      const printed = await printedDuring(logging.replace('HANDLER', handler), [
        (node) => node[end](),
        restart,
      ]);
      assert.deepEqual(printed, ["''", kept]);
    });

  if (process.platform === 'linux')
    it('ends, and its files are deleted, when the simulator is killed', async () => {
      const source = 'open("started", "w").close()\nfor _ in iter(int, 1): pass';
      await withFiles({ 'program/node.py': source, 'tmp/kept': '' }, async (folder) => {
        const temporary = join(folder, 'tmp');
        const program = { folder: join(folder, 'program'), command: [pythonWith(), 'node.py'] };
        const code = `import('./test/harness/guests/python/running.ts').then((it) => it.simulated(${JSON.stringify(program)}))`;
        const env = { ...process.env, TMPDIR: temporary };
        const simulator = spawn(process.execPath, ['--import', './harness/build/loader.js', '-e', code], {
          env,
        });
        const left = (): string[] =>
          orElse(() => readdirSync(temporary, { recursive: true, encoding: 'utf8' }), []);
        const hasMark = (pid: string): boolean =>
          orElse(() => readFileSync(`/proc/${pid}/environ`, 'utf8').includes(temporary), false);
        try {
          await eventually('the node runs', () => left().some((path) => path.endsWith('started')));
        } finally {
          simulator.kill('SIGKILL');
        }
        await eventually(
          'its files are gone',
          () => !left().some((path) => path.startsWith('ordeal-python-')),
        );
        await eventually('its processes are gone', () => !readdirSync('/proc').some(hasMark));
      });
    });
});
