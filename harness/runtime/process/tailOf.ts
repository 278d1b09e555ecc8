/** Reads the last lines of a log file. */
import { closeSync, fstatSync, openSync, readSync } from 'node:fs';

const tailBytes = 4096;
const tailLines = 20;

/** Its last lines; empty where nothing can be read. */
export function tailOf(file: string): string {
  let descriptor: number | undefined;
  try {
    descriptor = openSync(file, 'r');
    const start = Math.max(0, fstatSync(descriptor).size - tailBytes);
    const bytes = Buffer.alloc(tailBytes);
    const text = bytes.toString('utf8', 0, readSync(descriptor, bytes, 0, tailBytes, start));
    return text.trimEnd().split('\n').slice(-tailLines).join('\n');
  } catch {
    return '';
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}
