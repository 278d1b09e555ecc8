/** The script's words. They come with the page, so the script is the same in every language. */
import type { Language } from '../../harness/contract/language.ts';
import type { ScriptWord } from '../explorer/words.ts';
import { count } from '../data/format.ts';

export const language = document.documentElement.lang as Language;

const words = JSON.parse(document.getElementById('explorer')?.dataset['words'] ?? '{}') as Readonly<
  Record<ScriptWord, string>
>;

/** Puts the values in place of `{0}`, `{1}` and so on. */
export function say(word: ScriptWord, ...values: readonly (string | number)[]): string {
  return words[word].replaceAll(/\{(\d)\}/g, (_, at: string) => String(values[Number(at)]));
}

export function counted(number: number, noun: 'step' | 'operation'): string {
  return `${count(number, language)} ${say(number === 1 ? noun : `${noun}s`)}`;
}
