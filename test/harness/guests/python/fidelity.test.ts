/** A Python guest must observe what it would observe for real. Each program runs in both ways, and must print the same. */
import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { freePort } from '../../../../harness/runtime/process/freePort.ts';
import { needs } from '../../../programs.ts';
import { missingPython, printedForReal, pythonWith, simulated, withFiles } from './running.ts';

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
    it(`prints what Python prints: ${script}`, async function () {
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
