/** Reads the last lines of a log file. */
import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { orElse } from '../../base/orElse.ts';

const tailBytes = 4096;
const tailLines = 20;

/** Returns an empty string if the file cannot be read. */
export function tailOf(file: string): string {
  return textBefore(file, Infinity, tailBytes).trimEnd().split('\n').slice(-tailLines).join('\n');
}

/** At most `bytesMax` bytes before the offset `end`, or before the end of the file. Empty if it cannot be read. */
export function textBefore(file: string, end: number, bytesMax: number): string {
  return orElse(() => {
    const descriptor = openSync(file, 'r');
    try {
      const stop = Math.min(end, fstatSync(descriptor).size);
      const bytes = Buffer.alloc(Math.min(stop, bytesMax));
      return bytes.toString('utf8', 0, readSync(descriptor, bytes, 0, bytes.length, stop - bytes.length));
    } finally {
      closeSync(descriptor);
    }
  }, '');
}
