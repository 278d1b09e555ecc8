/** Changes data that a node has synced, and takes that back. Both runtimes use it. */
import { matchesGlob } from 'node:path';
import type { Prng } from '../../base/prng.ts';
import type { Corrupt, DiskFailure } from '../../contract/diskTrouble.ts';

/** A file that the program has synced. Its node is down. */
export interface SyncedFile {
  /** Its base name. */
  readonly name: string;
  /** No byte before this offset belongs to the last write that was synced. */
  readonly lastWriteAt: number;
  /** Undefined once it is gone. */
  read(): Buffer | undefined;
  /** The new content is durable. */
  write(content: Buffer): void;
}

const blockBytes = 512;
const zeros = Buffer.alloc(blockBytes);

export class Corruption {
  readonly failure: DiskFailure;
  private readonly file: SyncedFile;
  private readonly at: number;
  /** The bytes that were at `at`. */
  private readonly original: Buffer;
  /** The damaged bytes and a block on either side, which tell that the node has left that part alone. */
  private readonly surroundings: Buffer;

  /** Undefined if no file has data that it may change. Each block with data is equally likely. O(size of the files). */
  static among(
    files: Iterable<SyncedFile>,
    corrupt: Corrupt,
    prng: Pick<Prng, 'int'>,
  ): Corruption | undefined {
    const blocks: (readonly [file: SyncedFile, from: number, to: number])[] = [];
    for (const file of files) {
      if (!matchesGlob(file.name, corrupt.files)) continue;
      const content = file.read() ?? Buffer.alloc(0);
      const end = corrupt.sparesEnd ? Math.min(file.lastWriteAt, content.length) : content.length;
      for (let from = 0; from < end; from += blockBytes) {
        const block = content.subarray(from, Math.min(from + blockBytes, end));
        if (!block.equals(zeros.subarray(0, block.length))) blocks.push([file, from, from + block.length]);
      }
    }
    if (blocks.length === 0) return undefined;
    const [file, from, to] = blocks[prng.int(0, blocks.length)]!;
    return new Corruption(file, corrupt.how, [from, to], prng);
  }

  private constructor(
    file: SyncedFile,
    how: Corrupt['how'],
    [from, to]: readonly [number, number],
    prng: Pick<Prng, 'int'>,
  ) {
    const before = Buffer.from(file.read()!);
    // The last block of a log that was reserved in advance ends in zeros.
    const written = from + before.subarray(from, to).findLastIndex((byte) => byte !== 0) + 1;
    const at = how === 'zero' ? from : prng.int(from, written);
    const end = { flip: at + 1, zero: to, truncate: before.length }[how];
    const after = Buffer.from(how === 'truncate' ? before.subarray(0, at) : before);
    if (how === 'flip') after[at]! ^= 1 << prng.int(0, 8);
    if (how === 'zero') after.fill(0, at, end);
    file.write(Buffer.from(after));
    this.file = file;
    this.at = at;
    this.original = Buffer.from(before.subarray(at, end));
    this.surroundings = Buffer.from(this.around(after));
    this.failure = { how, file: file.name, at, bytes: end - at };
  }

  /** Puts the original bytes back, as from a backup. Returns false if the node has since changed that part of the file. */
  repair(): boolean {
    const { file, at, original, surroundings } = this;
    const content = file.read();
    if (content === undefined) return false;
    const found = this.around(content);
    // What was appended after a lost end is not the node's to lose.
    const isCut = surroundings.length <= Math.min(at, blockBytes);
    if (!(isCut ? found : found.subarray(0, surroundings.length)).equals(surroundings)) return false;
    file.write(Buffer.concat([content.subarray(0, at), original, content.subarray(at + original.length)]));
    return true;
  }

  private around(content: Buffer): Buffer {
    return content.subarray(Math.max(0, this.at - blockBytes), this.at + this.original.length + blockBytes);
  }
}
