/** Starts users' tests and system definitions on real processes, with hooks and servers that misbehave. */
import assert from 'node:assert/strict';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { nodeId } from '../../../../harness/base/ids.ts';
import { planRun } from '../../../../harness/engine/plan.ts';
import { isStopped } from '../../../../harness/runtime/process/supervisor/processGroup.ts';
import type { NodeControl, TestNode } from '../../../../harness/targets/custom/defineTest.ts';
import { definitionOf } from '../../../../harness/targets/custom/load.ts';
import { loadedTarget } from '../../../../harness/targets/custom/target.ts';
import { withGrace } from '../../../../harness/targets/deployment/hooks.ts';
import type { RunningSystem } from '../../../../harness/targets/systemUnderTest.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { english } from '../../../english.ts';
import { eventually } from '../../../eventually.ts';

const node = nodeId(1);
const never = (): Promise<never> => new Promise(() => undefined);
/** For the tests that wait for a deadline. Node must still be able to start within it on a busy machine. */
const impatient = { readySeconds: 4 };

/** Fails before listening if its folder has a file `early`, and once the file `late` appears. It logs to stdout. */
const script = `
const fail = (why) => (console.log(why), process.exit(1));
const has = (name) => fs.existsSync(path.join(process.env.HOME, name));
if (has('early')) (console.error('a mere warning'), fail('fatal: the log is corrupt'));
setInterval(() => has('late') && fail('cannot load the snapshot'), 10);
net.createServer().listen(18_500, process.argv[1]);`;
const server = {
  port: 18_500,
  command: ({ address }: TestNode) => [process.execPath, '-e', script, address],
};
const client = { connect: () => null, operations: { read: never, write: never }, readySeconds: 90 };

const testWith = (hooks: object, fields: object = {}): object => ({
  ...{ ...client, workload: 'register', guarantee: 'linearizable', faults: [] },
  nodes: { app: { ...server, ...hooks } },
  ...fields,
});
const systemWith = (hooks: object, fields: object = {}): object => ({
  ...{ ...client, ...server, name: 'toy', workloads: ['register'], close: () => undefined },
  claim: () => ({ guarantees: ['linearizable'], because: 'it says so' }),
  ...hooks,
  ...fields,
});

