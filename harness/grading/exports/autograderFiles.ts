/** Collects and checks the files of a Gradescope autograder, apart from Ordeal itself. */
import type { Rubric } from '../../contract/grading.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import { withTemporaryFolder } from '../../runtime/temporaryFolder.ts';
import { layOver, under, type FileCopies } from '../../targets/submission/overlay.ts';
import { checkHandedOut } from '../handedOut.ts';
import type { JobOptions } from '../jobs.ts';
import { hiddenFunctions } from '../rubrics/functions.ts';
import { loadRubric, locateRubric } from '../rubrics/select.ts';
import { filesOfRubric } from '../rubrics/teacherFiles.ts';
import { importedByNode } from '../submissions/namedPackages.ts';
import { autograder } from './autograder.ts';
import { checkSolution } from './solutionCheck.ts';
import { starterPaths } from './starterCheck.ts';
import { unitSubmission } from './unitSubmission.ts';

export interface AutograderSettings extends JobOptions {
  readonly rubric?: string;
  readonly language: string;
  /** Gradescope's timeout, in seconds. */
  readonly timeout?: number;
}

export interface AutograderFiles {
  readonly rubric: Rubric | undefined;
  readonly files: FileCopies;
  readonly warnings: readonly Phrase[];
}

/** Throws UsageError if the rubric is invalid, or its solution does not pass. */
export async function autograderFiles(settings: AutograderSettings): Promise<AutograderFiles> {
  if (settings.rubric === undefined)
    return {
      rubric: undefined,
      files: withModes(autograder({ ...settings, rubric: undefined })),
      warnings: [],
    };
  const source = locateRubric(settings.rubric);
  const rubric = loadRubric(settings.rubric);
  if (rubric.overlay !== undefined) await checkHandedOut(rubric, source.folder, settings);
  // Unlike a unit's starter, one that the rubric names may be an outline that does not start.
  const starter = rubric.starter === undefined ? unitSubmission(source, 'starter') : undefined;
  const files = new Map([
    ...filesOfRubric(rubric, source.folder),
    ...under(starterPaths.folder, withModes(starter ?? {})),
    ...withModes(autograder({ ...settings, rubric, hasStarter: starter !== undefined })),
  ]);
  const warnings = await withTemporaryFolder('ordeal-export-', async (archive) => {
    layOver(archive, files);
    return [
      exposedFunctions(rubric),
      unnamedImports(rubric, archive),
      await checkSolution({ rubric, source, archive }, settings),
    ];
  });
  return { rubric, files, warnings: warnings.filter((warning) => warning !== undefined) };
}

/** Scripts become executable. */
function withModes(contents: Readonly<Record<string, string | Buffer>>): FileCopies {
  return new Map(
    Object.entries(contents).map(([path, given]) => {
      const content = Buffer.from(given);
      const mode = content.toString('latin1', 0, 2) === '#!' ? 0o755 : 0o644;
      return [path, { content, mode }];
    }),
  );
}

function exposedFunctions(rubric: Rubric): Phrase | undefined {
  const names = hiddenFunctions(rubric);
  return names.length === 0 ? undefined : message('export.hidden-functions', { names: names.join(', ') });
}

/** Grading the solution does not reveal these, because this machine has them. */
function unnamedImports({ packages }: Rubric, archive: string): Phrase | undefined {
  const installed = ['ordeal', ...(packages?.npm ?? [])];
  const unnamed = importedByNode(archive)
    .map(({ name }) => name)
    .filter((name) => !installed.some((each) => each === name || each.startsWith(`${name}@`)));
  if (unnamed.length === 0) return undefined;
  return message('export.unnamed-imports', { names: [...new Set(unnamed)].join(', ') });
}
