/** Adds a failure inside the cluster to the verdict on a history, and takes it out again. */
import { phrase, phraseOf, withCoded } from '../contract/messages/index.ts';
import type { InternalFailure, Results } from '../contract/results.ts';
import { worst } from '../contract/verdict.ts';
import { decidingVerdicts } from './standing.ts';

type Judged = Pick<Results, 'valid' | 'reasons' | 'internalFailure'>;

export function withFailure<T extends Judged>(results: T, failure: InternalFailure | null): T {
  if (failure === null) return results;
  const reason = phrase`${failure.kind}: ${phraseOf(failure, failure.explanation)}`;
  const reasons = results.valid === false ? [reason, ...results.reasons] : [reason];
  const judged: Judged = results;
  return { ...results, ...withCoded({ ...judged, valid: false, reasons, internalFailure: failure }) };
}

/** The verdict on the history alone. Only a violation keeps its reasons. */
export function withoutFailure({ internalFailure, ...results }: Results): Results {
  if (internalFailure === undefined) return results;
  const verdicts = decidingVerdicts(results).map(([, { valid }]) => valid);
  if (results.gaps?.length) verdicts.push('unknown');
  return withCoded({ ...results, valid: worst(verdicts), reasons: results.reasons.slice(1) });
}
