/**
 * The WARS model, which predicts the staleness of quorum reads from message latencies (Bailis et al.,
 * "Probabilistically Bounded Staleness for Practical Partial Quorums", VLDB 2012). For each replica, the write takes
 * W, its acknowledgement A, the read R and its response S. The write goes to all n replicas and completes with the
 * w-th acknowledgement; the read goes to all and uses the first r responses. It is stale if it reached each of these
 * r replicas before the write did.
 */
import type { Prng } from '../../base/prng.ts';
import type { Distribution, Legs } from '../../contract/latency.ts';
import { sampleUs } from '../../latency/sample.ts';
import { Exchange } from './exchange.ts';
import { Prediction } from './prediction.ts';

export interface Quorums {
  /** Replicas of a key. */
  readonly n: number;
  /** The read quorum. */
  readonly r: number;
  /** The write quorum. */
  readonly w: number;
}

/**
 * The paper's model: all links have the same latency distribution, and the coordinator is not a replica. O(trials ·
 * n).
 */
export function wars(quorums: Quorums, legs: Legs, trials: number, prng: Prng): Prediction {
  const [write, read] = [new Exchange(quorums.n), new Exchange(quorums.n)];
  const sample = (latenciesUs: Float64Array, distribution: Distribution): void => {
    for (let replica = 0; replica < latenciesUs.length; replica++)
      latenciesUs[replica] = sampleUs(distribution, prng);
  };
  return new Prediction(trials, () => {
    sample(write.requestUs, legs.write);
    sample(write.responseUs, legs.other);
    sample(read.requestUs, legs.other);
    sample(read.responseUs, legs.other);
    write.arrange();
    read.arrange();
    return {
      visibleUs: visibleUs(write, read, quorums),
      readUs: read.untilUs(quorums.r),
      writeUs: write.untilUs(quorums.w),
    };
  });
}

/**
 * The earliest delay after the write's acknowledgement at which this read would see it. One trial thus covers all
 * delays.
 */
export function visibleUs(write: Exchange, read: Exchange, { r, w }: Pick<Quorums, 'r' | 'w'>): number {
  let soonestUs = Infinity;
  for (const replica of read.order.subarray(0, r)) {
    const afterWriteUs = (write.requestUs[replica] ?? 0) - (read.requestUs[replica] ?? 0);
    soonestUs = Math.min(soonestUs, afterWriteUs);
  }
  return soonestUs - write.untilUs(w);
}
