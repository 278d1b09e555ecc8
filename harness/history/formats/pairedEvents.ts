/**
 * Post-processes the events of a file: pairs them into operations, and renumbers processes that continue after an
 * `info`.
 */
import { History } from '../columns/history.ts';
import { withLine } from '../historyWriter.ts';
import { withoutClientNotes } from './clientNotes.ts';
import { withInvocations } from './completionsOnly.ts';
import type { HistoryRead } from './format.ts';
import { reversedIfDescending } from './timeOrder.ts';
import { actsAfterInfo, retireProcesses } from './retiredProcesses.ts';

/** Throws HistoryFileError for a completion without an invocation, which no checker could interpret. O(events). */
export function pairedEvents(
  file: string,
  recorded: History,
  lineOf: (index: number) => number,
  readerWarnings: readonly string[],
): HistoryRead {
  const noted = withoutClientNotes(recorded.events);
  const warnings = [...readerWarnings, ...noted.unchecked.warnings(file, lineOf)];
  const invoked = withInvocations(noted.events);
  const history =
    invoked === undefined ? new History(noted.events, recorded.reading) : new History(invoked.events);
  const lineOfEvent = (index: number): number => lineOf(invoked?.origin[index] ?? index);
  try {
    history.validate();
  } catch (error) {
    throw withLine(error, file, lineOfEvent);
  }
  const read = { isTimeless: invoked !== undefined, repeatsArguments: true, lineOf: lineOfEvent };
  if (!actsAfterInfo(history.events)) return { ...read, history, warnings };
  const renumbered = retireProcesses(history.events);
  return {
    ...read,
    history: new History(renumbered.events),
    warnings: [...warnings, ...renumbered.warnings.map((warning) => `${file}: ${warning}`)],
  };
}

/** Like `pairedEvents`, but also accepts events listed newest first, as log databases export them. */
export function pairedInEitherOrder(
  file: string,
  recorded: History,
  lineOf: (index: number) => number,
  warnings: readonly string[],
): HistoryRead {
  const reversed = reversedIfDescending(recorded.events);
  if (reversed === undefined) return pairedEvents(file, recorded, lineOf, warnings);
  const last = recorded.length - 1;
  return pairedEvents(file, new History(reversed), (index) => lineOf(last - index), warnings);
}
