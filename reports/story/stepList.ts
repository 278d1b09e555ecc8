/** The steps of a directed test as the text of one row, which is all that a gradebook stores. */
import type { TestStep } from './steps.ts';

/**
 * One sentence, unless some steps have bodies, which may contain any punctuation. Each of those then gets a line, and the
 * steps between two of them share one.
 */
export function stepList(
  steps: readonly TestStep[],
  describe: (step: TestStep) => string,
  [sentWord, receivedWord, timesWord]: readonly [string, string, string],
): string {
  let text = '';
  let hadBodies = false;
  for (const step of steps) {
    const { sent, received, times } = step.kind === 'operation' ? step : {};
    const bodies = [sent && `, ${sentWord} ${sent}`, received && `, ${receivedWord} ${received}`].join('');
    const count = times === undefined ? '' : ` (${times} ${timesWord})`;
    if (text !== '') text += hadBodies || bodies !== '' ? '\n' : '; ';
    text += describe(step) + count + bodies;
    hadBodies = bodies !== '';
  }
  return hadBodies || text.includes('\n') ? `\n${text}` : ` ${text}`;
}
