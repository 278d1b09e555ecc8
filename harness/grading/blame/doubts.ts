/**
 * Looks at a trial that has just ended for signs that the toolchain, the sandbox or the rubric made the program fail. They are stored
 * with the trial, so a mark does not depend on its run folder. The marker decides what they withhold.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { orElse } from '../../base/orElse.ts';
import type { Doubt, GradedTrial } from '../../contract/grading.ts';
import { inEveryLanguage, phraseOf, quotationsIn } from '../../contract/messages/index.ts';
import type { Results } from '../../contract/results.ts';
import { textBefore } from '../../runtime/process/tailOf.ts';
import { runPaths } from '../../store/runFolder.ts';
import type { EquippedProgram } from '../toolchain/tools.ts';
import { renameAcrossMounts } from './causes.ts';
import type { FailedProgram } from './failedProgram.ts';
import { failureBehind } from './failure.ts';
import { versionDoubt } from './versions.ts';

interface Place {
  /** The output folder. */
  readonly out: string;
  readonly isSandboxed: boolean;
}

const tailBytes = 32 * 1024;
/** How the C libraries and Node.js report that error. */
const crossDevice = /\bEXDEV\b|(?:invalid )?cross-device link(?: not permitted)?/gi;

export function doubtsAbout(
  trial: GradedTrial,
  { program, tools, unreachable = [] }: EquippedProgram,
  { out, isSandboxed }: Place,
): readonly Doubt[] {
  const output = printedIn(trial, out).join('\n');
  const needed = unreachable.filter(({ path }) => trial.outcome === 'broken' || output.includes(path));
  return [
    ...needed.map(({ path, why }): Doubt => ({
      why: inEveryLanguage(why),
      cause: { kind: 'path', name: path },
    })),
    ...(isSandboxed && failedToRename(output, program) ? [renameAcrossMounts] : []),
    ...tools.flatMap((tool) => versionDoubt(output, tool, program) ?? []),
  ];
}

/** Words that the program has in its own code are not the system's. */
function failedToRename(output: string, program: FailedProgram): boolean {
  return [...new Set(output.match(crossDevice))].some((words) => !program.spells(words));
}

/** What the program printed or responded. A trial that held has no run folder, and quotes nothing. */
function printedIn(trial: GradedTrial, out: string): readonly string[] {
  const { why, problem, evidence, crashOutput = '' } = trial;
  const quoted = [
    crashOutput,
    typeof why === 'string' ? quotationsIn(phraseOf(trial, why)) : '',
    problem === undefined ? '' : failureBehind(problem).output,
  ];
  return evidence === undefined ? quoted : [...quoted, ...storedIn(join(out, evidence))];
}

function storedIn(folder: string): readonly string[] {
  const paths = runPaths(folder);
  const nodes = join(folder, 'nodes');
  const logs = orElse(() => readdirSync(nodes), [])
    // The other folders hold the program's own files.
    .filter((name) => /^n\d+$/.test(name))
    .flatMap((node) => [join(nodes, node, 'stdout.log'), join(nodes, node, 'stderr.log')]);
  const files = [...logs, join(nodes, 'build.log'), paths.history];
  // A gap quotes the response that caused it, which may be far from the end of the history.
  const gaps = orElse(() => (JSON.parse(readFileSync(paths.results, 'utf8')) as Results).gaps ?? [], []);
  return [
    ...files.map((file) => textBefore(file, Infinity, tailBytes)),
    ...gaps.map(({ error = '', failure }) => failure?.output ?? error),
  ];
}
