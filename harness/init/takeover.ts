/** Finds out whether the other nodes serve without each one, and how soon. It cuts off each node in turn, as a run does. */
import { nodeNumber, type NodeId } from '../base/ids.ts';
import { absenceLimits } from '../contract/absence.ts';
import type { ApiProfile } from '../contract/apiProfile.ts';
import type { Takeover } from '../contract/initTrial.ts';
import { openLink, type LinkRule } from '../contract/runtime.ts';
import { linksOf } from '../run/progress/missedWrite.ts';
import type { RunningCluster } from '../targets/systemUnderTest.ts';
import type { Prober } from './prober.ts';
import { hasTraffic } from './spread.ts';

export interface Serving {
  readonly cluster: RunningCluster;
  readonly prober: Prober;
  readonly profile: ApiProfile;
  /** Without the proxies. */
  readonly nodes: readonly NodeId[];
}

/** A follower may forward a write to the absent leader, and wait long for it. It gets another after this time. */
const retryMs = 500;

/** Stops at the first node without which the others do not serve. Undefined if the cluster did not serve to begin with. */
export async function measureTakeover(serving: Serving): Promise<Takeover | undefined> {
  // Without traffic on the links, a cut would separate nothing.
  if (serving.nodes.length < 2 || !(await hasTraffic(serving.cluster))) return undefined;
  const writers = await writersAmong(serving, serving.prober.entrances, absenceLimits.returnMs);
  if (writers.length === 0) return undefined;
  // A sole writer goes first, so that its successor has a turn too.
  const order = serving.nodes.toSorted((one, other) => +writers.includes(other) - +writers.includes(one));
  const servedMs: number[] = [];
  for (const node of order) {
    const turn = await turnWithout(serving, node);
    if (typeof turn !== 'number') return { servedMs, needed: nodeNumber(node), ...turn };
    servedMs.push(turn);
    if ((await writersAmong(serving, serving.prober.entrances, absenceLimits.returnMs)).length === 0) break;
  }
  return { servedMs };
}

/** How long the others needed to accept a write, or else what they did instead. */
async function turnWithout(
  serving: Serving,
  node: NodeId,
): Promise<number | Pick<Takeover, 'heir' | 'wereSilent'>> {
  const { cluster, prober, profile, nodes } = serving;
  const portsOf = (one: NodeId): readonly number[] => cluster.listensOn?.(one) ?? [];
  const opened = (other: NodeId): number =>
    portsOf(other).filter((port) => portsOf(node).includes(port)).length;
  const sharedBefore = nodes.map(opened);
  const setLinks = (mode: LinkRule['mode']): Promise<unknown> =>
    cluster.perform(linksOf(node, cluster.nodes, { ...openLink, mode }));
  await setLinks('reset');
  const startMs = performance.now();
  const others = prober.entrances.filter((other) => other !== node);
  const hasServed = (await writersAmong(serving, others, absenceLimits.usualMs)).length > 0;
  const tookMs = performance.now() - startMs;
  const heir = nodes.find((other, at) => other !== node && opened(other) > sharedBefore[at]!);
  const reads = await Promise.all(
    hasServed ? [] : others.map((other) => prober.read(profile, other, prober.newKey())),
  );
  await setLinks(openLink.mode);
  if (hasServed) return tookMs;
  if (heir !== undefined) return { heir: nodeNumber(heir) };
  return { wereSilent: reads.every(({ response }) => response.kind !== 'answer') };
}

/** Writes at each node until one accepts. A node that keeps a request waiting does not hold up the others. */
async function writersAmong(
  { prober, profile }: Serving,
  nodes: readonly NodeId[],
  limitMs: number,
): Promise<readonly NodeId[]> {
  const writers: NodeId[] = [];
  const open = new Map<NodeId, number>();
  let failure: Error | undefined;
  const write = async (node: NodeId): Promise<void> => {
    open.set(node, performance.now());
    const { outcome } = await prober.write(profile, node, prober.newKey(), prober.newValue());
    open.delete(node);
    if (outcome.kind === 'ok') writers.push(node);
  };
  await prober.eventually(limitMs, () => {
    if (failure !== undefined) throw failure;
    if (writers.length > 0) return Promise.resolve(true);
    for (const node of nodes)
      if (performance.now() - (open.get(node) ?? -Infinity) > retryMs)
        write(node).catch((error: Error) => (failure = error));
    return Promise.resolve(false);
  });
  return [...writers];
}
