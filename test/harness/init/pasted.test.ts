import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Json } from '../../../harness/base/json.ts';
import { attemptOutcome } from '../../../harness/client/outcome.ts';
import type { ApiProfile } from '../../../harness/contract/apiProfile.ts';
import type { Manifest } from '../../../harness/contract/submission.ts';
import { nextAttempt } from '../../../harness/init/attempts.ts';
import { layoutOf } from '../../../harness/init/demonstration/cluster.ts';
import { withContext } from '../../../harness/init/demonstration/pasted.ts';
import { suggestionIn } from '../../../harness/init/demonstration/readme.ts';
import { markedAsDraft, resumedDraft } from '../../../harness/init/earlierAttempt.ts';
import { manifestToCreate } from '../../../harness/init/init.ts';
import { Project } from '../../../harness/init/project.ts';
import { whyNoNamespaces } from '../../../harness/runtime/netns/machine.ts';
import { runCommand } from '../../command.ts';
import { temporaryFolder } from '../../e2e/folder.ts';

/** The first node leads after two seconds. Another asks it once to join, or is added with `ADD PORT` once it has run for a second. */
const node = `
  const net = require('node:net');
  const [port, role] = process.argv.slice(2);
  const [table, members] = [new Map(), []];
  process.title = 'node kv';
  let [leads, isUp, last] = [false, false, Promise.resolve()];
  setTimeout(() => (isUp = true), 1000);
  const ask = (to, line) => new Promise((done) => net.connect(to, '127.0.0.1').on('data', done).on('error', done).write(line));
  async function reply([verb, key, value]) {
    if (verb === 'GET') return table.has(key) ? 'VALUE ' + table.get(key) : 'NONE';
    if (verb === 'HELLO' && !isUp) table.set = () => {};
    if (verb !== 'COPY' && !leads) return 'NOT_LEADER';
    if (verb === 'ADD' && value === undefined) await ask(Number(key), 'HELLO');
    if (verb === 'ADD') return members.push(Number(key)), 'OK';
    table.set(key, value);
    for (const member of members) await ask(member, ['COPY', key, value].join(' '));
    return 'OK';
  }
  net.createServer((socket) => {
    socket.on('error', () => {}).once('data', async (line) => socket.end((await (last = last.then(() => reply(String(line).trim().split(' '))))) + '\\n'));
  }).listen(Number(port), '127.0.0.1');
  if (role === 'first') setTimeout(() => (leads = true), 2000);
  if (role === '--join') ask(7001, 'ADD ' + port + ' self');`;

/** A primary dials its backup once, and exits if that connection breaks. */
const connectedNode = `
  const net = require('node:net');
  const [port, backup] = process.argv.slice(2).map(Number);
  const table = new Map();
  const link = backup && net.connect(backup, '127.0.0.1').on('close', () => process.exit(1));
  function reply([verb, key, value]) {
    if (verb === 'GET') return table.has(key) ? 'VALUE ' + table.get(key) : 'NONE';
    if (verb !== (link ? 'SET' : 'COPY')) return 'NOT_LEADER';
    table.set(key, value);
    if (link) link.write(['COPY', key, value].join(' ') + '\\n');
    return 'OK';
  }
  net.createServer((socket) => {
    require('node:readline').createInterface(socket).on('error', () => {}).on('line', (line) => {
      try {
        const text = reply(line.split(' '));
        if (!line.startsWith('COPY')) socket.end(text + '\\n');
      } catch (error) {
        console.error(error);
        socket.end();
      }
    });
  }).listen(port, '127.0.0.1');`;

/** The head passes writes on, and the tail serves reads. Nothing keeps a client from writing at the tail. */
const chainNode = `
  const net = require('node:net');
  const [next, table] = [process.env.NEXT, new Map()];
  net.createServer((socket) => socket.on('error', () => {}).once('data', (line) => {
    const [verb, key, value] = String(line).trim().split(' ');
    if (verb === 'SET' && next) return net.connect(7000, next).on('error', () => socket.end('LOST\\n')).on('data', (reply) => socket.end(reply)).write(['PASS', key, value].join(' '));
    if (verb === 'PASS' || verb === 'SET') return table.set(key, value), socket.end('OK\\n');
    socket.end(verb !== 'GET' || next ? 'ELSEWHERE\\n' : table.has(key) ? 'VALUE ' + table.get(key) + '\\n' : 'NONE\\n');
  })).listen(7000);`;

