/** The cell of a decision that holds its points: `17.5`, `4,5/5`, `4 of 5`, `-10`, `-1/5` or `-10%`. */
import { roundedTo } from '../../contract/enteredMark.ts';
import type { Amount } from '../../contract/storedDecisions.ts';

const number = String.raw`(?:\d*[.,])?\d+`;
/** An apostrophe keeps a spreadsheet from evaluating a cell, and autocorrection may lengthen the minus. */
const amountForm = new RegExp(
  String.raw`^'?([-−–]\s*)?(${number})\s*(?:(%)|(?:/|of|out of|de|sobre)\s*(${number}))?$`,
  'i',
);

/** What spreadsheets make of `4/5`: `04-may`, `5-Apr`, `04/05/2027`, `2027-04-05` or `04/05`. */
const dateForm =
  /^\d{1,2}[-/ ](?!de\b|of\b|out|sobre)\p{L}{3}|^\p{L}{3,4}\.?[-/ ]\d|^\d+([-/.])\d+\1\d+|^\d+\/0\d/u;

export function isDate(cell: string): boolean {
  return dateForm.test(cell);
}

export function amountIn(cell: string): Amount | undefined {
  const [, minus, points, percent, outOf] = amountForm.exec(cell) ?? [];
  if (points === undefined || isDate(cell)) return undefined;
  // `10%` may be a mark, or a penalty whose sign was forgotten.
  if (percent !== undefined && minus === undefined) return undefined;
  if (outOf !== undefined && valueOf(outOf) === 0) return undefined;
  return {
    points: valueOf(points),
    ...(outOf !== undefined && { outOf: valueOf(outOf) }),
    ...(minus !== undefined && { isPenalty: true }),
    ...(percent !== undefined && { isPercent: true }),
  };
}

function valueOf(digits: string): number {
  return roundedTo(2, Number(digits.replace(',', '.')));
}

/** The cell for an amount. A mark with a scale gets a decimal, since a spreadsheet would take `4/5` for a date. */
export function amountText({ points, outOf, isPenalty, isPercent }: Amount, decimalSign: string): string {
  const digits = outOf !== undefined && Number.isInteger(points) ? points.toFixed(1) : String(points);
  const scale = isPercent === true ? '%' : outOf === undefined ? '' : `/${outOf}`;
  return `${isPenalty === true ? '-' : ''}${digits}${scale}`.replaceAll('.', decimalSign);
}

export function isSameAmount(one: Amount, other: Amount): boolean {
  return amountText(one, '.') === amountText(other, '.');
}

/**
 * The amounts that a plain number in a total's row may stand for, or none if it can only mean the rubric's points. `listMaxima` are
 * the scales of the submission's rows in the class list.
 */
export function readingsOf(amount: Amount, max: number, listMaxima: readonly number[]): readonly Amount[] {
  const { points, outOf, isPenalty = false, isPercent = false } = amount;
  if (outOf !== undefined || isPercent || points === 0) return [];
  // Nobody takes away a whole mark with a penalty, so `-10` is not meant for a list out of 10.
  const fitting = listMaxima.filter((scale) => scale < max && (isPenalty ? points < scale : points <= scale));
  const others: Amount[] = fitting.map((scale) => ({ ...amount, outOf: scale }));
  // A spreadsheet may save `-10%` as `-0.1`.
  if (isPenalty && points < 1)
    others.push({ points: roundedTo(2, 100 * points), isPenalty, isPercent: true });
  return others.length === 0 ? [] : [...others, { ...amount, outOf: max }];
}

/** In the rubric's points, of which the item or the submission has `max`. */
export function pointsOf({ points, outOf }: Amount, max: number): number {
  return outOf === undefined ? points : (points * max) / outOf;
}
