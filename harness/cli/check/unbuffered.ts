/**
 * Synchronous output, for work that Ctrl-C can stop at any point (interruptible.ts). A stream that is interrupted in
 * the middle of a write waits for that write forever, and never prints anything else.
 */
import { fstatSync, writeSync } from 'node:fs';
import { orElse } from '../../base/orElse.ts';
import type { Screen } from '../terminal.ts';

export interface Stream {
  write(text: string): unknown;
  /** Set if the stream is a terminal. */
  readonly screen?: Screen | undefined;
}

/** Where the command prints; tests pass their own. */
export interface Streams {
  readonly stdout: Stream;
  readonly stderr: Stream;
}

export const unbuffered: Streams = { stdout: streamOf(1, 'stdout'), stderr: streamOf(2, 'stderr') };

/** Node takes milliseconds to create its own stream, so that is done only for what may be a terminal. */
function streamOf(fd: number, name: keyof Streams): Stream {
  const isTerminal = orElse(() => fstatSync(fd).isCharacterDevice(), false) && process[name].isTTY;
  return { write: (text) => writeAll(fd, text), screen: isTerminal ? process[name] : undefined };
}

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
