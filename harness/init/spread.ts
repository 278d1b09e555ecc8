/** Follows one written value through a running cluster, to see which nodes serve it. */
import { nodeNumber, type NodeId } from '../base/ids.ts';
import type { Mapped } from '../contract/initTrial.ts';
import type { RunningCluster } from '../targets/systemUnderTest.ts';
import type { Written } from './durability.ts';
import type { Mapping } from './mapping.ts';
import type { Prober } from './prober.ts';

type Spread = Pick<Mapped, 'readers' | 'behind' | 'missed'>;
type Links = Pick<RunningCluster, 'nodes' | 'traffic'>;

/** How long a node may refuse reads, as a follower does for ever, before it no longer counts as a reader. */
const refusalMs = 2000;
/** How often a write that missed a node is repeated, and how long each may take to show. */
const repeatsMax = 12;
const repeatMs = 200;

/** Returns the mapping too, since the other nodes may refute what it has learnt about missing keys. */
export async function followValue(
  prober: Prober,
  cluster: Links,
  mapping: Mapping,
  written: Written,
  limitMs: number,
): Promise<{ readonly mapping: Mapping; readonly spread: Spread }> {
  const endMs = performance.now() + limitMs;
  const leftMs = (): number => Math.max(refusalMs, endMs - performance.now());
  // The first heartbeat may take many seconds, and until then a node may have no role and no peers.
  await prober.eventually(limitMs, () => haveMet(prober, cluster, mapping, written));
  const spread = await spreadOf(prober, mapping, written, leftMs());
  const { unlearnt } = mapping;
  if (unlearnt === undefined || spread.behind.length === 0) return { mapping, spread };
  // A node that gives the response of a missing key for ever may be refusing to read.
  return { mapping: unlearnt, spread: await spreadOf(prober, unlearnt, written, leftMs()) };
}

export async function hasTraffic(cluster: Links): Promise<boolean> {
  return (await cluster.traffic()).some(({ passed }) => passed > 0);
}

/** Nodes may also share their data without the links, as through a file. */
async function haveMet(
  prober: Prober,
  cluster: Links,
  { profile, node: writer }: Mapping,
  { key, value }: Written,
): Promise<boolean> {
  if (cluster.nodes.length === 1 || (await hasTraffic(cluster))) return true;
  const others = prober.entrances.filter((node) => node !== writer);
  const found = await Promise.all(others.map((node) => prober.valueAt(profile, node, key)));
  return found.includes(value);
}

async function spreadOf(
  prober: Prober,
  { profile, node: writer }: Mapping,
  { key, value }: Written,
  limitMs: number,
): Promise<Spread> {
  const startMs = performance.now();
  const [readers, behind] = [new Set<NodeId>(), new Set<NodeId>()];
  const settles = async (node: NodeId): Promise<boolean> => {
    const found = await prober.valueAt(profile, node, key);
    if (found === value) readers.add(node);
    else if (found !== undefined) behind.add(node);
    return found === value || (!behind.has(node) && performance.now() - startMs > refusalMs);
  };
  await Promise.all(prober.entrances.map((node) => prober.eventually(limitMs, () => settles(node))));
  const lacking = (): readonly NodeId[] =>
    prober.entrances.filter((node) => behind.has(node) && !readers.has(node));
  const late = lacking();
  // A program may stop replicating at a quorum. The key stays the same, since another could belong to another shard.
  for (let repeat = 0; repeat < repeatsMax && lacking().length > 0; repeat++) {
    await prober.write(profile, writer, key, value);
    await Promise.all(lacking().map((node) => prober.eventually(repeatMs, () => settles(node))));
  }
  return {
    readers: [...readers].map(nodeNumber),
    behind: lacking().map(nodeNumber),
    missed: late.filter((node) => readers.has(node)).map(nodeNumber),
  };
}
