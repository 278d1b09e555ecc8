/** `verify` and `--repeat` on users' tests, with real processes. */
import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { libraryFile } from '../../harness/build/library.ts';
import { VerificationError, verify, type RunResult } from '../../harness/index.ts';
import { installProblem } from '../../harness/targets/database/installed.ts';
import { postgresql } from '../../harness/targets/database/postgresql/index.ts';
import { commandLine, runCommand } from '../command.ts';
import { itLong } from '../depth.ts';
import { eventually } from '../eventually.ts';
import { needsNamespaces } from '../harness/runtime/netns/needsNamespaces.ts';
import { needs } from '../programs.ts';
import { folderOfCheckedRuns } from './checkedRuns.ts';
import { processesWith } from './processes.ts';

/** A test of a server that must respond `pong`. `fields` override the defaults. */
const pingTest = (fields: string): string => `
import { appendFileSync } from 'node:fs';
import { connect } from 'node:net';
const server = "http.createServer((_, response) => response.end('pong')).listen(8080, process.env.HOST)";
// Must not keep any command from ending.
setInterval(() => undefined, 60_000);
export default {
  nodes: { app: { port: 8080, command: () => ['node', '-e', server], env: (node) => ({ HOST: node.address }),
    started: (node) => appendFileSync(import.meta.filename + '.starts', node.name) } },
  connect: (node) => node.url,
  operations: { ping: async (url) => (await fetch(url)).text() },
  generate: () => ({ f: 'ping' }),
  spec: { init: 0, step: (state, _, output) => (output === 'unknown' || output.value === 'pong' ? state : 'inconsistent') },
  final: { f: 'ping' },
  timeoutMs: 10_000,
  faults: [],
  ${fields}
};`;

