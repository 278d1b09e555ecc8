/** `ordeal sim --test`: prints each test's verdict as it ends. */
import { caseOfText, type Case } from '../../../reports/ci/cases.ts';
import { legible } from '../../../reports/data/text.ts';
import { expectations } from '../../checkers/expectations.ts';
import { promiseCheckerName } from '../../checkers/promises/record.ts';
import { exitCodes } from '../../contract/exit.ts';
import type { Language } from '../../contract/language.ts';
import { localized, phraseIn } from '../../contract/messages/index.ts';
import { searchName } from '../../contract/statement.ts';
import type { SimFailure } from '../../campaign/result.ts';
import type { SimOptions } from '../../campaign/simulate.ts';
import { simulateTests, type TestResult } from '../../campaign/simulateTests.ts';
import type { SelfCheck } from '../../grading/index.ts';
import { replayLine, runPaths } from '../../store/runFolder.ts';
import { type OutputFlags } from '../reporters.ts';
import { spelled } from '../spelling.ts';
import { clearStatus, print, printNote } from '../terminal.ts';
import { TestVerdicts, type EndedTest } from '../testVerdicts.ts';
import { commandLine, reportLine, warningLine } from '../words.ts';
import { failedBefore, rememberFailed } from './failedBefore.ts';
import {
  campaignJson,
  diagnosisLines,
  mistakeLines,
  reportCases,
  secondsOf,
  seedCommandLines,
  whyUnknown,
} from './summary.ts';
import { simWords } from './words.ts';

const generalCaveats: ReadonlySet<string> = new Set(['fell-back', 'native-blind-spots']);

/** Also sets the exit code. */
export async function printTests(
  options: SimOptions,
  { json, language, reporter }: OutputFlags,
): Promise<void> {
  const verdicts = new TestVerdicts(language);
  const cases: Case[] = [];
  // These are about the program and not about a test, so they are printed once, at the end.
  const general = new Set<string>();
  // Scripts get every failure in full, and always in the same order.
  const isForPeople = !json && reporter.length === 0;
  const remembers = isForPeople && options.test === 'all' && options.store !== false;
  const firstTitles = remembers ? failedBefore(options) : [];
  const failed = new Set(firstTitles);
  const onResult = (result: TestResult, _count: number, name: string): void => {
    clearStatus();
    if (result.valid === false) failed.add(name);
    else failed.delete(name);
    const ended = endedTest(name, localized(result, language), language);
    for (const caveat of result.coded ?? [])
      if (generalCaveats.has(caveat.code))
        general.add(warningLine(legible(phraseIn(caveat, language)), language));
    const text = verdicts.add({ ...ended, details: ended.details.filter((line) => !general.has(line)) });
    if (json) process.stdout.write(`${campaignJson(result)}\n`);
    else print(text);
    const whole = [...ended.details, ...seedCommandLines(result, language)];
    cases.push(caseOfText(name, result.valid, secondsOf(result), whole.join('\n')));
  };
  const onFirstFailedTest = (name: string): void => {
    clearStatus();
    print(verdicts.announceFailure(name));
  };
  const { tests, notes } = await selfCheckFor(options);
  const count = await simulateTests(
    { ...options, firstTitles, shrinksOnlyFirst: isForPeople, ...(!json && { onFirstFailedTest }) },
    onResult,
    tests,
  );
  if (remembers) rememberFailed(options, failed);
  const { text, exitCode } = verdicts.overall(count);
  if (!json && (count > 1 || exitCode === exitCodes.interrupted)) print(text);
  if (!json) for (const line of general) print(`  ${line}`);
  const show = json ? printNote : print;
  for (const note of notes) show(`  ${legible(phraseIn(note, language))}`);
  reportCases(reporter, cases);
  process.exitCode = options.signal?.aborted === true ? exitCodes.interrupted : exitCode;
}

async function selfCheckFor(options: SimOptions): Promise<SelfCheck> {
  const { test, submission } = options;
  // A command that repeats a run of a search brings its statement among the rules.
  const followsRubric = test === 'all' || (test === searchName && options.rules === undefined);
  if (!followsRubric || submission === undefined) return { notes: [] };
  const { planSelfCheck } = await import('../../grading/index.ts');
  return planSelfCheck({ ...options, submission });
}

function endedTest(name: string, result: TestResult, language: Language): EndedTest {
  const { valid, failures, caveats, firstUnknown, gaps, unknownRepro } = result;
  const [first] = failures;
  if (first === undefined) {
    const details = [...whyUnknown(result, language), ...caveats.map((one) => warningLine(one, language))];
    const reason = firstUnknown?.reason ?? gaps[0]?.text ?? '';
    const command = firstUnknown?.folder === undefined ? unknownRepro : replayLine(firstUnknown.folder);
    return { name, valid, details, reason, command: command && spelled(command) };
  }
  const stored = first.shrunk ?? first.unshrunk;
  const command = spelled((stored ?? first).repro);
  // The headline of a failed step or a broken promise does not say which it was.
  const isVague = first.kind === expectations.name || first.kind === promiseCheckerName;
  const told = stored?.diagnosis?.[isVague ? 'what' : 'headline'];
  const reason = told ?? `${first.kind}: ${first.explanation}`;
  const details = [
    ...failureLines(first, result, language),
    commandLine(stored ? 'replay' : 'repeat', command, language),
  ];
  return { name, valid, details, reason, command };
}

function failureLines(
  first: SimFailure,
  { seeds, failures, test }: TestResult,
  language: Language,
): readonly string[] {
  const words = simWords[language].campaign;
  const { diagnosis } = first.shrunk ?? first.unshrunk ?? {};
  return [
    ...(diagnosis === undefined
      ? [`${first.kind}: ${first.explanation}`, ...mistakeLines(test, language)]
      : diagnosisLines(diagnosis)),
    ...(seeds > 1 ? [words.failed(failures.length, seeds)] : []),
    ...(first.folder === undefined ? [] : [reportLine(runPaths(first.folder).report, language)]),
  ];
}
