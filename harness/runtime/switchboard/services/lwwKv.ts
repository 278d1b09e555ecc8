/** `lww-kv`: a last-write-wins store. Each request goes to a random replica, which may have missed some writes. */
import type { Json } from '../../../base/json.ts';
import { canonicalText, step } from './requests.ts';
import type { MakeService } from './service.ts';

const replicaCount = 5;

interface Stamped {
  readonly value: Json;
  /** A Lamport timestamp. The replica index, `by`, breaks ties. */
  readonly at: number;
  readonly by: number;
}

interface Replica {
  clock: number;
  readonly held: Map<string, Stamped>;
}

export const lwwKv: MakeService = (prng) => {
  const replicas = Array.from({ length: replicaCount }, (): Replica => ({ clock: 0, held: new Map() }));
  return {
    respond: (_client, request) => {
      const key = canonicalText(request['key'] ?? null);
      const by = prng.int(0, replicaCount);
      const replica = replicas[by] as Replica;
      // Unlike Maelstrom's other stores, its lww-kv ignores `create_if_not_exists`.
      const { response, written } = step(
        { ...request, create_if_not_exists: false },
        replica.held.get(key)?.value,
      );
      if (written !== undefined) replica.held.set(key, { value: written, at: ++replica.clock, by });
      // One gossip round per request, so reads converge soon after writes stop.
      gossip(replica, prng.pick(replicas));
      return response;
    },
  };
};

function gossip(from: Replica, to: Replica): void {
  to.clock = Math.max(to.clock, from.clock);
  for (const [key, theirs] of from.held) {
    const ours = to.held.get(key);
    const isNewer =
      ours === undefined || theirs.at > ours.at || (theirs.at === ours.at && theirs.by > ours.by);
    if (isNewer) to.held.set(key, theirs);
  }
}
