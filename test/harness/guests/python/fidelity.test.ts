/** A Python guest must observe what it would observe for real. Each program runs in both ways, and must print the same. */
import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { freePort } from '../../../../harness/runtime/process/freePort.ts';
import { itLongUnless } from '../../../depth.ts';
import { needs } from '../../../programs.ts';
import {
  missingPython,
  printedForReal,
  pythonWith,
  simulated,
  simulatedSource,
  withFiles,
} from './running.ts';

const folder = resolve('test/harness/guests/python/programs');

/** The packages that each program needs. */
const programs: Readonly<Record<string, readonly string[]>> = {
  'threads.py': [],
  'clocks.py': [],
  'process.py': [],
  'machine.py': [],
  'objects.py': [],
  'streams.py': [],
  ...(process.platform === 'linux' && { 'ports.py': [] }),
  'readiness.py': [],
  'event_loop.py': [],
  'standard_web.py': [],
  'database.py': [],
  'plain_requests.py': ['requests'],
  'flask_web.py': ['flask', 'requests'],
  'async_web.py': ['aiohttp', 'fastapi', 'uvicorn'],
  'green_threads.py': ['gevent'],
  'green_web.py': ['gevent', 'flask', 'requests'],
  'green_hubs.py': ['gevent'],
};

describe('a Python guest', function () {
  this.timeout(120_000);

  for (const [script, packages] of Object.entries(programs))
    itLongUnless(packages.length < 3)(`prints what Python prints: ${script}`, async function () {
      needs(this, missingPython(...packages));
      const command = [pythonWith(...packages) ?? '', script];
      const program = { folder, stdin: 'first\nsecond é\nthird\n' };
      const expected = await printedForReal({ ...program, command: [...command, String(await freePort())] });
      assert.match(expected, /\ndone\n$/);
      const outcomes = await simulated({ ...program, command: [...command, '9000'] }, [1, 2, 3]);
      for (const { stdout, stderr, failure } of outcomes) {
        assert.equal(failure?.explanation, 'n1 exited with code 0', `${failure?.explanation}\n${stderr}`);
        assert.equal(stdout, expected);
      }
    });

  it("imitates or refuses every member of Python's objects", async function () {
    needs(this, missingPython());
    const program = { folder, command: [pythonWith() ?? '', 'members.py'] };
    const real = (await printedForReal(program)).split('\n');
    const { stdout, failure } = (await simulated(program))[0]!;
    assert.equal(failure?.explanation, 'n1 exited with code 0');
    assert(real.includes('os.sendfile'));
    const imitated = new Set(stdout.split('\n'));
    assert.deepEqual(
      real.filter((member) => !imitated.has(member)),
      [],
    );
  });

  it('is refused a member that only the real object has, and blamed for one that neither has', async function () {
    needs(this, missingPython());
    const calling = (member: string) => simulatedSource(`import socket; socket.socket().${member}(1)`);
    await assert.rejects(calling('recvmsg'), {
      name: 'Unsupported',
      message: 'socket.recvmsg (at node.py:1)',
    });
    assert.match((await calling('recieve'))[0]?.failure?.explanation ?? '', /crashed with AttributeError/);
  });

  it('sends a file to a file and to a socket', async function () {
    needs(this, missingPython());
    const source = [
      'import shutil, socket',
      'one, other = socket.socketpair()',
      'one.sendfile(open(shutil.copy("node.py", "copy"), "rb"), 7, 6)',
      'print(other.recv(100))',
    ];
    assert.equal((await simulatedSource(source.join('\n')))[0]?.stdout, "b'shutil'\n");
  });

  it('imports its own package, even if the simulator uses one of that name', async function () {
    needs(this, missingPython());
    const files = {
      'json/__init__.py': '',
      'json/decoder.py': 'whose = "own"',
      'node.py': 'from json.decoder import whose\nprint(whose)',
    };
    await withFiles(files, async (folder) => {
      const program = { folder, command: [pythonWith() ?? '', 'node.py'] };
      const [outcome] = await simulated(program);
      assert.equal(outcome?.stdout, await printedForReal(program));
    });
  });
});
