/** Hints for a command that cannot be spawned. */
import { statSync } from 'node:fs';
import { resolve } from 'node:path';

/** `why` is the system's error message, which gives only an error code. `folder` is the working directory. */
export function spawnHint(program: string, why = '', folder = '.'): string {
  if (program === '') return 'the command is empty; name a program';
  if (/EMFILE|ENFILE/.test(why)) return 'too many open files: raise the limit with ulimit -n';
  if (why.includes('EAGAIN')) return 'too many processes: stop some, or raise the limit with ulimit -u';
  const found = statSync(resolve(folder, program), { throwIfNoEntry: false });
  if (found?.isDirectory() === true) return `${program} is a folder; give the path of the program inside it`;
  if (found === undefined)
    return program.includes('/')
      ? `there is no file ${program}`
      : `is '${program}' installed and on the PATH?`;
  return (found.mode & 0o111) === 0
    ? `make it executable: chmod +x ${program}`
    : 'check that the interpreter in its #! line is installed';
}
