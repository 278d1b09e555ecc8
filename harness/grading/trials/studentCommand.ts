/** Turns the command that the grader ran into the one that a student runs: in their own folder, as the hand-out sets it up. */
import type { GradedTrial, Rubric } from '../../contract/grading.ts';
import { searchName, type Statement } from '../../contract/statement.ts';
import { withValuesFromShell } from '../../text/hiddenValues.ts';
import { shellQuote, typedWords } from '../../text/shellQuote.ts';
import { itemOfStatement } from './itemStatement.ts';
import { forItem } from './searchTrial.ts';
import type { TrialOptions } from './trialOptions.ts';

export interface StudentOptions extends TrialOptions {
  /** The rubric from which the statement in `rules` was made. */
  readonly rubric?: Rubric;
}

/** `command` is a `jepsen` or `sim` command in any spelling. `student` replaces its paths. A student needs no sandbox. */
export function studentCommand(
  command: string,
  student: StudentOptions = {},
  broken?: GradedTrial['brokenPromise'],
): string {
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
  const manifestAt = words.indexOf(' --manifest');
  if (manifestAt >= 0 && student.manifest !== undefined)
    words[manifestAt + 1] = ` ${shellQuote(student.manifest)}`;
  const rulesAt = words.indexOf(' --rules');
  if (rulesAt >= 0 && student.rules !== undefined) {
    const test = words[words.indexOf(' --test') + 1]!.trim();
    const own = broken && test === searchName ? forItem(student, broken.item) : student;
    words.splice(rulesAt, 2, ...ruleWords(own, test).map((word) => ` ${shellQuote(word)}`));
  }
  // A calibration grades reference models, which have no folder.
  const path = remove('submission', 2) ? ` ${shellQuote(student.submission ?? '.')}` : '';
  return withValuesFromShell(`npx --no-install ordeal ${name}${path}${words.join('')}`);
}

/** With `--item` in place of the statement, if the student's rubric gives the same one. */
function ruleWords({ rules = '{}', rubric }: StudentOptions, test: string): readonly string[] {
  const { statement, ...others } = JSON.parse(rules) as { statement?: Statement };
  const item = rubric && statement && itemOfStatement(rubric, test, statement);
  if (item === undefined) return ['--rules', rules];
  return ['--item', item, ...(Object.keys(others).length > 0 ? ['--rules', JSON.stringify(others)] : [])];
}
