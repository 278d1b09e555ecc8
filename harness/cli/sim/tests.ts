/** `ordeal sim --test`: prints one line for a test that passes, and the findings of one that does not. */
import { caseOfText, type Case } from '../../../reports/ci/cases.ts';
import { legible } from '../../../reports/data/text.ts';
import { exitCodes } from '../../contract/exit.ts';
import type { Language } from '../../contract/language.ts';
import { localized, phraseIn } from '../../contract/messages/index.ts';
import { searchName } from '../../contract/statement.ts';
import type { Validity } from '../../contract/verdict.ts';
import type { SimOptions } from '../../campaign/simulate.ts';
import { simulateTests, type TestResult } from '../../campaign/simulateTests.ts';
import type { SelfCheck } from '../../grading/index.ts';
import { runPaths } from '../../store/runFolder.ts';
import { testsVerdict } from '../jepsen/testsVerdict.ts';
import { type OutputFlags } from '../reporters.ts';
import { spelled } from '../spelling.ts';
import { marked, paragraph } from '../summary.ts';
import { clearStatus, print, printNote } from '../terminal.ts';
import { commandLine, reportLine, warningLine } from '../words.ts';
import { campaignJson, diagnosisLines, mistakeLines, reportCases, secondsOf, whyUnknown } from './summary.ts';
import { sourceLines } from './sourceLines.ts';
import { simWords } from './words.ts';

const generalCaveats: ReadonlySet<string> = new Set(['fell-back', 'native-blind-spots']);

/** Also sets the exit code. */
export async function printTests(
  options: SimOptions,
  { json, language, reporter }: OutputFlags,
): Promise<void> {
  const verdicts = new Map<string, Validity>();
  const cases: Case[] = [];
  // These are about the program and not about a test, so they are printed once, at the end.
  const general = new Set<string>();
  const onResult = (result: TestResult, total: number, name: string): void => {
    verdicts.set(name, result.valid);
    clearStatus();
    const title = total === 1 ? name : `${name} (${verdicts.size}/${total})`;
    const details = testLines(localized(result, language), language);
    for (const caveat of result.coded ?? [])
      if (generalCaveats.has(caveat.code))
        general.add(warningLine(legible(phraseIn(caveat, language)), language));
    const own = details.filter((line) => !general.has(line));
    if (json) process.stdout.write(`${campaignJson(result)}\n`);
    else print(paragraph(result.valid, title, own));
    cases.push(caseOfText(name, result.valid, secondsOf(result), details.join('\n')));
  };
  const { tests, notes } = await selfCheckFor(options);
  const count = await simulateTests(options, onResult, tests);
  const { valid, text, exitCode } = testsVerdict(verdicts, count, language);
  if (!json && count > 1) print(`\n${marked(valid, text)}`);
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

function testLines(result: TestResult, language: Language): readonly string[] {
  const words = simWords[language].campaign;
  const { seeds, failures, caveats, test } = result;
  const [first] = failures;
  if (first === undefined)
    return [...whyUnknown(result, language), ...caveats.map((caveat) => warningLine(caveat, language))];
  const { diagnosis, lines = [] } = first.shrunk ?? first.unshrunk ?? {};
  return [
    ...(diagnosis === undefined
      ? [`${first.kind}: ${first.explanation}`, ...mistakeLines(test, language)]
      : diagnosisLines(diagnosis)),
    ...sourceLines(lines, language),
    ...(seeds > 1 ? [words.failed(failures.length, seeds)] : []),
    ...(first.folder === undefined ? [] : [reportLine(runPaths(first.folder).report, language)]),
    commandLine('repeat', spelled(first.repro), language),
  ];
}
