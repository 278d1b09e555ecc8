/** The output of `jepsen` for a finished run. */
import { existsSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { legible } from '../../../reports/data/text.ts';
import { searchIntroduction } from '../../../reports/story/search.ts';
import { ProgramError } from '../../contract/exit.ts';
import type { Language } from '../../contract/language.ts';
import { localized } from '../../contract/messages/index.ts';
import type { Checked, RunResult } from '../../contract/runOptions.ts';
import { runPaths } from '../../store/runFolder.ts';
import { marked, summary } from '../summary.ts';
import { commandLine, reportLine, sharedWords } from '../words.ts';

/** Several lines, without a final newline. `test` is the directed test, if one was run. */
export function verdictText(checked: Checked, language: Language, test?: string): string {
  const { result, explanation, situation, interrupted } = checked;
  const words = sharedWords[language];
  const [first = '', ...details] = summary(result, explanation, language, situation).split('\n');
  const report = reportLines(result, language);
  if (interrupted && result.valid !== false) {
    // All that such a run lacks is explained by its early end.
    const { ok, fail, info } = result.operations;
    return [marked('unknown', words.stoppedAfter(words.operations(ok + fail + info))), ...report].join('\n');
  }
  const isPassedTest = test !== undefined && result.valid === true;
  return [isPassedTest ? marked(true, legible(words.testPassed(test))) : first, ...details, ...report].join(
    '\n',
  );
}

/** Two lines that lead to the simulator. Undefined if it does not take the system. */
export function searchText({ valid, simCommand }: RunResult, language: Language): string | undefined {
  if (simCommand === undefined) return undefined;
  const command = commandLine('search', legible(simCommand), language);
  return `${searchIntroduction(valid, language)}\n${command}`;
}

/** Throws ProgramError if the program did not start or did not understand its requests. */
export function rejectUntested(result: RunResult, language: Language): void {
  const { problem } = localized(result, language);
  if (problem === undefined) return;
  throw new ProgramError({
    ...problem,
    explanation: [problem.explanation, ...reportLines(result, language)].join('\n'),
  });
}

/** There is no report if the disk was full. */
function reportLines({ folder }: RunResult, language: Language): readonly string[] {
  const { report } = runPaths(folder);
  return existsSync(report) ? [reportLine(pathToFileURL(report).href, language)] : [];
}
