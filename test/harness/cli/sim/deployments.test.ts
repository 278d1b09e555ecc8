/** What a submission may need in `sim` besides its nodes: a build, host names and a client adapter. */
import assert from 'node:assert/strict';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { whyNoNamespaces } from '../../../../harness/runtime/netns/machine.ts';
import { runCommand, type CommandResult } from '../../../command.ts';
import { describeDeeper, itLong, itLongUnless } from '../../../depth.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { needs } from '../../../programs.ts';
import { missingPython } from '../../guests/python/running.ts';

/** A line protocol over TCP. Every node forwards to the first, unless it is told to read from its own memory. */
const store = `
import { connect, createServer } from 'node:net';
const [id, mistake] = process.argv.slice(2);
const values = new Map();
let isOpen = false;
createServer((socket) => {
  socket.on('error', () => {});
  socket.once('data', (bytes) => {
    const [verb, key, value] = String(bytes).split(' ');
    if (id !== '1' && !(verb === 'GET' && mistake === 'local-reads')) {
      const first = connect(7000, 'alpha').on('error', () => socket.destroy());
      first.write(bytes);
      return first.pipe(socket);
    }
    if (verb === 'OPEN') isOpen = true;
    if (verb === 'SET') values.set(key, value);
    socket.end(id === '1' && !isOpen ? 'CLOSED' : 'OK ' + (values.get(key) ?? 'null'));
  });
}).listen(7000);
`;

const adapter = `
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { NotApplied } from 'ordeal';
async function send({ address, port }, line) {
  const socket = connect(port, address);
  socket.write(line);
  const response = await text(socket);
  if (response === 'CLOSED') throw new NotApplied('the store is not open');
  return JSON.parse(response.slice(3));
}
export default {
  setup: (node) => send(node, 'OPEN'),
  operations: {
    write: (node, { key, value }) => send(node, 'SET ' + key + ' ' + value),
    read: (node, { key }) => send(node, 'GET ' + key),
  },
};
`;

