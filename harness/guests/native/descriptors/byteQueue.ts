/** The bytes that have arrived on a stream and have not been read. */

export const noBytes = Buffer.alloc(0);

export class ByteQueue {
  length = 0;
  private chunks: Buffer[] = [];

  push(bytes: Buffer): void {
    if (bytes.length > 0) this.chunks.push(bytes);
    this.length += bytes.length;
  }

  take(lengthMax: number, isPeek = false): Buffer {
    if (this.chunks.length > 1 && this.chunks[0]!.length < lengthMax)
      this.chunks = [Buffer.concat(this.chunks)];
    const first = this.chunks[0] ?? noBytes;
    const taken = first.length > lengthMax ? first.subarray(0, lengthMax) : first;
    if (isPeek) return taken;
    if (taken === first) this.chunks.shift();
    else this.chunks[0] = first.subarray(lengthMax);
    this.length -= taken.length;
    return taken;
  }
}
