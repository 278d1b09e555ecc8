/**
 * Rejects files that nest too deeply. Readers parse JSON with `parseBounded`, whose limit keeps recursive code from
 * overflowing the stack, and a value meets the stricter limit of histories when it is stored.
 */
import { UsageError } from '../../contract/exit.ts';
import { TooDeep } from '../../text/exactJson.ts';
import { InvalidValue, nestingMax } from '../columns/canonical.ts';
import { HistoryFileError } from '../historyWriter.ts';

/** Runs a reader, or its part for one line, and turns the errors of both limits into a rejection of the file. */
export function withinNesting<T>(file: string, line: number | undefined, read: () => T): T {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof TooDeep || error instanceof InvalidValue)) throw error;
    const problem =
      error instanceof TooDeep ? `the value is nested deeper than ${nestingMax} levels` : error.message;
    throw line === undefined
      ? new UsageError(`${file}: ${problem}`)
      : new HistoryFileError(file, line, problem);
  }
}
