/** The language setting: `--language`, or else ORDEAL_LANGUAGE, or else English. */
import { InvalidArgumentError, Option, type Command } from 'commander';
import { isLanguage, languageCodes, type Language } from '../contract/language.ts';

const variable = 'ORDEAL_LANGUAGE';

export function languageFlag(help = 'language of messages and reports'): Option {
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

/** Gives the flag to a command and its subcommands, among their first flags. A command may have described it already. */
export function withLanguage(command: Command): Command {
  if (!command.options.some(({ long }) => long === '--language'))
    command.addOption(languageFlag().helpGroup(command.options[0]?.helpGroupHeading ?? 'Options:'));
  for (const child of command.commands) withLanguage(child);
  return command.hook('preSubcommand', (_, child) => {
    if (command.getOptionValueSource('language') === 'cli')
      child.setOptionValueWithSource('language', command.getOptionValue('language'), 'cli');
  });
}

/** Whether the user has chosen the language, with the flag or the variable. */
export function isLanguageChosen(command: Command): boolean {
  return command.getOptionValueSource('language') === 'cli' || (process.env[variable] ?? '') !== '';
}

/** Moves the flag behind the name of the command, if it came first. */
export function commandFirst(words: readonly string[]): readonly string[] {
  const [first = ''] = words;
  if (first.split('=', 1)[0] !== '--language') return words;
  const length = first.includes('=') ? 1 : 2;
  const [name, ...args] = words.slice(length);
  return name === undefined ? [] : [name, ...words.slice(0, length), ...args];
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
