/** The steps of a directed test as the text of one row, which is all that a gradebook stores. */
import type { TestStep } from './steps.ts';

/** One sentence, or a line for each step if some have bodies, which may contain any punctuation. */
export function stepList(
  steps: readonly TestStep[],
  describe: (step: TestStep) => string,
  [sentWord, receivedWord]: readonly [string, string],
): string {
  const texts = steps.map((step) => {
    const { sent, received } = step.kind === 'operation' ? step : {};
    const bodies = [sent && `${sentWord} ${sent}`, received && `${receivedWord} ${received}`];
    return [describe(step), ...bodies.filter((body) => body !== undefined)].join(', ');
  });
  const hasBodies = steps.some((step, at) => step.kind === 'message' || texts[at] !== describe(step));
  return hasBodies ? texts.map((text) => `\n${text}`).join('') : ` ${texts.join('; ')}`;
}
