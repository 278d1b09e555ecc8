/** Reads an HTTP body that is chunked or compressed, as its bursts arrive. */
import { unzipSync } from 'node:zlib';
import { orElse } from '../base/orElse.ts';
import { bodyOf, type Content } from './decoding.ts';

/** Of a longer message, the log has only sizes. */
export const assembledBytesMax: number = 1024 * 1024;
const lineBytesMax = 2048;

export class StreamedBody {
  /** What followed the body in its last burst; undefined until it has ended. */
  rest: Buffer | undefined;
  private readonly isChunked: boolean;
  private readonly isCompressed: boolean;
  /** Of the current chunk, or of a body that has a length. */
  private bytesLeft: number;
  private isInTrailer = false;
  private partialLine: Buffer = Buffer.alloc(0);
  /** The content that has not been shown yet. */
  private pending: Buffer = Buffer.alloc(0);
  private isTooLong = false;

  constructor(length: number | 'chunked', isCompressed: boolean) {
    this.isChunked = length === 'chunked';
    this.isCompressed = isCompressed;
    this.bytesLeft = length === 'chunked' ? 0 : length;
  }

  /** The content that this burst completes, else the size of its part. Empty if it has only framing. */
  read(bytes: Buffer): Content {
    const part = this.withoutFraming(bytes);
    const size = part.length === 0 ? {} : { omittedBytes: part.length };
    this.isTooLong ||= this.pending.length + part.length > assembledBytesMax;
    if (this.isTooLong) return size;
    this.pending = Buffer.concat([this.pending, part]);
    const content = this.wholeContent();
    if (content !== undefined) this.pending = Buffer.alloc(0);
    return content ?? size;
  }

  /** A stream may never end, so a JSON document or a line of text counts as whole too. */
  private wholeContent(): Content | undefined {
    const { pending } = this;
    if (this.isCompressed)
      return orElse(() => bodyOf(unzipSync(pending, { maxOutputLength: assembledBytesMax })), undefined);
    if (this.rest !== undefined) return bodyOf(pending);
    const last = pending.subarray(-1).toString('latin1');
    const content = /[}\]\n]/.test(last) ? bodyOf(pending) : undefined;
    return typeof content?.body === 'object' || last === '\n' ? content : undefined;
  }

  private withoutFraming(burst: Buffer): Buffer {
    const parts: Buffer[] = [];
    let bytes = Buffer.concat([this.partialLine, burst]);
    while (this.rest === undefined) {
      const part = bytes.subarray(0, this.bytesLeft);
      parts.push(part);
      bytes = bytes.subarray(part.length);
      this.bytesLeft -= part.length;
      if (this.bytesLeft > 0) break;
      const lineEnd = bytes.indexOf('\r\n');
      if (!this.isChunked || (lineEnd < 0 && bytes.length > lineBytesMax)) this.rest = bytes;
      else if (lineEnd < 0) break;
      else {
        this.readLine(bytes, lineEnd);
        bytes = bytes.subarray(lineEnd + 2);
      }
    }
    this.partialLine = bytes;
    return Buffer.concat(parts);
  }

  /** The size of a chunk, the end of its data, or a line of the trailer. Anything else ends the body. */
  private readLine(bytes: Buffer, lineEnd: number): void {
    if (this.isInTrailer && lineEnd === 0) this.rest = bytes.subarray(2);
    if (this.isInTrailer || lineEnd === 0) return;
    const size = /^([\da-f]{1,8})[ \t]*(?:;|$)/i.exec(bytes.toString('latin1', 0, lineEnd))?.[1];
    if (size === undefined) this.rest = bytes;
    else this.bytesLeft = Number.parseInt(size, 16);
    this.isInTrailer = this.bytesLeft === 0;
  }
}
