/** Tells a student whose version of Ordeal is not the hand-out's, since the teacher's may run other tests. */
import { join } from 'node:path';
import type { Command } from 'commander';
import { release } from '../build/release.ts';
import type { Language } from '../contract/language.ts';
import { message, phraseIn, type Phrase } from '../contract/messages/index.ts';
import { versionIn } from '../targets/submission/versionLine.ts';
import { printNote } from './terminal.ts';

interface Flags {
  readonly rubric?: string;
  readonly submission?: string;
  readonly language?: Language;
}

/** Makes a command that runs a student's program print the warning first. */
export function withVersionWarning(command: Command): Command {
  return command.hook('preAction', (_, running) => {
    const { rubric, submission = running.args[0], language = 'en' } = running.opts<Flags>();
    const warning = versionWarning(rubric, submission);
    if (warning !== undefined) printNote(phraseIn(warning, language));
  });
}

/** Without a `rubric`, the hand-out is the program's folder or, in a course, the folder above it. */
export function versionWarning(rubric: string | undefined, program: string | undefined): Phrase | undefined {
  const files: string[] = [];
  if (rubric !== undefined) files.push(rubric, join(rubric, 'rubric.yaml'));
  else if (program !== undefined)
    files.push(join(program, 'rubric.yaml'), join(program, '..', 'rubric.yaml'));
  const written = files.map(versionIn).find((version) => version !== undefined);
  if (written === undefined || written === release()) return undefined;
  return message('handout-version-differs', { written, running: release() });
}
