/** A program can end its host at any time, and that must not look like an error of the machine. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { createPrng } from '../../../../harness/base/prng.ts';
import { Host } from '../../../../harness/guests/isolated/host.ts';
import { RemotePython } from '../../../../harness/guests/isolated/remotePython.ts';
import type { Machine } from '../../../../harness/guests/machine.ts';
import { needs } from '../../../programs.ts';
import { missingPython, pythonWith, withFiles } from '../python/running.ts';

describe('a Python node whose host has ended', () => {
  it('is refused, whether it was created before or after', async function () {
    needs(this, missingPython());
    await withFiles({ 'node.py': '' }, async (folder) => {
      const errors: string[] = [];
      const machineOf = (hostname: string): Machine =>
        ({
          hostname,
          script: join(folder, 'node.py'),
          workingDirectory: folder,
          hasNewDisk: true,
          prng: createPrng(1),
          isRead: () => false,
          monotonicUs: () => 0,
          wallMs: () => 0,
          abort: ({ name }: Error) => errors.push(`${hostname} ${name}`),
        }) as unknown as Machine;
      const place = { isolation: 'process', folder, submitted: folder, interpreters: [] } as const;
      const origin = { command: [pythonWith()!, 'node.py'], folder, env: {} };
      const host = await Host.start(place, [{ origin, precompiled: undefined }], true);
      const before = new RemotePython(machineOf('n1'), host);
      await host.close();

      assert.equal(before.start(), undefined);
      assert.equal(new RemotePython(machineOf('n2'), host).start(), undefined);
      assert.deepEqual(errors, ['n1 Unsupported', 'n2 Unsupported']);
    });
  });
});
