/** The user's standard streams, in a worker whose pool `sharesStdio`. Every call blocks. */
import { readSync, writeSync } from 'node:fs';

/** The descriptors of stdin, stdout and stderr. They follow the worker's own three and its channel. */
export const userStdio = [4, 5, 6] as const;

const retryMs = 10;

/** Text that nobody reads any more is dropped. */
export function writeToUser(text: string): void {
  let rest = Buffer.from(text);
  while (rest.length > 0) {
    const count = blocking(() => writeSync(userStdio[1], rest));
    if (count === 0) return;
    rest = rest.subarray(count);
  }
}

/** One line, without its ending. Null at the end of the input. */
export function readFromUser(): string | null {
  const bytes: number[] = [];
  const next = Buffer.alloc(1);
  while (bytes.at(-1) !== 0x0a && blocking(() => readSync(userStdio[0], next)) > 0) bytes.push(next[0]!);
  if (bytes.length === 0) return null;
  return new TextDecoder().decode(Buffer.from(bytes)).replace(/\r?\n$/, '');
}

/** Any process that shares a stream may have made it non-blocking. Returns 0 if the stream is closed or broken. */
function blocking(transfer: () => number): number {
  for (;;) {
    try {
      return transfer();
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code !== 'EAGAIN' && code !== 'EINTR') return 0;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, retryMs);
    }
  }
}
