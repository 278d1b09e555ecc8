/** Chooses the hints of an item that fit the run in which it failed. */
import type { Hint, Text } from '../../harness/contract/grading.ts';
import type { Band } from '../data/bands.ts';

/** `faults` are those that began before the failure. It is undefined without a run, which then contradicts no hint. */
export function fittingHints(hints: readonly Hint[], faults: readonly Band[] | undefined): readonly Text[] {
  return hints.flatMap((hint) => {
    if (typeof hint === 'string') return [hint];
    const { after, ...text } = hint;
    const fits =
      after === undefined || faults === undefined || faults.some(({ fault }) => after.includes(fault));
    return fits ? [text as Text] : [];
  });
}
