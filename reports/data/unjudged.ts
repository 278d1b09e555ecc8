/** Notes that follow a count, and say what it leaves out. Each is empty if nothing was left out. */
import type { ByLanguage, Language } from '../../harness/contract/language.ts';
import type { Results } from '../../harness/contract/results.ts';
import { count, plural, pluralEs } from './format.ts';

const texts: ByLanguage<Readonly<Record<'reads' | 'keys', (number: number) => string>>> = {
  en: {
    reads: (reads) => `${count(reads)} more not judged`,
    keys: (keys) => `not counting ${plural(keys, 'key')} without a final read`,
  },
  es: {
    reads: (reads) => `${count(reads, 'es')} más sin juzgar`,
    keys: (keys) => `sin contar ${pluralEs(keys, 'clave')} sin lectura final`,
  },
};

export function unjudgedReadsNote(checkers: Results['checkers'], language: Language = 'en'): string {
  const reads = checkers['staleness']?.stats['unjudgedReads'] ?? 0;
  return reads === 0 ? '' : ` (${texts[language].reads(reads)})`;
}

/** Writes to a key without a final read cannot be counted as lost. */
export function unreadNote(checkers: Results['checkers'], language: Language = 'en'): string {
  const keys = checkers['no-lost-writes']?.stats['unread'] ?? 0;
  return keys === 0 ? '' : ` (${texts[language].keys(keys)})`;
}
