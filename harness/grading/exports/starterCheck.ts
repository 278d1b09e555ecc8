/** The last step of building an autograder's image: the starter has to build and start there. It need not earn any points. */
import { join } from 'node:path';
import { UsageError } from '../../contract/exit.ts';
import { textIn, type ItemGrade, type Rubric, type RubricItem } from '../../contract/grading.ts';
import { localized, message } from '../../contract/messages/index.ts';
import { withTemporaryFolder } from '../../runtime/temporaryFolder.ts';
import { grade, type GradeOptions } from '../grade.ts';

/** Where an autograder's archive has the starter, and the rubric that runs it. */
export const starterPaths = { folder: 'image-check', rubric: 'image-check.yaml' } as const;

/** Keeps the first trial of each program. It runs on real processes, since the simulator stands in for packages such as gRPC. */
export function starterRubric(rubric: Rubric): Rubric {
  const firstItems = rubric.items.filter(
    (item) => item === rubric.items.find(({ program }) => program === item.program),
  );
  return { ...rubric, runtime: 'process', items: firstItems.map(firstTrialOf) };
}

function firstTrialOf({ id, title, points, program, options, tests = [], random }: RubricItem): RubricItem {
  const item = { id, title, points, ...(program !== undefined && { program }), ...(options && { options }) };
  if (tests.length > 0) return { ...item, tests: tests.slice(0, 1) };
  return { ...item, random: { ...random, runs: 1, faults: [], crashesRequire: [] } };
}

/** `archive` is the folder of an unpacked autograder. Throws UsageError. */
export async function requireStartingStarter(
  archive: string,
  options: Pick<GradeOptions, 'language' | 'signal'>,
): Promise<void> {
  const { language = 'en' } = options;
  const { submissions } = await withTemporaryFolder('ordeal-starter-', (out) =>
    grade({
      ...options,
      submissions: [join(archive, starterPaths.folder)],
      rubric: join(archive, starterPaths.rubric),
      out,
      forGradescope: true,
      unsafeNoSandbox: true,
    }),
  );
  const failed = submissions.flatMap(({ items }) => items).find((item) => !hasStarted(item));
  if (failed === undefined) return;
  const why = textIn(localized(failed, language).why ?? '', language);
  throw new UsageError(message('export.starter-fails', { why }));
}

function hasStarted(item: ItemGrade): boolean {
  const { trials } = item;
  if (trials.length === 0 || lacksSoftware(item)) return false;
  return trials.every(({ problem }) => problem?.kind !== 'build' && problem?.kind !== 'start');
}

/** Whether the item was withheld for a package, command or language version that the machine may lack. */
export function lacksSoftware({ cause }: ItemGrade): boolean {
  return cause?.kind === 'missing' || cause?.kind === 'import' || cause?.kind === 'toolchain';
}
