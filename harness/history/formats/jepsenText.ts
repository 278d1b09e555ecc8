/** Reads the `history.txt` in a Jepsen store folder, which has the same operations as history.edn, one per line. */
import { HistoryFileError } from '../historyWriter.ts';
import type { ByteSource } from './byteWindow.ts';
import { edn } from './edn.ts';
import { withBytesOf } from './fileBytes.ts';
import type { HistoryFormat, HistoryRead } from './format.ts';
import { jepsenLines } from './jepsenLines.ts';

const operation = /^[ \t]{0,40}(?:\d{1,20}|:[\w-]{1,40})[ \t]{1,40}:(?:invoke|ok|fail|info)[ \t]{1,40}:/m;
/**
 * Matches lines that look like operations even if one field is invalid, so that they are rejected rather than
 * skipped.
 */
const start =
  /^[ \t]{0,40}(?=(?:\d{1,20}|:[\w-]{1,40})[ \t]{1,40}\S{1,40}[ \t]{1,40}:|\S{1,40}[ \t]{1,40}:(?:invoke|ok|fail|info)[ \t])/;
const example = "'0 :invoke :read nil'";

/**
 * Reads the operations, skipping other lines because errors may span several. `file` is used in messages. O(bytes).
 */
export function readJepsenText(file: string, given: ByteSource): HistoryRead {
  const { read, seen } = jepsenLines(file, given, start, example);
  if (seen.other === undefined) return read;
  if (seen.operations === 0)
    throw new HistoryFileError(file, seen.other.number, `expected lines like ${example}`);
  return {
    ...read,
    warnings: [...read.warnings, `${file}:${seen.other.number}: skipped lines that are not operations`],
  };
}

export const jepsenText: HistoryFormat = {
  name: 'jepsen-txt',
  meaning: `Jepsen's history.txt: ${example}`,
  readings: edn.readings,
  allowsInitialZero: true,
  recognises: (_, head) => operation.test(head),
  read: (file, onBytes) => withBytesOf(file, (source) => readJepsenText(file, source), onBytes),
};
