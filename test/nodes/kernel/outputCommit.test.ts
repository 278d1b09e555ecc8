/** Host law 2, as a queue. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { OutputCommit } from '../../../nodes/kernel/outputCommit.ts';

describe('output commit', () => {
  it('releases a batch without records immediately if nothing is waiting', () => {
    const commit = new OutputCommit<string>();
    assert.equal(commit.add('read', false), true);
    assert.equal(commit.wantsSync, false);
  });

  it('holds a batch with records until its sync completes', () => {
    const commit = new OutputCommit<string>();
    assert.equal(commit.add('write', true), false);
    assert.equal(commit.wantsSync, true);
    commit.startSync();
    assert.equal(commit.wantsSync, false);
    assert.deepEqual(commit.endSync(), ['write']);
  });

  it('releases a batch without records with the current sync, if that covers all earlier ones', () => {
    const commit = new OutputCommit<string>();
    commit.add('write', true);
    commit.startSync();
    assert.equal(commit.add('read', false), false);
    assert.deepEqual(commit.endSync(), ['write', 'read']);
  });

  it('holds a batch without records for the next sync, if an earlier one missed the current sync', () => {
    const commit = new OutputCommit<string>();
    commit.add('write 1', true);
    commit.startSync();
    commit.add('write 2', true);
    commit.add('read', false);
    assert.deepEqual(commit.endSync(), ['write 1']);
    commit.startSync();
    assert.deepEqual(commit.endSync(), ['write 2', 'read']);
  });

  it('covers all batches added during one sync with the next', () => {
    const commit = new OutputCommit<number>();
    commit.add(0, true);
    commit.startSync();
    for (let batch = 1; batch <= 100; batch++) commit.add(batch, true);
    commit.endSync();
    commit.startSync();
    assert.equal(commit.endSync().length, 100);
  });

  it('throws on overlapping syncs, and on ending one that has not started', () => {
    const commit = new OutputCommit<string>();
    assert.throws(() => commit.endSync(), /must start before it ends/);
    commit.add('write', true);
    commit.startSync();
    assert.throws(() => commit.startSync(), /only one sync may run at a time/);
  });

  it('releases exactly what law 2 allows, in order, for any sequence of events', async () => {
    const events = fc.array(fc.constantFrom('records', 'no records', 'sync'), { maxLength: 60 });
    await fc.assert(
      fc.property(events, (course) => {
        const commit = new OutputCommit<number>();
        const released: number[] = [];
        // The oracle: which batches have records, and how many batches the last completed sync covered.
        const hasRecords: boolean[] = [];
        let coveredCount = 0;
        let durableCount = 0;
        let isSyncing = false;
        for (const event of course) {
          if (event !== 'sync') {
            hasRecords.push(event === 'records');
            const batch = hasRecords.length - 1;
            if (commit.add(batch, event === 'records')) released.push(batch);
          } else if (isSyncing) {
            durableCount = coveredCount;
            isSyncing = false;
            released.push(...commit.endSync());
          } else if (commit.wantsSync) {
            coveredCount = hasRecords.length;
            isSyncing = true;
            commit.startSync();
          }
          const undurable = hasRecords.findIndex((has, batch) => has && batch >= durableCount);
          const allowed = undurable < 0 ? hasRecords.length : undurable;
          assert.deepEqual(
            released,
            Array.from({ length: allowed }, (_, batch) => batch),
          );
        }
      }),
      { seed: 3, numRuns: 500 },
    );
  });
});
