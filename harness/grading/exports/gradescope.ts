/** The results.json of a Gradescope autograder, following Gradescope's output specification. */
import {
  decidingTrial,
  textIn,
  type ItemGrade,
  type SubmissionGrade,
  type Visibility,
} from '../../contract/grading.ts';
import { decisionText, sumText, totalDecisions } from '../../../reports/grade/decisions.ts';
import { decisionWords } from '../../../reports/grade/decisionWords.ts';
import { evidenceLine } from '../../../reports/grade/itemEvidence.ts';
import { gradeWords } from '../../../reports/grade/words.ts';
import { isSettledByTotal, pendingItems } from '../../contract/decisions.ts';
import { commandIn } from '../../text/commandIn.ts';
import { feedbackOf, itemResult } from './feedback.ts';

const visibilities: Readonly<Record<Visibility, string>> = {
  visible: 'visible',
  hidden: 'hidden',
  'after-due-date': 'after_due_date',
  'after-published': 'after_published',
};

export function gradescopeResults(grade: SubmissionGrade, language: string): object {
  const { score, seconds, items, needsPerson } = grade;
  return {
    // Gradescope requires a total unless every test has a score, so a provisional one cannot be left out.
    score,
    execution_time: Math.round(seconds),
    output: remarkOn(grade, language),
    output_format: 'text',
    visibility: 'visible',
    // The grader's output may reveal hidden tests.
    stdout_visibility: 'hidden',
    extra_data: { needsPerson },
    tests: items.map((item) => testOf(item, grade, language)),
  };
}

/** Students read this at once. Gradescope hides the total while it hides an item, so no sum may appear here either. */
function remarkOn(grade: SubmissionGrade, language: string): string {
  if (grade.problem !== undefined) return feedbackOf(grade, language);
  if (grade.isInDoubt) return decisionWords(language).provisional;
  if (grade.needsPerson)
    return `${sumText(pendingItems(grade), language)}. ${gradeWords(language).provisional}`;
  const mayShowSums = grade.items.every(({ visibility }) => visibility === 'visible');
  return totalDecisions(grade, language)
    .map((one) =>
      mayShowSums ? decisionText(one, language) : `${decisionWords(language).heading}: ${one.reason}`,
    )
    .join('\n');
}

function testOf(item: ItemGrade, grade: SubmissionGrade, language: string): object {
  const { id, title, points, max, status, visibility, trials } = item;
  const repeat = decidingTrial(trials, status === 'withheld')?.repeat;
  return {
    number: id,
    name: textIn(title, language),
    // Without a score, Gradescope shows an item as neither passed nor failed.
    ...(status !== 'withheld' && {
      score: points,
      max_score: max,
      status: points === max ? 'passed' : 'failed',
    }),
    output: [
      ...(points === max && item.decision === undefined
        ? []
        : [itemResult(item, grade, language), repeat && commandIn(repeat, language)]),
      evidenceLine(item, gradeWords(language)),
    ]
      .filter(Boolean)
      .join('\n'),
    output_format: 'text',
    visibility: visibilities[visibility],
    tags: [isSettledByTotal(item, grade) ? 'decided' : status],
  };
}
