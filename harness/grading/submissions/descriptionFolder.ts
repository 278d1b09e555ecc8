/** The teacher's folder of descriptions, for a class in which each submission has its own commands and protocol. */
import { realpathSync, rmSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { UsageError } from '../../contract/exit.ts';
import type { Rubric } from '../../contract/grading.ts';
import { inEveryLanguage, message, phraseOfError, type Phrase } from '../../contract/messages/index.ts';
import { contains } from '../../runtime/sandbox/toolFolders.ts';
import { isFile, manifestName } from '../../targets/submission/manifestFile.ts';
import { layOver } from '../../targets/submission/overlay.ts';
import { shellCommand } from '../../text/shellQuote.ts';
import { descriptionCopyName, draftName, readDescription } from './description.ts';
import type { SubmissionSource } from './discover.ts';
import { allNamesIn } from './folders.ts';
import { platformName, prefixName } from './platformNames.ts';
import type { PreparedSubmission } from './prepare.ts';

export interface DescribedClass {
  /** The real path of the folder of descriptions. It need not exist yet. */
  readonly folder: string;
  readonly rubric: Rubric;
  /** The rubric and the class, as the command named them. */
  readonly rubricFile: string;
  readonly paths: readonly string[];
  readonly submissions: readonly SubmissionSource[];
}

export class DescriptionFolder {
  private readonly described: DescribedClass;

  /** Throws UsageError if the folder lies among the submissions, where a student could have written it. */
  constructor(described: DescribedClass) {
    const { folder, paths } = described;
    const path = paths.find(
      (one) => contains(realpathSync(one), folder) || contains(folder, realpathSync(one)),
    );
    if (path !== undefined) throw new UsageError(message('description.in-download', { folder, path }));
    this.described = described;
  }

  /** Where the submission's description is, or belongs. Names must match exactly: a similar one may be another team's. */
  folderOf(name: string): string {
    const { folder, submissions } = this.described;
    const owner = ownerOf(name);
    const isShared = submissions.some((other) => other.name !== name && ownerOf(other.name) === owner);
    const usual = isShared ? name : owner;
    const present = allNamesIn(folder);
    // macOS stores accented letters in another form.
    const [found = usual] = [name, usual].flatMap((wanted) =>
      present.filter((one) => one.normalize() === wanted.normalize()),
    );
    return join(folder, found);
  }

  /** The arguments of the `init` command that drafts the submission's description, or tries it again. */
  initArguments(name: string): string {
    const { paths, rubricFile, submissions } = this.described;
    const { path } = submissions.find((one) => one.name === name)!;
    const holder = paths.find((one) => paths.length === 1 || contains(resolve(one), path)) ?? dirname(path);
    return shellCommand([holder, '--rubric', rubricFile, '--only', name]);
  }

  /** Adds the description, and copies it into the output folder. A missing or wrong one is not the student's mistake. */
  async describe(submission: PreparedSubmission, out: string): Promise<PreparedSubmission> {
    const { name, problem, withheld, programFolders } = submission;
    const copy = join(out, 'submissions', name, descriptionCopyName);
    rmSync(copy, { recursive: true, force: true });
    if ((problem ?? withheld) !== undefined) return submission;
    const withhold = (why: Phrase): PreparedSubmission => ({
      ...submission,
      withheld: inEveryLanguage(why),
      cause: { kind: 'description' },
    });
    const own = this.folderOf(name);
    const folder = relative(dirname(this.described.folder), own);
    const file = join(own, manifestName);
    if (!isFile(file)) {
      const code = isFile(join(own, draftName)) ? 'description.unfinished' : 'description.missing';
      return withhold(
        message(code, { folder, command: `npx --no-install ordeal init ${this.initArguments(name)}` }),
      );
    }
    try {
      const description = await readDescription(file, programFolders!.get(undefined)!, this.described.rubric);
      layOver(copy, description.files);
      return { ...submission, description };
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      return withhold(message('description.invalid', { folder, error: phraseOfError(error) }));
    }
  }
}

/** The part of a platform's name that stays the same when a team hands in again. */
function ownerOf(name: string): string {
  const { person = name, id = '' } = platformName(name) ?? prefixName(name) ?? {};
  const owner = [person, id].filter((part) => part !== '').join('_');
  return /^\.*$/.test(owner) ? name : owner;
}
