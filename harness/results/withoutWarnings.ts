/** Leaves out the warnings that say nothing in some place, such as one that the text beside it already tells. */
import type { Results } from '../contract/results.ts';

/** `codes` are those of their messages. The results must not have been translated yet. */
export function withoutWarnings<Shown extends Pick<Results, 'warnings' | 'coded'>>(
  results: Shown,
  codes: readonly string[],
): Shown {
  const unwanted = (results.coded ?? []).filter(({ code }) => codes.includes(code)).map(({ text }) => text);
  return { ...results, warnings: results.warnings.filter((warning) => !unwanted.includes(warning)) };
}
