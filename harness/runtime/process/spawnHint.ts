/** Hints for a command that cannot be spawned. */
import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import { message, type Phrase } from '../../contract/messages/index.ts';

/** `why` is the system's error message, which gives only an error code. `folder` is the working directory. */
export function spawnHint(program: string, why = '', folder = '.'): Phrase {
  if (program === '') return message('empty-command');
  if (/EMFILE|ENFILE/.test(why)) return message('too-many-open-files');
  if (why.includes('EAGAIN')) return message('too-many-processes');
  const found = statSync(resolve(folder, program), { throwIfNoEntry: false });
  if (found?.isDirectory() === true) return message('program-is-folder', { program });
  if (found === undefined)
    return program.includes('/')
      ? message('no-file', { file: program })
      : message('not-on-path', { program });
  return (found.mode & 0o111) === 0 ? message('make-executable', { program }) : message('check-interpreter');
}
