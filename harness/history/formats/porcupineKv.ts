/**
 * Reads Porcupine's key–value logs, which have one operation per line: `{:process 0, :type :invoke, :f :put, :key
 * "4", :value "x 0 1 y"}`. They are EDN with a key in every operation, and an unwritten key reads as "". Other tools
 * use the same format with more operations and with failures.
 */
import { defaultReading } from '../columns/events.ts';
import { noName } from '../columns/interner.ts';
import { HistoryFileError } from '../historyWriter.ts';
import type { ByteSource } from './byteWindow.ts';
import { readEdn } from './edn.ts';
import { withBytesOf } from './fileBytes.ts';
import type { HistoryFormat, HistoryRead } from './format.ts';

const example = '{:process 0, :type :invoke, :f :get, :key "0", :value nil}';

/** Reads the operations of a log. `file` is used in messages. O(bytes). */
export function readPorcupineKv(file: string, source: ByteSource): HistoryRead {
  const read = readEdn(file, source, defaultReading);
  const keyless = read.history.events.key.indexOf(noName);
  if (keyless !== -1)
    throw new HistoryFileError(
      file,
      read.lineOf?.(keyless) ?? 1,
      `expected an operation like ${example}, found one without a :key`,
    );
  return read;
}

export const porcupineKv: HistoryFormat = {
  name: 'porcupine-kv',
  meaning: `Porcupine's key-value logs: ${example}`,
  readings: [{ of: 'operations', reading: defaultReading }],
  recognises: (_, head) => /^\s*\{:process \d+, :type :\w+, :f :(?:get|put|append), :key "/.test(head),
  read: (file, onBytes) => withBytesOf(file, (source) => readPorcupineKv(file, source), onBytes),
};
