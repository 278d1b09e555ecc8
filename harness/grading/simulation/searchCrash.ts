/** What it means that a node has crashed by itself or hung in a generated run. */
import { faultEventsIn } from '../../contract/faultEvent.ts';
import type { Op } from '../../contract/event.ts';
import type { GradedTrial } from '../../contract/grading.ts';
import { inEveryLanguage, message, phraseOf, quotationsIn } from '../../contract/messages/index.ts';
import type { InternalFailure } from '../../contract/results.ts';
import type { ItemPromise, SearchFault } from '../../contract/statement.ts';

/** The node no longer responds, so it breaks the first promise `answered` that applies after the faults so far. */
export function searchCrashOf(
  crash: InternalFailure,
  promises: readonly ItemPromise[],
  history: readonly Op[],
): Pick<GradedTrial, 'outcome' | 'why' | 'crashOutput' | 'brokenPromise' | 'isAtLimit'> {
  const faults = faultEventsIn(history).flatMap((event) => (event.kind === 'start' ? [event.fault] : []));
  const hasHappened = (name: SearchFault): boolean => faults.includes(name);
  const broken = promises.find(
    ({ rule, after, unless = [] }) =>
      rule === 'answered' && (after?.some(hasHappened) ?? true) && !unless.some(hasHappened),
  );
  const explanation = phraseOf(crash, crash.explanation);
  const ending = {
    crashOutput: quotationsIn(explanation),
    ...(crash.kind !== 'crash' && { isAtLimit: true as const }),
  };
  if (broken === undefined) return { outcome: 'undecided', why: inEveryLanguage(explanation), ...ending };
  const why = inEveryLanguage(message('promise.broken-by-crash', { explanation }));
  return { outcome: 'violated', why, ...ending, brokenPromise: { rule: broken.rule, item: broken.item } };
}
