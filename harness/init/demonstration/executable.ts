/** Finds the file that a process runs. Its first argument need not name it, since a launcher may pass anything there. */
import { readlinkSync, statSync } from 'node:fs';
import { delimiter, dirname, isAbsolute, join, resolve } from 'node:path';
import { orElse } from '../../base/orElse.ts';
import type { Invocation } from '../../contract/demonstration.ts';

/**
 * The invocation, with a first word that leads to the executable. A link is preferred to its target: `python3` outlasts
 * `python3.11`, and may select a virtual environment. `name` is that of the process.
 */
export function withExecutable(seen: Invocation, pid: number, name: string): Invocation {
  const { words, env, directory } = seen;
  const [program = '', ...args] = words;
  const executable = orElse(() => readlinkSync(`/proc/${pid}/exe`), '');
  const identity = identityOf(`/proc/${pid}/exe`);
  const isExecutable = (path: string): boolean => identity !== undefined && identityOf(path) === identity;
  if (!isExecutable(executable) || isTitle(words)) return seen;

  const searched = (env['PATH'] ?? '').split(delimiter).filter((folder) => isAbsolute(folder));
  const places = program.includes('/') ? [directory, env['PWD'] ?? directory] : searched;
  if (places.some((place) => isExecutable(resolve(place, program)))) return seen;
  // Linux names a process after the last part of the path that was executed, before links are followed.
  const links = [...searched, directory, dirname(executable)].map((folder) => join(folder, name));
  return { ...seen, words: [links.find(isExecutable) ?? executable, ...args] };
}

function identityOf(path: string): string | undefined {
  const found = orElse(() => statSync(path, { bigint: true }), undefined);
  return found && `${found.dev} ${found.ino}`;
}

/** A title overwrites all the arguments, so that the executable alone would not start the same server. */
function isTitle([first = '', ...rest]: readonly string[]): boolean {
  return rest.join('') === '' && (rest.length > 0 || /\s/.test(first));
}
