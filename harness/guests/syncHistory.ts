/** What the syncs of one simulated file leave for a failing disk to act on. failures.c keeps the same for real files. */

/** Bytes that a failed sync marked clean. */
interface LostRange {
  readonly from: number;
  readonly to: number;
  /** What the disk has there. It is shorter if the file had grown. */
  readonly onDisk: Buffer;
}

export class SyncHistory {
  /** As in `SyncedFile`. */
  lastWriteAt = 0;
  private lost: LostRange[] = [];

  get hasLostWrites(): boolean {
    return this.lost.length > 0;
  }

  /** Takes the content at the previous sync, and at this one. */
  onSync(before: Buffer, now: Buffer): void {
    const same = commonLength(before, now);
    if (same < now.length) this.lastWriteAt = same;
    // A truncation has made an earlier write the last.
    else if (now.length <= this.lastWriteAt) this.lastWriteAt = 0;
  }

  onFailedSync(before: Buffer, now: Buffer): void {
    const from = commonLength(before, now);
    let to = now.length;
    while (to > from && now[to - 1] === before[to - 1]) to--;
    if (to > from) this.lost.push({ from, to, onDisk: Buffer.from(before.subarray(from, to)) });
  }

  /** A write makes its pages dirty again, so in doubt all of a range that it touches survives. A truncation ends at infinity. */
  onChange(from: number, to: number): void {
    this.lost = this.lost.filter((range) => range.to <= from || to <= range.from);
  }

  /** What a power loss leaves of the file, once its unsynced changes are undone. */
  withoutLostWrites(content: Buffer): Buffer {
    let left = Buffer.from(content);
    for (const { from, to, onDisk } of this.lost.splice(0).reverse()) {
      // Unless a later sync has made the file longer, its size did not reach the disk either.
      if (to >= left.length) left = left.subarray(0, from + onDisk.length);
      if (from < left.length) onDisk.copy(left.fill(0, from, Math.min(to, left.length)), from);
    }
    return left;
  }
}

/** How many bytes the two have in common at their start. O(1) if one is a view of the other's start. */
function commonLength(one: Buffer, other: Buffer): number {
  let [low, high] = [0, Math.min(one.length, other.length)];
  if (one.buffer === other.buffer && one.byteOffset === other.byteOffset) return high;
  if (one.compare(other, 0, high, 0, high) === 0) return high;
  while (high - low > 1) {
    const middle = (low + high) >>> 1;
    if (one.compare(other, low, middle, low, middle) === 0) low = middle;
    else high = middle;
  }
  return low;
}
