/** What a measured failure did, in a few words. The terminal and the report use the same ones. */
import type { FailureResults, LostWrites } from '../../harness/contract/bench.ts';
import type { Language } from '../../harness/contract/language.ts';
import { count, decimal, milliseconds } from '../data/format.ts';
import { failureWords } from './words/failure.ts';

/** Shorter interruptions are the requests that were under way when the node failed. */
export const interruptionMinMs = 50;

/** `serves`, `serves, after 1.2 s` or `writes fail`. It says nothing about lost writes. */
export function describeOutcome(
  failure: FailureResults,
  language: Language,
  kinds = failure.steady.stopped,
): string {
  const words = failureWords[language];
  if (kinds.length > 0) return describeStopped(kinds, language);
  const ms = failure.steady.afterMs;
  if (ms < interruptionMinMs) return words.serves;
  const seconds = decimal((ms / 1000).toFixed(ms < 995 ? 2 : 1), language);
  return words.servesAfterS(seconds);
}

/** `kinds` is not empty. */
export function describeStopped(kinds: readonly ('reads' | 'writes')[], language: Language): string {
  const words = failureWords[language];
  if (kinds.length > 1) return words.bothFail;
  return kinds[0] === 'reads' ? words.readsFail : words.writesFail;
}

/** `12`, or with the total `12 of 140`. */
export function describeLost(counted: LostWrites | undefined, language: Language, hasTotal = false): string {
  const words = failureWords[language];
  if (counted === undefined) return '–';
  if (counted.lost === null) return words.notTested;
  const lost = count(counted.lost, language);
  return hasTotal ? words.ofSamples(lost, count(counted.acknowledged, language)) : lost;
}

/** How long writes stopped on the majority's side when the leader was cut off. */
export function describeOutage(counted: LostWrites | undefined, language: Language): string {
  if (counted === undefined) return '–';
  if (counted.outageMs !== null) return milliseconds(counted.outageMs, language);
  return counted.lost === null ? '–' : failureWords[language].untilHealed;
}
