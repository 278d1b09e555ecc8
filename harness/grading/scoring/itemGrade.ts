/**
 * Converts trials to points. A violation is final, a vacuous trial earns nothing, and an inconclusive trial withholds
 * the points until it is resolved. A test whose situation did not arise is set aside, unless that leaves the item without
 * evidence. The same trials always give the same points.
 */
import type { Cause } from '../../contract/cause.ts';
import {
  decidingTrial,
  textIn,
  type Doubt,
  type GradedTrial,
  type ItemGrade,
  type ItemStatus,
  type Policy,
  type Rubric,
  type RubricItem,
  type Text,
  type TrialOutcome,
} from '../../contract/grading.ts';
import {
  inEveryLanguage,
  message,
  phraseOf,
  withCoded,
  type Message,
  type Phrase,
} from '../../contract/messages/index.ts';
import { isReleaseOf } from '../toolchain/tools.ts';

const statusFor: Readonly<Partial<Record<TrialOutcome, ItemStatus>>> = {
  broken: 'broken',
  violated: 'failed',
  vacuous: 'vacuous',
};

/** The grade for `trials` out of `planned`. Call after all have finished, or once `isDecided` returns true. */
export function gradeOfItem(item: RubricItem, trials: readonly GradedTrial[], planned: number): ItemGrade {
  const { points: max, policy = 'all' } = item;
  const held = count(trials, 'held');
  const setAside = setAsideIn(trials, planned);
  const inconclusive = count(trials, 'undecided') + count(trials, 'disturbed') - setAside;
  const share = shareFor(policy, held, planned - setAside);
  const bestShare = shareFor(policy, held + inconclusive, planned - setAside);
  const isWithheld =
    share !== bestShare || (share === 0 && mightReach(policy, held + inconclusive, setAside));
  const points = isWithheld ? 0 : roundedDown(max * share);
  const reason = share === 1 ? undefined : decidingTrial(trials, isWithheld);
  return withCoded({
    ...commonFields(item),
    status: statusOf(share, isWithheld, reason),
    points,
    ...(reason?.why !== undefined && { why: reason.why, coded: reason.coded }),
    ...(isWithheld && reason?.cause !== undefined && { cause: reason.cause }),
    trials,
  });
}

/** Finds a prerequisite that earned no points. A withheld prerequisite does not block, since it may still pass. */
export function failedPrerequisite(
  { requires = [] }: RubricItem,
  grades: readonly ItemGrade[],
): ItemGrade | undefined {
  return grades.find(
    ({ id, points, status }) =>
      requires.includes(id) && points === 0 && status !== 'passed' && status !== 'withheld',
  );
}

/** An item that is skipped because a prerequisite failed. */
export function blockedItem(item: RubricItem, { id, title }: ItemGrade): ItemGrade {
  return {
    ...commonFields(item),
    status: 'blocked',
    blockedBy: id,
    points: 0,
    why: {
      en: `requires “${textIn(title, 'en')}”, which earned no points`,
      es: `requiere «${textIn(title, 'es')}», que no obtuvo puntos`,
    },
    trials: [],
  };
}

/** An item of a submission that cannot be run. */
export function brokenItem(item: RubricItem, why: Phrase): ItemGrade {
  return withCoded({ ...commonFields(item), status: 'broken', points: 0, why, trials: [] });
}

/** An item about an operation that the program does not offer. */
export function unimplementedItem(item: RubricItem, why: Text): ItemGrade {
  return { ...commonFields(item), status: 'failed', points: 0, why, trials: [] };
}

/** An item that cannot be run, for a reason that the teacher must look into. */
export function withheldItem(item: RubricItem, why: Text | Message, cause?: Cause): ItemGrade {
  return withCoded({
    ...commonFields(item),
    status: 'withheld',
    points: 0,
    why,
    ...(cause && { cause }),
    trials: [],
  });
}

/** For an item that a missing trial might still cost. What it has lost stays lost. */
export function withEarningsWithheld(
  item: RubricItem,
  grade: ItemGrade,
  why: Text,
  cause?: Cause,
): ItemGrade {
  if (grade.points === 0 && grade.status !== 'passed') return grade;
  // Its hints are about mistakes that nothing has shown.
  return { ...grade, ...withheldItem(item, why, cause), trials: grade.trials, hints: [] };
}

