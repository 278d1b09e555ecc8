/**
 * What a power loss leaves of one file. It decides for every simulated program, and undo.c applies the same rule to real ones.
 *
 * A truncation survives. Of the other changes since the last sync, `cut` loses all, `tear` loses each sector by chance, and
 * `flip` corrupts single bits.
 */
import type { Prng } from '../../base/prng.ts';
import type { Damage } from '../../contract/runtime.ts';
import type { BrokenFile } from '../../contract/brokenFile.ts';

export interface UnsyncedFile {
  /** Its content at its last sync. */
  readonly synced: Buffer;
  readonly current: Buffer;
  /** The smallest size that it has had since that sync. */
  readonly smallestSize: number;
  /** Where its writes since that sync ended, as far as that is known. */
  readonly writeEnds?: readonly number[] | undefined;
}

export interface Remains {
  readonly content: Buffer;
  /** Set if a write was lost, and the file is not as it was at its last sync either. */
  readonly broken?: BrokenFile['how'];
}

/** The unit that a disk writes atomically. */
const sectorBytes = 512;

/** Changes none of its arguments. O(size). */
export function remainsOf(file: UnsyncedFile, damage: Damage, prng: Pick<Prng, 'int'>): Remains {
  const { synced, current, smallestSize } = file;
  const kept = synced.subarray(0, Math.min(smallestSize, current.length));
  const content = damage === 'cut' ? Buffer.from(kept) : partlyWritten(kept, file, damage, prng);
  if (content.equals(current) || content.equals(synced)) return { content };
  return { content, broken: kept.length < synced.length ? 'truncated' : 'torn' };
}

function partlyWritten(
  kept: Buffer,
  { current, writeEnds = [] }: UnsyncedFile,
  damage: 'tear' | 'flip',
  prng: Pick<Prng, 'int'>,
): Buffer {
  const content = Buffer.from(current);
  const flipBit = (at: number): void => {
    content[at]! ^= 1 << prng.int(0, 8);
  };
  const damageSectors = (old: Buffer, from: number): void => {
    for (const [start, end] of sectorsBetween(from, old.length)) {
      const [before, now] = [old.subarray(start, end), content.subarray(start, end)];
      if (before.equals(now) || prng.int(0, 2) === 0) continue;
      if (damage === 'tear') now.set(before);
      else flipBit(start + now.findLastIndex((byte, at) => byte !== before[at]));
    }
  };

  damageSectors(kept, 0);
  if (content.length === kept.length) return content;
  if (damage === 'flip') {
    flipBit(prng.int(kept.length, content.length));
    return content;
  }
  // In its new part, sectors that never arrived read as zeros.
  const size = tornEnd(kept.length, content.length, writeEnds, prng);
  damageSectors(Buffer.alloc(size), kept.length);
  return content.subarray(0, size);
}

/**
 * Where a file that grew ends after a tear. Half of the time its size has reached the disk before its data, and otherwise the end of
 * a sector, and that of an earlier write, are each as likely as all other places.
 * A uniform choice would seldom leave a record its full length, where only a checksum helps.
 */
function tornEnd(from: number, to: number, writeEnds: readonly number[], prng: Pick<Prng, 'int'>): number {
  if (prng.int(0, 2) === 0) return to;
  const inner = writeEnds.filter((end) => from < end && end < to);
  if (inner.length > 0 && prng.int(0, 3) === 0) return inner[prng.int(0, inner.length)]!;
  const end = prng.int(from, to + 1);
  return prng.int(0, 2) === 0 ? end : Math.max(from, end - (end % sectorBytes));
}

function* sectorsBetween(from: number, to: number): Iterable<readonly [start: number, end: number]> {
  if (from === to) return;
  for (let start = from - (from % sectorBytes); start < to; start += sectorBytes)
    yield [Math.max(start, from), Math.min(start + sectorBytes, to)];
}
