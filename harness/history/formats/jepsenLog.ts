/** Reads Jepsen logs, such as those in Porcupine's test data. Lines that are not operations are skipped. */
import { defaultReading } from '../columns/events.ts';
import { HistoryFileError } from '../historyWriter.ts';
import type { ByteSource } from './byteWindow.ts';
import { withBytesOf } from './fileBytes.ts';
import type { HistoryFormat, HistoryRead } from './format.ts';
import { jepsenLines } from './jepsenLines.ts';

/**
 * The log prefix before an operation, which starts with a process and a keyword. Repetitions are bounded to keep it
 * fast.
 */
const operation = /\bjepsen\S{0,40}[ \t]{1,8}(?:-[ \t]{1,8})?(?=(?:\d{1,20}|:[\w-]{1,40})[ \t]{1,8}:)/;
const logLine = /\b(?:TRACE|DEBUG|INFO|WARN|WARNING|ERROR|FATAL)\b/;
/** The setup of a test can fill the head of its log. */
const ownLine = /^(?:\d[^"\n]{0,60})?(?:INFO|WARN)\s[^"\n]{0,80}\bjepsen\.[a-z]/m;
const example = "'INFO  jepsen.util - 3 :invoke :read nil'";

/** Reads the operations of a log. `file` is used in messages. O(bytes). */
export function readJepsenLog(file: string, given: ByteSource): HistoryRead {
  const { read, seen, unchecked } = jepsenLines(file, given, operation, example, defaultReading);
  if (seen.operations > 0 || seen.other === undefined)
    return { ...read, ...unchecked.skipped(file), warnings: [...read.warnings, ...unchecked.warnings(file)] };
  if (!logLine.test(seen.other.text))
    throw new HistoryFileError(
      file,
      seen.other.number,
      `expected a log with lines like ${example}, found none`,
    );
  return { ...read, warnings: [...read.warnings, `${file}: the log has no line like ${example}`] };
}

export const jepsenLog: HistoryFormat = {
  name: 'jepsen-log',
  meaning: `Jepsen's logs: ${example}`,
  readings: [{ of: 'operations', reading: defaultReading }],
  recognises: (file, head) =>
    operation.test(head) || ownLine.test(head) || (logLine.test(head) && file.endsWith('.log')),
  read: (file, onBytes) => withBytesOf(file, (source) => readJepsenLog(file, source), onBytes),
};
