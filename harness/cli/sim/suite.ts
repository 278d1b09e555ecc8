/** `ordeal sim --replay` of a folder of runs: prints each stored failure as it ends, then the totals. */
import { caseOfText, type Case } from '../../../reports/ci/cases.ts';
import { replayCommand } from '../../campaign/replay/replacement.ts';
import { exitCodes } from '../../contract/exit.ts';
import type { Language } from '../../contract/language.ts';
import { localized } from '../../contract/messages/index.ts';
import type { Validity } from '../../contract/verdict.ts';
import type { ReplayOptions } from '../../campaign/replay/replay.ts';
import type { SkippedRun } from '../../campaign/replay/storedFailures.ts';
import { replaySuite, type SuiteResult, type SuiteRun } from '../../campaign/replay/suite.ts';
import type { SimResult } from '../../campaign/result.ts';
import { runPaths } from '../../store/runFolder.ts';
import { exitCodeOf } from '../exitCode.ts';
import { type OutputFlags } from '../reporters.ts';
import { spelled } from '../spelling.ts';
import { paragraph } from '../summary.ts';
import { print } from '../terminal.ts';
import { commandLine, reportLine, sharedWords, warningLine } from '../words.ts';
import { campaignFields, reportCases, secondsOf, whyUnknown } from './summary.ts';
import { triedLines } from './tried.ts';
import { simWords } from './words.ts';

/** Also sets the exit code. */
export async function printSuite(
  folder: string,
  { onRetry: _, ...options }: ReplayOptions,
  { json, language, reporter }: OutputFlags,
): Promise<void> {
  const cases: Case[] = [];
  const suite = await replaySuite(folder, options, (run) => {
    const details = runLines(run, replayCommand(run.path, options), language);
    if (!json) print(paragraph(run.valid, run.path, details));
    cases.push(
      caseOfText(run.path, run.valid, 'result' in run ? secondsOf(run.result) : 0, details.join('\n')),
    );
  });
  if (json) process.stdout.write(`${suiteJson(suite)}\n`);
  else print(`\n${totalsText(suite, language)}`);
  reportCases(reporter, cases);
  process.exitCode = options.signal?.aborted === true ? exitCodes.interrupted : exitCodeOf(suite);
}

function suiteJson(suite: SuiteResult): string {
  const runs = suite.runs.map((run) =>
    'result' in run ? { ...run, result: campaignFields(run.result) } : run,
  );
  return JSON.stringify({ ...suite, runs });
}

function runLines(given: SuiteRun, command: string, language: Language): readonly string[] {
  const run = localized(given, language);
  if ('error' in run) return [`${simWords[language].suite.notReplayed}: ${spelled(run.error)}`];
  return resultLines(command, run.result, language);
}

function resultLines(command: string, result: SimResult, language: Language): readonly string[] {
  const tried = result.replay === undefined ? [] : triedLines(result.replay, language);
  const [failure] = result.failures;
  if (failure === undefined)
    return [
      ...tried,
      ...whyUnknown(result, language),
      ...result.caveats.map((caveat) => warningLine(caveat, language)),
    ];
  return [
    ...tried,
    `${failure.kind}: ${failure.explanation}`,
    ...(failure.folder === undefined ? [] : [reportLine(runPaths(failure.folder).report, language)]),
    commandLine('replay', spelled(command), language),
  ];
}

function totalsText({ valid, count, runs, skipped }: SuiteResult, language: Language): string {
  const words = simWords[language].suite;
  const countOf = (wanted: Validity): number => runs.filter((run) => run.valid === wanted).length;
  const parts = [
    words.passed(countOf(true), count),
    ...(countOf(false) > 0 ? [words.failed(countOf(false))] : []),
    ...(countOf('unknown') > 0 ? [simWords[language].unknown(countOf('unknown'))] : []),
    ...(runs.length < count ? [sharedWords[language].interrupted] : []),
  ];
  return paragraph(valid, parts.join('; '), skippedLines(skipped, language));
}

/** Names those that may hold a failure, and counts the others. */
function skippedLines(skipped: readonly SkippedRun[], language: Language): readonly string[] {
  const words = simWords[language].suite;
  const pathsOf = (wanted: SkippedRun['reason']): string[] =>
    skipped.filter(({ reason }) => reason === wanted).map(({ path }) => path);
  const passes = pathsOf('no-failure').length;
  const duplicates = pathsOf('duplicate').length;
  return [
    ...pathsOf('real-failure').map(words.realFailure),
    ...pathsOf('not-a-run').map(words.notARun),
    ...(passes > 0 ? [words.passes(passes)] : []),
    ...(duplicates > 0 ? [words.duplicates(duplicates)] : []),
  ];
}
