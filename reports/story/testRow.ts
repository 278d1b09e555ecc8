/** Takes the row of a directed test apart again, for those that show its steps as a list or leave them out. */
import type { Row } from '../../harness/contract/explanation.ts';
import { languages } from './languages.ts';

export interface TestRow {
  /** The sentence about the test, without its full stop. */
  readonly test: string;
  readonly heading: string;
  readonly steps: readonly string[];
}

/** Such as `, sent `. A step with a body has a line to itself. */
const bodyStart = /, \p{L}+ /u;

/** Undefined for any other row, and for one without steps. The inverse of stepList.ts. */
export function testRowOf({ label, text }: Row): TestRow | undefined {
  const sentences = Object.values(languages).find(({ labels }) => labels.test === label);
  if (sentences === undefined) return undefined;
  const heading = sentences.labels.steps;
  const at = text.indexOf(`. ${heading}:`);
  if (at === -1) return undefined;
  const lines = text.slice(at + `. ${heading}: `.length).split('\n');
  return {
    test: text.slice(0, at),
    heading,
    steps: lines.flatMap((line) => (text.includes('\n') && bodyStart.test(line) ? [line] : line.split('; '))),
  };
}
