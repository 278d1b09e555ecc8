/**
 * Reads Jepsen's `history.edn` and the files of Knossos and Elle: EDN operations, either in one vector or list, or at
 * the top level. Sources: jepsen.history, knossos.history, elle's test histories.
 */
import type { Reading } from '../columns/events.ts';
import { History, HistoryBuilder } from '../columns/history.ts';
import { noName } from '../columns/interner.ts';
import { withLine } from '../historyWriter.ts';
import { ByteWindow, type ByteSource } from './byteWindow.ts';
import { withoutClientNotes } from './clientNotes.ts';
import { withInvocations } from './completionsOnly.ts';
import { EdnEvents, knownTokens } from './ednEvents.ts';
import { Cursor, ended } from './cursor.ts';
import { readingRepeats } from './ednRepeats.ts';
import { EdnReader } from './ednReader.ts';
import { withoutDrains } from './drains.ts';
import { withBytesOf } from './fileBytes.ts';
import type { HistoryFormat, HistoryRead } from './format.ts';
import { splitKeys } from './independentKeys.ts';
import { retireProcesses } from './retiredProcesses.ts';
import { transactionF } from './transactions.ts';

/** As in Knossos: reads of nil and failed cas operations carry no information. */
const knossosReading: Reading = { nilRead: 'unknown', failedCas: 'drop' };
/** As in Elle and Jepsen's set checkers: a read of nil observed an empty value. Go encodes an empty slice as null. */
const elleReading: Reading = { nilRead: 'value', failedCas: 'drop' };
/** Histories with one of these operations are not checked by Knossos's register models. */
const nonRegisterOps = [transactionF, 'add', 'broadcast'];

/**
 * Reads an EDN history. `file` is used in messages, and `reading` is inferred from the operations by default. Memory
 * is bounded by the size of the columns. O(bytes). Throws HistoryFileError.
 */
export function readEdn(
  file: string,
  source: ByteSource,
  reading?: Reading,
  windowBytes?: number,
): HistoryRead {
  const reader = new EdnReader(new Cursor(new ByteWindow(source, windowBytes), file), knownTokens);
  const operations = new EdnEvents(reader, new HistoryBuilder());
  readAll(reader, readingRepeats(operations));
  return historyOfEvents(file, operations, reading);
}

/** Builds the history once all operations are read. Throws HistoryFileError. */
export function historyOfEvents(file: string, operations: EdnEvents, reading?: Reading): HistoryRead {
  const { reader, builder } = operations;
  const lines = operations.lines.filled();
  const lineOf = (index: number): number => lines[index] ?? 1;
  try {
    const { events: recorded, unchecked: notes } = withoutClientNotes(builder.build().events);
    const invoked = withInvocations(recorded);
    const split = splitKeys(invoked?.events ?? recorded, reader.sawTupleTag);
    const { events, warnings } = retireProcesses(split);
    const inferred = nonRegisterOps.some((f) => events.fNames.find(f) !== noName)
      ? elleReading
      : knossosReading;
    const drained = withoutDrains(events);
    const expanded = drained?.events ?? events;
    const { finals, rewinds, rebalances } = operations;
    // Marks refer to positions in the file, so they are valid only if no events were inserted.
    const areMarksValid = expanded.length === recorded.length;
    const marked = areMarksValid && finals.size > 0 ? { ...expanded, finalReads: finals } : expanded;
    return {
      history: new History(marked, reading ?? inferred),
      repeatsArguments: true,
      lifetime: operations.unchecked.lifetime,
      isTimeless: invoked !== undefined,
      ...(areMarksValid && { consumerMarks: { rewinds, rebalances } }),
      lineOf: (index) => {
        const before = drained?.origin[index] ?? index;
        return lineOf(invoked?.origin[before] ?? before);
      },
      warnings: [
        ...operations.unchecked.warnings(file),
        ...notes.warnings(file, lineOf),
        ...(drained?.unchecked.warnings(file, (index) => lineOf(invoked?.origin[index] ?? index)) ?? []),
        ...warnings.map((warning) => `${file}: ${warning}`),
        ...(drained
          ? [`${file}: drains were expanded into dequeues, so event numbers differ from those in the file`]
          : []),
        ...(operations.hasIndexMismatch
          ? [
              `${file}: the :index values do not match the order of the events, so events were renumbered from 0`,
            ]
          : []),
      ],
    };
  } catch (error) {
    throw withLine(error, file, lineOf);
  }
}

function readAll(reader: EdnReader, readOperation: () => void): void {
  const startLine = reader.cursor.line;
  const close = reader.cursor.attempt(() => containerEnd(reader));
  const nextByte = (): number => reader.peek();
  for (;;) {
    const next = reader.cursor.attempt(nextByte);
    if (next === ended) {
      if (typeof close === 'string')
        reader.cursor.reject(
          `expected '${close}' to close the history, found the end of the file`,
          startLine,
        );
      return;
    }
    if (typeof close === 'string' && next === close.charCodeAt(0)) break;
    if (reader.cursor.attempt(readOperation) === ended)
      reader.cursor.reject('expected the rest of the operation, found the end of the file');
  }
  reader.take();
  if (reader.cursor.attempt(nextByte) !== ended)
    reader.cursor.reject(`expected nothing after the end of the history, found ${reader.cursor.excerpt()}`);
}

/** Enters the vector or list that encloses all operations, if there is one, and returns its closing delimiter. */
function containerEnd(reader: EdnReader): string | undefined {
  const { at, line } = reader.cursor;
  const next = (): string => String.fromCharCode(reader.peek());
  while (next() === '#') reader.tag();
  const first = next();
  if (first === '[' || first === '(') {
    reader.take();
    // If it starts with anything else, it is a single operation: [process type f value].
    if ('{[(#])'.includes(next())) return first === '[' ? ']' : ')';
  }
  reader.cursor.at = at;
  reader.cursor.line = line;
  return undefined;
}

export const edn: HistoryFormat = {
  name: 'edn',
  meaning:
    "Jepsen's history.edn, and Knossos and Elle files: {:process 0, :type :invoke, :f :read, :value nil}",
  readings: [
    { of: 'operations', reading: knossosReading },
    { of: 'transactions, sets and counters', reading: elleReading },
  ],
  allowsInitialZero: true,
  // A { or [ followed by a string indicates JSON.
  recognises: (_, head) => /^\s*[[({;#]/.test(head) && !/^\s*[[{]\s*(?:\{\s*)?"/.test(head),
  read: (file, onBytes) => withBytesOf(file, (source) => readEdn(file, source), onBytes),
};
