/** Stored commands name no language. Whoever shows one to a person adds the reader's. */
import { typedWords } from './shellQuote.ts';

/** An Ordeal command that answers in this language. The flag goes before the arguments of a Maelstrom program. */
export function commandIn(command: string, language: string): string {
  if (language === 'en' || command === '') return command;
  const words = typedWords(command);
  // The first `--` of `npm run sim -- …` belongs to npm.
  const end = words.indexOf(' --', words[0] === 'npm' ? words.indexOf(' --') + 1 : 0);
  words.splice(end < 0 ? words.length : end, 0, ` --language ${language}`);
  return words.join('');
}
