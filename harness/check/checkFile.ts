/** Checks one recorded history: reads it, infers unspecified options, and runs the checkers. */
import { deadlineBudget, shareOf } from '../checkers/budget.ts';
import type { Budget } from '../checkers/checker.ts';
import { budgetUsedUp } from '../checkers/conclude.ts';
import { History } from '../history/columns/history.ts';
import { inPart } from '../history/formats/merged.ts';
import { decide, withoutVerdict } from './ambiguity/decide.ts';
import { CheckClock } from './checkClock.ts';
import { checkedFileOf, type CheckedFile } from './evaluate.ts';
import { exportEdn } from './exportEdn.ts';
import { checkInputOf } from './input.ts';
import { defaultBudgetSeconds, inputOptionsOf, type CheckFileOptions } from './options.ts';
import { mergedSource, readRecording, sourceAt, type Recording, type Source } from './recording.ts';
import { message } from '../contract/messages/index.ts';

/**
 * Files up to this size are read regardless of the budget, so that a small budget still yields a spec and a count.
 */
const alwaysReadBytes = 1 << 20;
/**
 * The fraction of the budget that each pass gets even after the deadline. Without it, no alternative could be tried.
 */
const shareAfterDeadline = 0.1;

class OutOfBudget extends Error {}

/**
 * Checks a history file or a run folder, synchronously. An array of files is merged into one history. Throws UsageError if
 * the options are invalid or a file is missing or malformed, and the signal's reason once it is aborted.
 */
export function checkFile(path: string | readonly string[], given: CheckFileOptions = {}): CheckedFile {
  given.signal?.throwIfAborted();
  const { format = 'auto' } = given;
  if (typeof path === 'string') return checkSource(sourceAt(path, format), [path], given);
  try {
    return checkSource(mergedSource(path, format), path, given);
  } catch (error) {
    throw inPart(error, path);
  }
}

function checkSource(located: Source, paths: readonly string[], given: CheckFileOptions): CheckedFile {
  const { budget = defaultBudgetSeconds, brief, measure, signal, onProgress, explainsLater = false } = given;
  const options = inputOptionsOf(given);
  /** Set at the first byte, because waiting for a pipe is not part of the budget. */
  let deadlineMs: number | undefined;
  const remainingMs = (): number => (deadlineMs ??= performance.now() + 1000 * budget) - performance.now();
  let recording: Recording | undefined;
  const onBytes = (bytes: number): void => {
    onProgress?.({ phase: 'reading', bytes });
    signal?.throwIfAborted();
    if (remainingMs() < 0 && bytes > alwaysReadBytes && recording === undefined) throw new OutOfBudget();
  };
  const source = { ...located, onBytes };
  try {
    recording = readRecording(source, options);
  } catch (error) {
    if (!(error instanceof OutOfBudget)) throw error;
    const unread = { source, history: History.of([]), warnings: [], isTimeless: false, lineOf: () => 1 };
    const reason = message('check.slow-reading', { budget });
    return withoutVerdict(checkInputOf(unread, options), reason, 0);
  }
  const input = checkInputOf(recording, options);
  if (given.exportEdn !== undefined) exportEdn(input.history, paths, given.exportEdn);
  const clock = new CheckClock();
  const checked = decide(input, {
    strongest: options.guarantee === 'strongest' ? 'asked' : brief ? 'never' : 'when-open',
    measured: measure ? 'when-violated' : 'never',
    measuresForSummary: measure === 'summary',
    minimisesRequestedOnly: true,
    minimisesLazily: explainsLater,
    ...(brief && { minimisedMax: 0 }),
    startBudget: (operations) =>
      observed(
        deadlineBudget(clock.nowMs, Math.max(remainingMs(), 1000 * budget * shareAfterDeadline)),
        () => {
          onProgress?.({ phase: 'checking', operations });
          return signal?.aborted !== true;
        },
      ),
  });
  signal?.throwIfAborted();
  if (explainsLater) clock.startExplaining(1000 * budget, remainingMs());
  return withBudgetAdvice(checked, budget);
}

/** Checkers do not know how their budget is measured, or how to raise it. */
function withBudgetAdvice(checked: CheckedFile, seconds: number): CheckedFile {
  const { row, input, outcome } = checked;
  if (row.valid !== 'unknown' || !row.reasons.some((reason) => reason.includes(budgetUsedUp.text)))
    return checked;
  const advice = message('check.raise-budget', { file: row.file, seconds });
  return checkedFileOf({ ...input, warnings: [...input.warnings, advice] }, outcome, row.milliseconds);
}

/**
 * Wraps a budget so that spending it, or a share of it, calls `proceed` and fails if that returns false. Throwing
 * would not stop the check, because an exception in a checker becomes an unknown verdict.
 */
function observed(budget: Budget, proceed: () => boolean): Budget {
  return {
    spend: (nodes) => proceed() && budget.spend(nodes),
    share: (part) => observed(shareOf(budget, part), proceed),
  };
}
