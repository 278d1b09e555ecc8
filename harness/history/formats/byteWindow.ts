/**
 * A sliding window over a byte stream. When a parser reaches the end of `bytes` in the middle of a form, it rewinds
 * to the start of that form and requests more. Memory is therefore bounded by the largest form, not by the file.
 */

/** Reads into the start of the array. Returns the number of bytes read, or 0 at the end of the stream. */
export type ByteSource = (into: Uint8Array) => number;

/** Start small, because most files are small and many may be read in a row. */
const startBytes = 1 << 16;
const defaultBytes = 1 << 20;

export class ByteWindow {
  /** The buffer. Bytes from 0 to `end` are valid. */
  bytes: Buffer;
  end = 0;
  private isExhausted = false;
  private text: string | undefined;
  private readonly source: ByteSource;
  private readonly defaultBytes: number;

  /** `bytes` is the normal window size. The window grows beyond it only for a larger form. */
  constructor(source: ByteSource, bytes = defaultBytes) {
    this.source = source;
    this.defaultBytes = bytes;
    this.bytes = Buffer.allocUnsafe(Math.min(bytes, startBytes));
  }

  /** The valid bytes, each as one character. */
  get latin1(): string {
    return (this.text ??= this.bytes.toString('latin1', 0, this.end));
  }

  /**
   * Discards the bytes before `from`, which moves to 0, and reads more. At the end of the stream it appends one line
   * feed, so that the last token is terminated, and returns false from then on.
   */
  advance(from: number): boolean {
    if (this.isExhausted) return false;
    this.text = undefined;
    const kept = this.end - from;
    const { length } = this.bytes;
    // Keep at least half of the window free for new bytes, so that rewinding costs no more than reading.
    const isTooSmall = 2 * kept > length || (this.end === length - 1 && length < this.defaultBytes);
    const target = isTooSmall ? Buffer.allocUnsafe(2 * length) : this.bytes;
    this.bytes.copy(target, 0, from, this.end);
    this.bytes = target;
    const count = this.source(target.subarray(kept, target.length - 1));
    this.end = kept + count;
    if (count === 0) {
      this.isExhausted = true;
      target[this.end++] = 10;
    }
    return true;
  }
}