/** A request has the key and the value, as integers of four bytes. Zero reads, or is the value of a missing key. */
const binaryNode = `
  const table = new Map();
  require('node:net').createServer((socket) => socket.on('error', () => {}).on('data', (request) => {
    if (request.length !== 8) return socket.end();
    if (request.readInt32BE(4) !== 0) table.set(request.readInt32BE(), request.subarray(4));
    socket.end(table.get(request.readInt32BE()) ?? Buffer.alloc(4));
  })).listen(7001, '127.0.0.1');`;

const menuClient = `
  const [choice, key, value = 0] = require('node:fs').readFileSync(0, 'utf8').trim().split('\\n');
  const request = Buffer.alloc(8);
  request.writeInt32BE(Number(key));
  request.writeInt32BE(Number(value), 4);
  require('node:net').connect(7001, '127.0.0.1').on('data', (reply) => {
    console.log(new Date().toISOString(), choice === 'w' ? 'fatto' : String(reply.readInt32BE() || 'not found'));
    process.exitCode = 1;
  }).write(request);`;

const client = `require('node:net').connect(7001, '127.0.0.1').resume().write(process.argv.slice(2).join(' ') + '\\n')`;

/** The manual's example for a socket. */
const lineAdapter = /```js\n([^]*?)```/.exec(readFileSync('harness/docs/adapters.md', 'utf8'))![1]!;

/** Saves its data, perhaps with its peer, or else only a snapshot when it first serves a copied value. */
const savingNode = `
  const fs = require('node:fs');
  const [port, keeps] = process.argv.slice(2);
  let { table = {}, peer } = fs.existsSync('saved') ? JSON.parse(fs.readFileSync('saved')) : {};
  require('node:http').createServer(async (request, response) => {
    const [, verb, key, value] = request.url.split('/');
    if (verb === 'join') peer = decodeURIComponent(key);
    if (value) table[key] = value;
    if (verb === 'set' && peer) await fetch([peer, 'copy', key, value].join('/')).catch(() => {});
    const saves = keeps === 'snapshot' ? verb === 'get' && table[key] && !fs.existsSync('saved') : verb !== 'get';
    if (saves) fs.writeFileSync('saved', JSON.stringify({ table, peer: keeps !== 'data' && peer }));
    response.end(table[key] ?? 'null');
  }).listen(Number(port));`;

const joiningAdapter = `
  const ask = async (node, ...words) => (await fetch([node.url, ...words].join('/'))).json();
  export default {
    setup: (first) => ask(first, 'join', encodeURIComponent(first.peerUrl(first.nodes[1]))),
    operations: {
      write: async (node, { key, value }) => void (await ask(node, 'set', key, value)),
      read: (node, { key }) => ask(node, 'get', key),
    },
  };`;

