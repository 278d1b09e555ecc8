/** An entry point with only `check`: most checks take less time than loading the other commands would. */
import { checkCommand } from './check/check.ts';
import { runCommandLine } from './commandLine.ts';
import { withLanguage } from './language.ts';

const commandNamed = (): Promise<ReturnType<typeof checkCommand>> =>
  Promise.resolve(withLanguage(checkCommand()));

runCommandLine({ commandNamed, overview: () => '' });
