/** Guesses a program's language from its command alone, since the grader must not open files that a submission names. */
import { basename } from 'node:path';
import { isNamesakeOfNode } from '../../runtime/guest/javascript/command.ts';

export type SimulatedLanguage = 'Python' | 'JavaScript';

const commands: readonly (readonly [SimulatedLanguage, RegExp])[] = [
  ['Python', /^((python|pypy)[\d.]*t?|flask|uvicorn)$|\.py$/],
  ['JavaScript', /^(node|nodejs|tsx|ts-node|npx|npm)$|\.[cm]?[jt]s$/],
];

/** Undefined for other programs, which only the simulator can rule out for certain. */
export function simulatedLanguage(command: readonly string[]): SimulatedLanguage | undefined {
  if (isNamesakeOfNode(command)) return undefined;
  const [first = ''] = command;
  return commands.find(([, pattern]) => pattern.test(basename(first)))?.[0];
}
