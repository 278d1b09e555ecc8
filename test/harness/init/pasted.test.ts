import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Json } from '../../../harness/base/json.ts';
import { attemptOutcome } from '../../../harness/client/outcome.ts';
import type { ApiProfile } from '../../../harness/contract/apiProfile.ts';
import type { Manifest } from '../../../harness/contract/submission.ts';
import { tcpTemplate } from '../../../harness/init/adapterTemplate.ts';
import { nextAttempt } from '../../../harness/init/attempts.ts';
import { withContext } from '../../../harness/init/demonstration/pasted.ts';
import { suggestionIn } from '../../../harness/init/demonstration/readme.ts';
import { markedAsDraft } from '../../../harness/init/earlierAttempt.ts';
import { manifestToCreate } from '../../../harness/init/init.ts';
import { Project } from '../../../harness/init/project.ts';
import { whyNoNamespaces } from '../../../harness/runtime/netns/machine.ts';
import { runCommand } from '../../command.ts';
import { temporaryFolder } from '../../e2e/folder.ts';

/** The first node leads after two seconds. Another asks it once to join, or is added with `ADD PORT`. */
const node = `
  const net = require('node:net');
  const [port, role] = process.argv.slice(2);
  const [table, members] = [new Map(), []];
  process.title = 'node kv';
  let [leads, last] = [false, Promise.resolve()];
  const ask = (to, line) => new Promise((done) => net.connect(to, '127.0.0.1').on('data', done).on('error', done).write(line));
  async function reply([verb, key, value]) {
    if (verb === 'GET') return table.has(key) ? 'VALUE ' + table.get(key) : 'NONE';
    if (verb !== 'COPY' && !leads) return 'NOT_LEADER';
    if (verb === 'ADD') return members.push(Number(key)), 'OK';
    table.set(key, value);
    for (const member of members) await ask(member, ['COPY', key, value].join(' '));
    return 'OK';
  }
  net.createServer((socket) => {
    socket.on('error', () => {}).once('data', async (line) => socket.end((await (last = last.then(() => reply(String(line).trim().split(' '))))) + '\\n'));
  }).listen(Number(port), '127.0.0.1');
  if (role === 'first') setTimeout(() => (leads = true), 2000);
  if (role === '--join') ask(7001, 'ADD ' + port);`;

const client = `require('node:net').connect(7001, '127.0.0.1').resume().write(process.argv.slice(2).join(' ') + '\\n')`;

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
    assert.match(stdout, /wrote adapter\.mjs[^]*"startPauseSeconds" is 4[^]*"model" is leader-follower/);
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

  it('goes on through a filled-in adapter, and learns that data is lost', async () => {
    write('node.cjs', node);
    write('adapter.mjs', tcpTemplate('en').replaceAll(/ {6}\/\/ (?=[a-z])|throw unfinished.*;/g, ''));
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
    assert(!existsSync(join(folder(), 'adapter.mjs')));
    assert.equal(manifestToCreate(folder(), false), file());
    write('submission.json', JSON.stringify({ ...manifest(), durable: false }));
    assert.throws(() => manifestToCreate(folder(), false), /--force/);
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
