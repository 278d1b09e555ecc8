/** Takes the row of a directed test apart again, for those that show its steps as a list or leave them out. */
import type { Row } from '../../harness/contract/explanation.ts';
import { languages } from './languages.ts';

export interface TestRow {
  /** The sentence about the test, without its full stop. */
  readonly test: string;
  /** With its colon. */
  readonly heading: string;
  readonly steps: readonly string[];
}

/** Undefined for any other row, and for one without steps. The inverse of stepList.ts. */
export function testRowOf({ label, text }: Row): TestRow | undefined {
  const sentences = Object.values(languages).find(({ labels }) => labels.test === label);
  const heading = `${sentences?.labels.steps}:`;
  const at = sentences === undefined ? -1 : text.indexOf(`. ${heading}`);
  if (at === -1) return undefined;
  const list = text.slice(at + `. ${heading}`.length);
  return {
    test: text.slice(0, at),
    heading,
    steps: list.slice(1).split(list.startsWith('\n') ? '\n' : '; '),
  };
}
