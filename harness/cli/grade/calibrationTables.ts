/** Formats a calibration as JSON or as Markdown tables: one row per item, one for the whole rubric, and the styles. */
import { wilson } from '../../bench/statistics/wilson.ts';
import type { Calibration } from '../../grading/calibration/calibrate.ts';
import type { StyleGrade, StyleResults } from '../../grading/calibration/gradeStyles.ts';
import type { Flaw, ItemStats } from '../../grading/calibration/itemStats.ts';

type Row = readonly string[];

const flawLabels: Readonly<Record<Flaw, string>> = {
  'blames a right program': 'fails a correct program',
  'catches nothing': 'catches no bugs',
};

export function calibrationJson({ items, missed, misattributions, styles }: Calibration): string {
  const { falseFailures, runs } = styleRate(styles);
  return `${JSON.stringify({
    items: items.map((item) => ({ ...item, interval: wilson(item.falseFailures, item.runs) })),
    missed: missed.map(({ name, revealedBy }) => ({ name, revealedBy })),
    misattributions,
    styles: { runs, falseFailures, interval: wilson(falseFailures, runs), ...styles },
  })}\n`;
}

export function calibrationTables(
  { rubric, model, items, bugs, missed, misattributions, styles }: Calibration,
  columns = Infinity,
): string {
  const isRandom = ({ id }: ItemStats): boolean =>
    rubric.items.some((item) => item.id === id && item.random !== undefined);
  const random = items.filter(isRandom);
  const foundBy = (subset: readonly ItemStats[], tried: number): string =>
    `${new Set(subset.flatMap(({ catches }) => catches)).size} of ${tried}`;
  const directly = foundBy(
    items.filter((item) => !isRandom(item)),
    bugs.length,
  );
  const randomly = foundBy(random, Math.max(0, ...random.map(({ tried }) => tried)));
  const failures = sum(items.map(({ falseFailures }) => falseFailures));
  const runs = sum(items.map((item) => item.runs - item.withheld));
  const itemRows = items.map(({ id, falseFailures, withheld, flaws, tried, catches, ...item }) => [
    id,
    shareOf(falseFailures, item.runs - withheld),
    `${catches.length} of ${tried}`,
    [...flaws.map((flaw) => `**${flawLabels[flaw]}**`), ...catches].join(', '),
  ]);
  const rubricRow = [`\`${model}\``, directly, randomly, shareOf(failures, runs)];
  return [
    ...table(['item', 'false failures', 'bugs caught', 'details'], itemRows, columns),
    '',
    ...table(
      ['rubric', 'caught by directed tests', 'caught by random runs', 'false failures'],
      [rubricRow],
      columns,
    ),
    ...missed.map(
      ({ name, revealedBy }, at) =>
        `${at === 0 ? '\n' : ''}No rubric item catches the bug ${name}. With this bug, ${revealedBy}.`,
    ),
    ...misattributionLines(misattributions),
    ...styleLines(styles, columns),
    '',
  ].join('\n');
}

function misattributionLines(misattributions: Calibration['misattributions']): readonly string[] {
  const lines = misattributions.map(({ mistake, item, kind }) =>
    kind === 'kept'
      ? `The bug ${mistake} contradicts the item ${item}, but keeps its points.`
      : `The bug ${mistake} costs the unrelated item ${item}.`,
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

function styleLines(styles: StyleResults, columns: number): readonly string[] {
  const { graded, leftOut, untested } = styles;
  const { falseFailures, runs } = styleRate(styles);
  const rows = graded.filter((style) => !keepsEveryPoint(style)).map(styleRow);
  const header = ['correct style', 'the program', 'lost items', 'withheld items', 'report'];
  const paragraphs = [
    runs === 0 ? [] : [`Correct styles that lose points: ${shareOf(falseFailures, runs)}`],
    rows.length === 0 ? [] : table(header, rows, columns),
    leftOut.map(({ name, why }) => `The style ${name} was not graded: ${why}.`),
    untested.map(({ item, test, why }) => {
      const part = test === undefined ? `the item ${item}` : `the test ${test} of the item ${item}`;
      return `No style was graded on ${part}: it ${why}.`;
    }),
  ];
  return paragraphs.flatMap((lines) => (lines.length === 0 ? [] : ['', ...lines]));
}

function styleRow({ name, description, lost, withheld, report }: StyleGrade): Row {
  const items = lost.map(({ id, status }) => `${id} (${status})`).join(', ');
  return [name, description, items, withheld.join(', '), report];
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
function shareOf(count: number, runs: number): string {
  const { low, high } = wilson(count, runs);
  const percent = (share: number): string => (100 * share).toFixed(share > 0 && share < 0.1 ? 1 : 0);
  return `${count} of ${runs} (${percent(low)} to ${percent(high)} %)`;
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0);
