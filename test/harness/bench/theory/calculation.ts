/** What a quorum store does, by order statistics: a round ends with the k-th fastest of its n round trips. */
import type { Network, Random } from './networks.ts';

export interface Store {
  readonly n: number;
  readonly r: number;
  readonly w: number;
  /** A write first asks r replicas for their timestamps, and a read waits until w have its value. */
  readonly isAbd: boolean;
  readonly network: Network;
}

/** A write, and a later read at any node. Times are in milliseconds. */
export interface Trial {
  readonly write: number;
  readonly read: number;
  /** The read sees the write if it starts at least this long after the acknowledgement. */
  readonly freshFrom: number;
  /** How long the write takes to reach all replicas. */
  readonly spreading: number;
}

function kth(k: number, values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[k - 1]!;
}

export function trialOf({ n, r, w, isAbd, network }: Store, random: Random): Trial {
  const nodes = [...Array(n).keys()];
  const [writer, reader] = [Math.floor(random() * n), Math.floor(random() * n)];
  const hop = (): number => network.hop(random);
  const send = (from: number, to: number): number => (from === to ? 0 : network.message(random, from, to));

  const queried = nodes.map((node) => send(writer, node));
  const replied = queried.map((at, node) => at + send(node, writer));
  const query = isAbd ? kth(r, replied) : 0;
  // The times below count from the end of the query.
  const stored = nodes.map((node) =>
    node === writer ? network.ownCopy(random) : network.write(random, writer, node),
  );
  const confirmed = stored.map((at, node) => {
    if (node === writer) return at;
    // If the write overtakes the query, the reply to the query confirms it too.
    const byReply = isAbd && at < queried[node]! - query ? replied[node]! - query : Infinity;
    return Math.min(byReply, at + network.syncMs + send(node, writer));
  });
  const acknowledged = kth(w, confirmed) + hop();

  const toReader = hop();
  const answers = nodes.map((node) => {
    const asked = toReader + send(reader, node);
    return { at: asked + send(node, reader), freshFrom: stored[node]! - acknowledged - asked };
  });
  answers.sort((a, b) => a.at - b.at);
  return {
    write: hop() + query + network.syncMs + acknowledged,
    read: answers[(isAbd ? Math.max(r, w) : r) - 1]!.at + hop(),
    freshFrom: Math.min(...answers.slice(0, r).map(({ freshFrom }) => freshFrom)),
    spreading: Math.max(...stored),
  };
}

/** The shares that succeed among nodes that can reach only each other. */
export function successAmong(nodes: number, { r, w, isAbd }: Store): Record<'read' | 'write', number> {
  const both = Math.max(r, w);
  return { read: Number(nodes >= (isAbd ? both : r)), write: Number(nodes >= (isAbd ? both : w)) };
}
