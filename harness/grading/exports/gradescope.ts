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
import { revealsSeed, withoutHiddenSeeds } from './hiddenSeeds.ts';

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
    output: withoutHiddenSeeds(remarkOn(grade, language), grade.rubric),
    output_format: 'text',
    visibility: 'visible',
    // The grader's output may reveal hidden tests.
    stdout_visibility: 'hidden',
    extra_data: { needsPerson },
    tests: [
      ...(needsPerson ? [reviewEntry(language)] : []),
      ...items.flatMap((item) => testsOf(item, grade, language)),
    ],
  };
}

/** Gradescope shows a student no total while an entry waits for the grades to be published. The teacher sees that entry at once. */
function reviewEntry(language: string): object {
  const { statuses, provisional } = gradeWords(language);
  return {
    name: statuses.withheld,
    output: provisional,
    output_format: 'text',
    visibility: visibilities['after-published'],
    tags: ['withheld'],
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

/**
 * Students can submit again until the grades are published. Until then an item names no hidden seed, and a command that
 * has one waits in an entry of its own.
 */
function testsOf(item: ItemGrade, grade: SubmissionGrade, language: string): readonly object[] {
  const { id, title, points, max, status, visibility, trials } = item;
  const isEarly = visibility === 'visible' || visibility === 'after-due-date';
  const hasFeedback = points !== max || item.decision !== undefined;
  const trial = hasFeedback ? decidingTrial(trials, status === 'withheld') : undefined;
  const command = commandIn(trial?.repeat ?? '', language);
  const isDeferred = isEarly && trial !== undefined && command !== '' && revealsSeed(trial, grade.rubric);
  const shown = (text: string): string => (isEarly ? withoutHiddenSeeds(text, grade.rubric) : text);
  const test = {
    number: id,
    name: textIn(title, language),
    // Without a score, Gradescope shows an item as neither passed nor failed.
    ...(status !== 'withheld' && {
      score: points,
      max_score: max,
      status: points === max ? 'passed' : 'failed',
    }),
    output: [
      hasFeedback && shown(itemResult(item, grade, language)),
      !isDeferred && command,
      shown(evidenceLine(item, gradeWords(language))),
    ]
      .filter(Boolean)
      .join('\n'),
    output_format: 'text',
    visibility: visibilities[visibility],
    tags: [isSettledByTotal(item, grade) ? 'decided' : status],
  };
  const deferred = {
    number: id,
    name: `${test.name}: ${gradeWords(language).repeat}`,
    output: command,
    output_format: 'text',
    visibility: visibilities['after-published'],
  };
  return isDeferred ? [test, deferred] : [test];
}
