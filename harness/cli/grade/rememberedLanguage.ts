/** Unless a language is chosen, a command speaks that of the grades in its output folder. */
import type { Command } from 'commander';
import { orElse } from '../../base/orElse.ts';
import { UsageError } from '../../contract/exit.ts';
import { isLanguage } from '../../contract/language.ts';
import { errorIn } from '../../contract/messages/index.ts';
import { readGradebook } from '../../grading/index.ts';
import { isLanguageChosen } from '../language.ts';
import type { GradeOutput } from './summary.ts';

/** Wraps the action of a command that has one argument. */
export function inLanguageOfGrades<Argument, Flags extends GradeOutput>(
  action: (argument: Argument, flags: Flags) => Promise<void>,
): (argument: Argument, flags: Flags, command: Command) => Promise<void> {
  return async (argument, flags, command) => {
    if (isLanguageChosen(command)) return action(argument, flags);
    // The action reports a gradebook that cannot be read.
    const language = orElse(() => readGradebook(flags.out)?.language, undefined) ?? '';
    if (!isLanguage(language) || language === flags.language) return action(argument, flags);
    try {
      await action(argument, { ...flags, language });
    } catch (error) {
      throw error instanceof UsageError ? new UsageError(errorIn(error, language)) : error;
    }
  };
}
