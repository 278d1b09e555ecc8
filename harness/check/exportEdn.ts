/** Writes a history as Jepsen's history.edn. */
import { closeSync, existsSync, openSync, realpathSync, writeSync } from 'node:fs';
import type { History } from '../history/columns/history.ts';
import { messageOf, UsageError } from '../contract/exit.ts';
import { toEdn } from '../history/formats/toEdn.ts';

/** Lines are buffered into writes of this many characters. */
const chunkLength = 1 << 16;

/** Writes the history read from `sources` to `target`, which must be a different file. Throws UsageError. */
export function exportEdn(history: History, sources: readonly string[], target: string): void {
  const isTarget = (source: string): boolean =>
    existsSync(source) && realpathSync(source) === realpathSync(target);
  if (existsSync(target) && sources.some(isTarget))
    throw new UsageError(`--export-edn ${target} would overwrite the input file`);
  try {
    writeLines(target, toEdn(history));
  } catch (error) {
    throw new UsageError(`--export-edn ${target} cannot be written: ${messageOf(error)}`);
  }
}

function writeLines(target: string, lines: Iterable<string>): void {
  const fd = openSync(target, 'w');
  try {
    let chunk = '';
    for (const line of lines) {
      chunk += line;
      if (chunk.length < chunkLength) continue;
      writeSync(fd, chunk);
      chunk = '';
    }
    writeSync(fd, chunk);
  } finally {
    closeSync(fd);
  }
}
