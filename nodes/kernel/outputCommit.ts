/**
 * Output commit (host law 2) as a pure queue: a step's output is released only once its records, and those of all
 * earlier steps, are durable. Each host (real or simulated) performs the syncs, and this queue decides what to
 * release.
 *
 *   add ──▶ waiting ──beginSync──▶ covered ──endSync──▶ released
 *
 * This gives group commit: steps that run during a sync accumulate in `waiting`, and the next sync covers them all.
 * At most one sync is in progress at a time.
 */
import { assert } from '../../harness/base/assert.ts';

export class OutputCommit<Batch> {
  /** Not covered by a sync yet. Invariant: empty, or its first batch has records. */
  private waiting: Batch[] = [];
  /** Released when the current sync completes. Null if no sync is in progress. */
  private covered: Batch[] | null = null;

  /**
   * Enqueues the batch of one step, in step order. Returns true if the batch can be released immediately, because it
   * has no records and no earlier batch is waiting. O(1).
   */
  add(batch: Batch, hasRecords: boolean): boolean {
    if (hasRecords || this.waiting.length > 0) {
      this.waiting.push(batch);
      return false;
    }
    if (this.covered === null) return true;
    // The current sync covers all earlier records, so this batch need not wait for the next one.
    this.covered.push(batch);
    return false;
  }

  /** Whether the host should start a sync: records are waiting, and no sync is in progress. */
  get wantsSync(): boolean {
    return this.covered === null && this.waiting.length > 0;
  }

  /** Call when the host starts to sync everything appended so far. */
  startSync(): void {
    assert(this.covered === null, 'only one sync may run at a time');
    this.covered = this.waiting;
    this.waiting = [];
  }

  /** Call when the sync has succeeded. Returns the batches to release, in order. */
  endSync(): readonly Batch[] {
    assert(this.covered !== null, 'a sync must start before it ends');
    const released = this.covered;
    this.covered = null;
    return released;
  }
}
