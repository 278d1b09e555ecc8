/** Formats numbers and times for display, independently of the machine's locale. */
import type { ByLanguage, Language } from '../../harness/contract/language.ts';
import type { FaultReport } from '../../harness/contract/results.ts';

const marks: ByLanguage<Readonly<Record<'thousands' | 'decimal' | 'and', string>>> = {
  en: { thousands: ',', decimal: '.', and: 'and' },
  es: { thousands: '\u00a0', decimal: ',', and: 'y' },
};

export function count(value: number, language: Language = 'en'): string {
  if (!Number.isFinite(value)) return '–';
  // Avoid toLocaleString: loading its locale data would double the run time of a small check.
  return String(Math.round(value)).replaceAll(/\B(?=(\d{3})+$)/g, marks[language].thousands);
}

/** Gives a formatted number the decimal mark of a language. */
export function decimal(number: string, language: Language): string {
  return number.replace('.', marks[language].decimal);
}

/** `1 operation`, `2 operations`. */
export function plural(value: number, noun: string): string {
  return `${count(value)} ${noun}${value === 1 ? '' : 's'}`;
}

/** `1 paso`, `2 pasos`. Give `several` unless it only adds an s. */
export function pluralEs(value: number, one: string, several: string = `${one}s`): string {
  return `${count(value, 'es')} ${value === 1 ? one : several}`;
}

/** A point in time since the start of the run: `12.345 s`. */
export function atSeconds(timeNs: number, language: Language = 'en', decimals: number = 3): string {
  return `${decimal((timeNs / 1e9).toFixed(decimals), language)} s`;
}

/** A duration in the unit that keeps two or three digits: `840 µs`, `3.2 ms`, `1.25 s`, `2 min 5 s`. */
export function duration(ns: number, language: Language = 'en'): string {
  if (!Number.isFinite(ns)) return '–';
  const us = ns / 1e3;
  if (us < 999.5) return `${digits(us, language)} µs`;
  if (us < 999_500) return `${digits(us / 1e3, language)} ms`;
  const seconds = us / 1e6;
  if (seconds < 60) return `${digits(seconds, language)} s`;
  const rounded = Math.round(seconds);
  return `${Math.floor(rounded / 60)} min ${rounded % 60} s`;
}

/** Like `duration`, but takes milliseconds. Returns a dash if there is no value. */
export function milliseconds(ms: number | null | undefined, language: Language = 'en'): string {
  return duration((ms ?? NaN) * 1e6, language);
}

/** Formats a fraction as a percentage. Never rounds to 0 % or 100 %. */
export function percent(part: number, whole: number, language: Language = 'en'): string {
  if (whole === 0) return '–';
  const value = (100 * part) / whole;
  if (part === 0) return '0 %';
  if (value < 0.1) return decimal('< 0.1 %', language);
  if (part < whole && value > 99.9) return decimal('> 99.9 %', language);
  return `${value >= 10 && Number.isInteger(value) ? value : decimal(value.toFixed(1), language)} %`;
}

/** Near 100 %, the shortfall matters: 0.9989 is 99.89 %, not 99.9 %, and no value below 1 is shown as 100 %. */
export function share(value: number | null | undefined, language: Language = 'en'): string {
  if (value === null || value === undefined) return '–';
  return decimal(
    value > 0.99 && value < 1 ? `${Math.floor(value * 1e4) / 100} %` : percent(value, 1),
    language,
  );
}

/** `a`, `a and b`, `a, b and c`. */
export function listed(words: readonly string[], language: Language = 'en'): string {
  if (words.length < 2) return words.join('');
  return `${words.slice(0, -1).join(', ')} ${marks[language].and} ${words.at(-1)}`;
}

/** `searchNodes`, `leader-changes`, `ageP99Ms` → `search nodes`, `leader changes`, `age p99 ms`. */
export function words(name: string): string {
  const spaced = name
    .replace(/(?<=[a-z\d])(?:Ms|K|P\d+)(?=[A-Z]|$)/g, (short) => ` ${short.toLowerCase()}`)
    .replace(/([a-z])([KMG]iB)$/, '$1 $2')
    .replace(
      /([a-z])([A-Z])(?=[a-z]{2})/g,
      (_, end: string, start: string) => `${end} ${start.toLowerCase()}`,
    );
  return spaced.replace(/([a-z])-/g, '$1 ');
}

/**
 * Formats rows as lines, padding each column to its longest cell. Cells are left-aligned unless `isRight` returns
 * true.
 */
export function aligned(
  rows: readonly (readonly string[])[],
  gap = '  ',
  isRight: (column: number) => boolean = () => false,
): string[] {
  const widths: number[] = [];
  for (const row of rows)
    for (const [column, cell] of row.entries()) widths[column] = Math.max(widths[column] ?? 0, cell.length);
  const pad = (cell: string, column: number): string =>
    cell[isRight(column) ? 'padStart' : 'padEnd'](widths[column] ?? 0);
  return rows.map((row) => row.map(pad).join(gap).trimEnd());
}

function digits(value: number, language: Language): string {
  if (value >= 100) return value.toFixed(0);
  return decimal(String(Number(value.toFixed(value >= 10 ? 1 : 2))), language);
}

export function capitalised(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** Capitalises an ordinary first word, but not a name such as `n1` or `node.py`. */
export function asSentence(text: string): string {
  return /^\p{Ll}+(?:[,:]? |$)/u.test(text) ? capitalised(text) : text;
}

interface UndoneWords {
  readonly bytes: (bytes: number) => string;
  readonly writes: (writes: NonNullable<FaultReport['writes']>) => string;
}

const undoneWords: ByLanguage<UndoneWords> = {
  en: {
    bytes: (bytes) => `power loss undid ${bytes === 0 ? 'nothing' : plural(bytes, 'unsynced byte')}`,
    writes: ({ watched, synced, unfollowed }) =>
      `${plural(watched, 'write')} watched, ${count(synced)} synced, ${count(unfollowed)} not followed`,
  },
  es: {
    bytes: (bytes) =>
      `el corte de energía ${bytes === 0 ? 'no deshizo nada' : `deshizo ${pluralEs(bytes, 'byte')} sin sincronizar`}`,
    writes: ({ watched, synced, unfollowed }) =>
      `${pluralEs(watched, 'escritura observada', 'escrituras observadas')}, ${pluralEs(synced, 'sincronizada')}, ${count(unfollowed, 'es')} sin seguimiento`,
  },
};

/** What the power losses of a run took from a real program. */
export function undoneText(bytes: number, writes?: FaultReport['writes'], language: Language = 'en'): string {
  const undone = undoneWords[language].bytes(bytes);
  return writes === undefined ? undone : `${undone}; ${undoneWords[language].writes(writes)}`;
}
