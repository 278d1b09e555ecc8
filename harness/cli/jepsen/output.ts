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
import { summary } from '../summary.ts';
import { commandLine, reportLine } from '../words.ts';

/** Several lines, without a final newline. */
export function verdictText({ result, explanation, situation }: Checked, language: Language): string {
  return [summary(result, explanation, language, situation), ...reportLines(result, language)].join('\n');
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
