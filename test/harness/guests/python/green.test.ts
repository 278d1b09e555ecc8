/** What a run for real cannot show about gevent. The rest is in `fidelity.test.ts`. */
import assert from 'node:assert/strict';
import { needs } from '../../../programs.ts';
import { missingPython, type Outcome, pythonWith, simulated, withFiles } from './running.ts';

const patch = 'from gevent import monkey; monkey.patch_all()';

function run(lines: readonly string[], seeds?: readonly number[]): Promise<Outcome[]> {
  const command = [pythonWith('gevent') ?? '', 'node.py'];
  return withFiles({ 'node.py': lines.join('\n') }, (folder) => simulated({ folder, command }, seeds));
}

describe('a Python guest that uses gevent', function () {
  this.timeout(120_000);
  beforeEach(function () {
    needs(this, missingPython('gevent'));
  });

  const uses: Readonly<Record<string, string>> = {
    subprocess: 'subprocess.run(["true"])',
    'os.fork': 'gevent.fork()',
    TLS: 'ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER).wrap_socket(socket.socket(), server_side=True)',
    "gevent's stat watchers": 'gevent.get_hub().loop.stat(".")',
    'gevent.libev.corecext.loop': 'from gevent.libev.corecext import loop; loop()',
    'gRPC together with gevent': 'import grpc',
  };

  for (const [feature, use] of Object.entries(uses))
    it(`is told what cannot be simulated: ${feature}`, async () => {
      const imports = 'import gevent, socket, ssl, subprocess';
      await assert.rejects(run([patch, imports, `try: ${use}`, 'except BaseException: pass']), {
        name: 'Unsupported',
        message: `${feature} (at node.py:3)`,
      });
    });

  it('may not patch threads while one runs', async () => {
    const lines = ['import threading', 'threading.Timer(1, int).start()', patch];
    await assert.rejects(run(lines), /patching of threads after one has started \(at node.py:3\)/);
  });

  it('is not pre-empted', async () => {
    const lines = [
      `${patch}; import threading, time`,
      'def count():',
      '  started = time.time()',
      '  for _ in range(100): pass',
      '  print(time.time() - started < 0.0005)',
      'threading.Thread(target=count).start()',
    ];
    for (const { stdout } of await run(lines, [3, 6, 9])) assert.equal(stdout, 'True\n');
  });

  it('sees no address in the order of a group, or in the identifier of a thread', async () => {
    const printed = async (padding: number): Promise<string | undefined> => {
      const [outcome] = await run([
        `${patch}; import gevent.pool, threading`,
        `padding = [gevent.Greenlet() for _ in range(${padding})]`,
        'group = gevent.pool.Group()',
        'jobs = [group.spawn(threading.get_ident) for _ in range(20)]',
        'print([jobs.index(job) for job in group], [job.get() for job in jobs])',
      ]);
      assert.equal(outcome?.failure?.explanation, 'n1 exited with code 0');
      return outcome?.stdout;
    };
    assert.equal(await printed(0), await printed(77));
  });
});