describe('ordeal init with pasted commands', function () {
  this.timeout(240_000);
  const folder = temporaryFolder();
  const file = (): string => join(folder(), 'submission.json');
  const write = (name: string, text: string): void => writeFileSync(join(folder(), name), text);
  const manifest = (): Manifest => JSON.parse(readFileSync(file(), 'utf8')) as Manifest;
  const each = (flag: string, ...commands: string[]): string[] =>
    commands.flatMap((command) => [flag, command]);

  it('repeats a late join, a request to join and a line protocol, also in virtual time', async function () {
    if (whyNoNamespaces() !== null) this.skip();
    write('node.cjs', node);
    write('client.cjs', client);
    const nodes = ['7001 first', '7002 --join', '7003'].map((words) => `node node.cjs ${words}`);
    const start = each('--start', ...nodes, 'node client.cjs ADD 7003');
    const use = each('--client', 'node client.cjs SET a 1', 'node client.cjs GET a');
    const { code, stdout, stderr } = await runCommand(['init', folder(), '--in-memory', ...start, ...use]);
    assert.equal(code, 0, stderr);
    assert.match(
      stdout,
      /--written '\^OK\$', for the reply "OK"[^]*"startPauseSeconds" is 4[^]*"model" is leader-follower/,
    );
    const flags = [
      '--faults',
      'none',
      '--seeds',
      '1',
      '--seed',
      '7',
      '--jobs',
      '1',
      '--out',
      join(folder(), 'runs'),
    ];
    const simulated = await runCommand(['sim', folder(), ...flags]);
    assert.equal(simulated.code, 0, simulated.stdout + simulated.stderr);
  });

  it('keeps the piped answers of a node that closes its input, as a JVM does', async function () {
    if (whyNoNamespaces() !== null) this.skip();
    const asks = `
      process.argv.push(require('node:fs').readFileSync(0, 'utf8').trim());
      require('node:fs').closeSync(0);
      require('node:fs').openSync('/dev/null');`;
    write('node.cjs', asks + savingNode);
    const start = 'echo 7001 | node node.cjs';
    const use = each('--client', 'curl localhost:7001/set/pear/93', 'curl localhost:7001/get/pear');
    const { code, stderr } = await runCommand(['init', folder(), '--in-memory', '--start', start, ...use]);
    assert.equal(code, 0, stderr);
    assert.deepEqual(manifest().run, ['bash', '-c', start]);
  });

  it('takes a client that dials one of --hosts', async function () {
    if (whyNoNamespaces() !== null) this.skip();
    write(
      'node.cjs',
      savingNode.replace('let { table = {}, peer }', 'let { table = {}, peer = process.env.PEER }'),
    );
    const run = ['--run', 'env PEER=http://{peerAddresses} node node.cjs 8090', '--nodes', '2'];
    const addresses = ['--hosts', '10.10.0.2,10.10.0.3', '--ports', '8090,8090'];
    const use = each('--client', 'curl 10.10.0.2:8090/set/pear/93', 'curl 10.10.0.3:8090/get/pear');
    const { code, stdout, stderr } = await runCommand([
      'init',
      folder(),
      '--in-memory',
      ...run,
      ...addresses,
      ...use,
    ]);
    assert.equal(code, 0, stderr);
    assert.match(stdout, /write: GET \/set\/\{key\}\/\{value\}/);
  });

  it('takes a client beside a compose file, reads at the tail of a chain, and takes no cas for the write', async function () {
    if (whyNoNamespaces() !== null) this.skip();
    write('node.cjs', chainNode);
    write('client.cjs', client.replace('7001', 'process.env.PORT'));
    write('Dockerfile', 'FROM node\nWORKDIR /app\nCOPY . .\nCMD ["node", "node.cjs"]');
    const head = 'head: { build: ., ports: ["7001:7000"], environment: [NEXT=tail] }';
    write('compose.yaml', `services:\n  ${head}\n  tail: { build: ., ports: ["7002:7000"] }`);
    const requests = [
      '7001 node client.cjs SET a 1',
      '7002 node client.cjs GET a',
      '7001 node client.cjs CAS a 1 2',
    ];
    const use = each('--client', ...requests.map((words) => `PORT=${words}`));
    const { code, stderr } = await runCommand(['init', folder(), '--in-memory', ...use]);
    assert.equal(code, 0, stderr);
    assert.deepEqual(
      [manifest().protocol!.write, manifest().api],
      ['SET {key} {value}\n', { writes: 'leader' }],
    );
  });

  it('asks what the output of a client with a menu and numbered keys means, and runs it in the sandbox', async function () {
    if (whyNoNamespaces() !== null) this.skip();
    write('node.cjs', binaryNode);
    write('client.cjs', menuClient);
    const use = each(
      '--client',
      "printf 'w\\n4711\\n93\\n' | node client.cjs localhost 7001 plain",
      "printf 'r\\n4711\\n' | node client.cjs localhost 7001 plain",
    );
    const unsure = await runCommand(['init', folder(), '--in-memory', '--start', 'node node.cjs', ...use]);
    assert.equal(unsure.code, 3, unsure.stderr);
    const [, written] = /then run: .*init .* --written '(.*fatto\$)'\n/.exec(unsure.stderr)!;
    const { code, stdout, stderr } = await runCommand(['init', folder(), '--written', written!]);
    assert.match(manifest().protocol!.probablyMissing!, /not found/);
    assert.equal(code, 0, stderr);
    assert.match(stdout, /runs start it for every operation[^]*sim does not support/);
    assert(manifest().random!.rate! <= 50);
    const flags = ['--manifest', file(), '--test', 'write-and-read', '--out', join(folder(), 'runs')];
    const run = await runCommand(['jepsen', folder(), '--sandbox', ...flags]);
    assert.equal(run.code, 0, run.stdout + run.stderr);
    const doctor = await runCommand(['doctor', folder()]);
    assert.equal(doctor.code, 0, doctor.stdout + doctor.stderr);
    assert.match(doctor.stdout, /✓ a write at n1: acknowledged\n +→ "printf .*\n +← ".* fatto\\n"/);
    // As for any other refusal, which lets a grading fall back to real processes.
    const simulated = await runCommand(['sim', folder(), '--out', join(folder(), 'runs')]);
    assert.match(simulated.stderr, /own client.*as real processes/);
  });

  const pair = [
    '--start',
    '(exec -a replica node node.cjs 7002) & sleep 1; (exec -a replica node node.cjs 7001 7002) & wait',
    ...each('--client', 'node client.cjs SET a 1', 'node client.cjs GET a'),
  ];

  it('keeps a connection between nodes, and sees through the names that a launcher gave them', async function () {
    if (whyNoNamespaces() !== null) this.skip();
    write('node.cjs', connectedNode);
    write('client.cjs', client);
    const { code, stderr } = await runCommand(['init', folder(), '--in-memory', ...pair]);
    assert.equal(code, 0, stderr);
    assert.doesNotMatch(readFileSync(file(), 'utf8'), /replica/);
  });

  it('quotes the exception of a server that does not reply, and does not blame the protocol', async function () {
    if (whyNoNamespaces() !== null) this.skip();
    write('node.cjs', connectedNode.replace('table.set(', 'table.put('));
    write('client.cjs', client);
    const { code, stderr } = await runCommand(['init', folder(), '--in-memory', ...pair]);
    assert.equal(code, 3, stderr);
    assert.match(stderr, /got no reply[^]*printed: TypeError: table\.put is not a function/);
  });

  it('points to the manifest if no node starts, with a command that works after an edit', async () => {
    write('adapter.mjs', lineAdapter);
    const draft: Manifest = { name: 'kv', model: 'eventual', nodes: 1, run: ['./absent', '{port}'] };
    write('submission.json', JSON.stringify(markedAsDraft({ ...draft, client: 'adapter.mjs' }, true)));
    const { code, stderr } = await runCommand(['init', folder()]);
    assert.equal(code, 3, stderr);
    assert.match(stderr, /Check the commands in \S+submission\.json.* --force\n/);
    const [, logs] = /(\S+ordeal-init-\w+)\/trial/.exec(stderr)!;
    rmSync(logs!, { recursive: true });
  });

  it('goes on through a filled-in adapter, and learns that data is lost', async () => {
    write('node.cjs', node);
    write('adapter.mjs', lineAdapter);
    const run = ['node', 'node.cjs', '{port}', 'first'];
    const draft = markedAsDraft({ name: 'x', model: 'eventual', nodes: 1, run, client: 'adapter.mjs' }, true);
    write('submission.json', JSON.stringify(draft));
    const { code, stdout, stderr } = await runCommand(['init', folder()]);
    assert.equal(code, 0, stderr);
    assert.match(stdout, /Runs check:/);
    assert.deepEqual(
      [manifest().durable, manifest().client, manifest().draft],
      [false, 'adapter.mjs', undefined],
    );
  });

  for (const [title, keeps, note] of [
    ['kills no nodes that forget a request to join', 'data', /"durable" is false, so runs kill no node/],
    ['takes no early snapshot for durability', 'snapshot', /"durable" is false: the value was gone/],
    ['tests crashes of nodes that keep their data and members', 'all', /^(?![^]*"durable")/],
  ] as const)
    it(title, async () => {
      write('node.cjs', savingNode);
      write('adapter.mjs', joiningAdapter);
      const run = ['node', 'node.cjs', '{port}', keeps];
      const fields = { name: 'x', model: 'eventual', nodes: 2, run, readySeconds: 10, client: 'adapter.mjs' };
      write('submission.json', JSON.stringify(fields));
      const { code, stdout, stderr } = await runCommand(['init', folder(), '--force']);
      assert.equal(code, 0, stderr);
      assert.match(stdout, note);
      assert.equal(manifest().durable, keeps === 'all' ? undefined : false);
    });

  it('learns a read of the whole table from a client that reaches a follower', async function () {
    if (whyNoNamespaces() !== null) this.skip();
    write(
      'node.cjs',
      `const [table, port] = [{}, Number(process.argv[2])];
      require('node:http').createServer(async (request, response) => {
        const [, verb, key, value] = request.url.split('/');
        if (verb === 'set' && port === 7001) return response.writeHead(421).end();
        if (value) table[key] = value;
        if (verb === 'set') await fetch(['http://127.0.0.1:7001/copy', key, value].join('/'));
        response.end(JSON.stringify(verb === 'all' ? { table } : {}));
      }).listen(port);`,
    );
    const start = each('--start', 'node node.cjs 7001', 'node node.cjs 7002');
    const use = `node -e "fetch('http://localhost:7001/set/pear/green').then(() => fetch('http://localhost:7001/all'))"`;
    const { code, stderr } = await runCommand(['init', folder(), '--in-memory', ...start, '--client', use]);
    assert.equal(code, 0, stderr);
    assert.match(JSON.stringify(manifest().api), /"result":"table\.\{key\}"/);
  });

  it("lets no client overtake a peer's silent connection", async () => {
    write(
      'node.cjs',
      `const net = require('node:net');
      const [port, peer, role] = process.argv.slice(2);
      const backup = role === 'leader' && net.connect(Number(peer), '127.0.0.1');
      const table = {};
      let callers = 0;
      net.createServer((socket) => {
        const isPrimary = !backup && callers++ === 0;
        socket.on('error', () => {}).on('data', (lines) => {
          const sets = [...String(lines).matchAll(/SET (\\S+) (\\S+)/g)];
          const key = String(lines).trim().slice(4);
          if (sets.length === 0) return socket.end(table[key] ? 'VALUE ' + table[key] + '\\n' : 'NONE\\n');
          if (backup || isPrimary) for (const [, name, value] of sets) table[name] = value;
          if (backup) backup.write(lines);
          if (!isPrimary) socket.write(backup ? 'OK\\n' : 'BACKUP\\n');
        });
      }).listen(Number(port), '127.0.0.1');`,
    );
    write('adapter.mjs', lineAdapter);
    const run = ['node', 'node.cjs', '{port}', '{peerPorts}', '{role}'];
    const fields = { name: 'x', model: 'leader-follower', nodes: 2, run, startOrder: ['nodes', 'leader'] };
    write('submission.json', JSON.stringify({ ...fields, client: 'adapter.mjs' }));
    const { code, stderr } = await runCommand(['init', folder(), '--in-memory', '--force']);
    assert.equal(code, 0, stderr);
    assert.equal(manifest().startPauseSeconds, undefined);
  });

  it("names the read, quotes the node's exception, and replaces only an unedited draft", async function () {
    if (whyNoNamespaces() !== null) this.skip();
    write(
      'node.cjs',
      `require('node:http').createServer((request, response) => {
        if (request.url.startsWith('/set')) return response.end();
        console.error('TypeError: no table');
        response.writeHead(500).end();
      }).listen(7001);`,
    );
    const use = `node -e "fetch('http://localhost:7001/set/a/7').then(() => fetch('http://localhost:7001/get/a'))"`;
    const { code, stderr } = await runCommand([
      'init',
      folder(),
      '--start',
      'node node.cjs',
      '--client',
      use,
    ]);
    assert.equal(code, 3, stderr);
    assert.match(stderr, /the read failed[^]*GET \/get\/\w+ → 500[^]*n1 printed: TypeError: no table/);
    const [, logs] = /(\S+ordeal-init-\w+)\/trial/.exec(stderr)!;
    rmSync(logs!, { recursive: true });
    assert.equal(manifestToCreate(folder(), false), file());
    write('submission.json', JSON.stringify({ ...manifest(), durable: false }));
    assert.throws(() => manifestToCreate(folder(), false), /--force/);
  });

  it('offers to go on through the adapter of any manifest, and paces its nodes if they join', () => {
    const processes = [{ run: ['kv'] }, { run: ['kv', '-join', ':7001'] }];
    const fields = { name: 'x', model: 'raft', nodes: 2, run: ['kv'], processes, client: 'adapter.mjs' };
    write('submission.json', JSON.stringify(fields));
    assert.throws(
      () => manifestToCreate(folder(), false),
      /--force alone, init tries it through its adapter/,
    );
    assert.deepEqual(resumedDraft(file(), {})?.manifest, { ...fields, startPauseSeconds: 4 });
  });

  it('tries the other ports, and a slower start, once each', () => {
    const fields = { name: 'x', model: 'raft', nodes: 2, run: ['x'], ports: [1, 2] };
    const draft = {
      manifest: fields,
      settings: { start: ['x'] },
      sources: [],
      steps: [],
      notes: [],
      otherPorts: [[3, 4]],
    };
    for (const [gap, change] of [
      ['operations', { ports: [3, 4] }],
      ['setup', { startPauseSeconds: 4 }],
    ] as const) {
      const failed = { manifest: fields, notes: [], failure: 'no', gap };
      const next = nextAttempt(draft, failed)!;
      assert.deepEqual(next.manifest, { ...fields, ...change });
      assert.equal(nextAttempt(next, failed), undefined);
    }
  });

  it('lets the node that the client wrote to lead, if writes to the first one never spread', () => {
    const members = [7001, 7002, 7003].map((port, at) => ({
      ...{ run: ['kv', String(port)], env: {}, compile: [], arrange: [], childPorts: [], feeder: undefined },
      ...{ listeners: [{ host: '127.0.0.1', port }], startedMs: 1000 * at, listenedMs: 1000 * at + 100 },
    }));
    const { fields, hasLeader } = layoutOf(members, members[2]!.listeners[0], true);
    assert.deepEqual(
      [fields.ports, fields.startOrder, hasLeader],
      [[7003, 7001, 7002], ['nodes', 'leader'], true],
    );
    const found = { name: 'x', model: 'eventual', run: ['kv'] };
    const reordered = { manifest: found, settings: { start: ['kv'] }, sources: [], steps: [], notes: [] };
    const failed = { manifest: found, notes: [], failure: 'no', gap: 'setup' } as const;
    const slower = nextAttempt({ ...reordered, reordered }, failed)!;
    assert.equal(nextAttempt(slower, failed), reordered);
  });

  it('reads a key from a table, but takes no failure for a missing key', () => {
    const read = { method: 'GET', path: '/all', result: 'items.{key}' } as const;
    const profile: ApiProfile = { name: 'own', isForeign: true, operations: { read } };
    const bodies: Json[] = [
      { items: { 'a.b': '7' } },
      { items: { c: 1 } },
      { items: { 'a.b': '' } },
      { items: {}, code: 503 },
      {},
    ];
    const results = bodies
      .map((body) =>
        attemptOutcome(profile, { kind: 'read', key: 'a.b' }, { kind: 'answer', status: 200, body }),
      )
      .map((outcome) => (outcome.kind === 'ok' ? outcome.result : outcome.kind));
    assert.deepEqual(results, [7, null, null, 'unclear', 'unclear']);
  });

  it('keeps a cd line with the commands after it', () => {
    assert.deepEqual(withContext(['export A=1', 'cd src', './kv 1', 'cd src', './kv 2']), [
      'export A=1 && cd src && ./kv 1',
      'export A=1 && cd src && ./kv 2',
    ]);
    mkdirSync(join(folder(), 'src'));
    write('src/kv.js', '');
    write('README.md', '```\ncd clone\ncd src\nnode kv.js 5001\ncd src\nnode kv.js 5002\n```');
    assert.deepEqual(suggestionIn(new Project(folder()))?.start, [
      'cd src && node kv.js 5001',
      'cd src && node kv.js 5002',
    ]);
  });
});
