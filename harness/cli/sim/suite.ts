/** `ordeal sim --replay` of a folder of runs: prints each stored failure as it ends, then the totals. */
import { plural } from '../../../reports/data/format.ts';
import { legible } from '../../../reports/data/text.ts';
import { exitCodes } from '../../contract/exit.ts';
import type { Validity } from '../../contract/verdict.ts';
import { replayLine } from '../../engine/sim/failureFolder.ts';
import type { ReplayOptions } from '../../engine/sim/replay/replay.ts';
import type { SkippedRun } from '../../engine/sim/replay/storedFailures.ts';
import { replaySuite, type SuiteResult, type SuiteRun } from '../../engine/sim/replay/suite.ts';
import type { SimResult } from '../../engine/sim/result.ts';
import { runPaths } from '../../store/runFolder.ts';
import { spelled } from '../spelling.ts';
import { marked } from '../summary.ts';
import { campaignFields, exitCodeOf, whyUnknown } from './summary.ts';
import { triedLines } from './tried.ts';

/** Also sets the exit code. */
export async function printSuite(
  folder: string,
  { onRetry: _, ...options }: ReplayOptions,
  isJson: boolean,
): Promise<void> {
  const suite = await replaySuite(folder, options, (run) => {
    if (!isJson) process.stdout.write(`${runText(run)}\n`);
  });
  process.stdout.write(isJson ? `${suiteJson(suite)}\n` : `\n${totalsText(suite)}\n`);
  process.exitCode = options.signal?.aborted === true ? exitCodes.interrupted : exitCodeOf(suite.valid);
}

function suiteJson(suite: SuiteResult): string {
  const runs = suite.runs.map((run) =>
    'result' in run ? { ...run, result: campaignFields(run.result) } : run,
  );
  return JSON.stringify({ ...suite, runs });
}

function runText(run: SuiteRun): string {
  const details =
    'error' in run ? [`not replayed: ${spelled(run.error)}`] : resultLines(run.path, run.result);
  return paragraph(run.valid, run.path, details);
}

function resultLines(path: string, result: SimResult): readonly string[] {
  const tried = result.replay === undefined ? [] : triedLines(result.replay);
  const [failure] = result.failures;
  if (failure === undefined)
    return [...tried, ...whyUnknown(result), ...result.caveats.map((caveat) => `warning: ${caveat}`)];
  return [
    ...tried,
    `${failure.kind}: ${failure.explanation}`,
    ...(failure.folder === undefined ? [] : [`report  ${runPaths(failure.folder).report}`]),
    `replay  ${spelled(replayLine(path))}`,
  ];
}

function totalsText({ valid, count, runs, skipped }: SuiteResult): string {
  const countOf = (wanted: Validity): number => runs.filter((run) => run.valid === wanted).length;
  const parts = [
    `${countOf(true)} of ${plural(count, 'stored failure')} passed`,
    ...(countOf(false) > 0 ? [`${countOf(false)} failed`] : []),
    ...(countOf('unknown') > 0 ? [`${countOf('unknown')} unknown`] : []),
    ...(runs.length < count ? ['interrupted'] : []),
  ];
  return paragraph(valid, parts.join('; '), skippedLines(skipped));
}

/** Names those that may hold a failure, and counts the others. */
function skippedLines(skipped: readonly SkippedRun[]): readonly string[] {
  const pathsOf = (wanted: SkippedRun['reason']): string[] =>
    skipped.filter(({ reason }) => reason === wanted).map(({ path }) => path);
  const passes = pathsOf('no-failure').length;
  const duplicates = pathsOf('duplicate').length;
  return [
    ...pathsOf('real-failure').map(
      (path) => `skipped ${path}: it failed on real processes, which cannot be replayed`,
    ),
    ...pathsOf('not-a-run').map((path) => `skipped ${path}: it is not a run folder`),
    ...(passes > 0 ? [`skipped ${plural(passes, 'run')} without a failure`] : []),
    ...(duplicates > 0 ? [`skipped ${plural(duplicates, 'duplicate')}`] : []),
  ];
}

function paragraph(valid: Validity, title: string, details: readonly string[]): string {
  const lines = details.flatMap((text) => legible(text).split('\n'));
  return [marked(valid, legible(title)), ...lines.map((line) => `  ${line}`)].join('\n');
}
