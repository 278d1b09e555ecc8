/**
 * Post-processes the events of a file: pairs them into operations, and renumbers processes that continue after an
 * `info`.
 */
import { MalformedHistory } from '../../contract/event.ts';
import { History } from '../columns/history.ts';
import { HistoryFileError } from '../historyWriter.ts';
import { withInvocations } from './completionsOnly.ts';
import type { HistoryRead } from './format.ts';
import { turnedRound } from './orderOfTimes.ts';
import { actsOnceRetired, retireProcesses } from './retiredProcesses.ts';

/** Throws HistoryFileError for a completion without an invocation, which no checker could interpret. O(events). */
export function settledEvents(
  file: string,
  recorded: History,
  lineOf: (index: number) => number,
  warnings: readonly string[],
): HistoryRead {
  const invoked = withInvocations(recorded.events);
  const history = invoked === undefined ? recorded : new History(invoked.events);
  const lineOfEvent = (index: number): number => lineOf(invoked?.origin[index] ?? index);
  try {
    void history.operations;
  } catch (error) {
    if (error instanceof MalformedHistory)
      throw new HistoryFileError(file, lineOfEvent(error.index), error.message);
    throw error;
  }
  const read = { isTimeless: invoked !== undefined, repeatsArguments: true, lineOf: lineOfEvent };
  if (!actsOnceRetired(history.events)) return { ...read, history, warnings };
  const settled = retireProcesses(history.events);
  return {
    ...read,
    history: new History(settled.events),
    warnings: [...warnings, ...settled.warnings.map((warning) => `${file}: ${warning}`)],
  };
}

/** Like `settledEvents`, but also accepts events listed newest first, as log databases export them. */
export function settledFromEitherEnd(
  file: string,
  recorded: History,
  lineOf: (index: number) => number,
  warnings: readonly string[],
): HistoryRead {
  const turned = turnedRound(recorded.events);
  if (turned === undefined) return settledEvents(file, recorded, lineOf, warnings);
  const last = recorded.length - 1;
  return settledEvents(file, new History(turned), (index) => lineOf(last - index), warnings);
}
