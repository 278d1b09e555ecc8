/** Faults over SSH, on hosts that the test makes itself. */
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually } from '../eventually.ts';
import { entry, HostRuns, resultOf } from './hostRuns.ts';
import { itLong } from '../depth.ts';

describe('a cluster on other hosts', () => {
  const runs = new HostRuns();

  it('passes etcd, with evidence of each fault, and leaves only the user’s own rules', async () => {
    runs.lab.run('ip netns exec n1 nft add table inet theirs');
    const entries = [
      entry('partition', 'n1', 500, 2000),
      entry('pause', 'n2', 3000, 500),
      entry('kill', 'n3', 4000, 500),
      entry('stop', 'n1', 6000, 500),
    ];
    const { folder, repro } = await resultOf(runs.jepsen(entries, ['--time-limit', '12']), 0);
    const read = (file: string) => readFileSync(join(folder, 'nodes', file), 'utf8');
    assert.match(
      read('n1/faults.log'),
      /dropped [1-9]\d* packets from n[23].*stop: process \d+ has ended.*healed/s,
    );
    assert.match(read('n2/faults.log'), /pause: process \d+ is stopped/);
    assert.match(
      read('n3/faults.log'),
      /kill: process \d+ has ended.*start: process \d+ listens on port 2379/s,
    );
    assert.match(read('n3/stdout.log'), /restarting (local )?member/);
    assert.match(repro, /--host-faults/);
    assert.deepEqual(runs.lab.faults(), []);
    assert.equal(runs.lab.run('ip netns exec n1 nft list tables'), 'table inet theirs');
    await eventually('nothing of Ordeal’s runs on the hosts', () => runs.isClean());
  });

  // In CI, the test above shows that a partition drops packets, and databases/etcd.test.ts finds these reads.
  itLong('catches serializable reads', async () => {
    const flags = ['--time-limit', '10', '--set', 'reads=serializable'];
    const { valid } = await resultOf(runs.jepsen([entry('partition', 'n1', 1000, 8000)], flags), 1);
    assert.equal(valid, false);
  });

  it('signals no process but the server, and says why it has no shell', async () => {
    const other = runs.lab.run('sleep 600 >/dev/null 2>&1 & echo $!');
    const cases = [
      [`pid: () => ['echo', '${other}']`, /neither process \d+ nor its children listen on port 2379/],
      [`pid: () => ['echo', '1']`, /process 1 runs more than the server/],
      [`pid: () => ['echo', '-1']`, /not one process id/],
      [
        `shell: (node) => ['ssh', '-F', '${runs.lab.folder}/config', '-o', 'UserKnownHostsFile=none', node.address]`,
        /Host key verification failed/,
      ],
    ] as const;
    for (const [hosts, expected] of cases) {
      const { code, stderr } = await runs.jepsen([entry('kill', 'n1', 0, 100)], [], { hosts }).ended;
      assert.equal(code, 254, stderr);
      assert.match(stderr, expected);
    }
    assert.equal(runs.lab.run('pgrep -x sleep'), other);
  });

  itLong('reports a server that does not come back, and keeps it in the journal', async () => {
    const hosts = `start: () => ['sh', '-c', 'echo no such unit; exit 5']`;
    const command = runs.jepsen([entry('kill', 'n3', 500, 200)], ['--time-limit', '2'], { hosts });
    const { warnings } = await resultOf(command, 2);
    assert.match(warnings.join(), /n3 is not running.*code 5: no such unit.*ordeal heal/s);
    assert.match((await runs.heal()).stdout, /n3: undid kill/);
  });

  itLong('starts a server that died by itself, also after an interrupted start', async () => {
    runs.lab.run('kill -KILL $(cat /run/pid2)');
    await runs.faultsBecome('n2 down');
    const killsItsShell = runs.lab.writeTest(`start: () => ['sh', '-c', 'kill -KILL $PPID']`);
    const impatient = join(runs.lab.folder, 'impatient.mts');
    writeFileSync(
      impatient,
      `import test from '${killsItsShell}'; export default { ...test, readySeconds: 1 };`,
    );
    const failed = await runs.lab.ordeal(['heal', impatient]).ended;
    assert.equal(failed.code, 2, failed.stdout + failed.stderr);
    const { code, stdout } = await runs.heal();
    assert.equal(code, 0, stdout);
    assert.match(stdout, /n2: its server was down, and has been started/);
    assert.deepEqual(runs.lab.faults(), []);
  });
});
