/** Brings the gradebook of an earlier release into today's form. No score changes. */
import { createHash } from 'node:crypto';
import { originalItem } from '../../contract/decisions.ts';
import type {
  Gradebook,
  GradedTrial,
  ItemGrade,
  Rubric,
  SubmissionGrade,
  Text,
} from '../../contract/grading.ts';
import type { Coded } from '../../contract/messages/index.ts';
import { readerOf } from '../../contract/messages/stored.ts';
import { searchName } from '../../contract/statement.ts';
import { rubricHash } from '../rubrics/identity.ts';

const read = readerOf('history', 'refusal', 'gradebook');

export function upgradeGradebook(stored: Omit<Gradebook, 'reconciliation'> & Partial<Gradebook>): Gradebook {
  // 0.1.0 did not count files, so their number stays absent.
  const uncounted = { leftOver: [], submissions: stored.submissions.length, ungraded: [], dropped: [] };
  const book = { ...stored, reconciliation: stored.reconciliation ?? uncounted };
  const submissions = book.submissions.map((submission) => ({
    ...withCodes(withEntered(submission, book)),
    items: submission.items.map((item) => ({
      ...withCodes(withDoubt(item)),
      trials: item.trials.map(withCodes),
    })),
  }));
  return { ...book, submissions };
}

/** Until 1.2.0, an item kept its points if its search was cut short, as by a crash. Such a search now has a `cause`. */
function withDoubt(item: ItemGrade): ItemGrade {
  const isCutShort = ({ name, outcome, whyNotSimulated, cause }: GradedTrial): boolean =>
    name === searchName && outcome === 'undecided' && whyNotSimulated !== undefined && cause === undefined;
  return originalItem(item).points > 0 && item.trials.some(isCutShort)
    ? { ...item, mayBeTooHigh: true }
    : item;
}

/** Before 1.1.0, a gradebook stored neither its language nor the marks that it entered, which it rounded with `toFixed`. */
function withEntered(grade: SubmissionGrade, { language, reconciliation }: Gradebook): SubmissionGrade {
  const { scale, notEntered = [] } = reconciliation.roster ?? {};
  const [outOf, other] = scale?.maxima ?? [];
  const { student, score, max } = grade;
  if (language !== undefined || outOf === undefined || other !== undefined || max === 0) return grade;
  if (student === undefined || notEntered.some((one) => student.includes(one.student))) return grade;
  return { ...grade, entered: { mark: Number(((score * outOf) / max).toFixed(2)), outOf } };
}

/** Gives codes to the common sentences that 0.1.0 stored without them. */
function withCodes<T extends Coded & Pick<GradedTrial, 'why' | 'whyNotSimulated' | 'problem'>>(holder: T): T {
  const { why, whyNotSimulated, problem } = holder;
  return {
    ...holder,
    ...codesOf(holder, [why, whyNotSimulated]),
    ...(problem && { problem: { ...problem, ...codesOf(problem, [problem.explanation]) } }),
  };
}

function codesOf(holder: Coded, texts: readonly (Text | undefined)[]): Coded {
  if (holder.coded !== undefined) return {};
  const coded = texts
    .filter((text) => typeof text === 'string')
    .map(read)
    .filter((one) => typeof one !== 'string');
  return coded.length === 0 ? {} : { coded };
}

/**
 * The grade with today's hash of its rubric, if that is one of these. 0.1.0 hashed a rubric with its wording, which the grade records.
 * This needs the rubrics, so it cannot happen while the gradebook is read.
 */
export function withRubricAmong(rubrics: readonly Rubric[], grade: SubmissionGrade): SubmissionGrade {
  const rubric = rubrics.find((candidate) => {
    const items = candidate.items.map((item, at) => {
      const { title, hints } = grade.items[at] ?? item;
      return { ...item, title, hints };
    });
    const worded = JSON.stringify({ ...candidate, title: grade.rubric.title, items });
    return createHash('sha256').update(worded).digest('hex') === grade.rubric.hash;
  });
  return rubric === undefined ? grade : { ...grade, rubric: { ...grade.rubric, hash: rubricHash(rubric) } };
}
