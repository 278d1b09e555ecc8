/** Reads a file that a manifest names, which may be a device, a named pipe or very large. */
import { closeSync, constants, openSync, readSync, statSync } from 'node:fs';
import { orElse } from '../base/orElse.ts';

/** Empty unless it is a regular file that can be read. */
export function startOfFile(path: string, bytesMax = 4096): string {
  return orElse(() => {
    if (!statSync(path).isFile()) return '';
    const file = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK);
    try {
      const bytes = Buffer.allocUnsafe(bytesMax);
      return bytes.toString('utf8', 0, readSync(file, bytes));
    } finally {
      closeSync(file);
    }
  }, '');
}
