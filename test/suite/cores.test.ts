import assert from 'node:assert/strict';
import { CorePool, coresIn } from './cores.ts';

describe('the cores of the tests', () => {
  it('are read from a list with ranges', () => {
    assert.deepEqual(coresIn('0-2,5,7-8'), [0, 1, 2, 5, 7, 8]);
  });

  it('go to the next job as soon as one ends, even by a failure', async () => {
    const pool = new CorePool([2, 5]);
    const coreOfNext = () => pool.withCore((core) => Promise.resolve(core));
    await pool.withCore(async (first) => {
      assert.equal(first, 2);
      await assert.rejects(pool.withCore(() => Promise.reject(new Error('failed'))));
      assert.equal(await coreOfNext(), 5);
    });
    assert.equal(await coreOfNext(), 2);
  });

  it('are not assigned where none are known', async () => {
    assert.equal(await new CorePool([]).withCore((core) => Promise.resolve(core)), undefined);
  });
});
