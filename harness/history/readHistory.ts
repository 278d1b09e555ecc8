/** Reads a recorded history for library users, in any supported format. */
import type { Reading } from './columns/events.ts';
import type { History } from './columns/history.ts';
import { UsageError } from '../contract/exit.ts';
import { unknownOption } from '../contract/optionNames.ts';
import type { Columns } from './tables/roles.ts';
import { historyFormats, readHistoryFile, recognisedFormat } from './formats/index.ts';

export interface ReadOptions extends Partial<Reading> {
  /** A format name such as jsonl or edn. Default: detected from the file. */
  readonly format?: string;
  /** The column to use for each role, if its name is not recognised. */
  readonly columns?: Columns;
  /** Take events in file order (the default) or sorted by timestamp. */
  readonly sort?: 'file' | 'time';
}

const known: Readonly<Record<keyof ReadOptions, true>> = {
  format: true,
  columns: true,
  sort: true,
  nilRead: true,
  failedCas: true,
  ownWrites: true,
};

/** Reads a history file and returns it with any warnings. Throws UsageError, with file and line, if it is malformed. */
export function readHistory(
  file: string,
  options: ReadOptions = {},
): { readonly history: History; readonly warnings: readonly string[] } {
  const unknown = unknownOption(options, Object.keys(known));
  if (unknown !== undefined) throw new UsageError(unknown);
  const { format, columns, sort, ...reading } = options;
  const chosen = format === undefined ? recognisedFormat(file) : formatNamed(format);
  const read = readHistoryFile(file, chosen, reading, { mapping: columns && { columns }, sort });
  const { history, warnings, isTimeless, looser } = read;
  // `check` would mistake the order of its lines for real-time order.
  if (isTimeless)
    throw new UsageError(`${file} has no invocation times; use the check command, which supports such files`);
  if (looser === undefined) return { history, warnings };
  const chosenOrder = `${file}: some operations start at exactly the time at which others end, so their order had to be assumed`;
  return { history, warnings: [...warnings, chosenOrder] };
}

function formatNamed(name: string): (typeof historyFormats)[number] {
  const format = historyFormats.find((candidate) => candidate.name === name);
  if (format) return format;
  throw new UsageError(
    `unknown format '${name}'; available formats: ${historyFormats.map((each) => each.name).join(', ')}`,
  );
}
