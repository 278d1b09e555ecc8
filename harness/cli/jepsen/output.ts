/** The output of `jepsen` for a finished run. */
import { existsSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { ProgramError } from '../../contract/exit.ts';
import type { Checked, RunResult } from '../../contract/runOptions.ts';
import { runPaths } from '../../store/runFolder.ts';
import type { Reporter } from '../reporters.ts';
import { summary } from '../summary.ts';

export interface OutputFlags {
  readonly json?: boolean;
  readonly reporter: readonly Reporter[];
}

/** Several lines, without a final newline. */
export function verdictText({ result, explanation }: Checked): string {
  return [summary(result, explanation), ...reportLine(result)].join('\n');
}

/** Throws ProgramError if the program did not start or did not understand its requests. */
export function rejectUntested(result: RunResult): void {
  const { problem } = result;
  if (problem === undefined) return;
  throw new ProgramError({
    ...problem,
    explanation: [problem.explanation, ...reportLine(result)].join('\n'),
  });
}

/** There is no report if the disk was full. */
function reportLine({ folder }: RunResult): readonly string[] {
  const { report } = runPaths(folder);
  return existsSync(report) ? [`report  ${pathToFileURL(report).href}`] : [];
}
