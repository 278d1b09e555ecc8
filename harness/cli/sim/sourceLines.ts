/** Prints places in a user's program: those behind a failure, and those that a campaign never reached. */
import { plural } from '../../../reports/data/format.ts';
import { visible } from '../../../reports/data/text.ts';
import { siteText } from '../../../reports/source/places.ts';
import type { KeyLine, NeverRan } from '../../contract/source.ts';

/** `--json` has all. */
const shown = { places: 3, files: 5, ranges: 12 };

export function sourceLines(lines: readonly KeyLine[] = []): readonly string[] {
  if (lines.length === 0) return [];
  return [
    'In the program:',
    ...new Set(lines.map((line) => `  ${visible(line.what)} ${siteText(line, shown.places)}`)),
  ];
}

export function neverRanLines(files: readonly NeverRan[] = []): readonly string[] {
  if (files.length === 0) return [];
  const total = plural(
    files.reduce((sum, { statements }) => sum + statements, 0),
    'statement',
  );
  const missed = files.filter(({ lines }) => lines.length > 0);
  if (missed.length === 0) return [`all ${total} ran`];
  const count = missed.flatMap(({ lines }) => lines.flat()).length;
  const isCut = missed.length > shown.files || missed.some(({ lines }) => lines.length > shown.ranges);
  return [
    `${count} of ${total} never ran${isCut ? ' (--json lists all)' : ''}:`,
    ...missed.slice(0, shown.files).map(fileLine),
  ];
}

function fileLine({ file, lines }: NeverRan): string {
  const ranges = lines
    .slice(0, shown.ranges)
    .map((group) => [...new Set([group[0], group.at(-1)])].join('-'));
  return `  ${visible(file)}:${ranges.join(', ')}${lines.length > shown.ranges ? ', …' : ''}`;
}
