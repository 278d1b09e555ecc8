/** Finds the maximum of one grade column in a list that may have several, each with its own. */
import { numberIn, type Row } from './cells.ts';
import { wordsOf } from './rowIndex.ts';

/** The words of a maximum's heading, in English and Spanish, as `wordsOf` writes them. */
const maximumWord = /^(max|maximum|maxim[ao]|possible|available)$/;
const unitWord = /^(grade|score|mark|marks|points|pts|nota|calificacion|puntuacion|puntos)$/;
/** Headings of columns that may hold numbers or nothing, but no grades. */
const otherName =
  /\bs?id\b|_id\b|number|matr[ií]|n[uú]mero|feedback|retroali|comment|comentario|observaci|^(group|grupo|team|equipo|section|notes)([ _]name)?$/i;
/** `Team lab` holds grades, but `Lab team` does not. */
const doubtfulName = /group|grupo|team|equipo|section|notes/i;
/** `Lab 2 /50`, `Lab 2 (out of 50)`, `Lab 2 (max 50)`, `Lab 2 [Total Pts: 50]` or `Lab 2 (50 points)`. */
const statedInHeading =
  /(?:[\s(]\/|\b(?:out of|sobre|max\.?|m[aá]ximo|total pts|maxpoints):?\s*)(\d+(?:[.,]\d+)?)(?<!^max\.?\s*\d+)|[([](\d+(?:[.,]\d+)?)\s*(?:pts?|points|puntos)\b/i;
/** `Lab 2 (0-10)`, `Nota de 0 a 10` or `Nota/10`. In `Labs 0-3` and `Lab 1/2`, the numbers may be anything. */
const statedAsRange =
  /(?:[([]|^(?:grade|score|mark|nota|calificaci[oó]n))\s*(?:\/|(?:de )?0\s*(?:[-–—]|\.\.|a|to))\s*(\d+(?:[.,]\d+)?)\s*%?\s*(?:[)\]]|$)/i;
/** With a number, as in `Lab 2 (20 %)`, it is more likely the weight in the course. */
const statedAsPercentage = /[([]\s*%\s*[)\]]|^\D*%$/;
/** No scale in use ends below 4, so a smaller number is an assignment's. So is one that follows the assignment's one-word name. */
const assignmentNumber =
  /^[^\d([/]*0?[0-3](?!\d)|^(?!grade|score|mark|not[ae]|calific|pun[tk]|point)\p{L}+[\s#_-]*\d{1,2}(?!\d)/iu;
const scaleHint =
  /%|\d\s*(?:pts?|points|puntos|marks)\b|\b(?:out of|sobre|scale|escala|percent(?:age)?|porcentaje)\b/i;

export function maximumInHeading(name: string): number | undefined {
  if (statedAsPercentage.test(name)) return 100;
  const [, before, after] = statedAsRange.exec(name) ?? statedInHeading.exec(name) ?? [];
  return numberIn(before ?? after ?? '') || undefined;
}

/** Whether the heading has more than a name and an assignment's number, so that it may state a scale in some other way. */
export function mayStateScale(name: string): boolean {
  return scaleHint.test(name) || /\d/.test(name.replace(assignmentNumber, ''));
}

/** Whether the heading is that of some column's maximum: `Max`, `Points possible`, `Lab 2 - Max Points`. */
export function isMaximumName(name: string): boolean {
  const hasWord = wordsOf(name).some((word) => maximumWord.test(word)) || /^out of$/i.test(name);
  return hasWord && maximumInHeading(name) === undefined;
}

/** The index of the column with the maximum of column `grade`, or -1. `grade` is -1 for a column that will be appended. */
export function maximumColumn(names: Row, rows: readonly Row[], grade: number): number {
  const maxima = [...names.keys()].filter((at) => at !== grade && isMaximumName(names[at]!));
  const subjects = names.map(subjectOf);
  const own = maxima.filter((at) => subjects[at] !== '' && subjects[at] === subjects[grade]);
  if (own.length === 1) return own[0]!;

  // `Max 2` and `Max.1` are how programs tell equal headings apart.
  const bare = maxima.filter((at) => /^(\d*|out of)$/.test(subjects[at]!));
  const graded = possibleGradeColumns(names, rows, grade);
  const certain = graded.filter((at) => at === grade || !doubtfulName.test(names[at]!));
  const found = maximumBeside(grade, graded, bare);
  return found === maximumBeside(grade, certain, bare) ? found : -1;
}

/** The indexes of `grade` and of the other columns that may hold grades. */
export function possibleGradeColumns(names: Row, rows: readonly Row[], grade: number): readonly number[] {
  const mayHoldGrades = (at: number): boolean =>
    !isMaximumName(names[at]!) &&
    !otherName.test(names[at]!) &&
    mostlyNumbers(rows.map((row) => row[at] ?? ''));
  return [...names.keys()].filter((at) => at === grade || mayHoldGrades(at));
}

/** Which of the `bare` maxima belongs to `grade`, if the columns `graded` hold grades. */
function maximumBeside(grade: number, graded: readonly number[], bare: readonly number[]): number {
  if (bare.length === 0) return -1;
  // Each maximum follows its grades, unless the first stands before all of them and the last before some.
  const leads = graded.every((at) => at > bare[0]!) && graded.some((at) => at > bare.at(-1)!);
  const ownerOf = (maximum: number): number =>
    (leads ? graded.find((at) => at > maximum) : graded.findLast((at) => at < maximum)) ?? -1;
  return bare.find((at) => ownerOf(at) === grade) ?? -1;
}

/** What a heading is about: `lab 2` for both `Lab 2` and `Lab 2 - Max Points`. */
function subjectOf(name: string): string {
  return wordsOf(name)
    .filter((word) => !maximumWord.test(word) && !unitWord.test(word))
    .join(' ');
}

/** Grades may be missing, and a few may be words such as "excused". */
function mostlyNumbers(cells: readonly string[]): boolean {
  const words = cells.filter(
    (cell) => /\p{L}{2}/u.test(cell) && !/^\s*(ex|np|n\/?a|excused|absent)\s*$/i.test(cell),
  );
  return 2 * words.length < cells.length;
}
