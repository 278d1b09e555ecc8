/** The files that a corruption may change on real processes. */
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, renameSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createPrng } from '../../../../harness/base/prng.ts';
import { FailingDisks } from '../../../../harness/runtime/power/failingDisks.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';

describe('a corruption', () => {
  const folder = temporaryFolder();
  const corrupt = { kind: 'corrupt', how: 'zero', files: '*', sparesEnd: false };
  const at = (path: string) => join(folder(), path);

  /** n1 has synced `wal/log`. */
  function disksWithLog() {
    mkdirSync(at('n1/wal'), { recursive: true });
    writeFileSync(at('n1/wal/log'), 'abc');
    const lastWrites = new Map([[String(statSync(at('n1/wal/log'), { bigint: true }).ino), 0]]);
    return new FailingDisks({
      disks: { failCalls: () => undefined, lastWrites: () => lastWrites },
      folder: folder(),
      prng: createPrng(1),
      applied: new Set(),
      report: () => undefined,
    });
  }

  function linkOutside() {
    renameSync(at('n1/wal'), at('outside'));
    symlinkSync(at('outside'), at('n1/wal'));
  }

  it('enters no linked folder', async () => {
    const disks = disksWithLog();
    linkOutside();
    await disks.set('n1', corrupt);
    assert.equal(readFileSync(at('outside/log'), 'utf8'), 'abc');
  });

  it('is not repaired through a link that was made since', async () => {
    const disks = disksWithLog();
    await disks.set('n1', corrupt);
    linkOutside();
    await disks.set('n1', null);
    assert.equal(readFileSync(at('outside/log'), 'utf8'), '\0\0\0');
  });
});
