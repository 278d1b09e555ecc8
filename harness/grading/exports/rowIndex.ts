/** Looks up the rows of a roster by a name, however a file system or a platform has spelled it. */
import type { Row } from './cells.ts';

/** Without case, accents and punctuation. */
export function wordsOf(text: string): readonly string[] {
  const plain = text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase();
  return plain.match(/[\p{L}\d]+/gu) ?? [];
}

/** As Canvas writes a name: "García, Ana" becomes "garciaana". */
export function squashed(text: string): string {
  return wordsOf(text).join('');
}

const isNumber = (word: string): boolean => /^\d+$/.test(word);

/** Ways to compare names, the most exact first. Numbers keep their order and their bounds: 1.2 is neither 2.1 nor 12. */
const spellings: readonly ((text: string) => string)[] = [
  (text) => text.normalize('NFC').trim().toLowerCase(),
  (text) => wordsOf(text).join(' '),
  (text) => {
    const words = wordsOf(text);
    return [...words.filter((word) => !isNumber(word)).sort(), ...words.filter(isNumber)].join(' ');
  },
  (text) =>
    wordsOf(text)
      .join(' ')
      .replace(/(?<!\d) | (?!\d)/g, ''),
];

export class RowIndex {
  /** For each spelling, the rows by name. */
  private readonly bySpelling: readonly ReadonlyMap<string, readonly Row[]>[];
  private readonly bySquashedName: ReadonlyMap<string, readonly Row[]>;

  constructor(rows: readonly Row[], namesOf: (row: Row) => readonly string[]) {
    const indexBy = (spell: (text: string) => string): ReadonlyMap<string, readonly Row[]> => {
      const index = new Map<string, Row[]>();
      for (const row of rows)
        for (const key of new Set(namesOf(row).map(spell)))
          if (key !== '') index.set(key, [...(index.get(key) ?? []), row]);
      return index;
    };
    this.bySpelling = spellings.map(indexBy);
    this.bySquashedName = indexBy(squashed);
  }

  /** The rows that have the name in the most exact spelling in which any has it. */
  find(name: string): readonly Row[] {
    const candidates = spellings.map((spell, at) => this.bySpelling[at]!.get(spell(name)));
    // A name that is squashed already has lost the bounds of its numbers, so it may stand for several.
    if (wordsOf(name).length === 1) candidates.splice(-1, 1, this.bySquashedName.get(squashed(name)));
    return candidates.find((rows) => rows !== undefined) ?? [];
  }
}
