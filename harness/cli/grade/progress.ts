/** Prints the progress of grading or calibration on stderr, and stops it on Ctrl-C. */
import { plural } from '../../../reports/data/format.ts';
import { truncated } from '../../../reports/data/text.ts';
import { exitCodes } from '../../contract/exit.ts';
import type { GradingProgress, JobOptions } from '../../grading/jobs.ts';
import { stopOnSignals } from '../stopOnSignals.ts';
import { formatSeconds, WorkProgress } from '../workProgress.ts';

/** An interrupted run still prints its partial result, then exits with 130. */
export async function withProgress<Result>(
  run: (control: JobOptions) => Promise<Result>,
  print: (result: Result) => void,
): Promise<void> {
  let bar: WorkProgress | undefined;
  const onProgress = (event: GradingProgress): void => {
    const startsWork = event.kind === 'grading' || event.kind === 'calibrating' || event.kind === 'styles';
    if (startsWork) bar?.stop();
    printNotice(event);
    if (startsWork) bar = new WorkProgress(event.seconds);
    if (event.kind === 'step') bar?.start(truncated(event.label, Infinity));
    if (event.kind === 'advance') bar?.end(event.seconds);
  };
  const stop = stopOnSignals(() =>
    process.stderr.write(
      '\nStopping. Run the same command to resume. Press Ctrl-C again to quit immediately.\n',
    ),
  );
  const result = await run({ signal: stop.signal, onProgress }).finally(() => {
    bar?.stop();
    stop.release();
  });
  print(result);
  if (stop.signal.aborted) process.exitCode = exitCodes.interrupted;
}

/** Students choose the names of their files, which may contain terminal escapes. */
export function printNotice(event: GradingProgress): void {
  for (const line of noticeOf(event)) process.stderr.write(`${truncated(line, Infinity)}\n`);
}

export function noticeOf(event: GradingProgress): readonly string[] {
  const list = (label: string, names: readonly string[]): readonly string[] =>
    names.length === 0 ? [] : [`${label}: ${names.join(', ')}`];
  switch (event.kind) {
    case 'waiting':
      return [`Waiting for another grading into the same folder to end (${event.claim})`];
    case 'roster':
      return [
        ...list('No submission from', event.missing),
        ...list('No unique match in the roster for', event.unmatched),
      ];
    case 'adapter':
      return [`Using the rubric's adapter, ${event.file}. An adapter in a submission is never loaded.`];
    case 'maxima':
      return [
        `Maximum scores differ (${event.maxima.join(', ')}), so the scores are not comparable. Grade with one --rubric to give everyone the same items.`,
      ];
    case 'budget':
      return budgetNotice(event);
    case 'grading':
      return [`Grading ${plural(event.total, 'submission')}, about ${formatSeconds(event.seconds)}`];
    case 'calibrating':
      return [
        `Calibrating with ${plural(event.runs, 'correct run')} and ${plural(event.bugs, 'bug')}, at most ${formatSeconds(event.seconds)}`,
      ];
    case 'styles':
      return [`Grading ${plural(event.total, 'correct style')}, about ${formatSeconds(event.seconds)}`];
    case 'step':
    case 'advance':
      return [];
  }
}

function budgetNotice({ budget, seconds, runsMax }: Extract<GradingProgress, { kind: 'budget' }>): string[] {
  const lines: string[] = [];
  // An estimate that rounds to the budget is not worth a warning.
  if (seconds > budget && formatSeconds(seconds) !== formatSeconds(budget))
    lines.push(
      `--budget is too short: the required runs alone take about ${formatSeconds(seconds)}, and all of them will run. ` +
        'To finish sooner, raise --jobs or use --shard on several machines.',
    );
  if (runsMax !== null) lines.push(`To save time, each item is limited to ${plural(runsMax, 'random run')}.`);
  return lines;
}
