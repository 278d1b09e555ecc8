/** Chooses the guest for a command. */
import { resolve } from 'node:path';
import { phraseOfError } from '../contract/messages/index.ts';
import { javascript } from './javascript/language.ts';
import { Unsupported, UnsupportedInLanguage, type Language, type Launch, type Origin } from './machine.ts';
import { native } from './native/language.ts';
import { python } from './python/language.ts';

/** Runs none of the program's code. Throws Unsupported. */
export function launchOf(origin: Omit<Origin, 'env'>): readonly [Language, Launch] {
  const { command, subfolder = '.', isNative = false } = origin;
  const folder = resolve(origin.folder, subfolder);
  try {
    for (const language of isNative ? [] : [javascript, python]) {
      const launch = language.parse(command, folder, subfolder);
      if (launch !== null) return [language, { ...launch, subfolder }];
    }
  } catch (error) {
    rethrowForFallback(error);
  }
  // It takes any command.
  return [native, { ...native.parse(command, folder, subfolder)!, subfolder }];
}

/** For an error of the guest for Python or JavaScript. */
export function rethrowForFallback(error: unknown): never {
  throw error instanceof Unsupported ? new UnsupportedInLanguage(phraseOfError(error)) : error;
}
