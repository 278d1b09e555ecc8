/** The fault `membership` with a role's `join` and `leave` hooks, on real processes. */
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runTest } from '../../harness/index.ts';
import { itLong } from '../depth.ts';
import { needsNamespaces } from '../harness/runtime/netns/needsNamespaces.ts';
import { folderOfCheckedRuns } from './checkedRuns.ts';

/** A replica of one constant, which it keeps in a file. Like etcd, it exits when it is removed. */
const server = `http.createServer(({ url }, response) => {
  if (url === '/leave') process.exit(0);
  if (url === '/fill') fs.writeFileSync(process.env.FILE, 'data');
  response.end(fs.existsSync(process.env.FILE) ? 'data' : 'nothing');
}).listen(8080, process.env.HOST)`;

/** `hooks` override the correct ones, which they can call. Only a touched key shows the constant, since a pass needs a view that changes. */
const testWith = (hooks: string): string => `
import { writeFileSync } from 'node:fs';
const calls = { leave: 0, join: 0 };
const touched = new Set();
const leave = (node) => node.erase();
const join = (node) => writeFileSync(node.folder + '/file', 'data');
export default {
  nodes: { app: { count: 3, port: 8080, command: () => ['node', '-e', ${JSON.stringify(server)}],
    env: (node) => ({ HOST: node.address, FILE: node.folder + '/file' }), leave, join, ${hooks} } },
  connect: (node) => node.url,
  setup: (_, node) => Promise.all(node.nodesOf('app').map(({ url }) => fetch(url + '/fill'))),
  operations: {
    touch: async (url, _, key) => touched.add(key) && (await fetch(url)).ok,
    show: async (url, _, key) => (touched.has(key) ? (await fetch(url)).text() : null),
  },
  generate: () => ({ f: 'touch' }),
  final: { f: 'show' },
  guarantee: 'convergence',
  convergeSeconds: 0.5,
  timeoutMs: 10_000,
};`;

describe('a role with join and leave hooks', () => {
  const folder = folderOfCheckedRuns();
  before(function () {
    needsNamespaces(this);
  });

  async function run(hooks: string, faults: readonly string[] = ['membership']) {
    const system = join(folder(), 'members.mjs');
    const schedule = join(folder(), 'schedule.json');
    const entries = faults.map((fault) => ({ fault, params: { nodes: ['n2'] }, atMs: 500, durationMs: 500 }));
    writeFileSync(system, testWith(hooks));
    writeFileSync(schedule, JSON.stringify(entries));
    const result = await runTest({ system, schedule, timeLimit: 2, rate: 30, seed: 1, out: folder() });
    const history = readFileSync(join(result.folder, 'history.jsonl'), 'utf8');
    const log = readFileSync(join(result.folder, 'nodes/n2/membership.log'), 'utf8');
    return { ...result, log, changes: history.match(/(?<="is":")\w+|node-exited|no-answer/g) ?? [] };
  }

  it('passes although its hooks fail at first, and the node exits when it is removed', async () => {
    const { valid, changes, log, warnings } = await run(`
      leave: (node) => (calls.leave++ === 0 ? fetch(node.url + '/leave') : leave(node)),
      join: (node) => (calls.join++ < 2 ? Promise.reject(new Error('no quorum')) : join(node))`);
    assert.deepEqual([valid, changes], [true, ['outside', 'member']]);
    assert.match(log, /leave failed.*leave succeeded.*join failed: no quorum.*join succeeded/s);
    assert.doesNotMatch(warnings.join(), /did not succeed/);
  });

  itLong('brings back a node that is killed and paused while it is away', async () => {
    const { valid, changes } = await run('', ['membership', 'kill', 'pause']);
    assert.deepEqual([valid, changes], [true, ['outside', 'member']]);
  });

  it('fails if the node joins without the data', async () => {
    assert.equal((await run('join() {}')).valid, false);
  });

  itLong('gives no pass if every leave is refused, and says why', async () => {
    const { valid, reasons, warnings, log } = await run(
      "leave() { throw Object.assign(new Error('no quorum'), { applied: false }); }",
    );
    assert.equal(valid, 'unknown');
    assert.match(reasons.join(), /no node is known to have left/);
    assert.match(warnings.join(), /leave on n2 did not succeed: no quorum/);
    assert.doesNotMatch(log, /join/);
  });
});