describe('starting a deployment', () => {
  const folder = temporaryFolder();
  const data = (...names: string[]): string => join(folder(), 'nodes', 'n1', 'data', ...names);
  let running: RunningSystem | undefined;
  afterEach(async () => {
    await running?.close();
    running = undefined;
  });

  async function start(definition: object, signal = new AbortController().signal): Promise<RunningSystem> {
    const settings = { network: 'loopback', seed: 1, faults: 'none' };
    const { target, config } = planRun(loadedTarget(definitionOf(definition, 'toy.js'), 'toy.js', settings));
    return (running = await target.start(config, { folder: folder(), signal }));
  }

  async function restart({ cluster }: RunningSystem): Promise<string> {
    await cluster.perform([{ kind: 'kill', node }]);
    return (await cluster.perform([{ kind: 'start', node }])).join();
  }

  for (const [kind, definitionWith] of Object.entries({ test: testWith, system: systemWith }))
    describe(`of a user’s ${kind}`, () => {
      it('waits for hooks that settle, at every start, and leaves no data', async () => {
        const calls: string[] = [];
        const hook = (name: string) => (at: TestNode) => at.run(['touch', name]).then(() => calls.push(name));
        const system = await start(definitionWith({ prepare: hook('prepare'), started: hook('started') }));
        assert.equal(await restart(system), '');
        assert.deepEqual(calls, ['prepare', 'started', 'prepare', 'started']);
        assert.deepEqual([existsSync(data('started')), english(await system.warnings?.())], [true, []]);
        await system.close();
        assert.ok(!existsSync(data()));
      });

      for (const hook of ['prepare', 'started', 'setup', 'status', 'connect']) {
        const withHook = (code: unknown): object =>
          ['prepare', 'started'].includes(hook)
            ? definitionWith({ [hook]: code })
            : definitionWith({}, { [hook]: code });

        // Both kinds share the code that waits for a client.
        if (kind === 'test' || ['prepare', 'started'].includes(hook))
          it(`names a ${hook} that never settles`, () =>
            assert.rejects(start({ ...withHook(never), ...impatient }), {
              name: 'ProgramError',
              message: new RegExp(`your ${hook} on n1 did not finish within 4 s|n1: ${hook} took more than`),
            }));

        it(`stops waiting for ${hook} when interrupted, and leaves no data`, async () => {
          const interrupt = new AbortController();
          let release = (): void => undefined;
          const hang = (): Promise<void> => {
            setImmediate(() => interrupt.abort());
            return new Promise((resolve) => (release = resolve));
          };
          const definition = { ...withHook(hang), readySeconds: 3600 };
          await assert
            .rejects(start(definition, interrupt.signal), { name: 'Interrupted' })
            .finally(() => release());
          assert.ok(!existsSync(data()));
        });
      }

      for (const hook of ['command', 'env', ...(kind === 'system' ? ['operate'] : [])])
        it(`rejects a promise from ${hook}`, () =>
          assert.rejects(start(definitionWith({ [hook]: never })), {
            name: 'ProgramError',
            message: new RegExp(`^your ${hook}( on n1)? returned a promise`),
          }));
    });

  for (const hook of ['prepare', 'started'])
    it(`names a ${hook} that never settles at a restart`, async () => {
      let calls = 0;
      const system = await start(testWith({ [hook]: () => (++calls > 1 ? never() : null) }, impatient));
      assert.match(await restart(system), new RegExp(`^start: your ${hook} on n1 did not finish within 4 s`));
    });

  it('names the step of a fault that never settles, and waits for one that does', async () => {
    const faults = [{ name: 'jam', start: never, stop: (at: TestNode) => at.run(['touch', 'stopped']) }];
    const { cluster } = await start(testWith({}, { faults }));
    const perform = (step: 'start' | 'stop'): Promise<readonly string[]> =>
      cluster.perform([{ kind: 'custom', fault: 'jam', node, step }]);
    assert.deepEqual(await perform('start'), ['jam: your start on n1 did not finish within 5 s']);
    assert.deepEqual([await perform('stop'), existsSync(data('stopped'))], [[], true]);
  });

  it('waits for a server that listens on another port first', async () => {
    const late = `const listen = (port) => net.createServer().listen(port, process.argv[1]);
      listen(18_501).on('listening', () => setTimeout(listen, 6000, 18_500));`;
    const command = ({ address }: TestNode) => [process.execPath, '-e', late, address];
    const { cluster } = await start(testWith({ command }, { readySeconds: 20 }));
    assert.equal(cluster.isDown(node), false);
  });

  it('pauses and resumes a daemon that a node has started', async () => {
    const launcher = `const daemon = child_process.spawn('sleep', ['600'], { detached: true, stdio: 'ignore' });
      daemon.unref();
      console.log(daemon.pid);`;
    const line = '"$1" -e "$0" >"$HOME/pid" && exec "$@"';
    const command = (at: TestNode) => ['sh', '-c', line, launcher, ...server.command(at)];
    const { cluster } = await start(testWith({ command }));
    const daemon = Number(readFileSync(data('pid'), 'utf8'));
    await cluster.perform([{ kind: 'pause', node }]);
    assert.equal(isStopped(daemon), true);
    await cluster.perform([{ kind: 'resume', node }]);
    assert.equal(isStopped(daemon), false);
  });

  it('starts and restarts a worker, and names one that exits at once', async () => {
    const withWorker = (code: string): object =>
      testWith({}, { nodes: { worker: { command: () => ['sh', '-c', code] }, app: server } });
    await assert.rejects(
      start(withWorker('exit 3')),
      /node n1 \(worker\) exited with code 3 right after it started/,
    );
    const system = await start(withWorker('exec sleep 600'));
    assert.deepEqual([await restart(system), system.cluster.isDown(node)], ['', false]);
  });

  describe('with a fault that stops its node', () => {
    type Hook = (at: TestNode & NodeControl) => unknown;
    const own = (step: 'start' | 'stop') => ({ kind: 'custom', fault: 'damage', node, step }) as const;
    const startWith = async (hook: Hook): Promise<RunningSystem['cluster']> =>
      (await start(testWith({}, { faults: [{ name: 'damage', start: hook }] }))).cluster;

    it('keeps it down until both that fault and a kill have ended', async () => {
      const cluster = await startWith((at) => at.stop());
      const held: boolean[] = [];
      cluster.watch({
        onHeld: ({ isDown }) => held.push(isDown),
        onExited: assert.fail,
        onFailed: assert.fail,
      });
      const [kill, restarted] = [
        { kind: 'kill', node },
        { kind: 'start', node },
      ] as const;
      const down: boolean[] = [];
      for (const action of [
        own('start'),
        kill,
        restarted,
        own('stop'),
        own('start'),
        kill,
        own('stop'),
        restarted,
      ]) {
        assert.deepEqual(await cluster.perform([action]), []);
        down.push(cluster.isDown(node));
      }
      assert.deepEqual(down, [true, true, true, false, true, true, true, false]);
      assert.deepEqual(held, [true, false, true, false]);
    });

    it('starts it again if the fault throws, and takes no orders afterwards', async () => {
      let kept: NodeControl | undefined;
      const cluster = await startWith((at) => (kept = at).kill().then(() => assert.fail('oops')));
      assert.match((await cluster.perform([own('start')])).join(), /^damage: .*oops/);
      await assert.rejects(async () => kept?.kill(), /only while the fault's start or stop runs/);
      assert.equal(cluster.isDown(node), false);
    });

    it('blames the node if it cannot start on the damaged files', async () => {
      const cluster = await startWith(async (at) => {
        await at.kill();
        writeFileSync(join(at.folder, 'early'), '');
        await at.start();
      });
      const [problem = '', ...others] = await cluster.perform([own('start')]);
      assert.match(problem, /^start: node n1 exited with code 1[^]*the log is corrupt/);
      assert.deepEqual(others, []);
    });
  });

  it('still restarts nodes and undoes faults after an interrupt', async () => {
    const interrupt = new AbortController();
    const touch = (name: string) => (at: TestNode) => at.run(['touch', name]);
    const faults = [{ name: 'jam', start: never, stop: touch('stopped') }];
    const system = await start(testWith({ prepare: touch('prepared') }, { faults }), interrupt.signal);
    interrupt.abort();
    assert.equal(await restart(system), '');
    assert.deepEqual(
      await system.cluster.perform([{ kind: 'custom', fault: 'jam', node, step: 'stop' }]),
      [],
    );
    assert.ok(existsSync(data('stopped')));
  });

  it('gives up on a hook some time after an interrupt, whichever came first', async () => {
    const aborted = (signal: AbortSignal): Promise<unknown> =>
      new Promise((resolve) => signal.addEventListener('abort', resolve));
    const interrupt = new AbortController();
    const earlier = withGrace(interrupt.signal, aborted, 1);
    interrupt.abort();
    await Promise.all([earlier, withGrace(interrupt.signal, aborted, 1)]);
  });

  it('warns if background administration fails to stop', async () => {
    const system = await start(systemWith({ operate: () => () => assert.fail('still busy') }));
    (await system.connect()).close();
    assert.match(english(await system.warnings?.())?.join() ?? '', /stops operate threw: still busy/);
  });

  describe('whose node fails', () => {
    const kept = (): string => `The nodes' data was kept in ${join(folder(), 'nodes/*/data')}`;

    it('keeps the data of a failed start, and says where', async () => {
      const starting = start(testWith({ prepare: () => writeFileSync(data('early'), '') }));
      await assert.rejects(starting, ({ message }: Error) => {
        assert.match(message, /fatal: the log is corrupt/);
        return message.endsWith(kept());
      });
      assert.ok(existsSync(data('early')));
    });

    it('reports the node’s own error for a failed restart, and keeps the data', async () => {
      const system = await start(testWith({}));
      writeFileSync(data('early'), '');
      assert.match(await restart(system), /^start: node n1 exited with code 1[^]*fatal: the log is corrupt/);
      assert.deepEqual(english(await system.warnings?.()), [`n1 did not come back up. ${kept()}`]);
      await system.close();
      assert.ok(existsSync(data('early')));
    });

    it('does the same for a node that exits after it began to listen', async () => {
      const system = await start(testWith({}));
      const exits: string[] = [];
      system.cluster.watch({ onExited: (_, why) => exits.push(why), onFailed: assert.fail });
      writeFileSync(data('late'), '');
      await eventually('the exit', () => exits.length > 0);
      assert.deepEqual(exits, ['exited with code 1: cannot load the snapshot']);
      await system.close();
      assert.ok(existsSync(data('late')));
    });

    it('leaves no data if a later restart succeeds', async () => {
      const system = await start(testWith({}));
      writeFileSync(data('early'), '');
      assert.notEqual(await restart(system), '');
      rmSync(data('early'));
      assert.deepEqual([await restart(system), english(await system.warnings?.())], ['', []]);
      await system.close();
      assert.ok(!existsSync(data()));
    });
  });
});
