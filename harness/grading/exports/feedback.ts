/** Plain-text feedback for a student: each item that lost points, what happened and how to fix it. */
import {
  decidingTrial,
  sumOf,
  textIn,
  type ItemGrade,
  type SubmissionGrade,
} from '../../contract/grading.ts';
import { asSentence, capitalised } from '../../../reports/data/format.ts';
import { adviceFor, unchargedLines } from '../../../reports/grade/itemEvidence.ts';
import { gradeWords } from '../../../reports/grade/words.ts';
import { localized } from '../../contract/messages/index.ts';
import { isFunction } from '../rubrics/functions.ts';

/** One line per item. Hidden items are summed in a single line. */
export function feedbackOf({ items, problem }: SubmissionGrade, language: string): string {
  const words = gradeWords(language);
  const shown = items.filter(({ visibility }) => visibility === 'visible');
  const hidden = items.filter(({ visibility }) => visibility !== 'visible');
  const lines = shown
    .filter(({ points, max }) => points < max)
    .map((item) => `${textIn(item.title, language)}: ${itemFeedback(item, language)}`);
  return [
    ...(problem === undefined ? [] : [localized(problem, language).explanation]),
    ...(problem === undefined ? lines : []),
    ...unchargedLines(localized(shown, language), words, language),
    ...(hidden.length === 0
      ? []
      : [`${words.hidden}: ${words.of(sumOf(hidden, 'points'), sumOf(hidden, 'max'))}`]),
  ].join('\n');
}

/** The points, the reason and the suggested fix. */
export function itemFeedback(item: ItemGrade, language: string): string {
  const words = gradeWords(language);
  const why =
    item.why === undefined ? words.statuses[item.status] : textIn(localized(item, language).why!, language);
  const trial = decidingTrial(item.trials, item.status === 'withheld');
  // The rows of a function or a search are its steps, and suggest no fix.
  const hasOnlySteps = isFunction(trial?.name) || trial?.brokenPromise !== undefined;
  const advice = hasOnlySteps ? undefined : adviceFor(item, language).at(-1);
  return [
    item.status === 'withheld' ? words.withheld(item.max) : words.of(item.points, item.max),
    asSentence(why.replace(/\.$/, '')),
    ...(advice === undefined ? [] : [`${capitalised(advice.label)}: ${advice.text}`]),
  ].join('. ');
}
