/**
 * Compares the throughput of the harness and of autocannon. They alternate on the same 3-node Raft cluster, with the same number
 * of connections and the same operations. On a noisy machine only the ratio within a round is meaningful.
 */
import autocannon from 'autocannon';
import { join } from 'node:path';
import type { NodeId } from '../base/ids.ts';
import { createPrng } from '../base/prng.ts';
import { describeSystem } from '../contract/systemDescription.ts';
import { HttpClient } from '../runtime/process/httpClient.ts';
import type { RunningCluster } from '../targets/systemUnderTest.ts';
import { driveRun } from '../runtime/process/processDriver.ts';
import type { RunConfig } from '../contract/config.ts';
import { HarnessError } from '../contract/exit.ts';
import { HistoryWriter } from '../history/historyWriter.ts';
import { Runner } from '../run/runner.ts';
import { planRun, type Plan } from '../engine/plan.ts';
import { withTemporaryFolder } from '../runtime/temporaryFolder.ts';
import { referenceTarget } from '../targets/reference/target.ts';
import { waitForLeader } from '../bench/index.ts';
import { median } from '../base/median.ts';
import { keyOf, mixedLoad, valueOf } from './mixedLoad.ts';

export interface HarnessSettings {
  readonly rounds: number;
  readonly seconds: number;
  readonly connections: number;
  /** Takes effect between rounds. */
  readonly signal: AbortSignal;
  readonly onRound: (round: HarnessRound) => void;
}

interface RoundsSettings extends HarnessSettings, Plan {
  /** For node data and histories. */
  readonly folder: string;
}

/** The output of `--json`; see benchHarness.schema.json. The measurements are medians over the rounds. */
export interface HarnessSummary {
  readonly ratio: number;
  readonly ratioAim: number;
  readonly writesPerFsync: number;
  readonly rounds: readonly HarnessRound[];
}

export interface HarnessRound {
  readonly harnessPerSecond: number;
  readonly autocannonPerSecond: number;
  /** Acknowledged writes per fdatasync on the leader, which shows the effect of group commit. */
  readonly writesPerFsync: number;
}

/** The unmeasured start of a round, in which connections open and the code warms up. */
const warmUpSeconds = 1;
/** The maximum number of rounds to repeat because the leader changed, which happens on a busy machine. */
const disturbedMax = 10;
const electionMs = 60_000;

/** The target, as a fraction of autocannon's throughput. */
const ratioAim = 0.8;

export async function benchHarness(settings: HarnessSettings): Promise<HarnessSummary> {
  const plan = planRun(
    referenceTarget({
      model: 'raft',
      nodes: 3,
      concurrency: settings.connections,
      rate: 0,
      timeLimit: settings.seconds,
      faults: 'none',
      faultInterval: 5,
      seed: 1,
      network: 'links',
      // Keeps a busy machine from causing elections.
      set: ['electionTimeoutMs=1000'],
    }),
  );
  return summaryOf(
    await withTemporaryFolder('ordeal-bench-', (folder) => runRounds({ ...settings, ...plan, folder })),
  );
}

export function summaryOf(rounds: readonly HarnessRound[]): HarnessSummary {
  const ratio = median(rounds.map((round) => round.harnessPerSecond / round.autocannonPerSecond));
  return { ratio, ratioAim, writesPerFsync: median(rounds.map((round) => round.writesPerFsync)), rounds };
}

async function runRounds(settings: RoundsSettings): Promise<readonly HarnessRound[]> {
  const { target, config, folder, signal } = settings;
  const running = await target.start(config, { folder, signal });
  const { cluster } = running;
  const client = new HttpClient();
  try {
    const rounds: HarnessRound[] = [];
    for (let number = 0; rounds.length < settings.rounds; number++) {
      signal.throwIfAborted();
      const leader = await waitForLeader(settings, running, cluster.nodes, signal, electionMs);
      if (leader === null) throw new HarnessError('the cluster does not report its leader');
      const before = await syncsOf(cluster, client, leader);
      const harnessResult = await runHarness({
        ...settings,
        cluster,
        historyFile: join(folder, `round-${number}.jsonl`),
      });
      const syncs = (await syncsOf(cluster, client, leader)) - before;
      const autocannonResult = await runAutocannon(cluster.url(leader), config);
      if (autocannonResult.refused > 0) {
        if (number < settings.rounds + disturbedMax) continue;
        throw new HarnessError(`autocannon got ${autocannonResult.refused} non-2xx responses from ${leader}`);
      }
      const round = {
        harnessPerSecond: harnessResult.perSecond,
        autocannonPerSecond: autocannonResult.perSecond,
        writesPerFsync: harnessResult.writes / Math.max(1, syncs),
      };
      settings.onRound(round);
      rounds.push(round);
    }
    return rounds;
  } finally {
    client.close();
    await running.close();
  }
}

/** Completed fdatasyncs of a node since it started. */
async function syncsOf(cluster: RunningCluster, client: HttpClient, node: NodeId): Promise<number> {
  const outcome = await client.send(cluster.endpoint(node), { method: 'GET', path: '/status' }, 5000);
  if (outcome.kind !== 'answer') throw new HarnessError(`${node} did not return its status: ${outcome.kind}`);
  return (outcome.body as unknown as { host: { journal: { syncs: number } } }).host.journal.syncs;
}

/** One round of the harness: an unthrottled run without faults, with its history recorded as usual. */
async function runHarness(
  settings: RoundsSettings & { readonly cluster: RunningCluster; readonly historyFile: string },
): Promise<{ readonly perSecond: number; readonly writes: number }> {
  const { cluster, config, historyFile } = settings;
  const writer = new HistoryWriter(historyFile);
  let counted = 0;
  let writes = 0;
  try {
    await driveRun({
      // No deduplication, so that requests match autocannon's: each write is sent once, without a Request-Id.
      run: new Runner({ config, workload: mixedLoad, description: describeSystem({}, config) }),
      cluster,
      deadlineMs: (config.timeLimitSeconds + 30) * 1000,
      record: (op) => {
        writer.append(op);
        if (op.type !== 'ok') return;
        if (op.f === 'write') writes++;
        const seconds = op.timeNs / 1e9;
        if (seconds >= warmUpSeconds && seconds < config.timeLimitSeconds) counted++;
      },
    });
  } finally {
    writer.close();
  }
  return { perSecond: counted / (config.timeLimitSeconds - warmUpSeconds), writes };
}

/** One round of autocannon against the leader, to which the harness's clients are redirected too. */
async function runAutocannon(
  url: string,
  config: RunConfig,
): Promise<{ readonly perSecond: number; readonly refused: number }> {
  const prng = createPrng(config.seed).fork('autocannon');
  const headers = { 'content-type': 'application/json' };
  const randomRequest = (request: autocannon.Request): autocannon.Request => {
    const key = keyOf(prng.int(0, 1_000_000));
    if (prng.chance(0.5)) return { ...request, method: 'GET', path: `/get/${key}`, body: '' };
    const body = JSON.stringify({ key, value: valueOf(prng.int(0, 1_000_000)) });
    return { ...request, method: 'POST', path: '/put', headers, body };
  };
  const load = { url, connections: config.concurrency, requests: [{ setupRequest: randomRequest }] };
  await autocannon({ ...load, duration: warmUpSeconds });
  const duration = config.timeLimitSeconds - warmUpSeconds;
  const result = await autocannon({ ...load, duration });
  return { perSecond: result['2xx'] / result.duration, refused: result.non2xx };
}
