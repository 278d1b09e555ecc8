/** The registry of history formats. Every reader produces a columnar history. */
import { validateCompletions } from '../columns/completions.ts';
import type { Reading } from '../columns/events.ts';
import { UsageError } from '../../contract/exit.ts';
import { orElse } from '../../base/orElse.ts';
import { History } from '../columns/history.ts';
import { withLine } from '../historyWriter.ts';
import { csv } from './csv.ts';
import { edn } from './edn.ts';
import { etcdReport } from './etcdReport.ts';
import { headOf, type OnBytes } from './fileBytes.ts';
import type { HistoryFormat, HistoryRead } from './format.ts';
import { splitKeys } from './independentKeys.ts';
import { jepsenLog } from './jepsenLog.ts';
import { jepsenText } from './jepsenText.ts';
import { withWorkloadConventions } from './jepsenWorkloads.ts';
import { json } from './json.ts';
import { jsonl } from './jsonl.ts';
import { jsonLog } from './jsonLog.ts';
import { asLogs } from './logClients.ts';
import { firstOutOfOrder, sortedByTime } from './timeOrder.ts';
import { withinNesting } from './nesting.ts';
import { otherFile } from './otherFiles.ts';
import { porcupineKv } from './porcupineKv.ts';
import { sessions } from './sessions.ts';
import { normalizeTransactions } from './transactions.ts';
import type { Mapping } from '../tables/mapping.ts';

/** If a file matches several formats, the first one wins. */
export const historyFormats: readonly HistoryFormat[] = [
  sessions,
  etcdReport,
  json,
  jsonl,
  jsonLog,
  porcupineKv,
  jepsenLog,
  jepsenText,
  csv,
  edn,
];

const jepsenFormats = [edn, jepsenText, jepsenLog];

/** Detects a file's format from its name and first bytes. Throws UsageError if none matches. */
export function recognisedFormat(file: string): HistoryFormat {
  const head = headOf(file);
  if (/^\s*\[?\s*\{\s*'/.test(head))
    throw new UsageError(
      `${file}:1: expected JSON, found a Python dict; write json.dumps(event) instead of str(event)`,
    );
  const format = withinNesting(file, undefined, () =>
    historyFormats.find((candidate) => candidate.recognises(file, head)),
  );
  if (format !== sessions) rejectCommentedJson(file, head, format === jsonLog);
  if (format) return format;
  rejectNonHistory(file, head);
  const known = historyFormats.map(({ name, meaning }) => `\n  ${name}: ${meaning}`).join('');
  throw new UsageError(`${file}:1: the format was not recognised; choose one with --format:${known}`);
}

/** JSON Lines with comments are read as a log. In a commented array, that would skip each line that ends in a comma. */
function rejectCommentedJson(file: string, head: string, isLog: boolean): void {
  const comment = /\s*(?:(?:#|\/\/).*|\/\*[^]*?\*\/)/y;
  let end = 0;
  while (comment.test(head)) end = comment.lastIndex;
  const rest = head.slice(end);
  const isJson = /^\s*(?:\[\s*)?\{\s*"/.test(rest);
  const isLines = isLog && /^\s*\{.*\}\s*$/m.exec(rest)?.index === 0;
  if (end > 0 && isJson && !isLines)
    throw new UsageError(`${file}:1: the file starts with a comment, which JSON does not allow; remove it`);
}

function rejectNonHistory(file: string, head: string): void {
  const other = otherFile(head);
  if (other !== undefined) throw new UsageError(`${file}:1: ${other}`);
}

export type CompleteRead = HistoryRead & Required<Pick<HistoryRead, 'isTimeless' | 'lineOf'>>;

/** Options for reading a file. */
export interface ReadFileOptions {
  readonly onBytes?: OnBytes | undefined;
  /** How to read a table. */
  readonly mapping?: Mapping | undefined;
  /** The order of the events. Default: file order. */
  readonly sort?: 'file' | 'time' | undefined;
}

/**
 * Reads a history in this format and pairs its operations. Fields missing from `reading` take the format's defaults.
 * Malformed input always throws UsageError or HistoryFileError.
 */
export function readHistoryFile(
  file: string,
  format: HistoryFormat,
  reading: Partial<Reading> = {},
  { onBytes, mapping, sort = 'file' }: ReadFileOptions = {},
): CompleteRead {
  const parsed = readOrExplain(file, () => format.read(file, onBytes, mapping));
  const given = jepsenFormats.includes(format) ? withWorkloadConventions(file, parsed) : parsed;
  const { isTimeless = false, lineOf: lineOfGiven = (index: number) => index + 1 } = given;
  let lineOf = lineOfGiven;
  try {
    const recorded = normalizeHistory(given.history).readAs({ ...given.history.reading, ...reading });
    validateCompletions(recorded);
    // Jepsen's text formats go through the EDN reader, but they omit the marks.
    const logs = asLogs(recorded, format === edn ? given.consumerMarks : undefined);
    const history = logs?.history ?? recorded;
    const notes = logs?.warningsFor(file, lineOfGiven, isTimeless) ?? [];
    const read = {
      ...given,
      ...logs?.skipped(file, lineOfGiven),
      warnings: [...given.warnings, ...notes],
    };
    if (logs) lineOf = (index) => lineOfGiven(logs.origin[index] ?? index);
    const outOfOrder = isTimeless ? undefined : firstOutOfOrder(history.events);
    if (outOfOrder === undefined) return { ...read, history, isTimeless, lineOf };
    if (sort === 'time') {
      const { origin, ...sorted } = sortedByTime(file, history, read.warnings);
      return { ...read, ...sorted, isTimeless, lineOf: (index) => lineOf(origin[index] ?? index) };
    }
    const warning =
      `${file}:${lineOf(outOfOrder)}: timestamps go backwards here, but events are checked in ` +
      'file order; pass --sort time to sort them, which may change the verdict';
    const warnings = [...read.warnings, warning];
    return { ...read, history, isTimeless, outOfOrderWarning: warning, lineOf, warnings };
  } catch (error) {
    throw withLine(error, file, lineOf);
  }
}

/**
 * Checks for other kinds of file only after reading fails, because a history may start with its run's configuration.
 */
function readOrExplain(file: string, read: () => HistoryRead): HistoryRead {
  try {
    return withinNesting(file, undefined, read);
  } catch (error) {
    // Merged files have a name that is not a path.
    if (error instanceof UsageError)
      rejectNonHistory(
        file,
        orElse(() => headOf(file), ''),
      );
    throw error;
  }
}

/**
 * Extracts keys from values and normalizes transactions, because Jepsen histories are also saved as JSON and tables.
 */
function normalizeHistory(history: History): History {
  const { events } = history;
  const split = events.keyNames.size === 0 ? splitKeys(events, false) : events;
  const canonical = normalizeTransactions(split);
  return canonical === events ? history : new History(canonical, history.reading);
}
