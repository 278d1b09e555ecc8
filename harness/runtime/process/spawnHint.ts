/** What to do about a program that cannot even be started. */
import { statSync } from 'node:fs';

/** `why` is what the system says: only that something was not found, not allowed, or too much. */
export function spawnHint(program: string, why: string = ''): string {
  if (program === '') return 'is a program named?';
  if (/EMFILE|ENFILE/.test(why)) return 'too many files are open: allow more with ulimit -n';
  if (why.includes('EAGAIN')) return 'too many processes run: end some, or allow more with ulimit -u';
  const found = statSync(program, { throwIfNoEntry: false });
  if (found?.isDirectory() === true) return `${program} is a folder; name the program in it`;
  if (found === undefined)
    return program.includes('/')
      ? `there is no file ${program}`
      : `is '${program}' installed and on the PATH?`;
  return (found.mode & 0o111) === 0
    ? `allow it to be executed: chmod +x ${program}`
    : 'is the interpreter there that its first line names?';
}
