/** The language setting: `--language`, or else ORDEAL_LANGUAGE, or else English. */
import { InvalidArgumentError, Option } from 'commander';
import { isLanguage, languageCodes, type Language } from '../contract/language.ts';

const variable = 'ORDEAL_LANGUAGE';

export function languageFlag(help = 'language of verdicts and reports'): Option {
  return new Option(`--language <${languageCodes.join('|')}>`, help)
    .env(variable)
    .default('en', 'en')
    .argParser((code) => {
      // Shells and CI systems unset a variable by leaving it empty.
      if (code === '') return 'en';
      if (isLanguage(code)) return code;
      throw new InvalidArgumentError(`Allowed choices are ${languageCodes.join(', ')}.`);
    });
}

/** The setting, for messages that may come before the arguments have been parsed. */
export function languageIn(args: readonly string[]): Language {
  let code = process.env[variable] ?? '';
  for (const [at, word] of args.entries()) {
    if (word === '--') break;
    if (word === '--language') code = args[at + 1] ?? '';
    if (word.startsWith('--language=')) code = word.slice('--language='.length);
  }
  return isLanguage(code) ? code : 'en';
}
