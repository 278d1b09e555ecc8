/** Each new `BinaryCache` stands for another process. */
import assert from 'node:assert/strict';
import { chmodSync, chownSync, readdirSync, renameSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { BinaryCache } from '../../../../harness/guests/native/binaryCache.ts';
import { withFiles } from '../python/running.ts';

async function textIn(cache: BinaryCache, key: string, ifMissing: string): Promise<string> {
  return String(await cache.get(key, () => Promise.resolve(Buffer.from(ifMissing))));
}

describe('the cache of machine code', () => {
  it('keeps one whole entry for each key, even if several are made at once', () =>
    withFiles({}, async (folder) => {
      const made = await Promise.all(
        ['one', 'another'].map((text) => textIn(new BinaryCache(folder), 'a', text)),
      );
      assert(made.includes(await textIn(new BinaryCache(folder), 'a', 'again')));
      assert.equal(await textIn(new BinaryCache(folder), 'b', 'new'), 'new');
      assert.deepEqual(readdirSync(folder).sort(), ['a', 'b']);
    }));

  const flaws: Record<string, (file: string) => void> = {
    'is damaged': (file) => truncateSync(file, 34),
    'was made for another key': (file) => renameSync(`${file}-other`, file),
    'others may write': (file) => chmodSync(file, 0o664),
  };
  if (process.geteuid?.() === 0) flaws['another user owns'] = (file) => chownSync(file, 1234, 1234);
  for (const [flaw, cause] of Object.entries(flaws))
    it(`replaces an entry that ${flaw}`, () =>
      withFiles({}, async (folder) => {
        for (const key of ['a', 'a-other']) await textIn(new BinaryCache(folder), key, 'first');
        cause(join(folder, 'a'));
        assert.equal(await textIn(new BinaryCache(folder), 'a', 'second'), 'second');
        assert.equal(await textIn(new BinaryCache(folder), 'a', 'third'), 'second');
      }));

  it('keeps entries in memory if its folder cannot be written', () =>
    withFiles({ file: '' }, async (folder) => {
      const cache = new BinaryCache(join(folder, 'file', 'cache'));
      assert.equal(await textIn(cache, 'a', 'first'), 'first');
      assert.equal(await textIn(cache, 'a', 'second'), 'first');
    }));

  it('tries again after a failure', () =>
    withFiles({}, async (folder) => {
      const cache = new BinaryCache(folder);
      await assert.rejects(
        cache.get('a', () => Promise.reject(new Error('no headers'))),
        /no headers/,
      );
      assert.equal(await textIn(cache, 'a', 'made'), 'made');
    }));
});
