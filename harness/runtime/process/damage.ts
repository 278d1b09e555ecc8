/**
 * Simulates power loss on a dead node's journal by truncating, zeroing or corrupting unsynced bytes. The host
 * publishes how many bytes are durable (nodes/host/journal.ts), and those are never touched.
 */
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { folderDisk } from '../../../nodes/host/disk.ts';
import { journalFile, durableLength } from '../../../nodes/host/journal.ts';
import type { Prng } from '../../base/prng.ts';
import type { Damage } from '../../contract/runtime.ts';

const flipsMax = 3;

/** The number of journal bytes that were written but not yet synced. */
export function unsyncedBytes(folder: string): number {
  const durableBytes = durableLength(folderDisk(folder));
  return durableBytes === null ? 0 : Math.max(0, statSync(join(folder, journalFile)).size - durableBytes);
}

/** Damages the journal and describes the damage; null if everything was synced. */
export function damageJournal(folder: string, damage: Damage, prng: Prng): string | null {
  const unsynced = unsyncedBytes(folder);
  if (unsynced === 0) return null;
  const file = join(folder, journalFile);
  const bytes = readFileSync(file);
  writeFileSync(file, damaged(bytes, bytes.length - unsynced, damage, prng));
  return `${damage} in the unsynced end of the journal (${unsynced} of ${bytes.length} bytes)`;
}

/** A damaged copy whose first `durableBytes` bytes are intact. Requires promised < bytes.length. O(bytes). */
export function damaged(bytes: Buffer, durableBytes: number, damage: Damage, prng: Prng): Buffer {
  const from = prng.int(durableBytes, bytes.length);
  if (damage === 'cut') return bytes.subarray(0, from);
  const changed = Buffer.from(bytes);
  if (damage === 'tear') return changed.fill(0, from, prng.int(from, bytes.length) + 1);
  for (let flips = prng.int(1, flipsMax + 1); flips > 0; flips--) {
    const at = prng.int(durableBytes, bytes.length);
    // Flip from the original byte, so that two flips of one bit do not cancel out.
    changed[at] = (bytes[at] ?? 0) ^ (1 << prng.int(0, 8));
  }
  return changed;
}
