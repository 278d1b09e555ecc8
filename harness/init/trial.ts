/** The trial of `init`, inside a worker: starts the program once, finds its API, and watches how its nodes behave. */
import { nodeNumber, type NodeId } from '../base/ids.ts';
import type { ApiProfile } from '../contract/apiProfile.ts';
import type { RunConfig } from '../contract/config.ts';
import type { RunSettings } from '../contract/runOptions.ts';
import type { RunningCluster, StartContext } from '../targets/systemUnderTest.ts';
import { hasOwnClient, loadAdapter } from '../targets/submission/adapter.ts';
import { adapterFile } from '../targets/submission/trust.ts';
import { planTest } from '../engine/planTest.ts';
import type { BuiltInApi, Findings, Mapped, TrialRequest } from '../contract/initTrial.ts';
import {
  counterSample,
  firstSample,
  formsAgain,
  losesData,
  storeSample,
  type Written,
} from './durability.ts';
import { MappingSearch } from './mapping.ts';
import { Prober, type Probe } from './prober.ts';
import { protocolAt } from './portProtocol.ts';
import { supportOf } from './recognition.ts';
import { followValue, hasTraffic } from './spread.ts';
import { measureTakeover, type Serving } from './takeover.ts';

/** How long the route of a built-in API may fail after the start. */
const joinMs = 3000;

/** Throws ProgramError if the program does not start. */
export async function tryProgram(
  settings: RunSettings,
  { candidates, builtIns, kills, cuts, only }: TrialRequest,
  context: StartContext,
): Promise<Findings> {
  const { target, config, model, description, profile } = await planTest(settings);
  const system = await target.start(config, context);
  const client = await system.connect();
  try {
    const { cluster } = system;
    const { entrances, nodes } = description.roster;
    const prober = new Prober(cluster, client, entrances, context.signal);
    const readyMs = target.startupMs ?? 0;
    if (only === 'restart') {
      const sample = await (model.api === 'crdt' ? counterSample : firstSample)(prober, profile, readyMs);
      return { kind: 'restarted', losesData: await losesData(cluster, prober, sample, readyMs) };
    }
    if (await speaksOnlyGrpc(prober, cluster, profile))
      return { kind: 'unmapped', speaksGrpc: true, exchanges: [] };
    const isAdapted = profile.isTranslated === true;
    const unfinished: BuiltInApi[] = [];
    for (const api of isAdapted ? [] : builtIns) {
      const support = await supportOf(prober, api, joinMs);
      if (support === 'likely') return { kind: 'recognised', api };
      if (support === 'unfinished') unfinished.push(api);
    }
    const search = new MappingSearch(prober, profile, isAdapted ? { writes: [], reads: [] } : candidates);
    const found = await search.find(readyMs);
    if ('kind' in found) return { ...found, unfinished };
    const written = { key: prober.newKey(), value: prober.newValue() };
    await prober.write(found.profile, found.node, written.key, written.value);
    const { mapping, spread } = await followValue(prober, cluster, found, written, readyMs);
    // One at a time, since a node that fails a concurrent write would look like a follower.
    const writes: Probe[] = [];
    // A node that serves no reads is the head of a chain, and a write at another would skip it or look like a takeover.
    for (const node of mapping.reader === mapping.node ? prober.entrances : [mapping.node])
      writes.push(await prober.write(mapping.profile, node, prober.newKey(), prober.newValue()));
    const unserved = isAdapted ? {} : await search.unserved(mapping);
    const serving = { cluster, prober, nodes, profile: mapping.profile };
    const mayCut = cuts && spread.behind.length === 0 && mapping.reader === mapping.node;
    return {
      kind: 'mapped',
      api: isAdapted ? { ...(mapping.api.values && { values: mapping.api.values }) } : mapping.api,
      ...spread,
      unfinished,
      runsClient: hasOwnClient(config.submission!),
      unclearMissing: mapping.unclearMissing,
      learntMissing: mapping.unlearnt?.unclearMissing,
      slowestMs: Math.max(
        mapping.slowestMs,
        ...writes.map(({ outcome, tookMs }) => (outcome.kind === 'ok' ? tookMs : 0)),
      ),
      writers: writes.filter(({ outcome }) => outcome.kind === 'ok').map(({ node }) => nodeNumber(node)),
      refusesClearly: writes.every(({ outcome }) => outcome.kind !== 'unclear'),
      hasTraffic: await hasTraffic(cluster),
      unserved,
      refusals: isAdapted || 'cas' in unserved ? undefined : await search.refusals(mapping),
      ...(mayCut && { takeover: await measureTakeover(serving) }),
      losesData: false,
      ...(kills && (await tryRestart(serving, config, readyMs, written, spread))),
    };
  } finally {
    client.close();
    await system.close();
  }
}

/** Whether a read gets no answer because the program speaks gRPC, which the profile does not expect. */
async function speaksOnlyGrpc(
  prober: Prober,
  cluster: RunningCluster,
  profile: ApiProfile,
): Promise<boolean> {
  const [first] = prober.entrances as [NodeId];
  const { response } = await prober.read(profile, first, prober.newKey());
  if (response.kind === 'answer' || profile.isTranslated === true || profile.isOwnProto === true)
    return false;
  return (await protocolAt(cluster.endpoint(first))) === 'grpc';
}

/** No run repeats an adapter's `setup`. Nodes that forget it need an operator after a crash, which is no bug of their protocol. */
async function tryRestart(
  { cluster, prober, profile }: Serving,
  { submission }: RunConfig,
  readyMs: number,
  written: Written,
  { readers }: Pick<Mapped, 'readers'>,
): Promise<Pick<Mapped, 'losesData' | 'forgetsSetup'>> {
  const answer = await losesData(cluster, prober, await storeSample(prober, profile, written), readyMs);
  if (answer === true || cluster.nodes.some((node) => cluster.isDown(node))) return { losesData: answer };
  const file = adapterFile(submission!);
  const { setup } = file === undefined ? (submission!.manifest.protocol ?? {}) : await loadAdapter(file);
  const forgetsSetup = setup !== undefined && !(await formsAgain(prober, profile, readers.length, readyMs));
  return { losesData: forgetsSetup ? false : answer, forgetsSetup };
}
