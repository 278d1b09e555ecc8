/**
 * Anti-entropy (DeCandia et al. 2007, §4.7). Periodically, a node compares its Merkle tree with one peer's, from the
 * root down to the leaves that differ, and each sends the versions that the other lacks. The exchange is stateless,
 * so any message may be lost: the next round starts over.
 *
 *     A: compare, level 0 ──▶ B: compare, level 1 ──▶ A: compare, level 2 ──▶ B: summaries ──▶ A: versions, wanted ──▶ B: versions
 */
import type { NodeId } from '../../harness/base/ids.ts';
import { childrenOf, leafLevel, versionDigest, type MerkleTree } from './merkle.ts';
import type { Message, Summary, Version } from './messages.ts';
import { isReplica, store, type Replica } from './replica.ts';
import { compareTimestamps } from './timestamps.ts';

type Compare = Extract<Message, { type: 'compare' }>;
type Summaries = Extract<Message, { type: 'summaries' }>;
type Versions = Extract<Message, { type: 'versions' }>;

/** The maximum numbers of leaves and versions per exchange. The rest waits for the next round. */
const leavesMax = 32;
const versionsMax = 256;

/** Starts a comparison with the next peer, round-robin. */
export function onAntiEntropyTimeout(replica: Replica): void {
  const { trees, out, options } = replica;
  const peers = [...trees.keys()];
  const peer = peers[replica.comparisons++ % peers.length];
  const tree = peer === undefined ? undefined : trees.get(peer);
  if (peer === undefined || tree === undefined) return;
  out.send(peer, { type: 'compare', level: 0, digests: [[0, tree.digest(0, 0)]] });
  out.setTimer('anti-entropy', options.antiEntropyInterval);
}

/** Responds with the children of the subtrees that differ or, at leaf level, with summaries of their keys. */
export function onCompare(replica: Replica, from: NodeId, { level, digests }: Compare): void {
  const tree = replica.trees.get(from);
  if (tree === undefined) return;
  const differing = replica.rules.differing(
    digests
      .filter(([position, digest]) => tree.digest(level, position) !== digest)
      .map(([position]) => position),
  );
  if (differing.length === 0) return;
  replica.out.send(
    from,
    level < leafLevel ? compareChildren(tree, level, differing) : summaries(replica, from, differing),
  );
}

function compareChildren(tree: MerkleTree, level: number, positions: readonly number[]): Compare {
  const digests = positions
    .flatMap(childrenOf)
    .map((position): readonly [number, number] => [position, tree.digest(level + 1, position)]);
  return { type: 'compare', level: level + 1, digests };
}

function summaries(replica: Replica, to: NodeId, positions: readonly number[]): Summaries {
  const leaves = positions.slice(0, leavesMax);
  const shared = sharedIn(replica, to, leaves).map(([key, version]): Summary => [
    key,
    version.timestamp,
    versionDigest(key, version),
  ]);
  return { type: 'summaries', leaves, summaries: shared };
}

/** The versions in these leaves that both this node and `peer` replicate. O(keys in the leaves). */
function sharedIn(
  { leaves, versions, ring }: Replica,
  peer: NodeId,
  positions: readonly number[],
): readonly (readonly [key: string, version: Version])[] {
  return positions
    .flatMap((position) => [...(leaves.get(position) ?? [])])
    .filter((key) => ring.replicas(key).includes(peer))
    .flatMap((key): (readonly [string, Version])[] => {
      const version = versions.get(key);
      return version === undefined ? [] : [[key, version]];
    });
}

/** Sends the versions that the peer lacks, and requests those that this node lacks. */
export function onSummaries(replica: Replica, from: NodeId, message: Summaries): void {
  const theirs = new Map(message.summaries.map(([key, timestamp, digest]) => [key, { timestamp, digest }]));
  const versions = sharedIn(replica, from, message.leaves).filter(([key, version]) => {
    const summary = theirs.get(key);
    if (summary === undefined) return true;
    const order = compareTimestamps(version.timestamp, summary.timestamp);
    // Equal timestamps with different digests are ordered by value, so both versions are exchanged.
    return order > 0 || (order === 0 && versionDigest(key, version) !== summary.digest);
  });
  const wanted = message.summaries
    .filter(([key, timestamp, digest]) => {
      const held = replica.versions.get(key);
      if (held === undefined) return true;
      const order = compareTimestamps(timestamp, held.timestamp);
      return order > 0 || (order === 0 && versionDigest(key, held) !== digest);
    })
    .map(([key]) => key);
  if (versions.length === 0 && wanted.length === 0) return;
  replica.out.send(from, {
    type: 'versions',
    versions: versions.slice(0, versionsMax),
    wanted: wanted.slice(0, versionsMax),
  });
}

export function onVersions(replica: Replica, from: NodeId, { versions, wanted }: Versions): void {
  for (const [key, version] of versions) {
    if (!isReplica(replica, replica.self, key)) continue;
    if (store(replica, key, version) === 'success') replica.out.probe('anti-entropy-repaired');
  }
  const requested = wanted.flatMap((key): (readonly [string, Version])[] => {
    const version = replica.versions.get(key);
    return version === undefined ? [] : [[key, version]];
  });
  if (requested.length > 0) replica.out.send(from, { type: 'versions', versions: requested, wanted: [] });
}
