/** Grades one submission, item by item. */
import { mkdirSync } from 'node:fs';
import { join, relative } from 'node:path';
import { UsageError } from '../contract/exit.ts';
import {
  sumOf,
  type ItemGrade,
  type Omission,
  type Rubric,
  type RubricItem,
  type SubmissionGrade,
} from '../contract/grading.ts';
import { message, phraseOf, withCoded } from '../contract/messages/index.ts';
import type { Problem } from '../contract/results.ts';
import { MissingManifest } from '../targets/submission/manifestFile.ts';
import { causeOfError } from './blame/blame.ts';
import { waitForSpace } from '../runtime/process/diskSpace.ts';
import { KeptBuilds } from './keptBuilds.ts';
import { isMachineError } from './machineFailure.ts';
import { rubricName } from './rubrics/identity.ts';
import type { Withholding } from './rubrics/needs.ts';
import { withoutCrashes } from './rubrics/requirements.ts';
import { brokenItem, unimplementedItem, withEarningsWithheld, withheldItem } from './scoring/itemGrade.ts';
import type { GradableSubmission } from './submissions/assignRubrics.ts';
import { studentMessage } from './submissions/prepare.ts';
import { filesOf } from './submissions/replacedWork.ts';
import { unitCopiesIn } from './submissions/unitCopies.ts';
import { keyWordsOf, versionsOf, type EquippedSubmission } from './toolchain/toolchain.ts';
import { rulesFor, trialsOf } from './trials/plan.ts';
import { planItem, type ItemPlan } from './trials/planItem.ts';
import { runItems, type ItemsContext } from './trials/runItems.ts';
import { secondsSince } from './trials/runTrial.ts';
import { flagsOf, networkOf, type TrialOptions } from './trials/trialOptions.ts';

type Context = Pick<
  ItemsContext,
  | 'runners'
  | 'workers'
  | 'out'
  | 'journal'
  | 'signal'
  | 'onTrial'
  | 'deadline'
  | 'reportLanguage'
  | 'untilLoss'
>;

/** Returns undefined if interrupted; the finished trials are in the journal. */
export async function gradeSubmission(
  submission: EquippedSubmission,
  isolation: TrialOptions,
  context: Context,
): Promise<SubmissionGrade | undefined> {
  const { name, folder, hash, rubric, problem } = submission;
  const startedMs = performance.now();
  const runs = join(context.out, 'submissions', name, 'runs');
  const builds = new KeptBuilds(submission, isolation, context.out);
  await waitForSpace(context.out, context.signal);
  builds.open({ rebuilds: context.journal.rerunFailed });
  const omissions = new Map<string, Omission>();
  const unchecked = new Map<string, Withholding>();

  const planOf: ItemsContext['plan'] = (item, crashes) => {
    const plan = planOrSettle(submission, item, isolation, crashes);
    if ('status' in plan) return plan;
    if (plan.omission !== undefined) omissions.set(item.id, plan.omission);
    if (plan.unchecked !== undefined) unchecked.set(item.id, plan.unchecked);
    mkdirSync(runs, { recursive: true });
    // The journal identifies a program by its content, so that results stay valid if the class folder is moved.
    const { studentOptions, language } = plan;
    const subfolder = relative(folder, plan.program.submission ?? folder);
    const portable = { ...studentOptions, ...isolation, submission: subfolder };
    const equipped = submission.programs.get(item.program);
    return {
      equipped,
      isDescribed: submission.description !== undefined,
      trials: trialsOf(rubric, plan.item, crashes ? item : withoutCrashes(item)),
      program: { ...plan.program, ...isolation },
      studentOptions,
      language,
      identity: [
        hash,
        submission.teacher?.sharedHash ?? '',
        ...(submission.description ? [submission.description.hash] : []),
        ...keyWordsOf(equipped?.tools ?? []),
        ...(equipped?.unreachable ?? []).map(({ path }) => path),
        ...flagsOf(portable),
      ],
      functionHashes: submission.teacher?.functionHashes,
      buildCache: builds.cacheOf(item.program, subfolder),
    };
  };

  const marked = await runItems(rubric, { ...context, name, runs, plan: planOf });
  if (marked === undefined) return undefined;
  const items = rubric.items.map((item, at) => {
    const { why, cause } = unchecked.get(item.id) ?? {};
    return why === undefined ? marked[at]! : withEarningsWithheld(item, marked[at]!, why, cause);
  });
  builds.close(items);
  const graded = items.filter(({ status }) => status !== 'blocked');
  const omitted = [...(submission.omitted ?? []), ...graded.flatMap(({ id }) => omissions.get(id) ?? [])];
  const cause =
    problem === undefined ? commonCause(items) : withCoded({ kind: 'start', explanation: problem });
  const copies = unitCopiesIn(folder, rubric, submission.teacher?.source);
  return {
    name,
    hash,
    rubric: rubricName(rubric, submission.teacher?.hash),
    ...(submission.description && { descriptionHash: submission.description.hash }),
    toolchain: versionsOf(submission),
    score: sumOf(items, 'points'),
    max: sumOf(items, 'max'),
    needsPerson: items.some(({ status }) => status === 'withheld'),
    items: items.map((item) => withUnit(item, rubric)),
    ...(omitted.length > 0 && { omitted }),
    ...(cause && { problem: cause }),
    ...(copies.length > 0 && { copies }),
    seconds: secondsSince(startedMs),
  };
}

