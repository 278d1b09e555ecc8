/** The languages that can be simulated. */
import { basename, resolve } from 'node:path';
import { joined, message } from '../../contract/messages/index.ts';
import { javascript } from './javascript/language.ts';
import { Unsupported, type Language, type Launch } from './machine.ts';
import { native } from './native/language.ts';
import { python } from './python/language.ts';

/** The last one takes any command. */
const allLanguages: readonly Language[] = [javascript, python, native];

/** Runs none of the program's code. Throws Unsupported. */
export function launchOf(
  command: readonly string[],
  folder: string,
  subfolder = '.',
  languages = allLanguages,
): readonly [Language, Launch] {
  for (const language of languages) {
    const launch = language.parse(command, resolve(folder, subfolder), subfolder);
    if (launch !== null) return [language, { ...launch, subfolder }];
  }
  const names = joined(
    languages.map(({ name }) => name),
    ', ',
  );
  throw new Unsupported(message('other-language', { program: basename(command[0] ?? ''), names }));
}
