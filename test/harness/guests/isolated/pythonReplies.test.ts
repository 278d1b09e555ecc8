/** An isolated Python process has pipes of its own to the worker, and can send anything over them, or nothing. */
import assert from 'node:assert/strict';
import { readdirSync, readlinkSync } from 'node:fs';
import { orElse } from '../../../../harness/base/orElse.ts';
import { asLifePaths, asLifeReply } from '../../../../harness/guests/isolated/replies.ts';
import { hostLimits } from '../../../../harness/guests/isolated/warden.ts';
import { Garbled } from '../../../../harness/guests/pipePair.ts';
import { scratchFolder } from '../../../../harness/guests/scratch.ts';
import type { Isolation } from '../../../../harness/guests/transport.ts';
import { whyNoSandbox } from '../../../../harness/runtime/netns/machine.ts';
import { allProcesses } from '../../../../harness/runtime/platform.ts';
import { isAlive, processTreeOf } from '../../../../harness/runtime/process/supervisor/processGroup.ts';
import { eventually } from '../../../eventually.ts';
import { needs } from '../../../programs.ts';
import { needsSandbox } from '../../runtime/sandbox/needsSandbox.ts';
import { missingPython, pythonWith, withFiles } from '../python/running.ts';
import { withSimulator, type Program, type Run } from './running.ts';

/** It runs its input as code. */
const source = `import ctypes, json, os, sys, time
host, libc = sys.modules["ordeal_guest.host"], ctypes.CDLL(None)
def send(text): host._write(host._output, text.encode())
def reply(*parts): send(json.dumps(parts) + "\\n")
def receive(): host._read(host._input, 1000)
exec(sys.stdin.read())`;

const strongest: Isolation = whyNoSandbox() === null ? 'sandbox' : 'process';

function withProgram<T>(settings: Partial<Program>, use: (run: Run) => Promise<T>): Promise<T> {
  const command = [pythonWith()!, 'node.py'];
  return withFiles({ 'node.py': source }, (folder) =>
    withSimulator({ folder, command, isolation: strongest, ...settings }, use),
  );
}

/** Whatever `attempt` does, the run after it is the same as the one before. */
function thenRecovers(attempt: (run: Run) => Promise<void>, isolation = strongest): Promise<void> {
  return withProgram({ isolation }, async (run) => {
    const before = await run('print("well")');
    assert.equal(before.printed, 'well\n');
    await attempt(run);
    assert.deepEqual(await run('print("well")'), before);
  });
}

async function assertTimesOut(run: Run, code: string): Promise<void> {
  const { callMs } = hostLimits;
  hostLimits.callMs = 500;
  try {
    await assert.rejects(run(code), { name: 'Unsupported', message: /not responding/ });
  } finally {
    hostLimits.callMs = callMs;
  }
}

