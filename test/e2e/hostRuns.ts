/** Runs Ordeal on the hosts of hostLab.ts. */
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { RunResult } from '../../harness/index.ts';
import type { RunningCommand } from '../command.ts';
import { eventually } from '../eventually.ts';
import { needsNamespaces } from '../harness/runtime/netns/needsNamespaces.ts';
import { missingProgram, needs } from '../programs.ts';
import { startLab, type HostLab } from './hostLab.ts';

/** One look at the hosts starts some twenty processes. */
const pollMsMax = 1000;

export function entry(fault: string, node: string, atMs: number, durationMs: number): object {
  return { fault, params: { nodes: [node] }, atMs, durationMs };
}

export async function resultOf({ ended }: RunningCommand, expected: number): Promise<RunResult> {
  const { code, stdout, stderr } = await ended;
  assert.equal(code, expected, stderr + stdout.slice(0, 2000));
  return JSON.parse(stdout) as RunResult;
}

/** Create it in a `describe`. Each of its tests then gets new hosts. */
export class HostRuns {
  lab!: HostLab;
  private readonly started: RunningCommand[] = [];

  constructor() {
    beforeEach(function () {
      needsNamespaces(this);
      needs(this, [
        ...missingProgram('etcd'),
        ...missingProgram('sshd'),
        ...(process.getuid?.() === 0 ? [] : ['root']),
      ]);
    });
    beforeEach(async () => {
      this.lab = await startLab();
    });
    afterEach(async () => {
      for (const { child } of this.started.splice(0)) child.kill('SIGKILL');
      await this.lab?.close();
    });
  }

  jepsen(
    entries: readonly object[],
    flags: readonly string[],
    { hosts = '', from }: { hosts?: string; from?: string | undefined } = {},
  ): RunningCommand {
    const { lab, started } = this;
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

  faultsBecome(...expected: string[]): Promise<void> {
    const faults = () => this.lab.faults().join();
    return eventually(
      () => `${faults()} is ${expected.join()}`,
      () => faults() === expected.join(),
      pollMsMax,
    );
  }

  heal(): RunningCommand['ended'] {
    return this.lab.ordeal(['heal', this.lab.writeTest()]).ended;
  }

  isClean(): boolean {
    return this.lab.run('pgrep -x "bash|tail"; ip -all netns exec nft list tables | grep ordeal') === '';
  }
}
