/**
 * Moves a program that the guest for its language refuses to the native guest. The work starts again with the option `native`,
 * so no result mixes two guests, and whatever stores or prints the options also records the guest.
 */
import { ProgramError, UsageError } from '../contract/exit.ts';
import { inEnglish, message, phraseOfError, withCoded, type Phrase } from '../contract/messages/index.ts';
import { isAboutCpuLimit, Refusal, type Refused } from '../engine/refusal.ts';
import type { SimResult } from './result.ts';

export function hasFallback(error: unknown): error is Refusal {
  return error instanceof Refusal && error.refused.hasFallback;
}

/** `natively` gets the feature that was refused. If it is refused too, the UsageError has both reasons. */
export async function withFallback<T>(
  first: () => Promise<T>,
  natively: (feature: Phrase) => Promise<T>,
): Promise<T> {
  try {
    return await first();
  } catch (error) {
    // The native guest would compute for just as long.
    if (!hasFallback(error) || isAboutCpuLimit(error.refused.feature)) throw error;
    return natively(error.refused.feature).catch((second: unknown) => rethrowWith(error.refused, second));
  }
}

function rethrowWith({ feature, command }: Refused, error: unknown): never {
  if (error instanceof Refusal && inEnglish(error.refused.feature) !== inEnglish(feature))
    throw new UsageError(message('refused-twice', { feature, second: error.refused.feature, command }));
  // The program does something unusual, so the cause may well be a difference from a real machine.
  if (error instanceof ProgramError && error.problem.kind !== 'build')
    throw new UsageError(message('fallback-failed', { feature, problem: phraseOfError(error), command }));
  throw error;
}

export function withCaveat(result: SimResult, caveat: Phrase | undefined): SimResult {
  return caveat === undefined ? result : withCoded({ ...result, caveats: [caveat, ...result.caveats] });
}

/** The caveat that names what the first guest refused, if it did. */
export function refusalCaveatOf({ coded = [] }: Pick<SimResult, 'coded'>): Phrase | undefined {
  return coded.find(({ code }) => code === 'fell-back' || code === 'stopped-at-refusal');
}
