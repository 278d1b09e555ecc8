import assert from 'node:assert/strict';
import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runCommand } from '../command.ts';
import { temporaryFolder } from './folder.ts';

/** Serves lines and HTTP. It keeps every value of a key if its second argument says so. */
const node = `
  const table = {};
  require('node:net').createServer((socket) => socket.on('error', () => {}).on('data', (request) => {
    const [, path] = /^GET \\/(\\S+) HTTP/.exec(request) ?? [];
    const [verb, key, value] = (path ?? String(request).trim()).split(/[ /]/);
    if (verb === 'SET') table[key] = [...(process.argv[3] === 'all' ? table[key] ?? [] : []), value];
    if (path) return socket.end('HTTP/1.0 200 OK\\r\\n\\r\\n' + JSON.stringify({ value: table[key]?.[0] ?? null }));
    socket.end(verb === 'SET' ? 'OK\\n' : table[key] ? 'VALUE ' + table[key].join(' ') + '\\n' : 'NONE\\n');
  })).listen(Number(process.argv[2]), '127.0.0.1');`;

const protocol = {
  ...{ write: 'SET {key} {value}\n', read: 'GET {key}\n' },
  ...{ written: '^OK$', value: '^VALUE (.+)', missing: '^NONE$' },
};

describe('ordeal doctor DIR', function () {
  this.timeout(60_000);
  const folder = temporaryFolder();

  async function doctor(exitCode: number, fields: object, keeps = 'last'): Promise<string> {
    const run = ['node', 'node.cjs', '{port}', keeps];
    const manifest = { name: 'kv', model: 'eventual', nodes: 1, run, timeoutMs: 10_000, ...fields };
    writeFileSync(join(folder(), 'node.cjs'), node);
    writeFileSync(join(folder(), 'submission.json'), JSON.stringify(manifest));
    const { code, stdout, stderr } = await runCommand(['doctor', folder()]);
    assert.equal(code, exitCode, stdout + stderr);
    return stdout;
  }

  it('shows each request of a protocol, its reply and its reading, also with siblings', async () => {
    const output = await doctor(0, { protocol, options: { resolve: 'siblings' } }, 'all');
    assert.match(
      output,
      /✓ a missing key at n1: the key is missing\n +→ "GET neverwritten\\n"\n +← "NONE\\n"/,
    );
    assert.match(output, /✓ a read at n1: the value is \{"values":\[4711,4712\]\}/);
    assert.match(output, /✓ a write at n1, which is stopped: no effect/);
  });

  it('marks a reply that is not understood', async () => {
    const output = await doctor(3, { protocol: { ...protocol, written: 'STORED' } });
    assert.match(output, /✗ a write at n1: outcome unknown.*\n.*\n +← "OK\\n"/);
  });

  it('goes on past a node that hangs, and lets an adapter that routes requests avoid a stopped one', async () => {
    const adapter = `
      let stored = null;
      const second = Promise.withResolvers();
      async function write({ number }, { value }) {
        if (number === 2) second.resolve();
        await second.promise;
        stored = value;
      }
      const read = (_, { key }) => (key === 'doctor' ? stored : null);
      export default { routesRequests: true, connect: (node) => node, operations: { write, read } };`;
    writeFileSync(join(folder(), 'adapter.mjs'), adapter);
    const output = await doctor(0, { client: 'adapter.mjs', nodes: 2 });
    assert.match(output, /✓ a write at n1: acknowledged[^]*- a write at n2, which is stopped/);
  });

  it('shows those of a mapping', async () => {
    const operations = {
      write: { method: 'GET', path: '/SET/{key}/{value}', body: null },
      read: { path: '/GET/{key}' },
    };
    assert.match(await doctor(0, { api: { operations } }), /→ "GET \/GET\/doctor"\n +← "200 .*4712/);
  });

  it('shows the bytes of an adapter that init of release 1.2.0 wrote', async () => {
    cpSync('test/releases/adapter-1.2.0.mjs', join(folder(), 'adapter.mjs'));
    assert.match(
      await doctor(0, { client: 'adapter.mjs' }),
      /is 4712\n +→ "GET doctor\\n"\n +← "VALUE 4712\\n"/,
    );
  });
});
