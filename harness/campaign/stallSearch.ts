/**
 * A stall takes minutes of virtual time to prove, so the seeds of a program give up early. Such a seed runs again with the full
 * limit, unless an earlier one has proved a stall of its kind. It then has no verdict.
 *
 * Workers know only of the proofs that came before their task. `ProvenStalls` sees the seeds in order, and takes back the proofs
 * that turn out to be needless, so that the result depends on neither jobs nor shards.
 */
import { message, withCoded } from '../contract/messages/index.ts';
import type { InternalFailure } from '../contract/results.ts';
import type { StallShape, Trial } from './trials/trial.ts';

export function shapeOf({ isLeftBehind }: InternalFailure): StallShape {
  return isLeftBehind === true ? 'left-behind' : 'no-write';
}

/** The trial of a run that gave up early, without its accusation. */
export function unproven({ seed, profile, operations, hash, probes, virtualMs }: Trial): Trial {
  const counts = {
    seed,
    profile,
    operations,
    hash,
    probes,
    ...(virtualMs !== undefined && { virtualMs }),
  };
  const verdict = { kind: null, explanation: '', unknown: message('seemed-to-stall'), vacuous: false };
  return withCoded({ ...counts, ...verdict, outcome: 'stuck', seemsStalled: true });
}

export class ProvenStalls {
  readonly shapes = new Set<StallShape>();

  /** What the trial counts as. Call it in seed order. */
  settle(trial: Trial): Trial {
    const { suspicion } = trial;
    if (suspicion === undefined) return trial;
    if (this.shapes.has(suspicion.shape)) return suspicion.unproven;
    if (suspicion.isProven) this.shapes.add(suspicion.shape);
    return trial;
  }
}
