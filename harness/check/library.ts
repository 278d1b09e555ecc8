/** The library's `readHistory` and `check`. A history from a file gets its verdict from `decide`, as in the command. */
import { dirname } from 'node:path';
import { UsageError } from '../contract/exit.ts';
import { unknownOption } from '../text/optionNames.ts';
import type { History } from '../history/columns/history.ts';
import type { HistoryInput } from '../history/eventInput.ts';
import { doubtFromNotes } from '../history/formats/clientNotes.ts';
import { historyFormats, recognisedFormat } from '../history/formats/index.ts';
import { overridden } from '../history/tables/mapping.ts';
import { checkStated } from '../results/assumptions.ts';
import { requiringEvidence } from '../results/evidence/index.ts';
import { specs } from '../specs/index.ts';
import { runPaths } from '../store/runFolder.ts';
import { storedPath } from '../store/storedFile.ts';
import { requestOf, resultOf, type CheckOptions, type CheckResult } from '../verdict/check.ts';
import { recordedCheckPlan } from '../verdict/checkPlan.ts';
import { runChecks } from '../verdict/runChecks.ts';
import { decide, undecidedOutcome } from './ambiguity/decide.ts';
import { checkInputOf } from './input.ts';
import { isRunHistory } from './locate.ts';
import { inputOptionsOf, type CheckFileOptions, type InputOptions } from './options.ts';
import { readRecording, type Recording } from './recording.ts';

const readOptions = ['format', 'mapping', 'columns', 'sort', 'nilRead', 'failedCas', 'ownWrites'] as const;

export type ReadOptions = Pick<CheckFileOptions, (typeof readOptions)[number]>;

/** Records how each history was read, so that `check` can try other mappings of its file. */
const origins = new WeakMap<object, { readonly recording: Recording; readonly options: InputOptions }>();

/** Reads a history file and returns it with any warnings. Throws UsageError, with file and line, if it is malformed. */
export function readHistory(
  file: string,
  given: ReadOptions = {},
): { readonly history: History; readonly warnings: readonly string[] } {
  const unknown = unknownOption(given, readOptions);
  if (unknown !== undefined) throw new UsageError(unknown);
  const format =
    given.format === undefined
      ? recognisedFormat(file)
      : historyFormats.find(({ name }) => name === given.format);
  if (format === undefined)
    throw new UsageError(
      `unknown format '${given.format}'; available formats: ${historyFormats.map(({ name }) => name).join(', ')}`,
    );
  const options = inputOptionsOf(given);
  const recording = readRecording({ path: file, file, format }, options);
  const { history, warnings, isTimeless, looser } = recording;
  // A checker would mistake the order of the lines for real-time order.
  if (isTimeless)
    throw new UsageError(`${file} has no invocation times; use the check command, which supports such files`);
  // Ordeal's own runs are unambiguous.
  if (!isRunHistory(file) || storedPath(runPaths(dirname(file)).config) === undefined)
    origins.set(history, { recording, options });
  const tieWarning = `${file}: some operations start at exactly the time at which others end, so their order had to be assumed`;
  return { history, warnings: looser === undefined ? warnings : [...warnings, tieWarning] };
}

/**
 * Checks a history. Throws CheckError for invalid options, and MalformedHistory for an invalid sequence of events, such
 * as a process with two operations in flight or an operation that the spec does not define. For a history from
 * `readHistory`, throws UsageError where the command would reject the file.
 */
export function check(input: HistoryInput, given: CheckOptions): CheckResult {
  const { history = input } = Object(input) as { readonly history?: unknown };
  const origin = origins.get(history as object);
  const { subject, plan, effort, reading, history: events, warnings: ofNotes } = requestOf(input, given);
  if (!origin || !specs.includes(subject.spec)) {
    const required = requiringEvidence(plan, events, subject.spec);
    const checked = checkStated(events, (each) => runChecks(each, required, effort));
    const doubt = checked.valid === false ? doubtFromNotes(events.events) : undefined;
    const settled = doubt === undefined ? checked : undecidedOutcome(events, plan, doubt);
    return resultOf(settled, subject.spec, ofNotes);
  }
  const { guarantee, checkers } = given;
  const isPlain = checkers === undefined && typeof guarantee !== 'object';
  const options: InputOptions = {
    ...origin.options,
    mapping: overridden(origin.options.mapping, { ...subject, spec: subject.spec.name }),
    reading: { ...origin.options.reading, ...reading },
    ...(typeof guarantee === 'string' && { guarantee }),
    ...(!isPlain && { plan: (actual) => recordedCheckPlan(actual, plan.levels, checkers) }),
  };
  const recorded = origin.recording.history;
  const recording = { ...origin.recording, history: recorded.readAs({ ...recorded.reading, ...reading }) };
  const { outcome, row } = decide(checkInputOf(recording, options), {
    ...effort,
    startBudget: () => effort.budget,
  });
  // `readHistory` has returned the warnings about the file itself.
  const warnings = row.warnings.filter((warning) => !recording.warnings.includes(warning));
  return resultOf(outcome, subject.spec, warnings);
}
