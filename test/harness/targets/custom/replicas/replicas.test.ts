/** `defineReplicas`: operations, views, checkers and types. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { defineReplicas, verify, type ReplicaNode } from '../../../../../harness/index.ts';
import { definitionOf } from '../../../../../harness/targets/custom/load.ts';
import { decodeContent, encodeContent } from '../../../../../harness/targets/custom/replicas/content.ts';
import { realPlatform } from '../../../../../harness/targets/custom/replicas/platform.ts';
import { runCommand } from '../../../../command.ts';
import { describeDeeper, itLong, itLongUnless } from '../../../../depth.ts';
import { temporaryFolder } from '../../../../e2e/folder.ts';
import { errorOf, searched, simulated, written } from '../virtual/simulated.ts';
import { logs } from './logs.ts';

describeDeeper('defineReplicas', function (isDeep) {
  this.timeout(150_000);
  /** With a given rate, a seed has few operations and keys. */
  const brief = { seeds: 1, timeLimit: 1, shrink: false, ...(!isDeep && { rate: 30 }) };
  const folder = temporaryFolder();
  const fileWith = (fields: string): string => written(folder(), 'logs.mjs', logs(fields));

  it('reports an exception in an operation as a crash, with its line', async () => {
    const file = fileWith('operations: { add: (logs) => logs.n4.push(1) }');
    const { message } = await errorOf(simulated(file, { ...brief, shrink: isDeep }));
    assert.match(message, /crashed with TypeError.*\n +at logs.mjs:19/);
  });

  itLong('keeps the final views while it shrinks what a checker found', async () => {
    const file = fileWith(`view: (logs) => Math.min(2, Object.values(logs).flat().length), faults: [],
      checkers: { kept: (history) => {
        const seen = history.findLast(({ f }) => f === 'view')?.result ?? 0;
        return seen < history.filter(({ f }) => f === 'add').length ? [{ message: 'only ' + seen }] : [];
      } }`);
    const [failure] = (await errorOf(simulated(file, { timeLimit: 1, rate: 10 }))).result.failures;
    assert.equal(failure?.shrunk?.explanation, 'only 2');
    assert.equal((await runCommand(['check', failure.folder ?? '', '--spec', file])).code, 1);
  });

  const unreadable = {
    'returns nothing': ['() => {}', /No verdict[^]*every view returned null/],
    'has only private fields': [
      '(logs) => new (class { #logs = logs })()',
      /No verdict[^]*every view returned {}/,
    ],
    'shows only constants and its key': [
      `(_, key) => ({ id: key, version: 1, items: [] })`,
      /No verdict[^]*every view returned .* whatever the updates were/,
    ],
    'is a Map': ['() => new Map()', /No verdict[^]*the test's view returns must be JSON, but contains a Map/],
    'fails at one replica': [
      `async (name) => (name === 'n2' ? Promise.reject(new Error('corrupt')) : 1)`,
      /No verdict[^]*n2/,
    ],
  } as const;
  for (const [what, [view, expected]] of Object.entries(unreadable))
    itLongUnless(['returns nothing', 'fails at one replica'].includes(what))(
      `does not pass a view that ${what}`,
      async () => {
        const file = fileWith(
          `start: ({ name }) => name, operations: { add() {} }, faults: [], view: ${view}`,
        );
        const { message } = await errorOf(simulated(file, brief));
        assert.match(message, expected);
      },
    );

  const alike = {
    'covers all keys at once': 'view: (logs) => Object.values(logs).flat().length',
    'ends the same for every key': `start(node) { const keys = new Set(); node.onMessage((key) => keys.add(key)); return keys; },
      operations: { add(keys, _, key, node) { keys.add(key); node.broadcast(key); } },
      view: (keys, key) => keys.has(key)`,
  };
  for (const [what, fields] of Object.entries(alike))
    itLongUnless(what === 'covers all keys at once')(`passes a view that ${what}`, async () => {
      const file = fileWith(`faults: [], ${fields}`);
      assert.equal((await searched(file, brief)).valid, true);
    });

  /** Of two writes with the same count, each replica keeps the one that it saw first. */
  const keepsFirst = `
      start(node) {
        const cells = {};
        node.onMessage(([key, theirs]) => { if (theirs.count > (cells[key]?.count ?? 0)) cells[key] = theirs; });
        return cells;
      },
      operations: { add(cells, _, key, node) {
        cells[key] = { by: node.name, count: (cells[key]?.count ?? 0) + 1 };
        node.broadcast([key, cells[key]]);
      } },
      view: (cells, key) => cells[key] ?? null`;

  it('finds a divergence that the next write would hide', async () => {
    const [failure] = (await searched(fileWith(keepsFirst), { seeds: 1, timeLimit: 1 })).failures;
    assert.deepEqual([failure?.profile, failure?.kind], ['conflicts', 'convergence']);
  });

  itLong('shrinks such a divergence, and replays it', async () => {
    const [failure] = (await errorOf(simulated(fileWith(keepsFirst), { seeds: 1 }))).result.failures;
    const replay = await runCommand(['sim', '--replay', failure!.folder!, '--exact', '--no-store']);
    assert.equal(replay.code, 1, replay.stdout + replay.stderr);
  });

  /** Each replica sends one update in each interval, in the order of the keys. */
  const queues = (intervalMs: number): string => `
      start(node) {
        const replica = { counts: {}, queue: [] };
        node.onMessage((key) => { replica.counts[key] = (replica.counts[key] ?? 0) + 1; });
        setInterval(() => replica.queue.length > 0 && node.broadcast(replica.queue.sort().shift()), ${intervalMs});
        return replica;
      },
      operations: { add({ counts, queue }, _, key) { counts[key] = (counts[key] ?? 0) + 1; queue.push(key); } },
      view: ({ counts }, key) => counts[key] ?? 0`;

  itLong('waits for a key whose updates are queued behind those of other keys', async () => {
    const file = fileWith(queues(60));
    // An eighth of this time would leave no room for a fault.
    assert.equal((await searched(file, { seeds: 1, timeLimit: 0.5, shrink: false })).valid, true);
  });

  it('does not call replicas diverged that still work off a backlog at the deadline', async () => {
    const { failures, unknown } = await searched(fileWith(queues(1500)), { ...brief, rate: 30 });
    assert.deepEqual([failures, unknown], [[], 1]);
  });

  itLong('waits for its own transport, however soon the replicas claim to converge', async () => {
    const file = fileWith('convergeSeconds: 0.01, transport: { reorders: true }');
    assert.equal((await searched(file, { ...brief, set: ['repair=reorders'] })).valid, true);
  });

  itLong("loads a file that wasm-bindgen's glue requires", async () => {
    written(folder(), 'snippet.cjs', 'exports.one = 1;');
    written(folder(), 'glue.cjs', 'exports.at = __dirname + require(String.raw`./snippet.cjs`).one;');
    const file = written(folder(), 'glued.mjs', `import './glue.cjs';\n${logs('faults: []')}`);
    assert.equal((await searched(file, brief)).valid, true);
  });

  it('runs on real processes too', async () => {
    const options = { timeLimit: 1, rate: 30, faults: [], seed: 1, out: folder() };
    assert.equal((await verify(fileWith(''), options)).valid, true);
  });

  it('passes Yjs, as the manual shows it', async () => {
    const file = 'test/examples/yjs/yjs.ordeal.ts';
    const code = readFileSync(file, 'utf8').replace(/^.*\n/, '');
    assert.ok(readFileSync('harness/docs/own-tests.md', 'utf8').includes(code));
    await simulated(file, { seeds: isDeep ? 10 : 1, out: folder() });
  });

  it('copies a message exactly, or rejects it', async () => {
    const values = [
      fc.uint8Array(),
      fc.double(),
      fc.bigInt(),
      fc.string(),
      fc.constantFrom(undefined, null, 'bytes', Buffer.from('a')),
    ];
    const messages = fc.anything({ values, key: fc.constantFrom('$', 'value', '__proto__', 'a') });
    const survives = fc.property(messages, (message) => {
      assert.deepEqual(decodeContent(encodeContent(message), realPlatform), message);
    });
    await fc.assert(survives, { seed: 1, numRuns: 500 });
    assert.throws(() => encodeContent({ seen: new Set() }), /contains a Set/);
  });

  it('infers its types, and names mistakes in JavaScript', () => {
    const test = defineReplicas({
      start(node: ReplicaNode<number>) {
        // @ts-expect-error: messages are numbers.
        node.broadcast('one');
        return Promise.resolve({ sum: 0 });
      },
      operations: { add: (replica, amount: number) => (replica.sum += amount) },
      // @ts-expect-error: so are amounts.
      generate: () => ({ f: 'add', value: 'one' }),
      view: (replica) => [replica.sum],
      checkers: {
        empty: (history) =>
          history.some((op) => op.f === 'view' && op.result?.length === 0) ? [{ message: '' }] : [],
      },
    });
    assert.throws(
      () => definitionOf({ ...test, transport: { lose: true } }, 'a.js'),
      /transport.lose.*'loses'/,
    );
    assert.throws(() => definitionOf({ ...test, start: undefined }, 'a.js'), /missing fields: start/);
    assert.throws(() => definitionOf({ ...test, view: undefined, checkers: {} }, 'a.js'), /add a view/);
  });
});
