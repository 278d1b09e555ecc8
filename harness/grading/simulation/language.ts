/** Guesses a program's language from its command alone, since the grader must not open files that a submission names. */
import { basename } from 'node:path';
import { orElse } from '../../base/orElse.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import { isNamesakeOfNode } from '../../guests/javascript/command.ts';
import { isBuildTool } from '../../guests/native/buildTools.ts';
import { missingForNative } from '../../guests/native/installation.ts';
import { unwrapped } from '../../guests/wrappers.ts';

type Interpreted = 'Python' | 'JavaScript';
/** `Linux` is any other executable or script. Java is simulated in the same way, but takes longer. */
export type SimulatedLanguage = Interpreted | 'Java' | 'Linux';

const commands: readonly (readonly [Interpreted, RegExp])[] = [
  ['Python', /^((python|pypy)[\d.]*t?|flask|uvicorn)$|\.py$/],
  ['JavaScript', /^(node|nodejs|tsx|ts-node|npx|npm)$|\.[cm]?[jt]s$/],
];

/** Undefined unless the command's first word starts Python or JavaScript. */
export function interpretedLanguage(command: readonly string[]): Interpreted | undefined {
  if (isNamesakeOfNode(command)) return undefined;
  const [first = ''] = command;
  return commands.find(([, pattern]) => pattern.test(basename(first)))?.[0];
}

/** Undefined if the command cannot be simulated on this machine. The simulator may still refuse any other. */
export function simulatedLanguage(run: readonly string[]): SimulatedLanguage | undefined {
  const command = orElse(() => unwrapped({ command: run, folder: '.', env: {} }).command, run);
  return interpretedLanguage(command) ?? nativeLanguage(basename(command[0] ?? ''));
}

function nativeLanguage(program: string): SimulatedLanguage | undefined {
  if (isBuildTool(program) || missingForNative() !== undefined) return undefined;
  return program === 'java' ? 'Java' : 'Linux';
}

/** Whether it is simulated inside its interpreter, which works on every machine and hides no race between its threads. */
export function hasOwnGuest(language: SimulatedLanguage | undefined): boolean {
  return language === 'Python' || language === 'JavaScript';
}

/** For a command without a `simulatedLanguage`. */
export function whyNoLanguage(): Phrase {
  const feature = missingForNative();
  return feature === undefined
    ? message('starts-with-build-tool')
    : message('machine-cannot-simulate', { feature });
}
