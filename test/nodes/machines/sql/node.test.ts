/** SQL nodes: over HTTP, across restarts, from a bundle, and in simulated clusters. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { processProgram } from '../../../../harness/build/processes.ts';
import { UsageError } from '../../../../harness/contract/exit.ts';
import { runTrial } from '../../../../harness/campaign/trials/trial.ts';
import { startNode, type RunningNode } from '../../../../nodes/host/node.ts';
import { nodeId } from '../../../../harness/base/ids.ts';
import { OptionsError } from '../../../../harness/contract/options.ts';
import type { Json } from '../../../../harness/base/json.ts';
import { leaderFollower } from '../../../../nodes/leader-follower/model.ts';
import { raft } from '../../../../nodes/raft/model.ts';
import type { RaftProtocol } from '../../../../nodes/raft/messages.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { eventually } from '../../../eventually.ts';
import { MemoryDisk } from '../../host/memoryDisk.ts';
import { timedCampaignOf } from '../../../timedCampaign.ts';

const options = { machine: 'sql', snapshotEntries: 4 };

interface Answer {
  readonly status: number;
  readonly body: { readonly [name: string]: Json };
}

async function ask(port: number, path: string, body: Json, requestId?: string): Promise<Answer> {
  const response = await fetch(`http://127.0.0.1:${port}${path}`, {
    method: 'POST',
    body: JSON.stringify(body),
    ...(requestId !== undefined && { headers: { 'request-id': requestId } }),
  });
  return { status: response.status, body: (await response.json()) as Answer['body'] };
}

/** Retries while there is no leader, which is safe because the request was not started. */
async function askLeader(port: number, body: Json, requestId?: string): Promise<Answer> {
  let answer = await ask(port, '/sql', body, requestId);
  await eventually('a leader', async () => {
    if (answer.status !== 503) return true;
    answer = await ask(port, '/sql', body, requestId);
    return false;
  });
  return answer;
}

function start(disk: MemoryDisk): Promise<RunningNode<RaftProtocol>> {
  return startNode({
    model: raft,
    self: nodeId(1),
    port: 0,
    peers: {},
    disk,
    options,
    seed: '1',
    bug: null,
    onFatal: (error) => assert.fail(error),
  });
}

