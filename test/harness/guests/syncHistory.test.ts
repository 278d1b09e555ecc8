/** What a failing disk leaves of a simulated file, beside a model that follows each byte. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { createPrng } from '../../../harness/base/prng.ts';
import { VirtualFile, VirtualFiles } from '../../../harness/guests/files.ts';

function logWith(appends: readonly { readonly length: number; readonly fails: boolean }[]) {
  const files = new VirtualFiles('/program', ['/data']);
  const file = new VirtualFile();
  files.set('/data/log', file);
  for (const [at, { length, fails }] of appends.entries()) {
    file.write(Buffer.alloc(length, at + 1), file.content.length);
    assert.equal(
      file.fsync(() => fails),
      !fails,
    );
  }
  return { files, file };
}

const lengths = fc.integer({ min: 1, max: 1500 });
const settings = { seed: 1, numRuns: 300 };

describe('a failed sync', () => {
  it('leaves zeros where later syncs succeeded, and nothing at the end', async () => {
    const appends = fc.array(fc.record({ length: lengths, fails: fc.boolean() }), { maxLength: 8 });
    const property = fc.property(appends, (made) => {
      const { files, file } = logWith(made);
      files.losePower({ damage: 'cut', seed: '1' });
      const kept = made.slice(0, made.findLastIndex(({ fails }) => !fails) + 1);
      const expected = kept.map(({ length, fails }, at) => Buffer.alloc(length, fails ? 0 : at + 1));
      assert.deepEqual(file.content, Buffer.concat(expected));
    });
    await fc.assert(property, settings);
  });

  it('is followed by one that succeeds, and loses nothing that is written again', () => {
    const { files, file } = logWith([{ length: 10, fails: true }]);
    assert.ok(file.fsync(() => true));
    file.write(Buffer.alloc(10, 1), 0);
    file.fsync();
    files.losePower({ damage: 'cut', seed: '1' });
    assert.deepEqual(file.content, Buffer.alloc(10, 1));
  });
});

describe('a corruption', () => {
  const logs = fc.array(lengths, { minLength: 2, maxLength: 6 });
  const hows = fc.constantFrom('flip', 'zero', 'truncate');
  const corrupted = (
    made: readonly number[],
    how: 'flip' | 'zero' | 'truncate',
    seed: number,
    sparesEnd: boolean,
  ) => {
    const log = logWith(made.map((length) => ({ length, fails: false })));
    const before = Buffer.from(log.file.content);
    const next = { kind: 'corrupt', how, files: '*', sparesEnd } as const;
    log.files.losePower({ damage: 'cut', seed: String(seed), next });
    const repair = () => log.files.losePower({ damage: 'cut', seed: '', next: 'repair' });
    return { ...log, before, repair };
  };

  it('changes the file, and is repaired if the node leaves it alone', async () => {
    const property = fc.property(logs, hows, fc.nat(), (made, how, seed) => {
      const { file, before, repair } = corrupted(made, how, seed, false);
      assert.notDeepEqual(file.content, before);
      assert.equal(repair().isDamaged, false);
      assert.deepEqual(file.content, before);
    });
    await fc.assert(property, settings);
  });

  it('spares the last write of a node without peers', async () => {
    const property = fc.property(logs, fc.constantFrom('flip', 'zero'), fc.nat(), (made, how, seed) => {
      const { file, before } = corrupted(made, how, seed, true);
      assert.notDeepEqual(file.content, before);
      assert.deepEqual(file.content.subarray(-made.at(-1)!), before.subarray(-made.at(-1)!));
    });
    await fc.assert(property, settings);
  });

  it('is not repaired under what the node has written there since', async () => {
    const property = fc.property(logs, hows, fc.nat(), (made, how, seed) => {
      const { file, repair } = corrupted(made, how, seed, false);
      const own = Buffer.alloc(createPrng(seed).int(1, 9000), 99);
      file.truncate(0);
      file.write(own, 0);
      file.fsync();
      assert.equal(repair().isDamaged, true);
      assert.deepEqual(file.content, own);
    });
    await fc.assert(property, settings);
  });

  it('keeps to the files of its pattern', () => {
    const { files } = logWith([{ length: 10, fails: false }]);
    const changedBy = (pattern: string) =>
      files.losePower({
        damage: 'cut',
        seed: '1',
        next: { kind: 'corrupt', how: 'zero', files: pattern, sparesEnd: false },
      }).corrupted;
    assert.deepEqual(
      [changedBy('*.wal'), changedBy('l*')],
      [undefined, { how: 'zero', file: 'log', at: 0, bytes: 10 }],
    );
  });
});
