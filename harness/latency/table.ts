/** Finds the matrix of round trips in a table, as a spreadsheet saves it or as Markdown shows it. */
import { cellsOf, delimiters, isRule } from '../text/spreadsheet.ts';
import { isFigure, type Cell, type Matrix } from './matrix.ts';
import { quoted, regionKey, rejecting, type Reject } from './measured.ts';

/** Bounds the rows and the columns. Larger than the number of regions in a network, since the user may choose some. */
const sideMax = 500;
const titlesMax = 20;
const otherUnit = /one.?way|\b(?:micro|nano)?seconds\b|[([](?:[uµμn]?s|sec)[)\]]/i;

interface Row {
  readonly line: number;
  readonly cells: readonly string[];
}

export function matrixInTable(file: string, text: string): Matrix {
  const [header, ...body] = rowsOf(file, text);
  if (header === undefined || body.length === 0)
    return rejecting(file)(
      'expected JSON, or a table with a header row of regions and a row of round trips for each',
    );
  // The table need not start in the first column.
  const left = Math.min(...[header, ...body].map(({ cells }) => cells.findIndex((cell) => cell !== '')));
  const corner = header.cells[left] ?? '';
  const keys = header.cells.map(regionKey);
  const labels = body.map(({ cells }) => cells[left] ?? '');
  const isLabelled =
    labels.every((label) => label !== '' && keys.includes(regionKey(label))) ||
    labels.filter(isFigure).length <= labels.length / 2;
  const hasCorner = corner === '' || (isLabelled && !labels.map(regionKey).includes(regionKey(corner)));
  if (hasCorner && otherUnit.test(corner))
    rejecting(`${file}, ${cellAt(header, left).at}`)(`expected round trips in ms, not ${quoted(corner)}`);
  const first = left + Number(hasCorner);
  const columns = header.cells.slice(first).map((_, at) => cellAt(header, first + at));
  if (!isLabelled && body.every(({ cells }) => keys.includes(regionKey(cells.at(-1) ?? ''))))
    rejecting(file)('the names of the rows are in the last column; move them to the first');
  if (!isLabelled && body.length !== columns.length)
    rejecting(file)(`expected a row for each of the ${columns.length} regions, found ${body.length}`);
  const start = isLabelled ? left + 1 : first;
  const rows = body.map((row, index) => {
    const extra = row.cells.findIndex((cell, at) => at >= start + columns.length && cell !== '');
    if (extra !== -1)
      rejecting(`${file}, ${cellAt(row, extra).at}`)(
        `${quoted(row.cells[extra] ?? '')} has no region above it. Does a number in this row contain a comma?`,
      );
    const label = isLabelled ? cellAt(row, left) : cellAt(header, first + index);
    return { label, cells: columns.map((_, at) => cellAt(row, start + at)) };
  });
  return { file, columns, rows };
}

/** Named as in a spreadsheet. */
function cellAt({ line, cells }: Row, column: number): Cell {
  const letter = (at: number): string => String.fromCodePoint(65 + at);
  const letters = (column < 26 ? '' : letter(Math.floor(column / 26) - 1)) + letter(column % 26);
  return { value: cells[column] ?? '', at: `cell ${letters}${line}` };
}

/** From the header on, without empty rows, comments and trailing empty cells. The header is the first row with several cells. */
function rowsOf(file: string, text: string): readonly Row[] {
  const rows: Row[] = [];
  let delimiter: string | undefined;
  let titles = 0;
  for (const [index, line] of text.split(/\r\n?|\n/).entries()) {
    const reject: Reject = rejecting(`${file}, line ${index + 1}`);
    const isSkipped = /^(?:\s*$|#\s|```)/.test(line);
    if (!isSkipped) delimiter ??= delimiterOf(line);
    if (delimiter === undefined && namesOtherUnit(line))
      reject(`expected round trips in ms, not ${quoted(line.trim())}`);
    if (isSkipped) continue;
    if (delimiter === undefined && ++titles > titlesMax) break;
    if (delimiter === undefined) continue;
    const split = cellsOf(line, delimiter);
    if (split.isOpen) reject('a quoted cell has no closing quote');
    const cells = split.cells.map((cell) => undecorated(cell));
    while (cells.at(-1) === '') cells.pop();
    if (cells.every((cell) => isRule.test(cell))) continue;
    if (cells.length > sideMax || rows.length >= sideMax)
      reject(`a table has at most ${sideMax} rows and columns`);
    rows.push({ line: index + 1, cells });
  }
  return rows;
}

/** A title may also say how the figures were measured, as in `every 30 seconds`. */
function namesOtherUnit(title: string): boolean {
  return otherUnit.test(title.replace(/\d seconds|not one.?way/gi, ''));
}

/** Without Markdown's bold, or a unit after a heading. */
function undecorated(cell: string): string {
  return cell
    .trim()
    .replace(/^\*\*(.*)\*\*$/, '$1')
    .replace(/(?<=\S) ?[([]ms[)\]]$/i, '');
}

/** The one that gives the most cells. The comma loses ties, because names may contain it. */
function delimiterOf(line: string): string | undefined {
  const width = (delimiter: string): number =>
    cellsOf(line, delimiter).cells.filter((cell) => cell.trim() !== '').length;
  const widest = delimiters.reduce((a, b) => (width(b) >= width(a) ? b : a));
  return width(widest) > 1 ? widest : undefined;
}
