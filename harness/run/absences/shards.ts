/**
 * Finds out with probes whether the nodes divide the keys, and by which key the takeover of a shard can be seen. The workload's
 * keys will not do: a short run has few, and a long one moves on to new ones, whose owner nobody knows, before a failover ends.
 */
import type { NodeId } from '../../base/ids.ts';
import type { DirectedRun } from '../director.ts';
import type { Waits } from '../waits.ts';

/** One of two shards has all of these once in 2,000 times. */
const surveyedKeys = 12;
/** A node with its share of the keys has none of these once in 3,000 times. */
const keysPerNode = 8;

/** Some clients take a key for the number in it. These are below those of the other probes. */
const keyAt = (number: number): string => `probe${999_000 - number}`;

/** Whether a node refuses a key that another accepts, and still accepts its own. */
export function* dividesKeys({ progress, members }: DirectedRun): Waits<boolean> {
  const node = yield* progress.awaitService(members, progress.paceMs, keyAt(0));
  if (node === undefined) return false;
  for (let number = 1; number < surveyedKeys; number++) {
    const accepts = yield* progress.accepts(node, keyAt(number));
    if (accepts === undefined) return false;
    if (accepts) continue;
    const others = members.filter((other) => other !== node);
    const owner = yield* progress.awaitService(others, progress.paceMs, keyAt(number));
    return owner !== undefined && (yield* progress.accepts(node, keyAt(0))) === true;
  }
  return false;
}

/** A key that the node has just written. Undefined if it accepts none, as a replica does. */
export function* ownKeyOf({ progress, members }: DirectedRun, node: NodeId): Waits<string | undefined> {
  for (let number = 0; number < keysPerNode * members.length; number++) {
    const accepts = yield* progress.accepts(node, keyAt(number));
    if (accepts === undefined) return undefined;
    if (accepts) return keyAt(number);
  }
  return undefined;
}
