/** What to do about a program that does not get ready, by how it ended, what it printed, and where it listens. Pure. */
import { portHint, type PortTrouble } from './portTrouble.ts';
import type { NodePlace } from './program.ts';
import type { Exit } from './supervisor/control.ts';

/** What is known of a node that did not get ready. */
export interface Unready {
  readonly place: NodePlace;
  /** How it ended; null when it had to be killed. */
  readonly exit: Exit | null;
  /** Its last lines: errors, or all else where there are none. */
  readonly printed: { readonly text: string; readonly file: string };
  readonly portTrouble: PortTrouble;
  /** The ports on which it listens. */
  readonly listensOn: readonly number[];
}

/** What people forget, by what interpreters say then. */
const forgotten: readonly (readonly [RegExp, (name: string) => string])[] = [
  [/can't open file '(?:[^'\n]*\/)?([^'/\n]+)': \[Errno 2\]/, noFile],
  // What is required from nowhere is the program itself.
  [/Cannot find module '\/(?:[^'\n]*\/)?([^'/\n]+)'[^]*requireStack: \[\]/, noFile],
  [
    /Cannot find (?:module|package) '((?![./])[^']+)'/,
    (name) =>
      `the package '${name}' is not installed: run npm install in the folder of the program, or let "build" do it: ["npm", "install"]`,
  ],
  [
    /ModuleNotFoundError: No module named '([\w.]+)'/,
    (name) => `the module '${name}' is not installed for this Python: install its package with pip`,
  ],
  [
    /env: .?(\w+)\\r/,
    (name) =>
      `its first line ends as on Windows: save the file with the line ends of Unix, or let "run" begin with "${name}"`,
  ],
  [
    /Could not find or load main class (\S+)/,
    (name) =>
      `there is no compiled class ${name}: compile it with "build", such as ["javac", "${name}.java"]`,
  ],
];

function noFile(name: string): string {
  return `there is no file ${name} where it runs: does "run" name the right one?`;
}

export function startHint({ place, exit, printed, portTrouble, listensOn }: Unready): string {
  const { host, port } = place;
  const ofPort = portHint(portTrouble, port);
  if (ofPort !== null) return ofPort;
  if (exit?.code === 0)
    return 'it exited normally: does it continue in the background? The command must run until it is stopped';
  if (exit !== null)
    return lacking(printed.text) ?? 'run the command above by hand, in a shell, to see it fail';
  if (port === 0)
    return 'it runs, but answers nothing: does it read lines from its standard input, and write whole ones at once?';
  if (listensOn.includes(port)) return `it listens on port ${port}, but not on ${host}: let it listen there`;
  if (listensOn.length > 0)
    return `it listens on port ${listensOn.join(', ')} instead: it has to take the port that its command, input or environment says`;
  return `it runs, but nothing listens: does it take the port from its command line, and listen on ${host}? If it needs longer, say so with "readySeconds"`;
}

function lacking(text: string): string | undefined {
  return forgotten
    .flatMap(([said, hint]) => {
      const name = said.exec(text)?.[1];
      return name === undefined ? [] : [hint(name)];
    })
    .at(0);
}
