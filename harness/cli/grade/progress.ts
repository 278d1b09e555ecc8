/** Prints the progress of grading or calibration on stderr, and stops it on Ctrl-C. */
import { truncated } from '../../../reports/data/text.ts';
import { exitCodes } from '../../contract/exit.ts';
import type { Language } from '../../contract/language.ts';
import type { GradingProgress, JobOptions } from '../../grading/index.ts';
import { stopOnSignals } from '../stopOnSignals.ts';
import { printNote } from '../terminal.ts';
import { formatSeconds, WorkProgress } from '../workProgress.ts';
import { phraseIn } from '../../contract/messages/index.ts';
import { TrialForecast } from './timeLeft.ts';
import { noticeWords } from './words.ts';

/** An interrupted run still prints its partial result, then exits with 130. */
export async function withProgress<Result>(
  run: (control: JobOptions) => Promise<Result>,
  print: (result: Result) => void,
  language: Language,
): Promise<void> {
  const words = noticeWords[language];
  let bar: WorkProgress | undefined;
  let forecast = new TrialForecast();
  const onProgress = (event: GradingProgress): void => {
    const startsWork = event.kind === 'grading' || event.kind === 'calibrating' || event.kind === 'styles';
    if (startsWork) bar?.stop();
    printNotice(event, language);
    if (startsWork) {
      forecast = new TrialForecast();
      bar = new WorkProgress(event.seconds, language, forecast.timeLeft);
    }
    if (event.kind === 'submission')
      bar?.start(`${truncated(event.name, Infinity)} (${words.done(event.done, event.total)})`);
    if (event.kind === 'step') bar?.start(truncated(phraseIn(event.label, language), Infinity));
    if (event.kind === 'advance') {
      if (event.hasRun === true) forecast.addRun(event.seconds);
      bar?.end(event.seconds);
      bar?.remind();
    }
  };
  const stop = stopOnSignals(() => printNote(words.stopping));
  const result = await run({ signal: stop.signal, onProgress }).finally(() => {
    bar?.stop();
    stop.release();
  });
  print(result);
  if (stop.signal.aborted) process.exitCode = exitCodes.interrupted;
}

/** Students choose the names of their files, which may contain terminal escapes. */
export function printNotice(event: GradingProgress, language: Language): void {
  for (const line of noticeOf(event, language)) printNote(truncated(line, Infinity));
}

export function noticeOf(event: GradingProgress, language: Language): readonly string[] {
  const words = noticeWords[language];
  const list = (label: string, names: readonly string[]): readonly string[] =>
    names.length === 0 ? [] : [`${label}: ${names.join(', ')}`];
  switch (event.kind) {
    case 'waiting':
      return [`${words.waiting} (${event.claim})`];
    case 'roster':
      return [...list(words.missing, event.missing), ...list(words.unmatched, event.unmatched)];
    case 'adapter':
      return [words.adapter(event.file)];
    case 'rubric':
      return [phraseIn(event.note, language)];
    case 'maxima':
      return [words.maxima(event.maxima.join(', '))];
    case 'budget':
      return budgetNotice(event, language);
    case 'grading':
      return [words.grading(event.total)];
    case 'calibrating':
      return [words.calibrating(event.runs, event.bugs)];
    case 'styles':
      return [words.styles(event.total)];
    case 'step':
    case 'submission':
    case 'advance':
      return [];
  }
}

function budgetNotice(
  { budget, seconds, runsMax }: Extract<GradingProgress, { kind: 'budget' }>,
  language: Language,
): string[] {
  const words = noticeWords[language];
  const lines: string[] = [];
  // An estimate that rounds to the budget is not worth a warning.
  if (seconds > budget && formatSeconds(seconds) !== formatSeconds(budget))
    lines.push(words.shortBudget(formatSeconds(seconds)));
  if (runsMax !== null) lines.push(words.limited(runsMax));
  return lines;
}
