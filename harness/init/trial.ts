/** The trial of `init`, inside a worker: starts the program once, finds its API, and watches how its nodes behave. */
import { nodeNumber, type NodeId } from '../base/ids.ts';
import { rosterOf } from '../contract/roster.ts';
import type { RunSettings } from '../contract/runOptions.ts';
import type { RunningCluster, StartContext } from '../targets/systemUnderTest.ts';
import { planTest } from '../engine/planTest.ts';
import type { Findings, Mapped, TrialRequest } from '../contract/initTrial.ts';
import { MappingSearch, type Mapping } from './mapping.ts';
import { Prober, type Probe } from './prober.ts';
import { protocolAt } from './protocol.ts';

/** How long a node may refuse reads, as a follower does for ever, before it no longer counts as a reader. */
const refusalMs = 2000;
/** How long restarted nodes may take to replay their logs. */
const replayMs = 3000;
/** How often a write that missed a node is repeated, and how long each may take to show. */
const repeatsMax = 12;
const repeatMs = 200;

/** Throws ProgramError if the program does not start. */
export async function tryProgram(
  settings: RunSettings,
  { folder, candidates, mayDownload, kills }: TrialRequest,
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
    const [first] = prober.entrances as [NodeId];
    const { response } = await prober.read(profile, first, prober.newKey());
    const isMisunderstood = response.kind !== 'answer' && profile.isOwnProto !== true;
    if (isMisunderstood && (await protocolAt(cluster.endpoint(first))) === 'grpc')
      return { kind: 'unmapped', speaksGrpc: true, exchanges: [] };
    const readyMs = target.startupMs ?? 0;
    const search = new MappingSearch(prober, profile, candidates);
    const mapping = await search.find(readyMs);
    if ('kind' in mapping) return mapping;
    const written = { key: prober.newKey(), value: prober.newValue() };
    await prober.write(mapping.profile, mapping.node, written.key, written.value);
    const spread = await spreadOf(prober, mapping, written, readyMs);
    // One at a time, since a node that fails a concurrent write would look like a follower.
    const writes: Probe[] = [];
    for (const node of prober.entrances)
      writes.push(await prober.write(mapping.profile, node, prober.newKey(), prober.newValue()));
    return {
      ...{ kind: 'mapped', api: mapping.api, ...spread },
      unclearMissing: mapping.unclearMissing,
      slowestMs: Math.max(
        mapping.slowestMs,
        ...writes.map(({ outcome, tookMs }) => (outcome.kind === 'ok' ? tookMs : 0)),
      ),
      writers: writes.filter(({ outcome }) => outcome.kind === 'ok').map(({ node }) => nodeNumber(node)),
      refusesClearly: writes.every(({ outcome }) => outcome.kind !== 'unclear'),
      hasTraffic: (await cluster.traffic()).some(({ passed }) => passed > 0),
      unserved: await search.unserved(mapping),
      losesData: kills && (await losesData(cluster, prober, mapping, written, readyMs)),
    };
  } finally {
    client.close();
    await system.close();
  }
}

interface Written {
  readonly key: string;
  readonly value: number;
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

/** False if the nodes do not come back far enough to tell. */
async function losesData(
  cluster: RunningCluster,
  prober: Prober,
  { profile }: Mapping,
  { key, value }: Written,
  limitMs: number,
): Promise<boolean> {
  await cluster.perform(cluster.nodes.map((node) => ({ kind: 'kill', node })));
  const problems = await cluster.perform(cluster.nodes.map((node) => ({ kind: 'start', node })));
  // A new leader applies its log once it has committed an entry of its own.
  const acceptsWrite = async (): Promise<boolean> => {
    const writes = await Promise.all(
      prober.entrances.map((node) => prober.write(profile, node, prober.newKey(), prober.newValue())),
    );
    return writes.some(({ outcome }) => outcome.kind === 'ok');
  };
  if (problems.length > 0 || !(await prober.eventually(limitMs, acceptsWrite))) return false;
  return !(await prober.eventually(replayMs, async () =>
    (await Promise.all(prober.entrances.map((node) => prober.valueAt(profile, node, key)))).includes(value),
  ));
}
