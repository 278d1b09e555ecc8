/** A test from `defineTest` in virtual time. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { planTrial } from '../../../../../harness/campaign/trials/trialPlan.ts';
import { openCampaign } from '../../../../../harness/campaign/workers.ts';
import { runCommand } from '../../../../command.ts';
import { itDeeper, itLong } from '../../../../depth.ts';
import { temporaryFolder } from '../../../../e2e/folder.ts';
import { needs } from '../../../../programs.ts';
import { missingFor } from '../../../guests/native/running.ts';
import { errorOf, simulated, written } from './simulated.ts';

const server = `import { createServer } from 'node:http';
  const last = {};
  createServer(async ({ url }, response) => {
    const next = (last[url] ?? 0) + 1;
    if (process.argv[2] === 'racy') await new Promise((resolve) => setTimeout(resolve, 50));
    response.end(String((last[url] = next)));
  }).listen(8080);`;

describe('an own test in virtual time', function () {
  this.timeout(150_000);
  const folder = temporaryFolder();

  /** `fields` override those of a test that passes. */
  function tickets(fields = '', head = ''): string {
    written(folder(), 'server.mjs', server);
    written(folder(), 'worker.mjs', 'setInterval(() => {}, 1000);');
    const text = `import { defineSpec, defineTest } from 'ordeal'; ${head}
      const app = { port: 8080, command: (node) => ['node', 'server.mjs', node.options.mode] };
      const worker = { command: () => ['node', 'worker.mjs'] };
      const take = async (url, _, key) => (await fetch(url + '/' + key)).json();
      const step = (last, _, output) => (output === 'unknown' || output.value === last + 1 ? last + 1 : 'inconsistent');
      export default defineTest({
        options: { mode: ['atomic', 'racy'] }, nodes: { app }, faults: ['pause'], connect: (node) => node.url,
        operations: { take }, generate: () => ({ f: 'take' }), spec: defineSpec({ name: 'tickets', init: 0, step }),
        ...{ ${fields} },
      });`;
    return written(folder(), 'tickets.mjs', text);
  }

  itDeeper('shrinks its first failure, which replays until the server is fixed', async (isDeep) => {
    const { message, result } = await errorOf(simulated(tickets(), { set: { mode: 'racy' } }));
    assert.match(
      message,
      /^tickets.mjs: Not linearizable[^]*^shrunk {2}seed 1 to 0 faults and 2 operations$/m,
    );
    assert.match(message, /^repeat .*--system \S+tickets.mjs .*--set mode=racy/m);
    assert.match(message, /operations\n( {2}[\d.]+ s {2}n1 take k\d\n){2}report/);
    assert.equal(result.seeds, 1);
    const replay = ['sim', '--replay', result.failures[0]?.folder ?? '', '--no-store'];
    assert.equal((await runCommand(replay)).code, 1);
    written(folder(), 'server.mjs', server.replace('racy', 'never'));
    assert.equal((await runCommand(isDeep ? replay : [...replay, '--exact'])).code, 0);
  });

  itLong('passes a server without a disk while a worker is killed', async () => {
    const file = tickets(`nodes: { worker, app }, faults: ['pause', { kind: 'kill', role: 'worker' }]`);
    assert.deepEqual((await simulated(file, { seeds: 10 })).warnings, []);
  });

  it('plans every declared fault, no other, and an aimed one only at its aim', async () => {
    const system = tickets(
      `nodes: { worker, app }, faults: ['partition', 'disk', { kind: 'kill', role: 'worker' }]`,
    );
    const { campaign } = await openCampaign({ system });
    const entries = Array.from({ length: 60 }, (_, seed) => planTrial(campaign, seed).config.schedule).flat();
    assert.deepEqual(new Set(entries.map(({ fault }) => fault)), new Set(['partition', 'disk', 'kill']));
    assert.ok(entries.every(({ fault, params }) => fault !== 'kill' || params['role'] === 'worker'));
  });

  it('asks for no partition of a single node by default', async () => {
    const { campaign } = await openCampaign({ system: tickets('faults: undefined') });
    assert.deepEqual(campaign.target.onlyFaults, ['kill', 'pause']);
  });

  itLong(
    'gives each seed fresh variables, shared by generate and the checkers, and seeds Math.random',
    async () => {
      const file = tickets(
        `generate: () => ({ f: 'take', value: sent[sent.push([Math.random()]) - 1] }),
       checkers: { same: (history) => (isDeepStrictEqual(history[0].value, sent[0]) ? [] : [{ message: 'differs' }]) }`,
        `import { isDeepStrictEqual } from 'node:util'; const sent = [];`,
      );
      assert.equal((await simulated(file, { seeds: 3 })).hash, (await simulated(file, { seeds: 3 })).hash);
    },
  );

  const unsupported: Readonly<Record<string, string>> = {
    "nodes: ['http://127.0.0.1:8080']": 'a cluster that is already running',
    "nodes: { app: { ...app, command: () => ['node', '--env-file=.env', 'server.mjs'] } }":
      'the role app, which needs --env-file',
    "faults: [{ name: 'wipe', start() {} }]": 'the fault wipe',
  };
  for (const [fields, feature] of Object.entries(unsupported))
    it(`names ${feature} before anything runs`, async () => {
      await assert.rejects(openCampaign({ system: tickets(fields) }), {
        name: 'UsageError',
        message: new RegExp(`^sim does not support ${feature}.*\n.*jepsen -- --system \\S+tickets.mjs$`),
      });
    });

  itLong('falls back to the native guest for the command of a role', async function () {
    needs(this, await missingFor());
    written(folder(), '.env', 'A=1');
    const file = tickets(
      "nodes: { app: { ...app, command: () => ['node', '--env-file=.env', 'server.mjs'] } }",
    );
    const { warnings } = await simulated(file, { seeds: 10 });
    assert.match(warnings.join('\n'), /^fell back .* the role app, which needs --env-file$/m);
  });

  it('names what a driver needs, although the driver catches the error', async () => {
    const file = tickets(
      `setup() { try { execSync('true'); } catch {} }`,
      `import { execSync } from 'node:child_process';`,
    );
    await assert.rejects(simulated(file), /sim does not support child_process.execSync/);
  });

  it('reaches no real socket, from a hook or from the top of the file', async () => {
    let connections = 0;
    const real = createServer((socket) => {
      connections++;
      socket.destroy();
    });
    await once(real.listen(0, '127.0.0.1'), 'listening');
    const request = `fetch('http://127.0.0.1:${(real.address() as AddressInfo).port}')`;
    try {
      const { message } = await errorOf(simulated(tickets(`setup: () => ${request}, readySeconds: 1`)));
      assert.match(message, /No verdict[^]*ECONNREFUSED/);
      await assert.rejects(simulated(tickets('', `await ${request};`)), /a socket that the test file opens/);
      assert.equal(connections, 0);
    } finally {
      real.close();
    }
  });

  it('rejects the sandbox before it loads the file, and unknown options', async () => {
    const system = tickets('', `throw new Error('loaded');`);
    await assert.rejects(openCampaign({ system, isolation: 'sandbox' }), /--sandbox applies only/);
    await assert.rejects(simulated(system, { repeat: 2 } as never), /unknown option 'repeat'/);
  });
});
