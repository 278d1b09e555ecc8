/**
 * Withholds the points that a program lost if the toolchain or the sandbox may be why. Either can cause any failure, even
 * a wrong response, so this looks at the whole program once its items are graded. What passed keeps its points.
 */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { orElse } from '../../base/orElse.ts';
import { textIn, type GradedTrial, type ItemGrade } from '../../contract/grading.ts';
import { textBefore } from '../../runtime/process/tailOf.ts';
import { runPaths } from '../../store/runFolder.ts';
import type { EquippedSubmission } from '../toolchain/toolchain.ts';
import type { EquippedProgram } from '../toolchain/tools.ts';
import { renameAcrossMounts, type Withholding } from './causes.ts';
import { declaredDoubt, featureDoubt } from './versions.ts';

interface Place {
  /** The output folder. */
  readonly out: string;
  readonly isSandboxed: boolean;
}

const tailBytes = 32 * 1024;
const crossDevice = /\bEXDEV\b|cross-device link/i;

/** `items` are in the rubric's order. */
export function withholdDoubtful(
  items: readonly ItemGrade[],
  { rubric, programs }: Pick<EquippedSubmission, 'rubric' | 'programs'>,
  place: Place,
): readonly ItemGrade[] {
  let grades = items;
  for (const [name, program] of programs) {
    const own = items.filter((_, at) => rubric.items[at]!.program === name);
    // An item that was settled without a trial owes nothing to the machine.
    const lost = own.filter(({ status, trials }) => status !== 'passed' && trials.length > 0);
    const doubt = lost.length === 0 ? undefined : doubtAbout(lost, program, place);
    if (doubt === undefined) continue;
    const ids = withBlocked(lost, items);
    grades = grades.map((item) => (ids.has(item.id) ? withheld(item, doubt) : item));
  }
  return grades;
}

function doubtAbout(
  lost: readonly ItemGrade[],
  program: EquippedProgram,
  { out, isSandboxed }: Place,
): Withholding | undefined {
  const output = lost.flatMap(({ trials }) => trials.flatMap((trial) => printedIn(trial, out))).join('\n');
  if (isSandboxed && crossDevice.test(output)) return renameAcrossMounts;
  return declaredDoubt(program) ?? featureDoubt(output, program);
}

/** The ids of the lost items, and of all that they block, even indirectly. */
function withBlocked(lost: readonly ItemGrade[], items: readonly ItemGrade[]): ReadonlySet<string> {
  const ids = new Set(lost.map(({ id }) => id));
  for (const blocker of ids) for (const { id, blockedBy } of items) if (blockedBy === blocker) ids.add(id);
  return ids;
}

function withheld({ blockedBy: _, coded: __, ...item }: ItemGrade, doubt: Withholding): ItemGrade {
  return { ...item, status: 'withheld', points: 0, ...doubt };
}

/** What the program printed or responded. The trial quotes some of it, even if its run folder is gone. */
function printedIn({ why = '', problem, evidence }: GradedTrial, out: string): readonly string[] {
  const quoted = [textIn(why, 'en'), problem?.explanation ?? ''];
  if (evidence === undefined) return quoted;
  const folder = join(out, evidence);
  const nodes = join(folder, 'nodes');
  const logs = orElse(() => readdirSync(nodes), [])
    // The other folders hold the program's own files.
    .filter((name) => /^n\d+$/.test(name))
    .flatMap((node) => [join(nodes, node, 'stdout.log'), join(nodes, node, 'stderr.log')]);
  const files = [...logs, join(nodes, 'build.log'), runPaths(folder).history];
  return [...quoted, ...files.map((file) => textBefore(file, Infinity, tailBytes))];
}
