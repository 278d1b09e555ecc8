/**
 * Says what a grading would do, by taking its steps up to the first trial. Runs no student's code, and leaves the
 * output folder as it is.
 */
import { existsSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { textIn, type Reconciliation, type ToolVersion } from '../contract/grading.ts';
import { localized } from '../contract/messages/index.ts';
import { withTemporaryFolder } from '../runtime/temporaryFolder.ts';
import { requireWorkingMachine } from './blame/probe.ts';
import { declaredDoubt } from './blame/versions.ts';
import { holdsTeachersGrade } from './exports/entries.ts';
import { rosterAccount, studentsOf } from './exports/gradeFolder.ts';
import { labelOf } from './exports/roster.ts';
import { prepareClass, setUp, surveyClass, type GradeOptions, type Survey } from './grade.ts';
import { estimateFor } from './gradeAll.ts';
import { planOrSettle } from './gradeSubmission.ts';
import { withheldItem } from './scoring/itemGrade.ts';
import { capacityFor } from './capacity.ts';
import { requireSameAssignment } from './sameAssignment.ts';
import { reconcile } from './scoring/reconcile.ts';
import { executesOwnFile, type GradableSubmission } from './submissions/assignRubrics.ts';
import type { SubmissionSource } from './submissions/discover.ts';
import { missingPackages, type MissingPackage } from './submissions/missingPackages.ts';
import { otherUnitsIn } from './submissions/otherUnits.ts';
import { versionsOf, type EquippedSubmission } from './toolchain/toolchain.ts';
import type { TrialOptions } from './trials/trialOptions.ts';

/** What `grade --dry-run --json` prints. */
export interface DryRun {
  readonly dryRun: true;
  readonly submissions: readonly SubmissionPreview[];
  /** As the grading would end, except that no grade is entered. */
  readonly reconciliation: Reconciliation;
  /** The matched students whose cell holds a grade of the teacher's, which would be kept. */
  readonly alreadyGraded: readonly string[];
  readonly jobs: number;
  /** Wall time, if no trial can be reused from the journal. */
  readonly estimatedSeconds: number;
}

export interface SubmissionPreview {
  readonly name: string;
  /** The folder, archive or loose files that it is made of. */
  readonly files: readonly string[];
  /** Empty if it matches nobody, or if neither a roster nor its platform says whose it is. */
  readonly students: readonly string[];
  /** The folders of its programs, relative to the submission. */
  readonly programs: readonly string[];
  /** Its files that the overlay replaces with other content. */
  readonly replaced: readonly string[];
  readonly max: number;
  /** The items whose result is certain without a trial, grouped by its reason. */
  readonly problems: readonly Obstacle[];
  /** The built-in units that its programs say they are for, where the rubric is for another. */
  readonly otherUnits: readonly string[];
  readonly missingPackages: readonly MissingPackage[];
  readonly toolchain: readonly ToolVersion[];
  /** The newer versions that it declares, in sentences. Any points that it lost would be withheld. */
  readonly unmetVersions: readonly string[];
}

export interface Obstacle {
  /** Whether the items would be withheld. Otherwise they would earn nothing. */
  readonly isWithheld: boolean;
  readonly why: string;
  readonly items: readonly string[];
}

/** Throws UsageError or Interrupted where the grading would. */
export async function dryRun(options: GradeOptions): Promise<DryRun> {
  const { only, shard, language = 'en' } = options;
  const capacity = capacityFor(options.jobs);
  const { rubric, sandbox } = setUp(options);
  const out = resolve(options.out ?? 'grades');
  await requireSameAssignment(out, rubric, sandbox.options, options);
  return withTemporaryFolder(scratchPrefixNear(out), async (scratch) => {
    const survey = await surveyClass({ out, scratch }, rubric, options);
    const { pending } = await prepareClass(survey, scratch, rubric, sandbox.options, options);
    if (pending.some(executesOwnFile)) requireWorkingMachine(dirname(scratch), { executes: true });
    const { found, selected, stored, roster } = survey;
    const keepsOthers = only !== undefined;
    const kept = keepsOthers ? (stored?.submissions ?? []) : [];
    const { reconciliation } = reconcile({
      found,
      selected,
      graded: [...kept, ...selected],
      stored,
      shard,
      keepsOthers,
    });
    return {
      dryRun: true,
      submissions: pending.map((one) => ({
        ...previewOf(one, survey, sandbox.options, language),
        otherUnits: options.rubric === undefined ? [] : otherUnitsIn(one, options.rubric),
      })),
      reconciliation: { ...reconciliation, ...(roster && { roster: rosterAccount(roster) }) },
      alreadyGraded: alreadyGraded(survey),
      jobs: capacity.jobs,
      estimatedSeconds: Math.round(estimateFor(pending, capacity)),
    };
  });
}

/**
 * Names a hidden folder in `out`, or in the nearest folder above it that exists. Programs that are unpacked there have
 * the same disk and the same `node_modules` above them as in a grading. Throws UsageError.
 */
function scratchPrefixNear(out: string): string {
  let parent = out;
  while (!existsSync(parent)) parent = dirname(parent);
  requireWorkingMachine(parent);
  return join(parent, '.ordeal-dry-run-');
}

function previewOf(
  submission: EquippedSubmission,
  { selected, roster }: Survey,
  isolation: TrialOptions,
  language: string,
): Omit<SubmissionPreview, 'otherUnits'> {
  const { name, folder, rubric } = submission;
  const source = selected.find((one) => one.name === name)!;
  const programs = [...submission.programs.values()];
  return {
    name,
    files: filesOf(source),
    students: studentsOf(source, roster),
    programs: programs.map(({ program }) => relative(folder, program.folder) || '.'),
    replaced: (submission.replacements ?? []).flatMap(({ files }) => files),
    max: rubric.items.reduce((sum, { points }) => sum + 100 * points, 0) / 100,
    problems: obstaclesOf(submission, isolation, language),
    missingPackages: programs.flatMap(({ program }) => missingPackages(program.folder, program.commands)),
    toolchain: versionsOf(submission),
    unmetVersions: programs
      .flatMap((one) => declaredDoubt(one) ?? [])
      .map(({ why }) => textIn(why, language)),
  };
}

/** An archive in a student's own folder is named with that folder. */
function filesOf({ name, path, isArchive, parts }: SubmissionSource): readonly string[] {
  const folder = basename(dirname(path));
  const isInOwnFolder = isArchive && name.startsWith(folder) && !basename(path).startsWith(name);
  if (isInOwnFolder) return [join(folder, basename(path))];
  if (parts === undefined || existsSync(path)) return [basename(path)];
  return [...new Set(parts.map((part) => basename(part.path)))];
}

function obstaclesOf(
  submission: GradableSubmission,
  isolation: TrialOptions,
  language: string,
): readonly Obstacle[] {
  const byReason = new Map<string, Obstacle>();
  for (const item of submission.rubric.items) {
    const plan = planOrSettle(submission, item, isolation);
    const settled = 'status' in plan ? plan : plan.unchecked && withheldItem(item, plan.unchecked.why);
    if (settled === undefined) continue;
    const why = textIn(localized(settled, language).why ?? '', language);
    const items = [...(byReason.get(why)?.items ?? []), item.id];
    byReason.set(why, { isWithheld: settled.status === 'withheld', why, items });
  }
  return [...byReason.values()];
}

function alreadyGraded({ roster: matchedRoster, stored }: Survey): readonly string[] {
  if (matchedRoster === undefined) return [];
  const { roster, matched } = matchedRoster;
  return roster.rows
    .filter((row) => matched.submissionsOf.has(row))
    .filter((row) => holdsTeachersGrade(row, { ...matchedRoster, entered: stored?.entered }))
    .map((row) => labelOf(roster, row));
}
