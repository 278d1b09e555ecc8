/** Formats a calibration as JSON or as Markdown tables: one row per item, one for the whole rubric, and the styles. */
import { wilson } from '../../base/wilson.ts';
import {
  fieldsOf,
  type Calibration,
  type ItemStats,
  type StyleGrade,
  type StyleResults,
  type UnitProgramGrade,
} from '../../grading/index.ts';
import { textIn, type Text } from '../../contract/grading.ts';
import type { Language } from '../../contract/language.ts';
import { calibrationWords, type CalibrationWords } from './calibrationWords.ts';

type Row = readonly string[];

export function calibrationJson({ items, missed, misattributions, styles, unit }: Calibration): string {
  const { falseFailures, runs } = styleRate(styles);
  const inEnglish = (part: { readonly why: Text }): object => ({ ...part, why: textIn(part.why, 'en') });
  return `${JSON.stringify({
    items: items.map((item) => ({ ...item, interval: wilson(item.falseFailures, item.runs) })),
    missed: missed.map(({ name, revealedBy }) => ({ name, revealedBy })),
    misattributions,
    unit,
    styles: {
      runs,
      falseFailures,
      interval: wilson(falseFailures, runs),
      graded: styles.graded,
      leftOut: styles.leftOut.map(inEnglish),
      untested: styles.untested.map(inEnglish),
    },
  })}\n`;
}

export function calibrationTables(
  { rubric, model, items, bugs, missed, misattributions, styles, unit }: Calibration,
  language: Language,
  columns = Infinity,
): string {
  const words = calibrationWords[language];
  const isRandom = ({ id }: ItemStats): boolean =>
    rubric.items.some((item) => item.id === id && item.random !== undefined);
  const random = items.filter(isRandom);
  const foundBy = (subset: readonly ItemStats[], tried: number): string =>
    words.of(new Set(subset.flatMap(({ catches }) => catches)).size, tried);
  const directly = foundBy(
    items.filter((item) => !isRandom(item)),
    bugs.length,
  );
  const randomly = foundBy(random, Math.max(0, ...random.map(({ tried }) => tried)));
  const failures = sum(items.map(({ falseFailures }) => falseFailures));
  const runs = sum(items.map((item) => item.runs - item.withheld));
  const itemRows = items.map(({ id, falseFailures, withheld, flaws, tried, catches, ...item }) => [
    id,
    shareOf(falseFailures, item.runs - withheld, words),
    words.of(catches.length, tried),
    [...flaws.map((flaw) => `**${words.flaws[flaw]}**`), ...catches].join(', '),
  ]);
  const rubricRow = [`\`${model}\``, directly, randomly, shareOf(failures, runs, words)];
  const withoutBugs = (row: Row): Row => row.slice(0, 2);
  const tables =
    unit === undefined
      ? [table(words.itemHeader, itemRows, columns), table(words.rubricHeader, [rubricRow], columns)]
      : [
          table(withoutBugs(words.itemHeader), itemRows.map(withoutBugs), columns),
          table(words.unitHeader, unit.map(unitRow), columns),
        ];
  return [
    tables.map((lines) => lines.join('\n')).join('\n\n'),
    ...missed.map((bug, at) => `${at === 0 ? '\n' : ''}${words.missed(bug, model)}`),
    ...misattributionLines(misattributions, words),
    ...rankingLines(unit ?? [], words),
    ...changeLines(unit ?? [], words),
    ...styleLines(styles, language, columns),
    '',
  ].join('\n');
}

function unitRow({ name, score, lost, withheld, unexpected }: UnitProgramGrade): Row {
  return [name, String(score), lost.join(', '), withheld.join(', '), unexpected.join(', ')];
}

function rankingLines(unit: readonly UnitProgramGrade[], words: CalibrationWords): readonly string[] {
  const lines = unit.flatMap(({ name, misranked }) =>
    misranked === undefined ? [] : [words.ranking(name, words.misranked[misranked])],
  );
  return lines.length === 0 ? [] : ['', ...lines];
}

function changeLines(unit: readonly UnitProgramGrade[], words: CalibrationWords): readonly string[] {
  const lines = unit.flatMap(({ name, changed }) =>
    changed === undefined
      ? []
      : [
          words.changed(name, fieldsOf(changed.from).join(', ')),
          ...fieldsOf(changed.to).map((field) => `  ${field}`),
        ],
  );
  return lines.length === 0 ? [] : ['', words.changes, ...lines];
}

function misattributionLines(
  misattributions: Calibration['misattributions'],
  words: CalibrationWords,
): readonly string[] {
  const lines = misattributions.map(({ mistake, item, kind }) =>
    kind === 'kept' ? words.kept(mistake, item) : words.unrelated(mistake, item),
  );
  return lines.length === 0 ? [] : ['', ...lines];
}

/** A style with withheld items and no lost points counts neither way. */
function styleRate({ graded }: StyleResults): { readonly falseFailures: number; readonly runs: number } {
  const falseFailures = graded.filter(({ lost }) => lost.length > 0).length;
  return { falseFailures, runs: falseFailures + graded.filter(keepsEveryPoint).length };
}

function keepsEveryPoint({ lost, withheld }: StyleGrade): boolean {
  return lost.length === 0 && withheld.length === 0;
}

function styleLines(styles: StyleResults, language: Language, columns: number): readonly string[] {
  const words = calibrationWords[language];
  const { graded, leftOut, untested } = styles;
  const { falseFailures, runs } = styleRate(styles);
  const rows = graded.filter((style) => !keepsEveryPoint(style)).map((style) => styleRow(style, words));
  const paragraphs = [
    runs === 0 ? [] : [`${words.losingStyles}: ${shareOf(falseFailures, runs, words)}`],
    rows.length === 0 ? [] : table(words.styleHeader, rows, columns),
    leftOut.map(({ name, why }) => words.leftOut(name, textIn(why, language))),
    untested.map(({ item, test, why }) => {
      const reason = textIn(why, language);
      return test === undefined ? words.untestedItem(item, reason) : words.untestedTest(test, item, reason);
    }),
  ];
  return paragraphs.flatMap((lines) => (lines.length === 0 ? [] : ['', ...lines]));
}

function styleRow(style: StyleGrade, words: CalibrationWords): Row {
  const { name, lost, withheld, report } = style;
  const items = lost.map(({ id, status }) => `${id} (${words.status(status)})`).join(', ');
  return [name, words.style(style), items, withheld.join(', '), report];
}

/** If the table is wider than the terminal, each row becomes a list. */
function table(header: Row, rows: readonly Row[], columns: number): readonly string[] {
  const lineOf = (row: Row): string => `| ${row.join(' | ')} |`;
  const lines = [lineOf(header), `|${'---|'.repeat(header.length)}`, ...rows.map(lineOf)];
  if (lines.every(({ length }) => length <= columns)) return lines;
  return rows.flatMap((row) =>
    row.flatMap((cell, at) => (cell === '' ? [] : [`${at === 0 ? '' : '  '}${header[at]}: ${cell}`])),
  );
}

/** A rate with its 95 % Wilson interval. */
function shareOf(count: number, runs: number, words: CalibrationWords): string {
  const { low, high } = wilson(count, runs);
  const percent = (share: number): string => (100 * share).toFixed(share > 0 && share < 0.1 ? 1 : 0);
  return `${words.of(count, runs)} (${words.range(percent(low), percent(high))})`;
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0);
