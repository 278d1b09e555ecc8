/** Turns the command that the grader ran into the one that a student runs: in their own folder, as the hand-out sets it up. */
import { withValuesFromShell } from '../../text/hiddenValues.ts';
import { shellQuote, typedWords } from '../../text/shellQuote.ts';
import type { TrialOptions } from './trialOptions.ts';

/** `command` is a `jepsen` or `sim` command in any spelling. `student` replaces its paths. A student needs no sandbox. */
export function studentCommand(command: string, student: TrialOptions = {}): string {
  const [start = '', name] =
    /^(?:npm run|npx (?:--no-install )?ordeal) (\w+)(?: --(?= ))?/.exec(command) ?? [];
  const words = typedWords(command.slice(start.length));
  const remove = (flag: string, length: number): boolean => {
    const at = words.indexOf(` --${flag}`);
    if (at >= 0) words.splice(at, length);
    return at >= 0;
  };
  remove('sandbox', 1);
  if (student.network !== 'netns') remove('network', 2);
  for (const flag of ['manifest', 'rules'] as const) {
    const at = words.indexOf(` --${flag}`);
    const value = student[flag];
    if (at >= 0 && value !== undefined) words[at + 1] = ` ${shellQuote(value)}`;
  }
  // A calibration grades reference models, which have no folder.
  const path = remove('submission', 2) ? ` ${shellQuote(student.submission ?? '.')}` : '';
  return withValuesFromShell(`npx --no-install ordeal ${name}${path}${words.join('')}`);
}