/** An item that has failed, but keeps some points. `explanation` is added to its reason. */
export function withPointsLeft(
  lost: ItemGrade,
  left: number,
  explanation: Message = message('promise.paid-in-part'),
): ItemGrade {
  const points = inHundredths(left);
  return { ...(points === 0 ? lost : withExplanation(lost, explanation)), points };
}

/** Adds a sentence to the reason for an item's loss. */
export function withExplanation(lost: ItemGrade, explanation: Message): ItemGrade {
  const { why = '' } = lost;
  const reason = typeof why === 'string' ? inEveryLanguage(phraseOf(lost, why)) : why;
  const translations = Object.entries(inEveryLanguage(explanation)).map(
    ([language, note]) => [language, `${textIn(reason, language).replace(/\.$/, '')}. ${note}`] as const,
  );
  return { ...lost, why: Object.fromEntries(translations) };
}

/** The points of a withheld item are not lost, since it may still pass. */
export function pointsLostIn(grades: readonly ItemGrade[]): number {
  const decided = grades.filter(({ status }) => status !== 'withheld');
  return inHundredths(decided.reduce((sum, { max, points }) => sum + max - points, 0));
}

/** Removes the error of floating-point arithmetic from a sum or a difference of points. */
export function inHundredths(points: number): number {
  return Math.round(points * 100) / 100;
}

/** Whether the remaining trials can no longer change the score. */
export function isDecided(
  { policy = 'all' }: RubricItem,
  trials: readonly GradedTrial[],
  planned: number,
): boolean {
  const failed = trials.filter(({ outcome }) => statusFor[outcome] !== undefined).length;
  if (trials.some(({ outcome }) => outcome === 'broken')) return true;
  if (policy === 'all') return failed > 0;
  if (policy === 'proportional') return false;
  return count(trials, 'held') >= policy.atLeast || planned - failed < policy.atLeast;
}

function commonFields({ id, title, points: max, visibility = 'visible', hints }: RubricItem) {
  return { id, title, max, visibility, ...(hints && { hints }) };
}

/** The fraction of the item that is earned. It is not in points, because an item worth none can still be a prerequisite. */
function shareFor(policy: Policy, held: number, counted: number): number {
  if (policy === 'proportional') return held / counted;
  const needed = policy === 'all' ? counted : Math.min(policy.atLeast, counted);
  return held >= Math.max(1, needed) ? 1 : 0;
}

/** Whether the tests that were set aside are all that keeps some passes from being enough. They count neither way. */
function mightReach(policy: Policy, passes: number, setAside: number): boolean {
  return typeof policy === 'object' && passes > 0 && passes + setAside >= policy.atLeast;
}

/** How many trials count neither way. None if that would be all, so that no program earns points by avoiding every situation. */
function setAsideIn(trials: readonly GradedTrial[], planned: number): number {
  const { length } = trials.filter(({ isSetAside }) => isSetAside === true);
  return length < planned ? length : 0;
}

/** Rounds down to hundredths, which any gradebook can store. */
function roundedDown(points: number): number {
  return Math.floor(points * 100 + 1e-6) / 100;
}

function statusOf(share: number, isWithheld: boolean, reason: GradedTrial | undefined): ItemStatus {
  if (isWithheld) return 'withheld';
  if (share === 1) return 'passed';
  return (share === 0 && reason !== undefined && statusFor[reason.outcome]) || 'failed';
}

function count(trials: readonly GradedTrial[], wanted: TrialOutcome): number {
  return trials.filter(({ outcome }) => outcome === wanted).length;
}

/** The first sign in these trials that the machine made the program fail. */
export function doubtIn(trials: readonly GradedTrial[], rubric: Rubric): Doubt | undefined {
  return trials.flatMap(({ doubts = [] }) => doubts).find((doubt) => !isDismissed(doubt, rubric));
}

/** Whether the doubt is about a tool whose version the rubric states. A program that fails on that version is at fault. */
export function isDismissed({ tool }: Doubt, { toolchain = {} }: Rubric): boolean {
  if (tool === undefined) return false;
  const stated = toolchain[tool.name];
  return stated !== undefined && isReleaseOf(tool.version, stated);
}
