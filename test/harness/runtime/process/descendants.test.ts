/** A node is all of its descendants, even one that has no parent, no group and no variable in common with it. */
import assert from 'node:assert/strict';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { nodeId, type NodeId } from '../../../../harness/base/ids.ts';
import { lockLimitOf, stateOf as processOf } from '../../../../harness/runtime/platform.ts';
import { BypassWatch } from '../../../../harness/runtime/process/bypass/bypassWatch.ts';
import { missingForFaketime, prepareFaketime } from '../../../../harness/runtime/process/faketime.ts';
import {
  startCluster,
  type ClusterOptions,
  type ProcessCluster,
} from '../../../../harness/runtime/process/processCluster.ts';
import type { NodeProgram } from '../../../../harness/runtime/process/program.ts';
import { Bubblewrap, nodeLimits } from '../../../../harness/runtime/sandbox/bubblewrap.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { eventually } from '../../../eventually.ts';
import { missingProgram, needs } from '../../../programs.ts';
import { needsSandbox } from '../sandbox/needsSandbox.ts';
import { missingForMarks } from './missingForMarks.ts';
import { isAlive, stateOf } from './toyNode.ts';

const n1 = nodeId(1);
const n2 = nodeId(2);

/** On SIGTERM, the daemon takes a while to add a line to `saved`. A deaf one goes on. */
const daemon = `
if [ "$1" = deaf ]; then trap '' TERM; else trap 'sleep 0.2; echo daemon >>saved; exit' TERM; fi
echo $$ >daemon.pid
while :; do sleep 60 & wait; done`;

/** It ends at once on SIGTERM, as the shell that starts it does. It listens once the daemon runs. */
const server = `
const [port, kind] = process.argv.slice(2);
const fs = require('node:fs');
fs.rmSync('daemon.pid', { force: true });
const options = { detached: true, stdio: 'ignore', env: { PATH: process.env.PATH } };
require('node:child_process').spawnSync('sh', ['-c', 'sh "$@" &', 'sh', __dirname + '/daemon.sh', kind], options);
const timer = setInterval(() => {
  if (!fs.statSync('daemon.pid', { throwIfNoEntry: false })?.size) return;
  clearInterval(timer);
  require('node:net').createServer((socket) => socket.destroy()).listen(Number(port), '127.0.0.1');
}, 5);`;

/** Linux shows it as a zombie, since its first thread has ended. It listens only after that. */
const threaded = `
import ctypes, os, signal, socket, sys, threading, time
def serve():
    while ') Z' not in open('/proc/self/stat').read(): time.sleep(0.005)
    listener = socket.create_server(('127.0.0.1', int(sys.argv[1])))
    signal.sigwait([signal.SIGTERM])
    time.sleep(0.2)
    open('saved', 'w').close()
    os._exit(0)
signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTERM])
threading.Thread(target=serve).start()
ctypes.CDLL(None).pthread_exit(None)`;

