/** Start hooks, executables and system definitions in virtual time. */
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { itLong, itLongUnless } from '../../../../depth.ts';
import { temporaryFolder } from '../../../../e2e/folder.ts';
import { missingProgram, needs } from '../../../../programs.ts';
import { missingFor } from '../../../guests/native/running.ts';
import { errorOf, simulated, written } from './simulated.ts';

/** It answers with the content of the file whose path is in its configuration. */
const server = `import { readFileSync } from 'node:fs'; import { createServer } from 'node:http';
  const text = readFileSync(readFileSync(process.argv[2] + '/conf/path', 'utf8'));
  createServer((_, response) => response.end(text)).listen(8080);`;

/** It exits unless it finds all that `prepare` did. */
const worker = `set -e
  test "$(stat -c %a $1/conf/path)" = 600
  test ! -e $1/lock
  cp "$(cat $1/conf/path)" $1/lock
  exec sleep 1000`;

describe('start hooks in virtual time', function () {
  this.timeout(150_000);
  const folder = temporaryFolder();

  before(async function () {
    needs(this, await missingFor());
  });

  /** `fields` override those of the worker. Each start adds the node's name to its file `starts`. */
  function hooked(fields = ''): string {
    written(folder(), 'server.mjs', server);
    written(folder(), 'worker.sh', worker);
    const text = `import fs from 'node:fs'; import { setTimeout as sleep } from 'node:timers/promises';
      const expected = {}, seen = {};
      async function prepare({ name, folder }) {
        await sleep(5);
        fs.rmSync(folder + '/lock', { force: true });
        if (!fs.readdirSync(folder).includes('conf')) {
          fs.mkdirSync(folder + '/conf');
          fs.writeFileSync(folder + '/conf/path', folder + '/starts', { mode: 0o600 });
        }
        await fs.promises.appendFile(folder + '/starts', name);
        expected[name] = (expected[name] ?? '') + name;
      }
      const get = async (url) => (await fetch(url)).text();
      const isRight = (name) => seen[name] === expected[name] && seen[name].startsWith(name + name);
      export default {
        nodes: {
          worker: {
            count: 2, prepare, command: ({ folder }) => ['sh', 'worker.sh', folder],
            async started({ name, folder }) {
              await sleep(300);
              seen[name] = fs.readFileSync(folder + '/lock', 'utf8');
            },
            ...{ ${fields} },
          },
          app: {
            port: 8080, prepare, command: ({ folder }) => ['node', 'server.mjs', folder],
            started: async ({ name, url }) => (seen[name] = await get(url)),
          },
        },
        faults: [{ kind: 'disk', target: 'all' }], connect: (node) => node.url,
        operations: { get }, generate: () => ({ f: 'get' }),
        checkers: { restarts: () => ['n1', 'n2', 'n3'].every(isRight) ? [] : [{ message: JSON.stringify([seen, expected]) }] },
      };`;
    return written(folder(), 'hooked.mjs', text);
  }

  it('run around every start, and what prepare writes outlasts a power loss', async () => {
    const { seeds } = await simulated(hooked(), { seeds: 2, timeLimit: 8, faultInterval: 2, shrink: false });
    assert.equal(seeds, 2);
  });

  itLong("change no real file through a node's link", async () => {
    const fields = `command: ({ folder }) => ['sh', '-c', 'ln -sfn "$PWD" $0/link; sleep 1000', folder], started() {},
      prepare({ folder }) { if (fs.existsSync(folder + '/link')) fs.writeFileSync(folder + '/link/stray', ''); }`;
    await assert.rejects(
      simulated(hooked(fields), { seeds: 2, timeLimit: 8, faultInterval: 2, shrink: false }),
      /sim does not support a prepare that changes link\/stray through a symbolic link/,
    );
    assert.equal(existsSync(join(folder(), 'stray')), false);
  });

  it('give no verdict if one throws', async () => {
    const { message } = await errorOf(simulated(hooked(`prepare() { throw new Error('no licence'); }`)));
    assert.match(message, /No verdict[^]*your prepare on n\d threw: no licence/);
  });

  const unsupported: Readonly<Record<string, string>> = {
    "prepare: (node) => node.run(['touch', 'stray'])": 'node.run',
    "prepare: () => fs.writeFileSync('stray', '')": 'this change to a file',
    'prepare: () => new Promise(() => {})': 'a prepare that waits',
    "env: ({ folder }) => ({ IS_OLD: String(fs.existsSync(folder + '/starts')) })":
      'the command of the role worker',
    "command: () => ['touch', 'stray']": '.*stray',
  };
  for (const [fields, feature] of Object.entries(unsupported))
    itLongUnless(feature === 'this change to a file')(`refuse ${fields}`, async () => {
      await assert.rejects(
        simulated(hooked(fields)),
        new RegExp(`sim does not support ${feature}.*\n.*jepsen`),
      );
      assert.equal(existsSync(join(folder(), 'stray')), false);
    });

  itLong('start a system definition in its data folder', async function () {
    needs(this, missingProgram('redis-server'));
    const text = String.raw`import { writeFileSync } from 'node:fs'; import { once } from 'node:events'; import { connect } from 'node:net';
      async function send(socket, line) {
        socket.write(line + '\r\n');
        return String(await once(socket, 'data')).split('\r\n')[1];
      }
      export default {
        name: 'forgetful', port: 7000, workloads: ['register'], claim: () => ({ guarantees: ['linearizable'], because: 'one node' }),
        prepare: ({ folder }) => writeFileSync(folder + '/own.conf', 'port 7000\nprotected-mode no\n'),
        command: () => ['redis-server', 'own.conf'],
        connect: async ({ address, port }) => connect(port, address),
        close: (socket) => socket.destroy(),
        operations: {
          read: async (socket, { key }) => JSON.parse((await send(socket, 'GET ' + key)) || 'null'),
          write: async (socket, { key, value }) => void (await send(socket, 'SET ' + key + ' ' + value)),
        },
      };`;
    const file = written(folder(), 'forgetful.mjs', text);
    await simulated(file, { faults: ['pause'], seeds: 1 });
    const { message } = await errorOf(simulated(file, { faults: ['kill'], shrink: false }));
    assert.match(message, /Not linearizable/);
  });
});
