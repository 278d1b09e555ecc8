/** Hosts undo their faults, whatever happens to Ordeal. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { allProcesses } from '../../harness/runtime/platform.ts';
import type { RunningCommand } from '../command.ts';
import { itLong } from '../depth.ts';
import { eventually } from '../eventually.ts';
import { entry, HostRuns, resultOf } from './hostRuns.ts';

const workerOf = ({ child }: RunningCommand) =>
  allProcesses().find(({ parent, id, group }) => parent === child.pid && id === group)!.id;

describe('a cluster under a lease', () => {
  const runs = new HostRuns();
  const allFaults = ['n1 cut', 'n2 cut', 'n2 paused', 'n3 cut', 'n3 down'];

  /** Starts a run that would keep all three faults up for an hour. */
  async function breakAll(from?: string) {
    const hourMs = 3_600_000;
    const entries = [
      entry('partition', 'n1', 500, hourMs),
      entry('pause', 'n2', 500, hourMs),
      entry('kill', 'n3', 500, hourMs),
    ];
    const command = runs.jepsen(entries, ['--time-limit', '2h'], { from });
    await runs.faultsBecome(...allFaults);
    return command;
  }

  it('refuses a second run, and heals when Ordeal is killed', async () => {
    const first = await breakAll();
    const second = runs.lab.ordeal([
      'jepsen',
      runs.lab.writeTest(),
      '--host-faults',
      '--out',
      runs.lab.folder,
    ]);
    assert.match((await second.ended).stderr, /in use by another run/);
    first.child.kill('SIGKILL');
    await runs.faultsBecome();
    const { code, stdout } = await runs.heal();
    assert.equal(code, 0, stdout);
    await eventually('nothing of Ordeal’s runs on the hosts', () => runs.isClean());
  });

  /** Until the hosts have healed. */
  async function freeze(id: number): Promise<void> {
    process.kill(id, 'SIGSTOP');
    await runs.faultsBecome().finally(() => process.kill(id, 'SIGCONT'));
  }

  itLong('heals while the command is frozen, and then gives no pass', async () => {
    const command = await breakAll();
    await freeze(command.child.pid!);
    const { reasons, folder } = await resultOf(command, 2);
    assert.match(
      reasons.join(),
      /the lease on the host of n\d was lost.*: (Ordeal was suspended|the shell|Connection)/,
    );
    assert.match(readFileSync(join(folder, 'history.jsonl'), 'utf8'), /"lease-lost"/);
  });

  itLong('heals while the worker is frozen, and then starts the run again', async () => {
    const command = await breakAll();
    await freeze(workerOf(command));
    await runs.faultsBecome(...allFaults);
    command.child.kill('SIGINT');
    const { warnings } = await resultOf(command, 130);
    assert.match(warnings.join(), /Ordeal was suspended for \d+ s, so the run was started again/);
  });

  itLong('heals when Ordeal is cut off', async () => {
    await breakAll();
    runs.lab.run('ip address flush dev lab');
    await runs.faultsBecome();
  });

  itLong('keeps its own connections when it runs on a host that is cut off', async () => {
    const command = await breakAll('n1');
    command.child.kill('SIGINT');
    const { folder } = await resultOf(command, 130);
    assert.doesNotMatch(readFileSync(join(folder, 'history.jsonl'), 'utf8'), /lease-lost|problems/);
    assert.deepEqual(runs.lab.faults(), []);
  });

  itLong(
    'lets cuts expire in the kernel, and leaves the rest to heal, if the keepers are killed too',
    async () => {
      const command = await breakAll();
      runs.lab.run('pkill -STOP -x bash');
      command.child.kill('SIGKILL');
      await command.ended;
      runs.lab.run('pkill -KILL -x bash');
      await runs.faultsBecome('n2 paused', 'n3 down');
      const refused = await runs.jepsen([], []).ended;
      assert.match(refused.stderr, /faults remain on the host of n1.*ordeal heal /s);
      const { code, stdout } = await runs.heal();
      assert.equal(code, 0, stdout);
      assert.match(stdout, /n2: undid partition, pause;.*\nn3: undid partition, kill;/);
      assert.deepEqual(runs.lab.faults(), []);
    },
  );
});
