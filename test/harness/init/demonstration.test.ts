import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import type { Manifest } from '../../../harness/contract/submission.ts';
import { whyNoNamespaces } from '../../../harness/runtime/netns/machine.ts';
import { runCommand } from '../../command.ts';
import { itLong, itLongUnless } from '../../depth.ts';
import { temporaryFolder } from '../../e2e/folder.ts';

/** No search would find its route. It serves clients on the higher of its two ports. */
const node = `
  const [port, peer] = process.argv.slice(2).map(Number);
  const values = new Map();
  require('node:fs').writeFileSync('../state/' + port, process.env.GREETING);
  const serve = (isPeer) => async (request, response) => {
    let text = '';
    for await (const chunk of request) text += chunk;
    const [verb, key, value] = JSON.parse(text || '{}').order?.split(' ') ?? [];
    if (verb === 'SHOW') return response.end(JSON.stringify({ shelf: { item: values.get(key) ?? null } }));
    if (verb !== 'KEEP') return response.writeHead(404).end();
    values.set(key, value);
    if (!isPeer) await fetch('http://127.0.0.1:' + (peer - 1000) + '/peer', { method: 'POST', body: text }).catch(() => {});
    response.end();
  };
  require('node:http').createServer(serve(true)).listen(port - 1000);
  require('node:http').createServer(serve(false)).listen(port);`;

const client = `
  const body = JSON.stringify({ order: process.argv[2], sent: Date.now() });
  fetch('http://localhost:7002/desk', { method: 'POST', body }).then((response) => response.text());`;

const grpcNode = `
  const grpc = require(${JSON.stringify(resolve('node_modules/@grpc/grpc-js'))});
  const loader = require(${JSON.stringify(resolve('node_modules/@grpc/proto-loader'))});
  const values = new Map();
  const server = new grpc.Server();
  server.addService(loader.loadSync('api/store.proto')['Store'], {
    Put: ({ request }, done) => done(null, values.set(request.name, request.data) && {}),
    Get: ({ request }, done) => done(null, { data: values.get(request.name) }),
  });
  server.bindAsync('127.0.0.1:7001', grpc.ServerCredentials.createInsecure(), () => {});`;

const grpcClient = `
  const grpc = require(${JSON.stringify(resolve('node_modules/@grpc/grpc-js'))});
  const loader = require(${JSON.stringify(resolve('node_modules/@grpc/proto-loader'))});
  const { Store } = grpc.loadPackageDefinition(loader.loadSync('api/store.proto'));
  const [method, name, data] = process.argv.slice(2);
  const store = new Store('127.0.0.1:7001', grpc.credentials.createInsecure());
  store[method]({ name, data }, (error, item) => {
    console.log(error ? 'failed' : data ? 'stored' : item.data || 'not found');
    store.close();
  });`;