describe('a node with a start script and a daemon', () => {
  let cluster: ProcessCluster;
  afterEach(() => cluster?.close());
  const folder = temporaryFolder();

  before(function () {
    needs(this, missingForMarks());
  });

  async function start(
    more: Partial<ClusterOptions>,
    kind = 'polite',
    clock?: NodeProgram['clock'],
  ): Promise<void> {
    const reads = [join(folder(), 'server.cjs'), join(folder(), 'daemon.sh')] as const;
    writeFileSync(reads[0], server);
    writeFileSync(reads[1], daemon);
    const program: ClusterOptions['program'] = ({ port }) => ({
      command: ['sh', '-c', '"$@"; exit', 'sh', process.execPath, reads[0], String(port), kind],
      reads,
      ...(clock && { clock }),
    });
    cluster = await startCluster({
      nodes: 1,
      folder: folder(),
      seed: 1,
      stopGraceMs: 60_000,
      program,
      ...more,
    });
  }

  const fileOf = (node: NodeId, name: string): string => join(cluster.place(node).dataDirectory, name);
  const daemonOf = (node: NodeId): number => Number(readFileSync(fileOf(node, 'daemon.pid'), 'utf8'));

  async function perform(kind: 'kill' | 'stop' | 'start' | 'pause' | 'resume'): Promise<void> {
    assert.deepEqual(await cluster.perform([{ kind, node: n1 }]), []);
  }

  it('is paused, killed and cleaned up whole, and apart from other nodes', async () => {
    await start({ nodes: 2 });
    const [own, other] = [daemonOf(n1), daemonOf(n2)];
    await perform('pause');
    assert.equal(stateOf(own), 'T');
    assert.notEqual(stateOf(other), 'T');
    await perform('resume');
    await eventually('it resumes', () => stateOf(own) !== 'T');
    await perform('kill');
    assert.deepEqual([isAlive(own), isAlive(other), existsSync(fileOf(n1, 'saved'))], [false, true, false]);
    await cluster.close();
    assert.ok(!isAlive(other));
  });

  it('is cleaned up if the supervisor dies, which has kept no mark', async () => {
    await start({});
    const supervisor = processOf(cluster.processOf(n1))!.parent;
    assert.equal(processOf(supervisor)?.parent, process.pid);
    assert.equal(lockLimitOf(supervisor), lockLimitOf(process.pid));
    process.kill(supervisor, 'SIGKILL');
    await eventually('the daemon is gone', () => !isAlive(daemonOf(n1)));
  });

  for (const isSandboxed of [false, true])
    it(`has stopped when its last process ends${isSandboxed ? ', in a sandbox' : ''}`, async function () {
      if (isSandboxed) needsSandbox(this);
      const machine = { env: process.env, home: folder(), hidden: [folder()] };
      await start(
        isSandboxed ? { sandbox: new Bubblewrap(join(folder(), 'nodes'), machine, nodeLimits) } : {},
      );
      const startedMs = performance.now();
      // A restarted sandbox has another process 1.
      for (const kind of ['stop', 'start', 'pause', 'stop'] as const) await perform(kind);
      assert.equal(readFileSync(fileOf(n1, 'saved'), 'utf8'), 'daemon\ndaemon\n');
      assert.ok(performance.now() - startedMs < 60_000, 'before its time is up');
    });

  it('has not stopped while a thread outlasts the first one of its process', async function () {
    needs(this, missingProgram('python3'));
    await start({
      program: ({ port }) => ({
        command: ['sh', '-c', '"$@"; exit', 'sh', 'python3', '-c', threaded, `${port}`],
      }),
    });
    await perform('stop');
    assert.ok(existsSync(fileOf(n1, 'saved')));
  });

  /** The server itself is the daemon. */
  const detachedServer =
    (prefix: string): ClusterOptions['program'] =>
    ({ port }) => {
      const code = `fs.writeFileSync('daemon.pid', String(process.pid)); net.createServer((socket) => socket.destroy()).listen(${port}, '127.0.0.1')`;
      const script = `${prefix} (setsid env -i "$@" &); exec sleep 600`;
      return { command: ['bash', '-c', script, 'bash', process.execPath, '-e', code] };
    };

  it('is watched whole for connections around its links', async function () {
    needs(this, missingProgram('bash'));
    await start({ nodes: 2, program: detachedServer('') });
    assert.deepEqual(await new BypassWatch(cluster, () => undefined).stop(), {});
  });

  it('says that faults cannot reach a server that has no mark', async function () {
    needs(this, missingProgram('bash'));
    await start({ program: detachedServer('ulimit -x 1000;') });
    try {
      for (const kind of ['pause', 'stop', 'kill'] as const) {
        const problems = await cluster.perform([{ kind, node: n1 }]);
        assert.match(problems.join(), /cannot follow.*in the foreground/, kind);
        assert.equal(cluster.state(n1), 'up');
      }
    } finally {
      process.kill(daemonOf(n1), 'SIGKILL');
    }
  });

  it('is killed when its time to stop is up', async () => {
    await start({ stopGraceMs: 100 }, 'deaf');
    await perform('stop');
    assert.ok(!isAlive(daemonOf(n1)));
  });

  it('says that the clock of the daemon is not shifted', async function () {
    needs(this, missingForFaketime());
    await start({}, 'polite', { preload: await prepareFaketime(folder()) });
    const problems = await cluster.perform([{ kind: 'clock', node: n1, offsetMs: 60_000 }]);
    assert.match(problems.join(), /some processes of n1 run without libfaketime.*LD_PRELOAD/);
  });
});
