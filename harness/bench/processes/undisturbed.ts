/** Keeps the figures of a disturbed measurement out of the results and the journal. */
import type { BenchVerdict } from '../../contract/bench.ts';
import { describeDisturbances, Disturbed, type Disturbance } from '../../contract/disturbance.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import { DisturbanceWatch } from '../../runtime/process/disturbanceWatch.ts';
import type { Clusters } from './warmClusters.ts';

export interface Measurement<Result> {
  readonly measure: (clusters: Clusters) => Promise<Result>;
  /** Whether a result counts although it was disturbed. */
  readonly stands?: (result: Result) => boolean;
  /** Adds what still counts of a disturbed result to that of the repetition. */
  readonly carryOver?: (disturbed: Result, repeated: Result) => Result;
}

type Attempt<Result> =
  | { readonly result: Result; readonly disturbances?: undefined }
  /** Without a result if it ended in an error. */
  | { readonly result?: Result; readonly disturbances: readonly Disturbance[] };

/** Repeats a disturbed measurement once. Throws Disturbed if that is disturbed too. */
export async function undisturbed<Result>(
  measurement: Measurement<Result>,
  clusters: Clusters,
  warn: (text: Phrase) => void,
): Promise<Result> {
  const first = await attempt(measurement, clusters);
  if (first.disturbances === undefined) return first.result;
  warn(message('bench-repeating', { what: describeDisturbances(first.disturbances) }));
  // They may have lost a node, or elected another leader.
  await clusters.warm?.close();
  const second = await attempt(measurement, clusters);
  if (second.disturbances !== undefined) {
    const what = describeDisturbances(second.disturbances);
    throw new Disturbed(second.disturbances, message('bench-disturbed-twice', { what }));
  }
  if (first.result === undefined || measurement.carryOver === undefined) return second.result;
  return measurement.carryOver(first.result, second.result);
}

/**
 * The judge has already set aside the violations that a disturbance may explain. One of linearizability alone leaves the claim
 * of a weaker system open.
 */
export const ofVerdict: Required<Omit<Measurement<BenchVerdict>, 'measure'>> = {
  stands: ({ valid }) => valid === false,
  carryOver: ({ linearizable }, repeated) =>
    linearizable === false ? { ...repeated, linearizable } : repeated,
};

async function attempt<Result>(
  { measure, stands }: Measurement<Result>,
  clusters: Clusters,
): Promise<Attempt<Result>> {
  const watch = clusters.warm?.watch ?? new DisturbanceWatch();
  try {
    const result = await measure({ ...clusters, watch });
    const { disturbances } = watch.recorded();
    return disturbances === undefined || stands?.(result) === true ? { result } : { result, disturbances };
  } catch (error) {
    const { disturbances } = error instanceof Disturbed ? error : watch.recorded();
    if (disturbances === undefined || clusters.signal.aborted) throw error;
    return { disturbances };
  }
}
