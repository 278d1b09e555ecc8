/** Runs the fast reader, and returns its outcome in the same form as the slow reference reader. */
import { readBytes } from '../../../../harness/history/formats/jsonl.ts';
import { HistoryFileError } from '../../../../harness/history/historyWriter.ts';
import { problemOf, type Outcome } from './slowJsonl.ts';

/** The source delivers `atATime` bytes per read. */
export function fastOutcome(bytes: Uint8Array, atATime: number): Outcome {
  let at = 0;
  const source = (into: Uint8Array): number => {
    const part = bytes.subarray(at, at + Math.min(atATime, into.length));
    into.set(part);
    at += part.length;
    return part.length;
  };
  try {
    const { history, warnings } = readBytes('f', source);
    return { ops: [...history.ops()], warnings: warnings.length };
  } catch (error) {
    if (error instanceof HistoryFileError) return { line: error.line, problem: problemOf(error) };
    throw error;
  }
}

/** Turns −0 into 0, as the history's tables do. */
export function plain(outcome: Outcome): unknown {
  return JSON.parse(JSON.stringify(outcome));
}
