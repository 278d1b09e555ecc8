/** The trial of `init`, inside a worker: starts the program once, finds its API, and watches how its nodes behave. */
import { nodeNumber, type NodeId } from '../base/ids.ts';
import { rosterOf } from '../contract/roster.ts';
import type { RunSettings } from '../contract/runOptions.ts';
import type { StartContext } from '../targets/systemUnderTest.ts';
import { planTest } from '../engine/planTest.ts';
import type { BuiltInApi, Findings, Mapped, TrialRequest } from '../contract/initTrial.ts';
import { counterSample, losesData, storeSample, type Written } from './durability.ts';
import { MappingSearch, type Mapping } from './mapping.ts';
import { Prober, type Probe } from './prober.ts';
import { protocolAt } from './protocol.ts';
import { supportOf } from './recognition.ts';

/** How long a node may refuse reads, as a follower does for ever, before it no longer counts as a reader. */
const refusalMs = 2000;
/** How long the route of a built-in API may fail after the start. */
const joinMs = 3000;
/** How often a write that missed a node is repeated, and how long each may take to show. */
const repeatsMax = 12;
const repeatMs = 200;

/** Throws ProgramError if the program does not start. */
export async function tryProgram(
  settings: RunSettings,
  { folder, candidates, builtIns, mayDownload, kills }: TrialRequest,
  { signal, runOnHost }: Omit<StartContext, 'folder'>,
): Promise<Findings> {
  const { target, config, model, profile } = await planTest(settings);
  const system = await target.start(config, {
    folder,
    signal,
    runOnHost: mayDownload ? runOnHost : undefined,
  });
  const client = await system.connect();
  try {
    const { cluster } = system;
    const prober = new Prober(
      cluster,
      client,
      rosterOf(model, config.options, config.nodes).entrances,
      signal,
    );
    const readyMs = target.startupMs ?? 0;
    if (model.api === 'crdt') {
      const sample = await counterSample(prober, profile, readyMs);
      const isLost = sample !== undefined && (await losesData(cluster, prober, sample, readyMs));
      return { kind: 'counted', losesData: isLost };
    }
    const [first] = prober.entrances as [NodeId];
    const { response } = await prober.read(profile, first, prober.newKey());
    const isMisunderstood = response.kind !== 'answer' && profile.isOwnProto !== true;
    if (isMisunderstood && (await protocolAt(cluster.endpoint(first))) === 'grpc')
      return { kind: 'unmapped', speaksGrpc: true, exchanges: [] };
    const unfinished: BuiltInApi[] = [];
    for (const api of builtIns) {
      const support = await supportOf(prober, api, joinMs);
      if (support === 'likely') return { kind: 'recognised', api };
      if (support === 'unfinished') unfinished.push(api);
    }
    const search = new MappingSearch(prober, profile, candidates);
    const mapping = await search.find(readyMs);
    if ('kind' in mapping) return { ...mapping, unfinished };
    const written = { key: prober.newKey(), value: prober.newValue() };
    await prober.write(mapping.profile, mapping.node, written.key, written.value);
    const spread = await spreadOf(prober, mapping, written, readyMs);
    // One at a time, since a node that fails a concurrent write would look like a follower.
    const writes: Probe[] = [];
    for (const node of prober.entrances)
      writes.push(await prober.write(mapping.profile, node, prober.newKey(), prober.newValue()));
    return {
      kind: 'mapped',
      api: mapping.api,
      ...spread,
      unfinished,
      unclearMissing: mapping.unclearMissing,
      slowestMs: Math.max(
        mapping.slowestMs,
        ...writes.map(({ outcome, tookMs }) => (outcome.kind === 'ok' ? tookMs : 0)),
      ),
      writers: writes.filter(({ outcome }) => outcome.kind === 'ok').map(({ node }) => nodeNumber(node)),
      refusesClearly: writes.every(({ outcome }) => outcome.kind !== 'unclear'),
      hasTraffic: (await cluster.traffic()).some(({ passed }) => passed > 0),
      unserved: await search.unserved(mapping),
      losesData:
        kills && (await losesData(cluster, prober, storeSample(prober, mapping.profile, written), readyMs)),
    };
  } finally {
    client.close();
    await system.close();
  }
}

async function spreadOf(
  prober: Prober,
  { profile, node: writer }: Mapping,
  { key, value }: Written,
  limitMs: number,
): Promise<Pick<Mapped, 'readers' | 'behind' | 'missed'>> {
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
