/** How a Python program's failures are shown, and what is refused instead of being blamed on the program. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { pythonLimits } from '../../../../harness/guests/python/protocol.ts';
import { needs } from '../../../programs.ts';
import { missingPython, pythonWith, simulated, simulatedSource, withFiles } from './running.ts';

async function failureOf(source: string): Promise<string> {
  const [outcome] = await simulatedSource(source);
  return `${outcome?.failure?.kind}: ${outcome?.failure?.explanation}`;
}

const finished = 'crash: n1 exited with code 0';
const onLinux = process.platform === 'linux';

describe('a failing Python program', function () {
  this.timeout(120_000);
  beforeEach(function () {
    needs(this, missingPython());
  });

  it("is shown with the program's own frames", async () => {
    const [outcome] = await simulatedSource('import json\ndef load():\n    return json.loads("")\nload()');
    assert.deepEqual(outcome?.failure?.explanation.split('\n'), [
      'n1 crashed with json.decoder.JSONDecodeError: Expecting value: line 1 column 1 (char 0)',
      '  at node.py:3 in load: return json.loads("")',
      '  at node.py:4 in <module>: load()',
    ]);
    assert.match(outcome.stderr, /^Traceback \(most recent call last\):\n {2}File ".*node.py", line 4/);
  });

  it('is shown with the member of a group of exceptions', async () => {
    const source = `def share():
    return 1 / 0
try:
    share()
except Exception as error:
    import sys
    raise ExceptionGroup("tasks", [error]) if sys.version_info >= (3, 11) else error`;
    assert.match(await failureOf(source), /crashed with ZeroDivisionError: .*\n {2}at node.py:2 in share/);
  });

  it('is shown with its exit code and last words', async () => {
    assert.equal(await failureOf('raise SystemExit("no port")'), 'crash: n1 exited with code 1\n  no port');
  });

  it('is stopped once it has too many threads at a time', async () => {
    const [outcome] = await simulatedSource(`import threading, time
for _ in range(1500):
    threading.Thread(target=int).start()
print("ended threads do not count")
while True:
    threading.Thread(target=time.sleep, args=(9,)).start()`);
    assert.equal(outcome?.stdout, 'ended threads do not count\n');
    assert.match(outcome.storm, /^a storm of threads: n1 had more than 1000 at once/);
  });

  it('spends virtual time on gRPC calls that it retries without a pause', async function () {
    needs(this, missingPython('grpc'));
    const [outcome] = await simulatedSource(`import grpc, time
call = grpc.insecure_channel("127.0.0.1:9").unary_unary("/Store/Get")
attempts, end = 0, time.monotonic() + 5
while time.monotonic() < end:
    try:
        call(b"", timeout=1)
    except grpc.RpcError:
        attempts += 1
print(500 < attempts < 2000 or attempts)`);
    assert.equal(outcome?.stdout, 'True\n');
  });

  it('goes on after an exception in another thread, which is logged', async () => {
    const [outcome] = await simulatedSource(
      'import threading\nthreading.Thread(target=lambda: 1 / 0).start()',
    );
    assert.equal(outcome?.failure?.explanation, 'n1 exited with code 0');
    assert.match(outcome.stderr, /^Exception in thread Thread-1[^]*node.py", line 2[^]*ZeroDivisionError/);
  });

  it('gets one warning for each type and line of an exception that nothing catches', async () => {
    const [outcome] = await simulatedSource(`import _thread, asyncio, sys, threading, time
from concurrent.futures import ThreadPoolExecutor
def fail(kind): raise kind()
async def fail_later(kind): raise kind()
for _ in range(2): threading.Thread(target=fail, args=[KeyError]).start()
threading.Thread(target=lambda: {}[1]).start()
threading.Thread(target=sys.exit).start()
threading.Timer(0.1, fail, [IndexError]).start()
_thread.start_new_thread(fail, (TypeError,))
pool = ThreadPoolExecutor()
pool.submit(fail, ValueError)
pool.submit(fail, ConnectionRefusedError)
pool.submit(fail, NameError).exception()
async def main():
    asyncio.get_running_loop().call_soon(fail, EOFError)
    asyncio.create_task(fail_later(OSError))
    kept = asyncio.create_task(fail_later(AttributeError))
    await asyncio.gather(fail_later(NameError), return_exceptions=True)
    asyncio.create_task(asyncio.sleep(9)).cancel()
    for _ in range(100): await asyncio.sleep(1)
asyncio.run(main())`);
    const listed = outcome!.warnings.map((text) => /uncaught (.*) ended/.exec(text)?.[1]);
    const ofFail = ['EOFError', 'IndexError', 'KeyError', 'TypeError', 'ValueError'].map(
      (kind) => `${kind} at node.py:3`,
    );
    const others = ['AttributeError at node.py:4', 'OSError at node.py:4', 'KeyError at node.py:6'];
    assert.deepEqual(new Set(listed), new Set([...ofFail, ...others]));
    assert.equal(listed.length, 8);
  });

  it('is not started if it does not compile', async () => {
    await assert.rejects(
      failureOf('\nprint(('),
      /ProgramError: the program does not compile:\n {2}node.py:2: /,
    );
  });

  it('is not started without its interpreter', async () => {
    const start = (folder: string): Promise<unknown> =>
      simulated({ folder, command: ['venv/bin/python', 'node.py'] });
    await assert.rejects(
      withFiles({ 'node.py': '' }, start),
      /ProgramError: .*python did not start: .*ENOENT/,
    );
  });

  describe('at the limits', () => {
    const usual = { ...pythonLimits };
    afterEach(() => void Object.assign(pythonLimits, usual));

    it('is stopped in an endless loop, at its line and with a repeatable hash', async () => {
      pythonLimits.startCpuSeconds = 0.3;
      const spin = `import re, threading\nthreading.Thread(target=lambda: re.match("(a*)*b", "a" * 99)).start()`;
      const [one, other] = await simulatedSource(spin, [1, 1]);
      assert.equal(one?.failure?.kind, 'endless-loop');
      assert.match(one.failure.explanation, /^n1 computed .* \(at node.py:2\)/);
      assert.equal(one.hash, other?.hash);
      assert.equal(await failureOf(spin.replace('99', '9')), finished);
    });

    if (onLinux)
      it('is stopped when its memory grows', async () => {
        pythonLimits.memoryBytes = 2 ** 27;
        const grow = 'kept = b"x" * 2 ** 28\nfor _ in iter(int, 1): pass';
        assert.match(await failureOf(grow), /^out-of-memory: n1 used memory .* \(at node.py:\d\)/);
        assert.equal(await failureOf('kept = b"x" * 2 ** 20'), finished);
      });

    it('is not blamed for blocking in C', async () => {
      pythonLimits.stepWallSeconds = 2;
      const block = failureOf('import ctypes\nctypes.CDLL(None).sleep(100)');
      await assert.rejects(block, /Unsupported: a call that blocks in C code \(at node.py:2\)/);
    });
  });
});

describe('what Python cannot do in the simulator', function () {
  this.timeout(120_000);
  beforeEach(function () {
    needs(this, missingPython());
  });

  const imports = 'import ctypes, fcntl, multiprocessing, os, socket, ssl, subprocess, termios, time';
  const uses: Readonly<Record<string, string>> = {
    subprocess: 'subprocess.run(["true"])',
    multiprocessing: 'multiprocessing.Process().start()',
    'os.fork': 'os.fork()',
    'os.system': 'os.system("true")',
    TLS: 'ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT).wrap_socket(socket.socket())',
    'Unix domain sockets': 'socket.socket(socket.AF_UNIX).bind("own.sock")',
    'two sockets on one port':
      'one = socket.create_server(("127.0.0.1", 0), reuse_port=True); socket.create_server(one.getsockname(), reuse_port=True)',
    'ioctl on a socket or a pipe': 'fcntl.ioctl(socket.socket(), termios.FIONREAD, bytes(4))',
    PyThreadState_SetAsyncExc: 'ctypes.pythonapi.PyThreadState_SetAsyncExc(0, None)',
    'reading /dev/urandom (use os.urandom)': 'open("/dev/urandom", "rb")',
    ...(onLinux && { 'C code that opens a socket': 'ctypes.CDLL(None).socket(2, 1, 0)' }),
  };

  for (const [feature, use] of Object.entries(uses))
    it(`is named, even if the program catches errors: ${feature}`, async () => {
      const source = `${imports}\ntry: ${use}\nexcept BaseException: pass`;
      await assert.rejects(failureOf(source), { name: 'Unsupported', message: `${feature} (at node.py:2)` });
    });

  if (onLinux)
    it('includes threads that C code starts', async () => {
      const start =
        'c = ctypes.CDLL(None)\nc.pthread_create(ctypes.byref(ctypes.c_void_p()), None, c.pause, None)';
      await assert.rejects(failureOf(`${imports}\n${start}\ntime.sleep(1)`), /C code that starts a thread/);
    });

  if (onLinux)
    it('includes files in shared memory, which would outlive the seed', async () => {
      const folder = mkdtempSync('/dev/shm/ordeal-test-');
      try {
        await assert.rejects(failureOf(`open("${folder}/state", "w")`), /Unsupported: writing to /);
      } finally {
        rmSync(folder, { recursive: true });
      }
    });

  it('may be imported, and named in code that does not run', async () => {
    assert.equal(
      await failureOf(`${imports}\ndef unused():\n  ${Object.values(uses).join('\n  ')}`),
      finished,
    );
  });

  it('includes a native library, once it is called', async () => {
    const run = async (last: string): Promise<string | undefined> => {
      const files = {
        'site-packages/zmq/__init__.py': 'raise AssertionError("the real one was imported")',
        'node.py': `import sys\nsys.path.append("site-packages")\nimport zmq\n${last}`,
      };
      const command = [pythonWith() ?? '', 'node.py'];
      const [outcome] = await withFiles(files, (folder) => simulated({ folder, command }));
      return outcome?.failure?.explanation;
    };
    await assert.rejects(run('zmq.Context()'), /Unsupported: zmq.Context \(at node.py:4\)/);
    assert.equal(await run('kind = zmq.REQ'), 'n1 exited with code 0');
  });
});
