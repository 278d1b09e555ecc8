/** Appends a node's output to a file, up to a limit. The last lines are also kept in memory for error messages. */
import { createWriteStream, statSync, type WriteStream } from 'node:fs';
import type { Readable } from 'node:stream';
import { outputBytesMax, truncationNotice } from '../../../contract/trace.ts';
import { lastLinesIn } from '../../../text/errorLine.ts';

/** Enough for the stacks of some hundred goroutines. */
const keptLength = 256 * 1024;
const tailLengthMax = 8 * 1024;
const tailLines = 20;

export class OutputFile {
  /** Resolves once the source has ended and the file is complete. */
  readonly closed: Promise<void>;
  private readonly file: WriteStream;
  private bytesLeft: number;
  private last = '';

  /** The limit applies to all incarnations of the node together. */
  constructor(source: Readable, path: string, bytesMax: number = outputBytesMax) {
    this.bytesLeft = Math.max(0, bytesMax - sizeOf(path));
    this.file = createWriteStream(path, { flags: 'a' });
    this.closed = new Promise((resolve) => this.file.once('close', resolve));
    // The log is only a debugging aid, so a full disk must not end the run.
    this.file.on('error', () => (this.bytesLeft = 0));
    source.on('data', (chunk: Buffer) => this.take(chunk, bytesMax));
    source.on('error', () => this.file.end());
    source.on('close', () => this.file.end());
  }

  /** The last lines of output. */
  tail(): string {
    return lastLinesIn(this.last, tailLines).slice(-tailLengthMax);
  }

  private take(chunk: Buffer, bytesMax: number): void {
    this.last += chunk.toString();
    if (this.last.length > 2 * keptLength) this.last = this.last.slice(-keptLength);
    if (this.bytesLeft <= 0) return;
    this.file.write(chunk.subarray(0, this.bytesLeft));
    this.bytesLeft -= chunk.length;
    if (this.bytesLeft <= 0) this.file.write(truncationNotice(bytesMax));
  }
}

function sizeOf(path: string): number {
  return statSync(path, { throwIfNoEntry: false })?.size ?? 0;
}