describe('the replies of an isolated Python process', () => {
  beforeEach(function () {
    needs(this, missingPython());
  });

  it('must have the shape of the protocol', () => {
    const effects = [
      'flush',
      ['constructor'],
      ['preempted', 2],
      ['sync', {}],
      ['keepSynced', [[]]],
      ['keepSynced', Array<string>(257).fill('file')],
      ['write', 1, { length: 2 ** 31 }],
      ['schedule', 1, 20],
      ['exceeded', 'endless-loop', 'only a host may say so'],
    ];
    for (const reply of [
      null,
      {},
      [[]],
      [{}, 1],
      [[], '1'],
      [[], Infinity],
      ...effects.map((one) => [[one], 1]),
    ])
      assert.throws(() => asLifeReply(reply), Garbled, JSON.stringify(reply));
    for (const then of ['ask', null, 20]) asLifeReply([[['sync', null], ['freePort']], then]);
    const paths = { scratch: '/s', root: '/s/n1', folder: '/s/n1/program', data: '/s/n1/data' };
    assert.deepEqual(asLifePaths({ ...paths, other: 1 }), paths);
    for (const wrong of [null, 'path', { ...paths, root: 1 }, { ...paths, data: 'x'.repeat(5000) }])
      assert.throws(() => asLifePaths(wrong), Garbled);
  });

  it('are refused if they are malformed, unsolicited or endless', () =>
    thenRecovers(async (run) => {
      const programs = {
        garbage: 'send("garbage\\n"); receive()',
        'a wrong type': 'reply([["listen", "80"]], None); receive()',
        'a second reply': 'send("[[], null]\\n" * 2); receive()',
        'an endless line': 'while True: send("x" * 65536)',
        'endless effects': 'while True: reply([["flush"]] * 5000, "ask"); receive()',
        'endless bytes': `while True: send(" " * 60000 + '[[], "ask"]\\n'); receive()`,
      };
      for (const [name, code] of Object.entries(programs))
        await assert.rejects(run(code), { name: 'Unsupported', message: /floods or garbles/ }, name);
    }));

  it('end in a crash if a line is cut short or a pipe is closed', () =>
    thenRecovers(async (run) => {
      for (const [code, explanation] of [
        ['send("[[], nu"); libc._exit(0)', /^n1 ended unexpectedly/],
        ['libc.close(host._output); libc.pause()', /^n1 was ended by SIGKILL/],
        ['libc.close(host._input); reply([], "ask"); libc.pause()', /^n1 was ended by SIGKILL/],
      ] as const) {
        const { failure } = await run(code);
        assert.equal(failure?.kind, 'crash');
        assert.match(failure.explanation, explanation);
      }
    }));

  it('do not reach the next life, nor does what the last one has left unread', () =>
    thenRecovers(async (run) => {
      const leaveAnswer = 'reply([["address"]], "ask"); host._read(host._input, 1); libc._exit(0)';
      assert.equal((await run(leaveAnswer)).failure?.kind, 'crash');
    }));

  it('do not reach the next life if they follow an exit', function () {
    if (process.platform !== 'linux') this.skip();
    return thenRecovers(async (run) => {
      // The worker reads 64 KiB at a time, so it never sees what follows this line.
      const line = `json.dumps([[["exit", "left"]], None]).ljust(65535) + "\\n"`;
      const widen = 'libc.fcntl(host._output, 1031, 2 ** 17)';
      assert.equal(
        (await run(`${widen}; send(${line} + "stale"); receive()`)).failure?.explanation,
        'n1 left',
      );
    });
  });

  for (const isolation of new Set([strongest, 'process'] as const))
    it(`are not awaited for ever: ${isolation}`, () =>
      thenRecovers((run) => assertTimesOut(run, 'send("[["); receive()'), isolation));

  it('have one deadline for a whole step, even if it calls the host', () =>
    thenRecovers((run) => assertTimesOut(run, 'while True: host.ask("sync", None); libc.usleep(20000)')));

  it('come over pipes that a sandboxed program cannot remove or list', async function () {
    needsSandbox(this);
    const code = `path = os.readlink(f"/proc/self/fd/{host._output}").encode()
print(os.path.exists(path), libc.unlink(path), libc.chmod(path, 0), os.access(os.path.dirname(path), os.R_OK))`;
    await thenRecovers(async (run) => assert.equal((await run(code)).printed, 'True -1 -1 False\n'));
  });

  it('make the same run with one host, a host for each node, and none', async () => {
    const code = 'print(os.getpid(), os.urandom(4)); time.sleep(1); sys.exit(os.getcwd())';
    const plain = await withProgram({ isolation: undefined, nodes: 2 }, (run) => run(code));
    assert.match(plain.failure?.explanation ?? '', /exited with code 1\n {2}n\d\/program$/);
    for (const isolation of new Set([strongest, 'process'] as const))
      assert.deepEqual(await withProgram({ isolation, nodes: 2 }, (run) => run(code)), plain);
  });

  it('leave out the output that nobody reads, except for last words', () =>
    withProgram({ isUnread: true }, async (run) => {
      const { failure } = await run('for _ in range(150): print("x" * 2 ** 20)\nsys.exit("no port")');
      assert.equal(failure?.explanation, 'n1 exited with code 1\n  no port');
    }));

  it('leave no pipe, file or process once the program is closed', async function () {
    needsSandbox(this);
    const scratch = scratchFolder('pipes');
    const descendants = (): number[] => processTreeOf(process.pid, allProcesses()).map(({ id }) => id);
    const openPipes = (): string[] =>
      readdirSync('/proc/self/fd')
        .map((name) => orElse(() => readlinkSync(`/proc/self/fd/${name}`), ''))
        .filter((path) => /\/ordeal-(pipes|host|python)-/.test(path));
    const before = { pipes: openPipes(), files: readdirSync(scratch) };
    for (const isolation of ['sandbox', undefined] as const) {
      const started = await withProgram({ isolation }, async (run) => {
        await assert.rejects(run('send("garbage\\n"); receive()'));
        await run('time.sleep(100)');
        return descendants().filter((id) =>
          orElse(() => readlinkSync(`/proc/${id}/cwd`), '').includes('ordeal-guest-'),
        );
      });
      assert.notDeepEqual(started, []);
      assert.deepEqual({ pipes: openPipes(), files: readdirSync(scratch) }, before);
      await eventually('its processes are gone', () => !started.some(isAlive));
    }
  });
});
