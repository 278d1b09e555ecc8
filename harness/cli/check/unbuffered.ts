/**
 * Synchronous output, for work that Ctrl-C can stop at any point (interruptible.ts). A stream that is interrupted in
 * the middle of a write waits for that write forever, and never prints anything else.
 */
import { writeSync } from 'node:fs';

/** Where the command prints; tests pass their own. */
export interface Streams {
  readonly stdout: { write(text: string): unknown };
  readonly stderr: { write(text: string): unknown };
}

export const unbuffered: Streams = {
  stdout: { write: (text) => writeAll(1, text) },
  stderr: { write: (text) => writeAll(2, text) },
};

/** How long to wait when the reader of a pipe is slow, in ms. */
const pauseMs = 5;

function writeAll(fd: number, text: string): void {
  let rest = Buffer.from(text);
  while (rest.length > 0) rest = rest.subarray(writeSome(fd, rest));
}

/** Returns the bytes written. Output to a closed pipe (`| head`) is discarded, so the exit code is preserved. */
function writeSome(fd: number, bytes: Buffer): number {
  try {
    return writeSync(fd, bytes);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'EPIPE') return bytes.length;
    if (code !== 'EAGAIN') throw error;
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, pauseMs);
    return 0;
  }
}