describe('ordeal init with a demonstration', function () {
  this.timeout(180_000);
  const folder = temporaryFolder();
  const project = (): string => join(folder(), 'project');
  const listing = (): readonly string[] =>
    readdirSync(project(), { recursive: true, encoding: 'utf8' }).sort();
  const manifest = (): Manifest =>
    JSON.parse(readFileSync(join(project(), 'submission.json'), 'utf8')) as Manifest;

  function write(files: Readonly<Record<string, string>>): void {
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(project(), name)), { recursive: true });
      writeFileSync(join(project(), name), text);
    }
  }

  before(function () {
    if (whyNoNamespaces() !== null) this.skip();
  });

  it('learns a launcher and a client, leaves only the manifest, and both runtimes accept it', async () => {
    const launcher = `mkdir ${project()}/state; cd src; export GREETING=hello
      setsid node "$PWD/node.cjs" 7001 7002 > one.log &
      sleep 2
      node node.cjs 7002 7001 &`;
    write({ 'src/node.cjs': node, 'client.cjs': client, 'up.sh': launcher });
    const before = listing();
    const flags = [
      '--start',
      'sh up.sh',
      '--client',
      "node client.cjs 'KEEP pear 7'; node client.cjs 'SHOW pear'",
    ];
    const { code, stdout, stderr } = await runCommand(['init', project(), '--in-memory', ...flags]);
    assert.equal(code, 0, stderr);
    assert.match(stdout, /"model" is eventual[^]*--model quorum/);
    const { run, env, ports, api } = manifest();
    assert.deepEqual(run, ['env', '-C', 'src', 'node', 'node.cjs', '7001', '7002']);
    assert.deepEqual({ env, ports }, { env: { GREETING: 'hello' }, ports: [7001, 7002] });
    assert.match(JSON.stringify(api), /"path":"\/desk","body":\{"order":"KEEP \{key\} \{value\}"\}/);
    assert.deepEqual(listing(), [...before, 'submission.json'].sort());
    assert.equal(spawnSync('pgrep', ['-f', project()]).status, 1, 'a node is still running');
    for (const command of [['jepsen'], ['sim', '--jobs', '1']]) {
      const out = join(folder(), 'runs');
      const ran = await runCommand([
        ...command,
        project(),
        '--test',
        'write-and-read',
        '--seed',
        '1',
        '--out',
        out,
      ]);
      assert.equal(ran.code, 0, ran.stdout + ran.stderr);
    }
  });

  for (const [name, start, exit, message] of [
    ['a command fails', '(echo no such module; exit 4) &', 3, /exit code 4\)\s+no such module/],
    [
      'a node needs what the launcher made',
      'cp idle.cjs made.cjs; node made.cjs',
      254,
      /made\.cjs[^]*--build/,
    ],
    [
      'a server starts another',
      `node -e "net.createServer().listen(7000); child_process.exec('node idle.cjs; exit')"`,
      254,
      /also starts those on 7001/,
    ],
  ] as const)
    itLongUnless(name === 'a command fails')(`writes nothing if ${name}`, async () => {
      write({ 'idle.cjs': "require('node:net').createServer().listen(7001)" });
      const { code, stderr } = await runCommand(['init', project(), '--start', start]);
      assert.equal(code, exit, stderr);
      assert.match(stderr, message);
      assert.deepEqual(listing(), ['idle.cjs']);
    });

  const proto = (methods: string): string =>
    `syntax = "proto3"; message Item { string name = 1; string data = 2; } service Store { ${methods} }`;
  const method = (name: string): string => `rpc ${name} (Item) returns (Item);`;

  it("maps a gRPC server's methods", async () => {
    write({
      'node.cjs': grpcNode,
      'api/store.proto': proto(['ReplicaPut', 'Put', 'Get'].map(method).join('')),
    });
    const { code, stderr } = await runCommand([
      'init',
      project(),
      '--in-memory',
      '--start',
      'node node.cjs',
      '--start',
      'echo join',
    ]);
    assert.equal(code, 0, stderr);
    assert.match(stderr, /left out.*: echo join/);
    assert.equal(manifest().proto, 'api/store.proto');
    assert.match(
      JSON.stringify(manifest().api),
      /"\/Store\/Put","body":\{"name":"\{key\}","data":"\{value\}"/,
    );
  });

  it('runs the client of a gRPC server whose methods it cannot map', async () => {
    write({
      'node.cjs': grpcNode.replace('Put:', 'Execute:'),
      'client.cjs': grpcClient,
      'api/store.proto': proto(['Execute', 'Get'].map(method).join('')),
    });
    const commands = ['node client.cjs Execute pear ripe', 'node client.cjs Get pear'];
    const flags = [
      '--in-memory',
      '--start',
      'node node.cjs',
      ...commands.flatMap((one) => ['--client', one]),
    ];
    const { code, stderr } = await runCommand(['init', project(), ...flags]);
    assert.equal(code, 0, stderr);
    assert.match(manifest().protocol!.write!, /node client\.cjs Execute/);
  });

  for (const isDurable of [false, true])
    itLongUnless(!isDurable)(
      `restarts a server of kv.proto that ${isDurable ? 'keeps' : 'loses'} its data`,
      async () => {
        const read = (name: string): string => readFileSync(`test/submissions/eventual-grpc/${name}`, 'utf8');
        const store = read('store.cjs').replaceAll(
          "require('@grpc",
          `require('${resolve('node_modules/@grpc')}`,
        );
        write({
          'store.cjs': isDurable ? store : store.replace('existsSync(file)', 'false'),
          'kv.proto': read('kv.proto'),
          'peers.proto': read('peers.proto'),
        });
        const run =
          'node store.cjs --id {id} --port {port} --peers {peerPorts} --data {dataDir} --interval 100';
        const { code, stderr } = await runCommand(['init', project(), '--run', run]);
        assert.equal(code, 0, stderr);
        const { transport, durable = true } = manifest();
        assert.deepEqual([transport, durable], ['grpc', isDurable]);
      },
    );

  itLong('lists the methods of a gRPC server that it cannot map', async () => {
    write({ 'node.cjs': grpcNode, 'api/store.proto': proto(method('Execute')) });
    const { code, stderr } = await runCommand([
      'init',
      project(),
      '--ports',
      '7001',
      '--run',
      'node node.cjs',
    ]);
    assert.equal(code, 3, stderr);
    assert.match(stderr, /speaks gRPC[^]*\/Store\/Execute/);
    assert.doesNotMatch(stderr, /curl|POST/);
  });
});
