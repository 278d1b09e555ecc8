/** Faults over SSH, on hosts that the test makes itself. */
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { RunResult } from '../../harness/index.ts';
import { allProcesses } from '../../harness/runtime/platform.ts';
import type { RunningCommand } from '../command.ts';
import { eventually } from '../eventually.ts';
import { needsNamespaces } from '../harness/runtime/netns/needsNamespaces.ts';
import { missingProgram, needs } from '../programs.ts';
import { startLab, type HostLab } from './hostLab.ts';

/** One look at the hosts starts some twenty processes. */
const pollMsMax = 1000;

const entry = (fault: string, node: string, atMs: number, durationMs: number) => ({
  fault,
  params: { nodes: [node] },
  atMs,
  durationMs,
});
const workerOf = ({ child }: RunningCommand) =>
  allProcesses().find(({ parent, id, group }) => parent === child.pid && id === group)!.id;

describe('a cluster on other hosts', () => {
  let lab: HostLab;
  const started: RunningCommand[] = [];

  beforeEach(async function () {
    needsNamespaces(this);
    needs(this, [
      ...missingProgram('etcd'),
      ...missingProgram('sshd'),
      ...(process.getuid?.() === 0 ? [] : ['root']),
    ]);
    lab = await startLab();
  });

  afterEach(async () => {
    for (const { child } of started.splice(0)) child.kill('SIGKILL');
    await lab?.close();
  });

  function jepsen(
    entries: readonly object[],
    flags: readonly string[],
    { hosts = '', from = undefined as string | undefined } = {},
  ) {
    const schedule = join(lab.folder, 'schedule.json');
    writeFileSync(schedule, JSON.stringify(entries));
    const fixed = ['--host-faults', '--network', 'loopback', '--seed', '1', '--rate', '40', '--json'];
    const out = join(lab.folder, 'runs');
    const command = lab.ordeal(
      ['jepsen', lab.writeTest(hosts), ...fixed, '--schedule', schedule, '--out', out, ...flags],
      from,
    );
    started.push(command);
    return command;
  }

  async function resultOf({ ended }: RunningCommand, expected: number) {
    const { code, stdout, stderr } = await ended;
    assert.equal(code, expected, stderr + stdout.slice(0, 2000));
    return JSON.parse(stdout) as RunResult;
  }

  /** Starts a run that would keep all three faults up for an hour. */
  async function breakAll(from?: string) {
    const hourMs = 3_600_000;
    const entries = [
      entry('partition', 'n1', 500, hourMs),
      entry('pause', 'n2', 500, hourMs),
      entry('kill', 'n3', 500, hourMs),
    ];
    const command = jepsen(entries, ['--time-limit', '2h'], { from });
    await faultsBecome('n1 cut', 'n2 cut', 'n2 paused', 'n3 cut', 'n3 down');
    return command;
  }

  const faultsBecome = (...expected: string[]) =>
    eventually(
      () => `${lab.faults().join()} is ${expected.join()}`,
      () => lab.faults().join() === expected.join(),
      pollMsMax,
    );
  const heal = () => lab.ordeal(['heal', lab.writeTest()]).ended;
  const isClean = () =>
    lab.run('pgrep -x "bash|tail"; ip -all netns exec nft list tables | grep ordeal') === '';

  it('passes etcd, with evidence of each fault, and leaves only the user’s own rules', async () => {
    lab.run('ip netns exec n1 nft add table inet theirs');
    const entries = [
      entry('partition', 'n1', 500, 2000),
      entry('pause', 'n2', 3000, 500),
      entry('kill', 'n3', 4000, 500),
      entry('stop', 'n1', 6000, 500),
    ];
    const { folder, repro } = await resultOf(jepsen(entries, ['--time-limit', '12']), 0);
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
    assert.deepEqual(lab.faults(), []);
    assert.equal(lab.run('ip netns exec n1 nft list tables'), 'table inet theirs');
    await eventually('nothing of Ordeal’s runs on the hosts', isClean);
  });

  it('catches serializable reads', async () => {
    const flags = ['--time-limit', '10', '--set', 'reads=serializable'];
    const { valid } = await resultOf(jepsen([entry('partition', 'n1', 1000, 8000)], flags), 1);
    assert.equal(valid, false);
  });

  it('refuses a second run, and heals when Ordeal is killed', async () => {
    const first = await breakAll();
    const second = lab.ordeal(['jepsen', lab.writeTest(), '--host-faults', '--out', lab.folder]);
    assert.match((await second.ended).stderr, /in use by another run/);
    first.child.kill('SIGKILL');
    await faultsBecome();
    const { code, stdout } = await heal();
    assert.equal(code, 0, stdout);
    await eventually('nothing of Ordeal’s runs on the hosts', isClean);
  });

  for (const frozen of ['command', 'worker'])
    it(`heals while the ${frozen} is frozen, and then gives no pass`, async () => {
      const command = await breakAll();
      const id = frozen === 'command' ? command.child.pid! : workerOf(command);
      process.kill(id, 'SIGSTOP');
      await faultsBecome().finally(() => process.kill(id, 'SIGCONT'));
      const { reasons, folder } = await resultOf(command, 2);
      assert.match(
        reasons.join(),
        /the lease on the host of n\d was lost.*: (Ordeal was suspended|the shell|Connection)/,
      );
      assert.match(readFileSync(join(folder, 'history.jsonl'), 'utf8'), /"lease-lost"/);
    });

  it('heals when Ordeal is cut off', async () => {
    await breakAll();
    lab.run('ip address flush dev lab');
    await faultsBecome();
  });

  it('keeps its own connections when it runs on a host that is cut off', async () => {
    const command = await breakAll('n1');
    command.child.kill('SIGINT');
    const { folder } = await resultOf(command, 130);
    assert.doesNotMatch(readFileSync(join(folder, 'history.jsonl'), 'utf8'), /lease-lost|problems/);
    assert.deepEqual(lab.faults(), []);
  });

  it('lets cuts expire in the kernel, and leaves the rest to heal, if the keepers are killed too', async () => {
    const command = await breakAll();
    lab.run('pkill -STOP -x bash');
    command.child.kill('SIGKILL');
    await command.ended;
    lab.run('pkill -KILL -x bash');
    await faultsBecome('n2 paused', 'n3 down');
    const refused = await jepsen([], []).ended;
    assert.match(refused.stderr, /faults remain on the host of n1.*ordeal heal /s);
    const { code, stdout } = await heal();
    assert.equal(code, 0, stdout);
    assert.match(stdout, /n2: undid partition, pause;.*\nn3: undid partition, kill;/);
    assert.deepEqual(lab.faults(), []);
  });

  it('signals no process but the server, and says why it has no shell', async () => {
    const other = lab.run('sleep 600 >/dev/null 2>&1 & echo $!');
    const cases = [
      [`pid: () => ['echo', '${other}']`, /neither process \d+ nor its children listen on port 2379/],
      [`pid: () => ['echo', '1']`, /process 1 runs more than the server/],
      [`pid: () => ['echo', '-1']`, /not one process id/],
      [
        `shell: (node) => ['ssh', '-F', '${lab.folder}/config', '-o', 'UserKnownHostsFile=none', node.address]`,
        /Host key verification failed/,
      ],
    ] as const;
    for (const [hosts, expected] of cases) {
      const { code, stderr } = await jepsen([entry('kill', 'n1', 0, 100)], [], { hosts }).ended;
      assert.equal(code, 254, stderr);
      assert.match(stderr, expected);
    }
    assert.equal(lab.run('pgrep -x sleep'), other);
  });

  it('reports a server that does not come back, and keeps it in the journal', async () => {
    const hosts = `start: () => ['sh', '-c', 'echo no such unit; exit 5']`;
    const command = jepsen([entry('kill', 'n3', 500, 200)], ['--time-limit', '2'], { hosts });
    const { warnings } = await resultOf(command, 2);
    assert.match(warnings.join(), /n3 is not running.*code 5: no such unit.*ordeal heal/s);
    assert.match((await heal()).stdout, /n3: undid kill/);
  });

  it('starts a server that died by itself, also after an interrupted start', async () => {
    lab.run('kill -KILL $(cat /run/pid2)');
    await faultsBecome('n2 down');
    const killsItsShell = lab.writeTest(`start: () => ['sh', '-c', 'kill -KILL $PPID']`);
    const impatient = join(lab.folder, 'impatient.mts');
    writeFileSync(
      impatient,
      `import test from '${killsItsShell}'; export default { ...test, readySeconds: 1 };`,
    );
    const failed = await lab.ordeal(['heal', impatient]).ended;
    assert.equal(failed.code, 2, failed.stdout + failed.stderr);
    const { code, stdout } = await heal();
    assert.equal(code, 0, stdout);
    assert.match(stdout, /n2: its server was down, and has been started/);
    assert.deepEqual(lab.faults(), []);
  });
});
