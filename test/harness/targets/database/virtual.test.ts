/** The built-in databases in virtual time. test/long/simulatedServers.ts shrinks their failures, and runs more seeds. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { openCampaign } from '../../../../harness/campaign/workers.ts';
import { runCommand, type CommandResult } from '../../../command.ts';
import { itFurther, itLong } from '../../../depth.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { missingProgram, needs } from '../../../programs.ts';
import { missingFor } from '../../guests/native/running.ts';
import { simulated, written } from '../custom/virtual/simulated.ts';
import type { Database } from '../../../../harness/targets/database/database.ts';
import { whereIs } from '../../../../harness/targets/database/installed.ts';
import { mariadb } from '../../../../harness/targets/database/mariadb/index.ts';
import { postgresql } from '../../../../harness/targets/database/postgresql/index.ts';

/** A fixed fault and many operations, so that the verdicts do not depend on the timing of one build of a server. */
const leaderCutOff = [
  { fault: 'partition', atMs: 200, durationMs: 5500, params: { shape: 'isolate-leader' } },
];

function missingServer({ programs }: Pick<Database, 'programs'>): readonly string[] {
  return programs.filter((program) => whereIs(program) === null).map(({ name }) => name);
}

describe('a built-in database in virtual time', function () {
  this.timeout(300_000);
  const folder = temporaryFolder();

  before(async function () {
    needs(this, [...(await missingFor()), ...missingProgram('redis-server')]);
  });

  function withLeaderCutOff(flags: string): Promise<CommandResult> {
    const schedule = written(folder(), 'schedule.json', JSON.stringify(leaderCutOff));
    const line = `sim ${flags} --seeds 1 --seed 1 --profile partition --time-limit 7 --rate 20 --concurrency 9 --jobs 1`;
    return runCommand([...line.split(' '), '--schedule', schedule, '--out', folder()], 240);
  }

  it("finds etcd's stale serializable read", async function () {
    needs(this, missingProgram('etcd'));
    const stale = await withLeaderCutOff(
      '--system etcd --set reads=serializable --guarantee linearizable --no-store',
    );
    assert.match(stale.stdout, /seed 1 \(profile partition\): violates linearizable/, stale.stderr);
  });

  // In CI, e2e/hosts.root.test.ts passes it on real processes.
  itLong('finds no stale read in etcd by default', async function () {
    needs(this, missingProgram('etcd'));
    const safe = await withLeaderCutOff('--system etcd --no-store');
    assert.equal(safe.code, 0, safe.stdout + safe.stderr);
  });

  it('finds the write that a failover of Redis loses', async () => {
    const lost = await withLeaderCutOff('--system redis --workload set --no-store');
    assert.match(lost.stdout, /seed 1 \(profile partition\): violates no-lost-writes/, lost.stderr);
  });

  itLong('finds and replays the write that a failover of Redis loses', async () => {
    const lost = await withLeaderCutOff('--system redis --workload set --no-shrink');
    assert.match(lost.stdout, /Violates write retention/, lost.stderr);
    const replayed = await runCommand(['sim', '--replay', join(folder(), 'latest'), '--exact', '--no-store']);
    assert.equal(replayed.code, 1, replayed.stdout + replayed.stderr);
  });

  itLong('has formed before the next role of a test starts', async () => {
    const app = String.raw`import { once } from 'node:events'; import { createServer } from 'node:http'; import { connect } from 'node:net';
      const { hostname, port } = new URL(process.argv[2]);
      const socket = connect(port, hostname);
      socket.write('INFO replication\r\n');
      if (!String(await once(socket, 'data')).includes('state=online')) throw new Error('no replica yet');
      createServer((_, response) => response.end()).listen(8080);`;
    const test = `export default {
      nodes: { db: { system: 'redis', count: 2 }, app: { port: 8080, command: (node) => ['node', 'app.mjs', node.urlOf('db')] } },
      faults: ['pause'], connect: (node) => node.url, generate: () => ({ f: 'get' }),
      operations: { get: async (url) => (await fetch(url)).status }, checkers: { onlyCrashes: () => [] },
    };`;
    written(folder(), 'app.mjs', app);
    assert.equal((await simulated(written(folder(), 'test.mjs', test), { seeds: 1 })).seeds, 1);
  });

  function withPowerLosses(flags: string): Promise<CommandResult> {
    const line = `sim ${flags} --faults disk --seed 1 --jobs 2 --no-shrink`;
    return runCommand([...line.split(' '), '--out', folder()], 280);
  }

  for (const [database, define] of [
    [postgresql, itLong],
    [mariadb, itFurther],
  ] as const)
    define(`keeps the commits of ${database.name} through power losses`, async function () {
      needs(this, missingServer(database));
      const { code, stdout, stderr } = await withPowerLosses(
        `--system ${database.name} --workload register --seeds 4`,
      );
      assert.equal(code, 0, stdout + stderr);
    });

  itLong('finds and replays the write that PostgreSQL loses without synchronous commits', async function () {
    needs(this, missingServer(postgresql));
    // Longer than the limits of its two commands together.
    this.timeout(420_000);
    const lost = await withPowerLosses(
      '--system postgresql --set synchronousCommit=off --workload register --seeds 4',
    );
    assert.match(lost.stdout, /Violates write retention/, lost.stderr);
    const replayed = await runCommand(
      ['sim', '--replay', join(folder(), 'latest'), '--exact', '--no-store'],
      120,
    );
    assert.equal(replayed.code, 1, replayed.stdout + replayed.stderr);
  });

  it('refuses a standby of PostgreSQL', async function () {
    needs(this, missingServer(postgresql));
    await assert.rejects(
      openCampaign({ system: 'postgresql', set: ['standby=synchronous'] }),
      /sim does not support more than one server of postgresql.*\n.*jepsen -- --system postgresql/,
    );
  });

  it("refuses changes of etcd's members", async function () {
    needs(this, missingProgram('etcd'));
    await assert.rejects(
      openCampaign({ system: 'etcd', faults: 'membership' }),
      /sim does not support the fault membership.*\n.*jepsen -- --system etcd --faults membership$/,
    );
  });
});
