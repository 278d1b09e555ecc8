/**
 * Keeps a submission's builds from one grading to the next. In between, they lie outside `submissions`, whose folders go to
 * students and to `grade merge`. No sandbox shows either place.
 */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { codeIdentity } from '../build/identity.ts';
import type { GradedTrial, ItemGrade } from '../contract/grading.ts';
import { contains } from '../runtime/sandbox/toolFolders.ts';
import { machineState } from '../targets/submission/machineState.ts';
import { keyWordsOf, type EquippedSubmission } from './toolchain/toolchain.ts';
import { trialKey } from './trials/journal.ts';
import { programsOf } from './trials/plan.ts';
import { flagsOf, type TrialOptions } from './trials/trialOptions.ts';

export class KeptBuilds {
  /** Holds the builds while the submission is graded. */
  private readonly folder: string;
  /** Holds them otherwise. Its name is a hash of what they were made from. */
  private readonly kept: string;
  /** A copy of the source inside the submission could end up in the student's next build. */
  private readonly isInsideSubmission: boolean;

  constructor(submission: EquippedSubmission, isolation: TrialOptions, out: string) {
    this.folder = join(out, 'submissions', submission.name, 'built');
    // A build may have its own path in it.
    const inputs = [resolve(this.folder), ...sourcesOf(submission), ...flagsOf(isolation), machineState()];
    this.kept = join(out, '.builds', submission.name, trialKey(codeIdentity(), inputs));
    this.isInsideSubmission = contains(resolve(submission.folder), resolve(out));
  }

  /** Creates `folder`, with the kept builds if they are current. Those of an interrupted grading may be incomplete. */
  open({ rebuilds }: { readonly rebuilds: boolean }): void {
    remove(this.folder);
    mkdirSync(dirname(this.folder), { recursive: true });
    if (!rebuilds && existsSync(this.kept)) renameSync(this.kept, this.folder);
    else mkdirSync(this.folder);
    remove(dirname(this.kept));
  }

  /** Where the build of one program belongs. */
  cacheOf(program: string | undefined, subfolder: string): string {
    const name = createHash('sha256').update(JSON.stringify([program, subfolder]));
    return join(this.folder, name.digest('hex').slice(0, 8));
  }

  /** Removes `folder`, once the submission has these grades. */
  close(items: readonly ItemGrade[]): void {
    const isSuspect = items.some(({ trials }) => trials.some(mayBeBadlyBuilt));
    if (isSuspect || this.isInsideSubmission || readdirSync(this.folder).length === 0)
      return remove(this.folder);
    mkdirSync(dirname(this.kept), { recursive: true });
    renameSync(this.folder, this.kept);
  }
}

function sourcesOf({ folder, hash, rubric, teacher, description, programs }: EquippedSubmission): string[] {
  const commands = [...programsOf(rubric)].map(([program, { build }]) => [program, build]);
  const tools = [...programs.values()].flatMap((program) => keyWordsOf(program.tools));
  const teachersFiles = [teacher?.sharedHash ?? '', description?.hash ?? ''];
  return [folder, hash, ...teachersFiles, JSON.stringify(commands), ...tools];
}

/** A build can succeed without something that the program needs, and that the machine has by the next grading. */
function mayBeBadlyBuilt({ problem, doubts }: GradedTrial): boolean {
  return problem !== undefined || doubts !== undefined;
}

function remove(folder: string): void {
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
}