describeDeeper('sim with a submission', (isDeep) => {
  const folder = temporaryFolder();
  const seedCount = isDeep ? '2' : '1';

  function writeSubmission(fields: object, client: string): void {
    const manifest = {
      ...{ name: 'lines', model: 'quorum', durable: false, client: 'adapter.mjs' },
      ...{ hosts: ['alpha', 'beta', 'gamma'], ports: [7000, 7000, 7000] },
      build: ['cp', 'store.txt', 'store.mjs'],
      run: ['node', 'store.mjs', '{id}'],
      ...fields,
    };
    writeFileSync(join(folder(), 'submission.json'), JSON.stringify(manifest));
    writeFileSync(join(folder(), 'store.txt'), store);
    writeFileSync(join(folder(), 'adapter.mjs'), client);
  }

  function sim(fields: object, client = adapter, ...flags: readonly string[]): Promise<CommandResult> {
    writeSubmission(fields, client);
    const seeds = [
      '--seeds',
      seedCount,
      '--seed',
      '1',
      '--time-limit',
      '1',
      '--faults',
      'none',
      '--no-store',
    ];
    return runCommand(['sim', '--submission', folder(), '--jobs', '1', ...seeds, ...flags]);
  }

  it('builds it in a copy, and drives it through its adapter with the same hash each time', async () => {
    const [first, second] = [await sim({}), await sim({})];
    assert.equal(first.code, 0, first.stdout + first.stderr);
    assert.equal(/^hash \w+$/m.exec(first.stdout)?.[0], /^hash \w+$/m.exec(second.stdout)?.[0] ?? 'none');
    assert(!existsSync(join(folder(), 'store.mjs')));
  });

  // The first node is opened through the last, by the address that the last has for it.
  const setup = `async setup({ nodes, proxies }) {
      const [first, , last] = nodes;
      if (proxies.length > 0 || !last.peerUrl(first).startsWith('http://')) throw new Error('wrong lists');
      await send(last, 'OPEN');
    }`;
  const openingThroughLast = adapter.replace("setup: (node) => send(node, 'OPEN')", setup);

  it('lets setup reach every node', async () => {
    const simulated = await sim({}, openingThroughLast);
    assert.equal(simulated.code, 0, simulated.stdout + simulated.stderr);
  });

  itLong('shares that setup with jepsen', async function () {
    if (whyNoNamespaces() !== null) this.skip();
    writeSubmission({}, openingThroughLast);
    const real = await runCommand([
      'jepsen',
      '--submission',
      folder(),
      '--test',
      'write-and-read',
      '--out',
      join(folder(), 'runs'),
    ]);
    assert.equal(real.code, 0, real.stdout + real.stderr);
  });

  it('finds a bug through the adapter', async () => {
    const { code, stdout } = await sim({ run: ['node', 'store.mjs', '{id}', 'local-reads'] });
    assert.equal(code, 1, stdout);
  });

  it('convicts by the reply for a missing key only if that is stated', async () => {
    const protocol = {
      ...{ write: 'SET {key} {value}', read: 'GET {key}', written: '^OK', value: '^OK (.+)' },
      setup: [{ to: 1, send: 'OPEN', until: 'OK' }],
    };
    const codeWith = async (fact: object): Promise<number | null> => {
      const run = ['node', 'store.mjs', '{id}', 'local-reads'];
      return (await sim({ run, client: undefined, protocol: { ...protocol, ...fact } })).code;
    };
    assert.deepEqual(
      [await codeWith({ missing: 'null' }), await codeWith({ probablyMissing: 'null' })],
      [1, 2],
    );
  });

  it("shows a failed build's output", async () => {
    const { code, stderr } = await sim({ build: ['sh', '-c', 'echo no compiler >&2; exit 4'] });
    assert.equal(code, 3);
    assert.match(stderr, /the build of lines exited with code 4[^]*no compiler/);
  });

  itLong('names a setup that never succeeds', async () => {
    const { code, stderr } = await sim({ readySeconds: 1 }, adapter.replace("'OPEN'", "'GET k'"));
    assert.equal(code, 3, stderr);
    assert.match(stderr, /the setup of lines did not succeed within 1 s:\n.*the store is not open/);
  });

  itLong("lets an adapter read a node's files", async () => {
    const reading = (name: string) =>
      `import { readFileSync } from 'node:fs';${adapter}`.replace(
        "'OPEN'",
        `readFileSync(node.folder + '/${name}', 'utf8').match(/OPEN/)[0]`,
      );
    const { code, stdout, stderr } = await sim({}, reading('store.mjs'));
    assert.equal(code, 0, stdout + stderr);
    assert.match((await sim({ readySeconds: 1 }, reading('absent'))).stderr, /ENOENT/);
  });

  itLong('sees the log of a Python node grow', async function () {
    needs(this, missingPython());
    const flags = ['--seeds', seedCount, '--seed', '1', '--faults', 'none', '--json'];
    const { code, stdout } = await runCommand([
      'sim',
      '--submission',
      'test/submissions/shape-log',
      ...flags,
    ]);
    assert.equal(code, 0, stdout);
  });

  for (const name of ['store.mjs', 'new'])
    itLongUnless(name === 'new')(`rejects an adapter that writes to a node's file: ${name}`, async () => {
      const writing = `import { appendFileSync } from 'node:fs';${adapter}`;
      const { code, stderr } = await sim(
        {},
        writing.replace("'OPEN'", `appendFileSync(node.folder + '/${name}', 'x')`),
      );
      assert.equal(code, 254, stderr);
      assert.match(stderr, /does not support an adapter that changes a node's files[^]*jepsen/);
    });
});

describe('sim with a message loop', () => {
  const folder = temporaryFolder();

  function sim(repliesTo: string): Promise<CommandResult> {
    const program = join(folder(), 'echo.mjs');
    writeFileSync(
      program,
      `import { createInterface } from 'node:readline';
      createInterface(process.stdin).on('line', (line) => {
        const { src, dest, body } = JSON.parse(line);
        const send = (to, more) => console.log(JSON.stringify({ src: dest, dest: to, body: more }));
        if (src.startsWith('c')) send(src, { ...body, type: body.type + '_ok', in_reply_to: body.msg_id });
        if (body.type === 'echo') send(dest === 'n0' ? 'n1' : 'n0', { type: 'ping' });
        if (/${repliesTo}/.test(body.type)) send(src, { type: 'pong' });
      });`,
    );
    const flags = [
      '--workload',
      'echo',
      '--nodes',
      '2',
      '--seeds',
      '1',
      '--seed',
      '1',
      '--faults',
      'none',
      '--time-limit',
      '2',
    ];
    return runCommand([
      'sim',
      '--maelstrom',
      program,
      ...flags,
      '--latency',
      '1ms',
      '--rate',
      '100',
      '--out',
      join(folder(), 'runs'),
    ]);
  }

  it('ends the seed, names the message and stores the run', async () => {
    const { code, stdout } = await sim('ping|pong');
    assert.equal(code, 2, stdout);
    assert.match(stdout, /a message loop[^]*"type":"pong"/);
    assert(existsSync(/report {2}(.*)/.exec(stdout)?.[1] ?? ''), stdout);
  });

  itLong('passes the twin that does not reply to replies', async () => {
    assert.equal((await sim('ping')).code, 0);
  });
});
