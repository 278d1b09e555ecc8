/** A history as read from a file, with details of its origin. No spec has been applied to it yet. */
import { realpathSync } from 'node:fs';
import { choose } from '../text/choice.ts';
import type { RunConfig } from '../contract/config.ts';
import { UsageError } from '../contract/exit.ts';
import { orElse } from '../base/orElse.ts';
import type { History } from '../history/columns/history.ts';
import { nullId } from '../history/columns/interner.ts';
import { okOutcome } from '../history/columns/operations.ts';
import { withBytesOf, type OnBytes } from '../history/formats/fileBytes.ts';
import type { HistoryFormat } from '../history/formats/format.ts';
import {
  historyFormats,
  readHistoryFile,
  recognisedFormat,
  type CompleteRead,
} from '../history/formats/index.ts';
import { mergedFormat } from '../history/formats/merged.ts';
import { inferMapping } from '../history/tables/infer.ts';
import type { MappedTable } from '../history/tables/mapping.ts';
import { Table } from '../history/tables/table.ts';
import { isRead, possibleOutput } from '../history/tables/unmapped.ts';
import { withEarlierRefusalsMarked } from './earlierRefusals.ts';
import { locate } from './locate.ts';
import type { InputOptions } from './options.ts';
import { runOf, type StoredRun } from './storedRun.ts';
import { upgradeOwnFaults } from '../store/upgrade.ts';

export interface Source {
  /** The path that the caller passed. */
  readonly path: string;
  /** The history file, which differs from `path` for a folder. */
  readonly file: string;
  readonly format: HistoryFormat;
  /** Set for the history of an Ordeal run. */
  readonly run?: StoredRun | undefined;
  readonly config?: RunConfig | undefined;
  readonly onBytes?: OnBytes | undefined;
}

export interface Recording extends CompleteRead {
  readonly source: Source;
}

/** Finds the history in a file or folder, and its format. Throws UsageError. */
export function sourceAt(path: string, formatName: string): Source {
  const { file, config } = locate(path);
  const format =
    formatName === 'auto' ? recognisedFormat(file) : choose('format', historyFormats, formatName);
  return {
    path,
    file,
    format,
    ...(config && { config, run: runOf(config) }),
  };
}

/** Like `sourceAt`, for per-client files that together form one history. */
export function mergedSource(paths: readonly string[], formatName: string): Source {
  const [first, ...others] = paths.map((path) => sourceAt(path, formatName));
  if (first === undefined) throw new UsageError('there are no files to merge');
  if (others.length === 0) return first;
  if (new Set([first, ...others].map(({ file }) => realpathOf(file))).size < paths.length)
    throw new UsageError('a file is named twice, so its operations would be merged twice');
  const path = others.length > 2 ? `${first.path} + ${others.length} files` : paths.join(' + ');
  return { path, file: path, format: mergedFormat([first, ...others]) };
}

const realpathOf = (file: string): string => orElse(() => realpathSync(file), file);

/** Throws UsageError if the file is malformed. */
export function readRecording(source: Source, { reading, mapping, sort }: InputOptions): Recording {
  const { file, format, config, onBytes } = source;
  const stored = readHistoryFile(file, format, reading, { mapping, sort, onBytes });
  const history =
    config === undefined
      ? stored.history
      : withEarlierRefusalsMarked(upgradeOwnFaults(stored.history, config), file, config);
  const recording = { ...stored, history, source };
  // If the results are in an ignored column, every read would seem to have returned null.
  const read =
    config === undefined && mapping.columns?.output === undefined && readWithoutResults(recording.history);
  const table = read ? tableOf(recording, Infinity) : undefined;
  const column = table && possibleOutput(table);
  if (column === undefined) return recording;
  throw new UsageError(
    `${file}: no ${read} has a result, and the column '${column}' was ignored. If that column holds the results, pass --columns output=${column}. If every ${read} really returned null, remove the column`,
  );
}

/** The name of the first read, if every read returned null. */
function readWithoutResults({
  operations: { f, outcome, output },
  events: { fNames },
}: History): string | undefined {
  const reads = Array.from({ length: fNames.size }, (_, id) => isRead(fNames.get(id)));
  const isOkRead = (id: number, row: number): boolean => reads[id] === true && outcome[row] === okOutcome;
  const first = f.some((id, row) => isOkRead(id, row) && output[row] !== nullId)
    ? undefined
    : f.find(isOkRead);
  return first === undefined ? undefined : fNames.get(first);
}

/** The file as a table. Events in Ordeal's own format bypass table parsing, so their first rows are read again. */
export function tableOf(
  { mapped, source: { file, format } }: Recording,
  rowsMax = 1000,
): MappedTable | undefined {
  const { rows } = format;
  if (mapped !== undefined || rows === undefined) return mapped;
  return unlessRejected(() =>
    withBytesOf(file, (bytes) => inferMapping(Table.of(file, rows(file, bytes), rowsMax), {}, false)),
  );
}

/** Returns undefined if `read` throws a UsageError. */
export function unlessRejected<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof UsageError) return undefined;
    throw error;
  }
}
