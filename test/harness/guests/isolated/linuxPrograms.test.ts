/** The guest of ../native/ in a host. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { existsSync, readlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { orElse } from '../../../../harness/base/orElse.ts';
import { allProcesses } from '../../../../harness/runtime/platform.ts';
import {
  isAlive,
  processTreeOf,
  within,
} from '../../../../harness/runtime/process/supervisor/processGroup.ts';
import { itLongUnless } from '../../../depth.ts';
import { needs } from '../../../programs.ts';
import { needsSandbox } from '../../runtime/sandbox/needsSandbox.ts';
import { missingFor } from '../native/running.ts';
import { withFiles } from '../python/running.ts';
import { simulated } from './running.ts';

const command = ['sh', 'node.sh'];

/** The scratch folder of the guest, if the process is a node. */
function scratchOf(processId: number): string | undefined {
  const folder = orElse(() => readlinkSync(`/proc/${processId}/cwd`), '');
  return /^.*\/ordeal-native-\w+/.exec(folder)?.[0];
}

describe('an isolated Linux program', () => {
  beforeEach(async function () {
    needsSandbox(this);
    needs(this, await missingFor());
  });

  it('reads a private file only without the sandbox', () =>
    withFiles(
      { 'program/node.sh': 'cat "$1" 2>/dev/null || echo hidden', canary: 'canary\n' },
      async (root) => {
        const program = { folder: join(root, 'program'), command: [...command, join(root, 'canary')] };
        assert.equal((await simulated({ ...program, isolation: 'sandbox' })).printed, 'hidden\n');
        assert.equal((await simulated({ ...program, isolation: 'process' })).printed, 'canary\n');
      },
    ));

  for (const isolation of ['sandbox', 'process'] as const)
    itLongUnless(isolation === 'sandbox')(
      `leaves no process and no folder when its worker is killed during a run: ${isolation}`,
      () =>
        withFiles({ 'node.sh': 'sleep 100 & while :; do echo busy >file; done' }, async (folder) => {
          const args = [
            '--import=tsx',
            join(import.meta.dirname, 'killedWorker.ts'),
            isolation,
            dirname(folder),
            folder,
          ];
          const worker = spawn(process.execPath, [...args, ...command], {
            stdio: ['pipe', 'ignore', 'inherit'],
          });
          const tree = (): number[] => processTreeOf(worker.pid!, allProcesses()).map(({ id }) => id);
          const scratches = (): string[] => tree().flatMap((id) => scratchOf(id) ?? []);
          await within(120_000, () => scratches().length === 2);
          const [all, folders] = [tree(), scratches()];
          worker.kill('SIGKILL');
          assert.equal(folders.length, 2, 'the shell and its child');
          assert.ok(await within(60_000, () => !all.some(isAlive)));
          assert.deepEqual(folders.filter(existsSync), []);
        }),
    );
});
