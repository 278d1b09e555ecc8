/** The error for a program that the simulator could not load. None of its code has run. */
import { ProgramError } from '../contract/exit.ts';
import { withCoded, type Phrase } from '../contract/messages/index.ts';

const endings = { build: 'not-compiled', start: 'no-interpreter' } as const;

/** `output` is what the compiler (`build`) or the interpreter (`start`) said. */
export function loadFailure(kind: 'build' | 'start', explanation: Phrase, output: string): ProgramError {
  const failure = { ending: { kind: endings[kind] }, output };
  return new ProgramError(withCoded({ kind, explanation, failure }));
}
