/** The results.json of a Gradescope autograder, following Gradescope's output specification. */
import {
  decidingTrial,
  textIn,
  type ItemGrade,
  type SubmissionGrade,
  type Visibility,
} from '../../contract/grading.ts';
import { evidenceLine } from '../../../reports/grade/itemEvidence.ts';
import { gradeWords } from '../../../reports/grade/words.ts';
import { commandIn } from '../../text/commandIn.ts';
import { feedbackOf, itemFeedback } from './feedback.ts';

const visibilities: Readonly<Record<Visibility, string>> = {
  visible: 'visible',
  hidden: 'hidden',
  'after-due-date': 'after_due_date',
  'after-published': 'after_published',
};

export function gradescopeResults(grade: SubmissionGrade, language: string): object {
  const { score, seconds, problem, items, needsPerson } = grade;
  return {
    score,
    execution_time: Math.round(seconds),
    output:
      problem !== undefined
        ? feedbackOf(grade, language)
        : needsPerson
          ? gradeWords(language).provisional
          : '',
    output_format: 'text',
    visibility: 'visible',
    // The grader's output may reveal hidden tests.
    stdout_visibility: 'hidden',
    extra_data: { needsPerson },
    tests: items.map((item) => testOf(item, language)),
  };
}

function testOf(item: ItemGrade, language: string): object {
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
      ...(points === max ? [] : [itemFeedback(item, language), repeat && commandIn(repeat, language)]),
      evidenceLine(item, gradeWords(language)),
    ]
      .filter(Boolean)
      .join('\n'),
    output_format: 'text',
    visibility: visibilities[visibility],
    tags: [status],
  };
}
