/** Plain-text feedback for a student: each item that lost points, what happened and how to fix it. */
import { decidingTrial, textIn, type ItemGrade, type SubmissionGrade } from '../../contract/grading.ts';
import { asSentence, capitalised } from '../../../reports/data/format.ts';
import { decisionsOf, decisionText, hiddenText, itemDecision } from '../../../reports/grade/decisions.ts';
import { decisionWords } from '../../../reports/grade/decisionWords.ts';
import {
  adviceFor,
  byLoss,
  errorsFor,
  rowsFor,
  unchargedLines,
} from '../../../reports/grade/itemEvidence.ts';
import { testRowOf } from '../../../reports/story/testRow.ts';
import { gradeWords } from '../../../reports/grade/words.ts';
import { isSettledByTotal, undecidedItems } from '../../contract/decisions.ts';
import { linesOfPart } from '../../contract/explanation.ts';
import { localized } from '../../contract/messages/index.ts';
import { isFunction } from '../rubrics/functions.ts';

/** The decisions, then the items, from the one that lost most. Hidden items are summed in a single line. */
export function feedbackOf(grade: SubmissionGrade, language: string): string {
  const { items, problem } = grade;
  const words = gradeWords(language);
  const shown = items.filter(({ visibility }) => visibility === 'visible');
  const hidden = hiddenText(grade, language);
  const lines = byLoss(undecidedItems(grade))
    .filter((item) => shown.includes(item) && item.points < item.max)
    .map((item) => `${textIn(item.title, language)}: ${itemFeedback(item, language)}`);
  return [
    ...(grade.isInDoubt ? [decisionWords(language).provisional] : []),
    ...decisionsOf(grade, language).map((one) => `${one.title}: ${decisionText(one, language)}`),
    ...(problem === undefined ? [] : [localized(problem, language).explanation]),
    ...(problem === undefined ? lines : []),
    ...unchargedLines(localized(shown, language), words, language),
    ...(hidden === undefined ? [] : [`${words.hidden}: ${hidden}`]),
  ].join('\n');
}

/** What a reporter says of an item: the teacher's decision, or else Ordeal's feedback. */
export function itemResult(item: ItemGrade, grade: SubmissionGrade, language: string): string {
  if (isSettledByTotal(item, grade)) return decisionWords(language).inTotal;
  const decision = itemDecision(item, language);
  return decision === undefined ? itemFeedback(item, language) : decisionText(decision, language);
}

/** The points, the program's errors, the reason and the suggested fix. The program's calls and the deciding messages follow in further lines. */
export function itemFeedback(item: ItemGrade, language: string): string {
  const words = gradeWords(language);
  const why =
    item.why === undefined ? words.statuses[item.status] : textIn(localized(item, language).why!, language);
  const trial = decidingTrial(item.trials, item.status === 'withheld');
  // The rows of a function or a search are its steps, and suggest no fix.
  const hasOnlySteps = isFunction(trial?.name) || trial?.brokenPromise !== undefined;
  const advice = hasOnlySteps ? undefined : adviceFor(item, language);
  const account = [
    item.status === 'withheld' ? words.withheld(item.max) : words.of(item.points, item.max),
    ...errorsFor(item, language).map((sentence) => sentence.slice(0, -1)),
    asSentence(why.replace(/\.$/, '')),
    ...(advice === undefined
      ? []
      : [`${capitalised(advice.label)}: ${testRowOf(advice)?.test ?? advice.text}`]),
  ].join('. ');
  const lists = rowsFor(item, language).filter(({ kind }) => kind === 'messages' || kind === 'source');
  return [account, ...lists.flatMap(linesOfPart).map((line) => `  ${line}`)].join('\n');
}