describe('a user’s own test', () => {
  const folder = folderOfCheckedRuns();
  const write = (fields: string): string => {
    const file = join(folder(), 'ping.mjs');
    writeFileSync(file, pingTest(fields));
    return file;
  };

  itLong('lets a restarted node wait for a paused one, for longer than readySeconds', async function () {
    needsNamespaces(this);
    const file = write(`readySeconds: 5, faults: ['pause', 'kill'], nodes: {
      db: { port: 8080, command: () => ['node', '-e', server], env: (node) => ({ HOST: node.address }) },
      app: { port: 8080, command: () => ['node', '-e', 'http.get(process.env.DB, () => ' + server + ')'],
        env: (node) => ({ HOST: node.address, DB: node.urlOf('db') }) } },`);
    const schedule = join(folder(), 'schedule.json');
    const entries = [
      { fault: 'pause', atMs: 300, durationMs: 6500, params: { nodes: ['n1'] } },
      { fault: 'kill', atMs: 500, durationMs: 100, params: { nodes: ['n2'] } },
    ];
    writeFileSync(schedule, JSON.stringify(entries));
    const result = await verify(file, { schedule, timeLimit: 8, rate: 20, out: folder() });
    const history = readFileSync(join(result.folder, 'history.jsonl'), 'utf8');
    assert.deepEqual(history.match(/node-(not-)?ready/g), ['node-ready']);
  });

  it('runs overlapping commands without root, returns their output, and names the untried faults', async () => {
    const file = write(`nodes: { app: { port: 8080, dropRoot: true, env: (node) => ({ HOST: node.address }),
      command: () => ['node', '-e', 'assert(process.getuid() > 0);' + server],
      async prepare(node) {
        const lines = ['until [ -e b ]; do sleep 0.05; done; echo first; echo noise >&2', 'touch b; id -u'];
        const outputs = await Promise.all(lines.map((line) => node.run(['sh', '-c', line])));
        appendFileSync(import.meta.filename + '.outputs', outputs.join(''));
      } } },`);
    const { untriedFaults = [] } = await verify(file, { timeLimit: 1, rate: 20, seed: 1, out: folder() });
    assert.match(readFileSync(`${file}.outputs`, 'utf8'), /^first\n[1-9]\d*\n$/);
    assert.ok(untriedFaults.includes('kill') && !untriedFaults.includes('partition'), untriedFaults.join());
  });

  it('says where an example is, outside a clone', () => {
    const example = 'test/examples/gallery/redlock.ordeal.ts';
    const args = [resolve(commandLine), 'jepsen', example];
    const { stderr } = spawnSync(process.execPath, args, { cwd: folder(), encoding: 'utf8' });
    assert.equal(resolve(folder(), /comes with Ordeal: use (.*)/.exec(stderr)?.[1] ?? ''), resolve(example));
  });

  itLong('finds the oversell in the inventory example, with a report and a repro command', async function () {
    needsNamespaces(this);
    const line = installProblem(postgresql);
    needs(this, line === null ? [] : [line]);
    const options = {
      set: { sale: 'unlocked' },
      faults: [],
      timeLimit: 2,
      seed: 1,
      // The race is rare on a slow machine. The search ends at the first violation.
      repeat: 9,
      out: folder(),
    };
    await assert.rejects(verify('test/examples/inventory/inventory.ordeal.ts', options), (error) => {
      assert.ok(error instanceof VerificationError);
      assert.match(error.message, /^inventory: Not linearizable.*\n {2}\S/);
      assert.match(
        error.message,
        /^repeat {2}.* --system \S+inventory\.ordeal\.ts .*--set sale=unlocked --seed \d$/m,
      );
      const report = new URL(/^report {2}(.*)$/m.exec(error.message)?.[1] ?? '');
      const log = /href="(nodes\/n1\/\w+\.log)"/.exec(readFileSync(report, 'utf8'))?.[1] ?? 'no link';
      for (const path of [log, 'nodes/n1/data']) assert.ok(existsSync(new URL(path, report)), path);
      return true;
    });
  });

  it('passes the first example of the manual, with its server', async function () {
    const line = installProblem(postgresql);
    needs(this, line === null ? [] : [line]);
    const page = readFileSync('harness/docs/own-tests.md', 'utf8');
    const block = (language: string): string => page.split(`\`\`\`${language}\n`)[1]?.split('```')[0] ?? '';
    const file = join(folder(), 'tickets.ordeal.ts');
    writeFileSync(file, block('ts'));
    writeFileSync(join(folder(), 'app.js'), block('js'));
    symlinkSync(resolve('node_modules'), join(folder(), 'node_modules'));
    await verify(file, { faults: [], timeLimit: 2, rate: 20, seed: 1, out: folder() });
  });

  it('runs its hook after each start, and survives an uncaught error of its driver', async () => {
    // Node's first fetch never settles if its connection closes while the HTTP parser loads. So it is made before the kill.
    const file = write(`connect: (node) => (connect(1, node.address), node.url),
      setup: async (url) => void (await (await fetch(url)).text()),`);
    const schedule = join(folder(), 'schedule.json');
    writeFileSync(
      schedule,
      '[{"fault": "kill", "atMs": 500, "durationMs": 100, "params": {"target": "one"}}]',
    );
    const flags = ['--schedule', schedule, '--time-limit', '1.5', '--network', 'loopback', '--out', folder()];
    const { code, stdout, stderr } = await runCommand(['jepsen', '--system', file, ...flags]);
    assert.equal(code, 0, stdout + stderr);
    assert.match(stdout, /your connect on n1 caused an uncaught error in the background .*ECONNREFUSED/);
    assert.equal(readFileSync(`${file}.starts`, 'utf8'), 'n1n1');
    assert.ok(!existsSync(join(folder(), 'latest', 'nodes', 'n1', 'data')));
  });

  it('reaches a running cluster, repeats until a violation, and is checked again only with --spec', async () => {
    let runs = 0;
    const server = createServer((request, response) => {
      if (request.url === '/setup') runs++;
      response.end(runs < 2 ? 'pong' : 'bang');
    }).listen(0, '127.0.0.1');
    await once(server, 'listening');
    try {
      const { port } = server.address() as AddressInfo;
      const file = write(`nodes: ['http://127.0.0.1:${port}'], setup: (url) => fetch(url + '/setup'),`);
      const flags = ['--repeat', '5', '--seed', '7', '--time-limit', '0.5', '--out', folder(), '--json'];
      const junit = join(folder(), 'junit.xml');
      flags.push('--reporter', `junit=${junit}`);
      const { code, stdout, stderr } = await runCommand(['jepsen', '--system', file, ...flags]);
      const result = JSON.parse(stdout) as RunResult;
      assert.deepEqual([code, result.seed, runs], [1, 8, 2], stderr);
      const [first, ...later] = new Set(readFileSync(junit, 'utf8').match(/(?<=classname=")[^"]*/g));
      assert.deepEqual(later, [`${first} run 2`]);
      const unnamed = await runCommand(['check', result.folder]);
      assert.equal(unnamed.code, 2);
      assert.match(unnamed.stdout + unnamed.stderr, /--spec \S+ping\.mjs/);
      assert.equal((await runCommand(['check', result.folder, '--spec', file])).code, 1);
    } finally {
      server.close();
    }
  });

  it('throws if there is no verdict', async () => {
    const file = write(
      `nodes: ['http://one.invalid'], connect: () => { throw new Error('bad password') }, readySeconds: 0.1,`,
    );
    await assert.rejects(verify(pathToFileURL(file), { network: 'loopback', out: folder() }), {
      name: 'VerificationError',
      message: /^ping: No verdict\n[^]*n1: connect threw: bad password/,
    });
  });

  it('leaves nothing running when the test runner is killed', async () => {
    const file = write('');
    const call = `import(${JSON.stringify(await libraryFile())}).then(({ verify }) => verify(process.argv[1]))`;
    const runner = spawn(process.execPath, ['-e', call, file], { cwd: folder(), stdio: 'ignore' });
    try {
      await eventually('the server', () => existsSync(`${file}.starts`));
    } finally {
      runner.kill('SIGKILL');
    }
    await eventually('all its processes to exit', () => processesWith(folder()).length === 0);
  });
});
