/** Looks up the rows of a roster by a name, however a file system or a platform has spelled it. */
import type { Row } from './cells.ts';
import { hasLetters } from './rosterRows.ts';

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

type NamesOf = (row: Row) => readonly string[];

const withoutZeros = (name: string): string => name.replace(/(?<!\d)0+(?=\d)/g, '');
const isOneWord = (name: string): boolean => wordsOf(name).length === 1;

/** Whether a number stands apart, as in `Team 04`. The logins and addresses `ana.ruiz01` and `ana.ruiz1` are different people's. */
function isNumbered(name: string): boolean {
  return !name.includes('@') && wordsOf(name).some((word) => /^\d+$/.test(word));
}

export class RowIndex {
  private readonly asWritten: SpellingIndex;
  private readonly unpadded: SpellingIndex;
  private readonly unpaddedNumbered: SpellingIndex;

  constructor(rows: readonly Row[], namesOf: NamesOf) {
    const unpaddedOf: NamesOf = (row) => namesOf(row).filter(hasLetters).map(withoutZeros);
    this.asWritten = new SpellingIndex(rows, namesOf);
    this.unpadded = new SpellingIndex(rows, unpaddedOf);
    this.unpaddedNumbered = new SpellingIndex(rows, (row) => unpaddedOf(row).filter(isNumbered));
  }

  /** The rows that have the name. If none has, leading zeros are ignored, so that `Team 4` finds `Team 04`. */
  find(name: string): readonly Row[] {
    const rows = this.asWritten.find(name);
    if (rows.length > 0) return rows;
    return (isNumbered(name) ? this.unpadded : this.unpaddedNumbered).find(withoutZeros(name));
  }
}

class SpellingIndex {
  /** For each spelling, the rows by name. */
  private readonly bySpelling: readonly ReadonlyMap<string, readonly Row[]>[];
  private readonly bySquashedName: ReadonlyMap<string, readonly Row[]>;

  constructor(rows: readonly Row[], namesOf: NamesOf) {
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
    if (isOneWord(name)) candidates.splice(-1, 1, this.bySquashedName.get(squashed(name)));
    return candidates.find((rows) => rows !== undefined) ?? [];
  }
}
