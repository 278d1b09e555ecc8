/** Explains a trial's violation in every language, so that the reports can be regenerated in any of them. */
import { invariantAdvice } from '../../../reports/grade/invariants.ts';
import { languages } from '../../../reports/story/languages.ts';
import type { Op } from '../../contract/event.ts';
import { textIn, type GradedTrial } from '../../contract/grading.ts';
import type { Results } from '../../contract/results.ts';
import type { SimTrace } from '../../contract/trace.ts';
import { explainStored } from '../../engine/explainStored.ts';
import { withoutFailure } from '../../results/internalFailure.ts';

/** Empty if the run has no violation. */
export function explanations(
  folder: string,
  history: readonly Op[],
  results: Results,
  trace?: SimTrace,
): Partial<Pick<GradedTrial, 'why' | 'advice'>> {
  const translations = Object.entries(languages).flatMap(([language, sentences]) => {
    const explanation = explainStored(sentences, folder, history, withoutFailure(results), trace);
    return explanation === undefined ? [] : [[language, explanation] as const];
  });
  const { why, advice = {} } = invariantAdvice(results.internalFailure);
  if (translations.length === 0) return why === undefined ? {} : { why, advice };
  // The invariant is nearer to the mistake than what clients saw, but a cause that the history shows is nearer still.
  const whyIn = (language: string, what: string): string =>
    why === undefined ? what : `${what} ${textIn(why, language)}`;
  const hasCause = translations.some(([, { rows }]) => rows.length > 1);
  return {
    why: Object.fromEntries(translations.map(([language, { what }]) => [language, whyIn(language, what)])),
    advice: Object.fromEntries(
      translations.map(([language, { rows, lostWrite }]) => [
        language,
        [...rows, ...(hasCause ? [] : (advice[language] ?? [])), ...(lostWrite ? [lostWrite] : [])],
      ]),
    ),
  };
}
