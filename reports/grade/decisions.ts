/** The teacher's decisions, and scores that still wait for one, in the words that all outputs share. */
import { originalItem, pendingItems, withoutDecisions } from '../../harness/contract/decisions.ts';
import type { FinalScore } from '../../harness/contract/enteredMark.ts';
import {
  isUnscored,
  sumOf,
  textIn,
  type Gradebook,
  type ItemGrade,
  type SubmissionGrade,
} from '../../harness/contract/grading.ts';
import { csvLine, plainText } from '../../harness/text/spreadsheet.ts';
import { decimal } from '../data/format.ts';
import { truncated } from '../data/text.ts';
import { decisionWords } from './decisionWords.ts';
import { gradeWords } from './words.ts';

/** A decision beside Ordeal's own result. Its texts are not sanitised. */
export interface ShownDecision {
  /** Absent for the total. */
  readonly item?: ItemGrade;
  /** What the student may be told that it is about. */
  readonly title: string;
  readonly points: string;
  /** Ordeal's result. Absent for a penalty. */
  readonly original?: string;
  readonly reason: string;
}

/** Those about items, then those about the total. */
export function decisionsOf(grade: SubmissionGrade, language: string): readonly ShownDecision[] {
  const all = [
    ...grade.items.map((item) => itemDecision(item, language)),
    ...totalDecisions(grade, language),
  ];
  return all.filter((one) => one !== undefined);
}

export function itemDecision(item: ItemGrade, language: string): ShownDecision | undefined {
  if (item.decision === undefined) return undefined;
  const words = gradeWords(language);
  return {
    item,
    title: item.visibility === 'visible' ? textIn(item.title, language) : words.hidden,
    points: words.of(item.points, item.max),
    original: sumText([originalItem(item)], language, { isSettled: true }),
    reason: item.decision.reason,
  };
}

/** The total that the teacher set, and then the penalty. */
export function totalDecisions(grade: SubmissionGrade, language: string): readonly ShownDecision[] {
  return [totalDecision(grade, language), penaltyDecision(grade, language)].filter(
    (one) => one !== undefined,
  );
}

function totalDecision(grade: SubmissionGrade, language: string): ShownDecision | undefined {
  if (grade.decision === undefined) return undefined;
  return {
    title: decisionWords(language).total,
    points: gradeWords(language).of(grade.penalty?.before ?? grade.score, grade.max),
    original: sumText(withoutDecisions(grade).items, language, { isSettled: true }),
    reason: grade.decision.reason,
  };
}

/** As in `-10 % (80 → 72 of 100)`. While the score is provisional, so is the effect. */
function penaltyDecision(grade: SubmissionGrade, language: string): ShownDecision | undefined {
  const { penalty, needsPerson, score, max } = grade;
  if (penalty === undefined) return undefined;
  const { number, of } = gradeWords(language);
  const amount = penalty.percent === undefined ? number(penalty.points) : `${number(penalty.percent)} %`;
  const effect = needsPerson ? '' : ` (${number(penalty.before)} → ${of(score, max)})`;
  return { title: decisionWords(language).penalty, points: `-${amount}${effect}`, reason: penalty.reason };
}

export function decisionText({ points, original, reason }: ShownDecision, language: string): string {
  const beside = original === undefined ? '' : ` (Ordeal: ${original})`;
  return `${points}, ${decisionWords(language).decided}${beside}: ${reason}`;
}

/** As in `4 of 4; 6 points withheld for manual review`: withheld points are neither earned nor lost. */
export function sumText(items: readonly ItemGrade[], language: string, { isSettled = false } = {}): string {
  const words = gradeWords(language);
  const judged = items.filter(({ status }) => status !== 'withheld');
  const withheld = items.filter(({ status }) => status === 'withheld');
  const known = words.of(sumOf(judged, 'points'), sumOf(judged, 'max'));
  if (withheld.length === 0) return known;
  const open = (isSettled ? decisionWords(language).notJudged : words.withheld)(sumOf(withheld, 'max'));
  return judged.length === 0 ? open : `${known}; ${open}`;
}

export function scoreText(grade: SubmissionGrade, language: string): string {
  if (grade.isInDoubt) return decisionWords(language).inDoubt;
  return grade.needsPerson ? sumText(grade.items, language) : finalText(grade, language);
}

/** As in `93.5 of 100, entered as 4.68 of 5`. */
function finalText(final: FinalScore, language: string): string {
  const points = gradeWords(language).of(final.score, final.max);
  const entered = enteredText(final, language);
  return entered === undefined ? points : decisionWords(language).enteredAs(points, entered);
}

/** As in `4.50 of 5`. Undefined if nothing was entered, or the score itself. */
export function enteredText({ score, max, entered }: FinalScore, language: string): string | undefined {
  if (entered === undefined || (entered.mark === score && entered.outOf === max)) return undefined;
  const outOf = gradeWords(language).number(entered.outOf);
  return decisionWords(language).of(markDigits(entered.mark, language), outOf);
}

/** With two decimals, as in grades.csv. */
export function markDigits(mark: number, language: string): string {
  return decimal(mark.toFixed(2), language === 'es' ? 'es' : 'en');
}

/** The sum of the hidden items, if there are any. */
export function hiddenText({ items, decision }: SubmissionGrade, language: string): string | undefined {
  const hidden = items.filter(({ visibility }) => visibility !== 'visible');
  return hidden.length === 0 ? undefined : sumText(hidden, language, { isSettled: decision !== undefined });
}

/** The sanitised lines of a table that would settle all that is withheld, with its header. Empty if nothing is. */
export function rowsToAdd({ submissions, decisions }: Gradebook, language: string): readonly string[] {
  const { header, blanks, separator } = decisionWords(language);
  const rows = submissions.flatMap((grade) => {
    const ids = pendingItems(grade).map(({ id }) => id);
    const subjects = isUnscored(grade) && ids.length > 1 && !ids.includes('total') ? ['total'] : ids;
    return subjects.map((id) =>
      [grade.name, id, ...blanks].map((cell) => plainText(truncated(cell, Infinity))),
    );
  });
  return rows.length === 0
    ? []
    : [header, ...rows].map((row) => csvLine(row, decisions?.separator ?? separator));
}
