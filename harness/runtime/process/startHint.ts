/**
 * Hints for a node that did not become ready, based on its exit status, its output and the ports it listens
 * on. Pure.
 */
import { message, type Phrase } from '../../contract/messages/index.ts';
import { portHint, type PortProblem } from './portProblem.ts';
import type { NodePlace } from './program.ts';
import type { Exit } from './supervisor/control.ts';

/** The evidence collected from a node that did not become ready. */
export interface StartEvidence {
  readonly place: NodePlace;
  /** How the node exited; null if it had to be killed. */
  readonly exit: Exit | null;
  /** The tail of stderr, or of stdout if that says more. */
  readonly printed: { readonly text: string; readonly file: string };
  readonly portProblem: PortProblem;
  /** The ports that the node listens on. */
  readonly listensOn: readonly number[];
  readonly isUnderFaketime?: boolean;
}

/** Common mistakes, recognized by the interpreter's error message. */
const commonMistakes: readonly (readonly [RegExp, (name: string) => Phrase])[] = [
  [/can't open file '(?:[^'\n]*\/)?([^'/\n]+)': \[Errno 2\]/, missingFileHint],
  // An empty require stack means that the missing module is the program itself.
  [/Cannot find module '\/(?:[^'\n]*\/)?([^'/\n]+)'[^]*requireStack: \[\]/, missingFileHint],
  [/Cannot find (?:module|package) '((?![./])[^']+)'/, (name) => message('npm-install', { name })],
  [/ModuleNotFoundError: No module named '([\w.]+)'/, (name) => message('pip-install', { name })],
  [/env: .?(\w+)\\r/, (name) => message('line-endings', { name })],
  [/Could not find or load main class (\S+)/, (name) => message('class-uncompiled', { name })],
];

function missingFileHint(name: string): Phrase {
  return message('check-file-name', { name });
}

export function startHint(evidence: StartEvidence): Phrase {
  const { place, exit, printed, portProblem, listensOn, isUnderFaketime = false } = evidence;
  const { host, port } = place;
  const portAdvice = portHint(portProblem, port);
  if (portAdvice !== null) return portAdvice;
  const isSuspect = exit === null ? listensOn.length === 0 : printed.text.includes('libfaketime');
  if (isUnderFaketime && isSuspect) return message('suspect-faketime');
  if (exit?.code === 0) return message('stay-in-foreground');
  if (exit !== null) return mistakeHint(printed.text) ?? message('run-in-shell');
  if (port === 0) return message('flush-stdout');
  if (listensOn.includes(port)) return message('other-address', { port, host });
  if (listensOn.length > 0) return message('use-given-port', { listensOn: listensOn.join(', ') });
  return message('bind-port', { host });
}

function mistakeHint(text: string): Phrase | undefined {
  return commonMistakes
    .flatMap(([pattern, hint]) => {
      const name = pattern.exec(text)?.[1];
      return name === undefined ? [] : [hint(name)];
    })
    .at(0);
}