describe('a SQL node', () => {
  const folder = temporaryFolder();
  let node: RunningNode<RaftProtocol>;
  let disk: MemoryDisk;

  before(async () => {
    disk = new MemoryDisk();
    node = await start(disk);
    const made = await askLeader(node.port, { sql: 'CREATE TABLE t (a INTEGER PRIMARY KEY, b UNIQUE)' });
    assert.deepEqual(made, { status: 200, body: { status: 'success', columns: [], rows: [], changes: 0 } });
  });
  after(() => {
    node.drop();
  });

  it('returns one result for a single statement, and a list for several', async () => {
    const insert = { sql: 'INSERT INTO t (b) VALUES (:b) RETURNING a', params: { ':b': 'one' } };
    const one = await ask(node.port, '/sql', insert);
    assert.deepEqual(one.body, { status: 'success', columns: ['a'], rows: [[1]], changes: 1 });
    const two = await ask(node.port, '/sql', {
      statements: [{ sql: "UPDATE t SET b = 'two'", changes: 1 }, { sql: 'SELECT b FROM t' }],
    });
    assert.deepEqual(two.body['results'], [
      { columns: [], rows: [], changes: 1 },
      { columns: ['b'], rows: [['two']], changes: 0 },
    ]);
    const read = await ask(node.port, '/sql', { sql: 'SELECT * FROM t WHERE b = ?', params: ['two'] });
    assert.deepEqual(read.body, { status: 'success', columns: ['a', 'b'], rows: [[1, 'two']], changes: 0 });
  });

  it('returns the original response for a retried request', async () => {
    const count = { sql: 'CREATE TABLE IF NOT EXISTS c (n)' };
    const add = {
      statements: [count, { sql: 'INSERT INTO c VALUES (1) RETURNING (SELECT count(*) FROM c)' }],
    };
    const first = await ask(node.port, '/sql', add, 'client/1');
    assert.deepEqual(await ask(node.port, '/sql', add, 'client/1'), first);
    const read = await ask(node.port, '/sql', { sql: 'SELECT count(*) FROM c' });
    assert.deepEqual(read.body['rows'], [[1]]);
  });

  for (const [what, path, body, status, code] of [
    ['no statement', '/sql', {}, 400, 12],
    ['both sql and statements', '/sql', { sql: 'SELECT 1', statements: [{ sql: 'SELECT 1' }] }, 400, 12],
    ['changes outside a statement', '/sql', { statements: [{ sql: 'SELECT 1' }], changes: 1 }, 400, 12],
    ['an empty list', '/sql', { statements: [] }, 400, 12],
    ['a number as the SQL text', '/sql', { sql: 1 }, 400, 12],
    ['a list as a parameter', '/sql', { sql: 'SELECT ?', params: [[1]] }, 400, 12],
    ['a fractional row count', '/sql', { sql: 'SELECT 1', changes: 0.5 }, 400, 12],
    ['unknown fields', '/sql', { sql: 'SELECT 1', atomic: true }, 400, 12],
    ['invalid SQL', '/sql', { sql: 'SELECT FROM' }, 400, 12],
    ['random() in a write', '/sql', { sql: 'INSERT INTO t (b) VALUES (random())' }, 400, 12],
    ['CURRENT_TIME', '/sql', { statements: [{ sql: 'SELECT 1' }, { sql: 'SELECT CURRENT_TIME' }] }, 400, 12],
    ['random() in a query', '/sql', { sql: 'SELECT random()' }, 400, 12],
    ['a key-value write', '/put', { key: 'k', value: 1 }, 405, 10],
    ['a key-value transaction', '/txn', { txn: [['w', 'k', 1]] }, 405, 10],
    ['a missing table', '/sql', { sql: 'SELECT * FROM missing' }, 404, 20],
  ] as const) {
    it(`rejects ${what} without journaling anything`, async () => {
      const kept = disk.read('journal')?.toString();
      const answer = await ask(node.port, path, body);
      assert.deepEqual([answer.status, answer.body['code']], [status, code], JSON.stringify(answer.body));
      assert.equal(status === 400, Array.isArray(answer.body['problems']));
      assert.equal(disk.read('journal')?.toString(), kept);
    });
  }

  it('returns a definite error for a uniqueness violation', async () => {
    const { status, body } = await ask(node.port, '/sql', { sql: "INSERT INTO t (b) VALUES ('two')" });
    assert.deepEqual([status, body['code'], body['error']], [409, 30, 'UNIQUE constraint failed: t.b']);
  });

  it('recovers its tables from the snapshot and log after a restart', async () => {
    for (let at = 0; at < 9; at++)
      assert.equal((await ask(node.port, '/sql', { sql: 'INSERT INTO c VALUES (2)' })).status, 200);
    await node.stop();
    node = await start(disk);
    const read = await askLeader(node.port, { sql: 'SELECT count(*), sum(n) FROM c' });
    assert.deepEqual(read.body['rows'], [[10, 19]]);
  });

  it('runs from the compiled program', async () => {
    const program = await processProgram('node');
    const args = ['--model', 'raft', '--id', '1', '--port', '0', '--data', join(folder(), 'data')];
    const flags = [...args, '--options', JSON.stringify(options), '--exit-with-stdin'];
    const child = spawn(process.execPath, [program, ...flags], { stdio: ['pipe', 'pipe', 'inherit'] });
    const [line] = (await once(child.stdout, 'data')) as [Buffer];
    const { port } = JSON.parse(line.toString()) as { readonly port: number };
    assert.deepEqual((await askLeader(port, { sql: 'SELECT 6 * 7' })).body['rows'], [[42]]);
    child.stdin.end();
    await once(child, 'exit');
  });
});

describe('SQL clusters', () => {
  for (const model of ['raft', 'leader-follower']) {
    for (const workload of ['bank', 'register', 'session']) {
      it(`${model} upholds its claims on the ${workload} workload`, () => {
        const campaign = timedCampaignOf({ model, workload, set: ['machine=sql'], timeLimit: 3 });
        let operations = 0;
        for (const seed of [1, 2]) {
          const trial = runTrial(campaign, seed);
          assert.equal(trial.kind, null, trial.explanation);
          operations += trial.vacuous ? 0 : trial.operations;
        }
        assert(operations > 30, `${operations} operations`);
      });
    }
  }

  it('reject key–value workloads and proxies', () => {
    const planned = (workload: string, ...set: string[]): unknown =>
      timedCampaignOf({ model: 'raft', workload, set: ['machine=sql', ...set], timeLimit: 3 });
    assert.throws(() => planned('append'), UsageError);
    assert.throws(() => planned('bank', 'proxy=on'), /proxies support only the key–value store/);
    for (const model of [raft, leaderFollower])
      assert.throws(() => model.sized?.({ machine: 'sql', proxy: 'on' }, 3), OptionsError);
  });
});
