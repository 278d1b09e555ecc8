/** `npm run jepsen -- --submission DIR`: minimal end-to-end runs of user programs on real processes. */
import assert from 'node:assert/strict';
import { chmodSync, copyFileSync, existsSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { message } from '../../../../harness/contract/messages/index.ts';
import { isGroupGone, within } from '../../../../harness/runtime/process/supervisor/processGroup.ts';
import type { RunConfig } from '../../../../harness/contract/config.ts';
import type { Op } from '../../../../harness/contract/event.ts';
import type { Results } from '../../../../harness/contract/results.ts';
import { schemaProblems } from '../../../../harness/contract/schemas/validate.ts';
import { missingForFaketime } from '../../../../harness/runtime/process/faketime.ts';
import { runCommand, startCommand } from '../../../command.ts';
import { itLong } from '../../../depth.ts';
import { missingProgram, needs } from '../../../programs.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import type { Manifest } from '../../../../harness/contract/submission.ts';
import { byText } from '../../../../harness/base/byText.ts';

type Printed = Results & { readonly folder: string };
interface RunOutput {
  readonly code: number | null;
  readonly results: Printed;
}

const examples = 'test/submissions';

describe('a run of a submission', () => {
  const folder = temporaryFolder();
  const out = (): string => join(folder(), 'runs');

  async function jepsen(submission: string, ...args: string[]): Promise<RunOutput> {
    const all = ['jepsen', '--submission', submission, ...args, '--out', out(), '--json'];
    const { code, stdout, stderr } = await runCommand(all);
    assert.notEqual(stdout, '', `exit ${code}: ${stderr}`);
    return { code, results: JSON.parse(stdout) as Printed };
  }
  const runManifest = async (
    manifest: object,
    ...args: string[]
  ): Promise<{ code: number | null; stderr: string }> => {
    writeFileSync(
      join(folder(), 'submission.json'),
      JSON.stringify({ name: 'x', model: 'eventual', ...manifest }),
    );
    return runCommand(['jepsen', '--submission', folder(), ...args, '--time-limit', '2', '--out', out()]);
  };

  /** Asserts that a correct program is valid under partitions, kills and pauses. */
  async function assertValid(example: string, ...args: string[]): Promise<Printed> {
    const { code, results } = await jepsen(resolve(examples, example), ...args);
    assert.equal(code, 0, JSON.stringify([results.reasons, results.warnings]));
    assert.ok(results.operations.ok > 30, `only ${results.operations.ok} acknowledged operations`);
    return results;
  }
  /** Asserts that a buggy program is caught within a few seeds. */
  async function assertCaught(example: string, kinds: readonly string[], ...args: string[]): Promise<void> {
    const misses: unknown[] = [];
    for (const seed of ['1', '2', '3', '4']) {
      const { code, results } = await jepsen(resolve(examples, example), ...args, '--seed', seed);
      misses.push([results.reasons, results.warnings, results.operations]);
      if (code !== 1) continue;
      const found = Object.values(results.checkers).flatMap(({ anomalies }) => anomalies);
      assert.ok(
        found.some(({ kind }) => kinds.includes(kind)),
        JSON.stringify(found.map(({ kind }) => kind)),
      );
      return;
    }
    assert.fail(`${example} was not caught in four seeds: ${JSON.stringify(misses)}`);
  }

  it('in plain Node is valid, and its folder records what was run', async () => {
    const results = await assertValid('eventual-node', '--time-limit', '3', '--seed', '1');
    assert.equal(results.submission, 'eventual-node');
    assert.match(results.repro, /--submission \S+\/test\/submissions\/eventual-node /);
    const config = JSON.parse(readFileSync(join(results.folder, 'config.json'), 'utf8')) as RunConfig;
    assert.deepEqual(schemaProblems('config', config), []);
    assert.deepEqual(schemaProblems('results', results), []);
    assert.equal(config.submission?.manifest.name, 'eventual-node');
    assert.match(readFileSync(join(results.folder, 'report.html'), 'utf8'), /eventual-node/);
    assert.ok(results.faults['kill'] !== undefined && results.faults['partition'] !== undefined);
    assert.ok((results.probes['messages-passed'] ?? 0) > 0, 'peers reach each other via the links');
    for (const file of ['n1/copy/store.mjs', 'n3/data/journal', 'n2/stderr.log'])
      assert.ok(existsSync(join(results.folder, 'nodes', file)), file);
  });

  it('that accepts every incoming update is caught losing writes', () =>
    assertCaught('eventual-node-wrong', ['lost-write', 'diverged'], '--faults', 'none', '--time-limit', '2'));

  // In CI, the two tests above judge a correct and a wrong program, and shapes.test.ts runs Python.
  itLong('in plain Python is valid, and is caught when one node counts as a quorum', async function () {
    needs(this, missingProgram('python3'));
    await assertValid('quorum-python', '--time-limit', '3', '--seed', '1');
    await assertCaught('quorum-python-wrong', ['non-linearizable'], '--faults', 'none', '--time-limit', '2');
  });

  itLong(
    'is valid under clock skew, and is caught if it orders writes by wall-clock time',
    async function () {
      needs(this, [...missingForFaketime(), ...missingProgram('python3')]);
      const clocks = ['--faults', 'clock', '--fault-interval', '1', '--time-limit', '4'];
      const results = await assertValid('quorum-python', ...clocks, '--seed', '1');
      assert.equal(results.faults['clock']?.effective, true);
      assert.deepEqual(results.warnings, [message('syncs-untested').text]);
      const source = join(examples, 'quorum-python');
      const manifest = JSON.parse(readFileSync(join(source, 'submission.json'), 'utf8')) as Manifest;
      const mistaken = { ...manifest, run: [...manifest.run, '--mistake', 'clock'] };
      copyFileSync(join(source, 'register.py'), join(folder(), 'register.py'));
      writeFileSync(join(folder(), 'submission.json'), JSON.stringify(mistaken));
      await assertCaught(folder(), ['non-linearizable'], ...clocks);
    },
  );

  itLong('in C is built and is valid, and is caught if it persists nothing', async function () {
    needs(this, missingProgram('cc'));
    const results = await assertValid('counter-c', '--time-limit', '3', '--seed', '1');
    assert.ok(existsSync(join(results.folder, 'nodes', 'n2', 'copy', 'counter')));
    assert.ok(!existsSync(join(examples, 'counter-c', 'counter')), 'a build leaves the submission unchanged');
    await assertCaught(
      'counter-c-wrong',
      ['lost-write', 'out-of-bounds'],
      '--faults',
      'kill',
      '--time-limit',
      '3',
    );
  });

  itLong('over gRPC is valid, and is caught losing writes if it accepts every incoming update', async () => {
    const results = await assertValid('eventual-grpc', '--time-limit', '4', '--seed', '1');
    assert.ok(results.faults['kill'] !== undefined && results.faults['partition'] !== undefined);
    assert.ok((results.probes['messages-passed'] ?? 0) > 0, 'peers reach each other via the links');
    const calm = ['--faults', 'none', '--time-limit', '2'];
    await assertCaught('eventual-grpc-wrong', ['lost-write', 'diverged'], ...calm);
  });

  itLong('over gRPC with a custom .proto maps operations to its methods', async () => {
    const proto = `syntax = "proto3"; package tienda;
      service Almacen { rpc Leer(Clave) returns (Respuesta); rpc Guardar(Dato) returns (Respuesta); }
      message Clave { string nombre = 1; } message Dato { Clave clave = 1; int64 valor = 2; }
      message Respuesta { bool ok = 1; Dato dato = 2; }`;
    const program = `
      const grpc = require('@grpc/grpc-js');
      const { tienda } = grpc.loadPackageDefinition(require('@grpc/proto-loader').loadSync('tienda.proto'));
      const kept = new Map();
      const server = new grpc.Server();
      server.addService(tienda.Almacen.service, {
        Leer: ({ request }, answer) => answer(null, { ok: kept.has(request.nombre), dato: kept.get(request.nombre) }),
        Guardar: ({ request }, answer) => { kept.set(request.clave.nombre, request); answer(null, { ok: true }); },
      });
      server.bindAsync('127.0.0.1:' + process.argv[2], grpc.ServerCredentials.createInsecure(), () => {});`;
    writeFileSync(join(folder(), 'tienda.proto'), proto);
    writeFileSync(join(folder(), 'node.cjs'), program);
    symlinkSync(resolve('node_modules'), join(folder(), 'node_modules'));
    const read = { path: '/tienda.Almacen/Leer', body: { nombre: '{key}' }, result: 'dato.valor' };
    const dato = { clave: { nombre: '{key}' }, valor: '{value}' };
    const api = { operations: { read, write: { path: '/tienda.Almacen/Guardar', body: dato } } };
    const manifest = { name: 'tienda', model: 'raft', nodes: 1, run: ['node', 'node.cjs', '{port}'] };
    writeFileSync(
      join(folder(), 'submission.json'),
      JSON.stringify({ ...manifest, proto: 'tienda.proto', api }),
    );
    const { code, results } = await jepsen(folder(), '--faults', 'none', '--time-limit', '1', '--seed', '1');
    assert.equal(code, 0, JSON.stringify([results.reasons, results.warnings]));
    assert.ok(
      results.operations.ok > 30 && results.operations.info === 0,
      JSON.stringify(results.operations),
    );
  });

  itLong('with a proxy starts the proxy after the nodes, and sends clients only to it', async () => {
    const proxy = `
      import http from 'node:http';
      const [id, nodes, port, peers] = process.argv.slice(2);
      // Always the same node: it knows what its clients have written.
      const node = JSON.parse(peers)[id - nodes - 1];
      http.createServer((incoming, answer) => {
        const url = node + incoming.url;
        const failed = () => answer.headersSent ? answer.destroy() : answer.writeHead(503).end('{"error":"no node"}');
        const asked = http.request(url, { method: incoming.method, headers: incoming.headers }, (found) => {
          answer.writeHead(found.statusCode, found.headers);
          found.pipe(answer);
        });
        asked.on('error', failed).setTimeout(900, () => asked.destroy());
        incoming.pipe(asked);
      }).listen(Number(port), '127.0.0.1');`;
    const store = join(examples, 'eventual-node');
    const { run, options } = JSON.parse(readFileSync(join(store, 'submission.json'), 'utf8')) as Manifest;
    const manifest = { name: 'proxied', model: 'eventual', run, options };
    copyFileSync(join(store, 'store.mjs'), join(folder(), 'store.mjs'));
    writeFileSync(join(folder(), 'proxy.mjs'), proxy);
    const front = { count: 2, run: ['node', 'proxy.mjs', '{id}', '{nodes}', '{port}', '{peerUrls}'] };
    writeFileSync(join(folder(), 'submission.json'), JSON.stringify({ ...manifest, proxy: front }));
    const { code, results } = await jepsen(folder(), '--faults', 'kill', '--time-limit', '2', '--seed', '2');
    assert.equal(code, 0, JSON.stringify([results.reasons, results.warnings]));
    const history = readFileSync(join(results.folder, 'history.jsonl'), 'utf8').trimEnd().split('\n');
    const events = history.map((line) => JSON.parse(line) as Op);
    // After this event, the replicas are read directly.
    const replicas = events.find(({ f }) => f === 'replicas');
    assert.deepEqual(replicas?.value, { compared: ['n1', 'n2', 'n3'], hidden: [] });
    const ops = events.slice(0, replicas?.index).filter(({ process }) => process !== 'nemesis');
    assert.ok(ops.length > 100);
    assert.deepEqual([...new Set(ops.map(({ node }) => node))].sort(byText), ['n4', 'n5']);
  });

  it('builds the program in a copy, and explains a failed build', async () => {
    const built = await runManifest({
      build: ['sh', '-c', 'printf "the compiler \\033[2Jis not amused" >&2; touch made; exit 4'],
      run: ['./made'],
    });
    assert.equal(built.code, 3);
    assert.match(built.stderr, /the build of x exited with code 4\n {2}command: sh -c/);
    assert.match(built.stderr, /the compiler \\u\{1b\}\[2Jis not amused/);
    assert.ok(!existsSync(join(folder(), 'made')));
    const absent = await runManifest({ build: ['no-such-compiler'], run: ['./made'] });
    assert.match(absent.stderr, /no-such-compiler could not be started/);
  });

  it('reports a failed start or wrong routes as a structured problem', async () => {
    const tried = async (program: string): Promise<RunOutput> => {
      writeFileSync(join(folder(), 'node.mjs'), program);
      const manifest = { name: 'x', model: 'eventual', run: ['node', 'node.mjs', '{port}'] };
      writeFileSync(join(folder(), 'submission.json'), JSON.stringify(manifest));
      const ran = await jepsen(folder(), '--time-limit', '20');
      assert.equal(ran.code, 3);
      assert.deepEqual(schemaProblems('results', ran.results), []);
      const file = JSON.parse(readFileSync(join(ran.results.folder, 'results.json'), 'utf8')) as Results;
      assert.deepEqual(file.problem, ran.results.problem);
      return ran;
    };
    const absent = await tried('throw new Error("out of ink")');
    assert.equal(absent.results.problem?.kind, 'start');
    assert.match(absent.results.problem.explanation, /out of ink/);
    const { results } = await tried(`
      import http from 'node:http';
      const answer = (request, response) =>
        request.method === 'POST' && request.url === '/escribir' ? response.end('{}') : response.writeHead(404).end('no');
      http.createServer(answer).listen(Number(process.argv[2]), '127.0.0.1');`);
    const { kind, exchanges = [], suggestion } = results.problem ?? {};
    assert.equal(kind, 'api');
    assert.deepEqual(
      exchanges.map(({ operation, request }) => [operation, request.split('k', 1)[0]]),
      [
        ['write', 'POST /put {"'],
        ['read', 'GET /get/'],
      ],
    );
    const write = { method: 'POST', path: '/escribir', body: { '{key}': '{value}' } };
    assert.deepEqual(suggestion, { api: { operations: { write } } });
    const history = readFileSync(join(results.folder, 'history.jsonl'), 'utf8').trimEnd().split('\n');
    assert.equal(results.valid, 'unknown');
    assert.ok(history.length >= results.operations.fail + results.operations.info);
    assert.ok((JSON.parse(history.at(-1) ?? '') as Op).timeNs < 5e9, 'ends well before the limit');
  });

  it('stops at once, with all its processes, when the build is interrupted', async () => {
    const mark = join(folder(), 'building');
    const build = ['sh', '-c', `echo $$ > ${mark}.new; mv ${mark}.new ${mark}; sleep 90`];
    writeFileSync(
      join(folder(), 'submission.json'),
      JSON.stringify({ name: 'x', model: 'eventual', build, run: ['x'] }),
    );
    const { child, ended } = startCommand(['jepsen', '--submission', folder(), '--out', out()]);
    assert.ok(await within(60_000, () => existsSync(mark)));
    child.kill('SIGINT');
    const { code, stderr, seconds } = await ended;
    assert.equal(code, 130, stderr);
    assert.match(stderr, /the build of x was interrupted/);
    assert.ok(seconds < 80);
    assert.ok(isGroupGone(Number(readFileSync(mark, 'utf8'))));
  });

  itLong('stops at once, with all its processes, when start-up is interrupted', async () => {
    const mark = join(folder(), 'starting');
    const run = ['sh', '-c', `echo $$ > ${mark}.{id}; sleep 90 & sleep 90`];
    const marks = [1, 2, 3].map((id) => `${mark}.${id}`);
    const isWritten = (file: string): boolean => existsSync(file) && readFileSync(file, 'utf8') !== '';
    writeFileSync(
      join(folder(), 'submission.json'),
      JSON.stringify({ name: 'x', model: 'eventual', run, readySeconds: 80 }),
    );
    const { child, ended } = startCommand(['jepsen', '--submission', folder(), '--out', out()]);
    assert.ok(await within(60_000, () => marks.every(isWritten)));
    child.kill('SIGINT');
    const { code, stderr, seconds } = await ended;
    assert.equal(code, 130, stderr);
    assert.match(stderr, /interrupted while nodes were starting/);
    assert.ok(seconds < 70);
    for (const file of marks) assert.ok(isGroupGone(Number(readFileSync(file, 'utf8'))));
  });

  it('runs the built program in its own folder, with placeholders filled in', async () => {
    const script = '#!/bin/sh\nread line\necho "$0 $1 $line $WHO $HOME $(pwd)" >&2\nexit 3\n';
    writeFileSync(join(folder(), 'script'), script);
    chmodSync(join(folder(), 'script'), 0o755);
    const { code, stderr } = await runManifest({
      nodes: 1,
      build: ['cp', 'script', 'program'],
      run: ['./program', '{id}'],
      stdin: 'to port {port}\n',
      env: { WHO: 'node_{id}' },
    });
    assert.equal(code, 3);
    assert.match(stderr, /node n1 exited with code 3 before it listened on 127\.0\.0\.1:\d+/);
    assert.match(stderr, /command: \.\/program 1\n {2}in: \S+\/nodes\/n1\/copy\n/);
    assert.match(stderr, /\.\/program 1 to port \d+ node_1 \S+\/nodes\/n1\/data \S+\/nodes\/n1\/copy\n/);
  });

  it('rejects conflicting flags and unsupported faults and workloads', async () => {
    const cases: readonly [object, readonly string[], RegExp][] = [
      [
        { run: ['x', '{port}'] },
        ['--faults', 'partition'],
        /partition cannot be injected into x: its command has no peer placeholder/,
      ],
      [{ run: ['x'], ports: [5001, 5002, 5003] }, ['--nodes', '4'], /describes exactly 3 nodes/],
      [{ run: ['x', '{peers}'] }, ['--model', 'raft'], /cannot be used together/],
      [{ run: ['x', '{peers}'] }, ['--bug', 'y'], /--bug applies only to reference models/],
      [
        { run: ['x'], transport: 'grpc', api: { operations: { read: { path: '/r' } }, leader: null } },
        [],
        /api\.operations\.read applies only to HTTP\. With gRPC/,
      ],
      [{ run: ['x'], transport: 'grpc', model: 'crdt' }, ['--workload', 'counter'], /needs/],
      [
        { run: ['x', '{peers}'] },
        ['--workload', 'bank'],
        /eventual does not run the workload bank: it needs/,
      ],
      [{ run: ['x'], api: { operations: { write: null } } }, [], /needs read and write/],
    ];
    for (const [manifest, args, message] of cases) {
      const { code, stderr } = await runManifest(manifest, ...args);
      assert.equal(code, 254, stderr);
      assert.match(stderr, message);
    }
  });
});