function withUnit(grade: ItemGrade, { items, programs }: Rubric): ItemGrade {
  const id = items.find((item) => item.id === grade.id)?.program;
  return id === undefined ? grade : { ...grade, unit: { id, title: programs?.[id]?.title ?? id } };
}

/** The item's plan, or its grade if that is certain without a trial. Runs no code and writes nothing. */
export function planOrSettle(
  submission: GradableSubmission,
  item: RubricItem,
  isolation: TrialOptions,
  crashes = true,
): ItemPlan | ItemGrade {
  const { name, folder, problem } = submission;
  if (submission.withheld !== undefined) return withheldItem(item, submission.withheld, submission.cause);
  if (problem !== undefined) return brokenItem(item, problem);
  const replacement = submission.replacements?.find(({ program }) => program === item.program);
  if (replacement?.source === 'replaced')
    return withheldItem(item, message('rubric.replaces-source', { files: filesOf(replacement) }), {
      kind: 'overlay',
    });
  let plan: ItemPlan;
  try {
    plan = planItem(submission, item, networkOf(isolation), crashes);
  } catch (error) {
    if (isMachineError(error)) {
      const { why, cause } = causeOfError(studentMessage(error, name, folder));
      return withheldItem(item, why, cause);
    }
    if (!(error instanceof UsageError)) throw error;
    const mistake =
      error instanceof MissingManifest ? error.forModel(rulesFor(submission.rubric, item).model) : error;
    return brokenItem(item, studentMessage(mistake, name, folder));
  }
  if (plan.withheld !== undefined) return withheldItem(item, plan.withheld, plan.cause);
  if (plan.unimplemented !== undefined) return unimplementedItem(item, plan.unimplemented);
  return plan;
}

/** The problem shared by all items, if any. A program that does not start fails every item for the same reason. */
function commonCause(items: readonly ItemGrade[]): Problem | undefined {
  if (items.some(({ status }) => status !== 'broken' && status !== 'blocked')) return undefined;
  const [why, otherWhy] = new Set(items.map((item) => item.why));
  const neverRan = items.every(({ trials }) => trials.length === 0);
  if (neverRan && typeof why === 'string' && otherWhy === undefined)
    return withCoded({ kind: 'start', explanation: phraseOf(items[0]!, why) });
  return items.flatMap(({ trials }) => trials.flatMap(({ problem }) => problem ?? []))[0];
}
