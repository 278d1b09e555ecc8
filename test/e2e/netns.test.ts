/** `jepsen --network netns` behaves like any other run, and leaves nothing behind, however it ends. */
import assert from 'node:assert/strict';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { message } from '../../harness/contract/messages/index.ts';
import type { RunConfig } from '../../harness/contract/config.ts';
import type { Manifest } from '../../harness/contract/submission.ts';
import type { Results } from '../../harness/contract/results.ts';
import { runCommand, startCommand } from '../command.ts';
import { itLongUnless } from '../depth.ts';
import { eventually } from '../eventually.ts';
import { needsNamespaces } from '../harness/runtime/netns/needsNamespaces.ts';
import { needsSandbox } from '../harness/runtime/sandbox/needsSandbox.ts';
import { folderOfCheckedRuns } from './checkedRuns.ts';
import { processesWith } from './processes.ts';

describe('a run in network namespaces', () => {
  const folder = folderOfCheckedRuns();
  before(function () {
    needsNamespaces(this);
  });

  /** A program that needs a build step and has the ports of its peers hard-coded. */
  function submission(): string {
    const source = 'test/submissions/eventual-node';
    const copy = join(folder(), 'program');
    cpSync(source, copy, { recursive: true });
    const ports = [5001, 5002, 5003];
    const urls = JSON.stringify(ports.map((port) => `http://127.0.0.1:${port}`));
    const known = JSON.parse(readFileSync(join(source, 'submission.json'), 'utf8')) as Manifest;
    const run = known.run.map((word) => ({ 'store.mjs': 'built.mjs', '{peerUrls}': urls })[word] ?? word);
    const manifest = { ...known, build: ['cp', 'store.mjs', 'built.mjs'], run, ports };
    writeFileSync(join(copy, 'submission.json'), JSON.stringify(manifest));
    return copy;
  }

  it('passes under partitions, and records the network in its config and repro command', async function () {
    needsSandbox(this);
    const args = ['--submission', submission(), '--sandbox', '--faults', 'partition'];
    const times = ['--fault-interval', '1', '--time-limit', '3'];
    const more = ['--network', 'netns', '--seed', '1', '--out', folder(), '--json'];
    const { code, stdout, stderr } = await runCommand(['jepsen', ...args, ...times, ...more]);
    assert.equal(code, 0, stdout + stderr);
    const results = JSON.parse(stdout) as Results;
    assert.match(results.repro, / --network netns --sandbox /);
    assert.ok((results.faults['partition']?.injected ?? 0) > 0);
    // In particular, no warning that the partitions affected no messages.
    assert.deepEqual(results.warnings, [message('syncs-untested').text]);
    const config = JSON.parse(readFileSync(join(folder(), 'latest', 'config.json'), 'utf8')) as RunConfig;
    assert.equal(config.network, 'netns');
  });

  for (const signal of ['SIGINT', 'SIGKILL'] as const) {
    itLongUnless(signal === 'SIGKILL')(`leaves no process after ${signal}`, async () => {
      const args = ['jepsen', '--model', 'eventual', '--nodes', '3', '--time-limit', '100'];
      const { child, ended } = startCommand([...args, '--network', 'netns', '--out', folder()]);
      const left = (): string[] =>
        processesWith(folder()).flatMap(({ pid, commandLine }) => (pid === child.pid ? [] : [commandLine]));
      await eventually('nodes', () => left().filter((line) => line.includes('--data')).length === 3);
      child.kill(signal);
      const { code, stderr } = await ended;
      assert.equal(code, signal === 'SIGKILL' ? null : 130, stderr);
      await eventually(
        () => `the exit of ${left().join('; ')}`,
        () => left().length === 0,
      );
    });
  }
});
