/** Prints the places in a user's program that a campaign never reached. */
import { visible } from '../../../reports/data/text.ts';
import type { Language } from '../../contract/language.ts';
import type { NeverRan } from '../../contract/source.ts';
import { simWords } from './words.ts';

/** `--json` has all. */
const shown = { files: 5, ranges: 12 };

export function neverRanLines(files: readonly NeverRan[], language: Language): readonly string[] {
  const words = simWords[language].source;
  if (files.length === 0) return [];
  const total = files.reduce((sum, { statements }) => sum + statements, 0);
  const missed = files.filter(({ lines }) => lines.length > 0);
  if (missed.length === 0) return [words.allRan(total)];
  const count = missed.flatMap(({ lines }) => lines.flat()).length;
  const isCut = missed.length > shown.files || missed.some(({ lines }) => lines.length > shown.ranges);
  return [
    `${words.neverRan(count, total)}${isCut ? ` (${words.listsAll})` : ''}:`,
    ...missed.slice(0, shown.files).map(fileLine),
  ];
}

function fileLine({ file, lines }: NeverRan): string {
  const ranges = lines
    .slice(0, shown.ranges)
    .map((group) => [...new Set([group[0], group.at(-1)])].join('-'));
  return `  ${visible(file)}:${ranges.join(', ')}${lines.length > shown.ranges ? ', …' : ''}`;
}
