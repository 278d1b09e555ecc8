/** Starts a cluster with no stored state, and removes it after use. */
import { resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { NodeId } from '../../base/ids.ts';
import { HarnessError, Interrupted } from '../../contract/exit.ts';
import { withTemporaryFolder } from '../../runtime/temporaryFolder.ts';
import type { DisturbanceWatch } from '../../runtime/process/disturbanceWatch.ts';
import type { NodeClient } from '../../runtime/process/nodeClient.ts';
import type { ClusterWatcher } from '../../runtime/process/processDriver.ts';
import type { RunningSystem } from '../../targets/systemUnderTest.ts';
import { hasOwnClient, isOnLoopback, type BenchSystem } from '../system.ts';
import { Unresponsive } from '../unresponsive.ts';
import { message } from '../../contract/messages/index.ts';

export interface Workspace {
  /** Each cluster gets a subfolder, which is deleted with the cluster. */
  readonly folder: string;
  /** An aborted measurement throws `Interrupted` and leaves nothing running. */
  readonly signal: AbortSignal;
  /** Follows every cluster that is started here. */
  readonly watch?: DisturbanceWatch | undefined;
}

export interface FreshCluster {
  readonly running: RunningSystem;
  /** Where clients send requests: the proxies if there are any, else the leader if there is one, else all nodes. */
  readonly entrances: readonly NodeId[];
  /** Null if the system does not report one. */
  readonly leader: NodeId | null;
  /** On the same disk as the nodes' data. */
  readonly folder: string;
  /** Returns a key prefix that no earlier load on this cluster has used. The first is empty. */
  readonly nextKeyPrefix: () => string;
}

/** The error for a run that ended early, because it was aborted or it hung. */
export function unfinishedError({ aborted }: AbortSignal, what: string): HarnessError {
  return aborted ? new Interrupted(`${what} was interrupted`) : new HarnessError(`${what} timed out`);
}

/** The maximum number of concurrent clients for a database or adapter. Each needs its own connection. */
export const ownClientsMax = 128;
const electionMs = 30_000;
const pollMs = 20;

/** Calls `use` once the cluster has a leader, if it elects one. Always stops the cluster afterwards. */
export async function withFreshCluster<T>(
  system: BenchSystem,
  { folder: parent, signal, watch }: Workspace,
  seed: number,
  use: (fresh: FreshCluster) => Promise<T>,
): Promise<T> {
  const { target, model, config, network } = system;
  const { roster } = system.description;
  const entrances = target.runnerOptions?.(config).entrances ?? roster.entrances;
  const delays = !isOnLoopback(system) && { latency: network.name };
  const settings = { ...config, seed, ...delays, concurrency: ownClientsMax };
  return withTemporaryFolder(resolve(parent, 'bench-cluster-'), async (folder) => {
    const start = (watcher?: ClusterWatcher): Promise<RunningSystem> =>
      target.start(settings, { folder, signal, watcher });
    const running = withPersistentClients(await (watch?.follow(start) ?? start()));
    try {
      const leader = model.leaderless ? null : await waitForLeader(system, running, roster.nodes, signal);
      const isDirect = leader === null || roster.isProxied;
      let loads = 0;
      const nextKeyPrefix = (): string => (loads++ === 0 ? '' : `load${loads}-`);
      return await use({
        running,
        folder,
        leader,
        nextKeyPrefix,
        entrances: isDirect ? entrances : [leader],
      });
    } finally {
      await running.close();
    }
  });
}

/** Clients close with the cluster, not with each run: closing a database's only client also stops its failover. */
function withPersistentClients(running: RunningSystem): RunningSystem {
  const clients = new Set<NodeClient>();
  return {
    cluster: running.cluster,
    async connect() {
      const client = await running.connect();
      clients.add(client);
      return { send: client.send.bind(client), close: () => undefined };
    },
    close() {
      for (const client of clients) client.close();
      return running.close();
    },
  };
}

/** Null for a system that does not report a leader. */
export async function waitForLeader(
  { profile }: Pick<BenchSystem, 'profile'>,
  running: RunningSystem,
  nodes: readonly NodeId[],
  signal: AbortSignal,
  timeoutMs = electionMs,
): Promise<NodeId | null> {
  if (profile.leader === undefined) return null;
  const client = await running.connect();
  const deadlineMs = performance.now() + timeoutMs;
  try {
    while (performance.now() < deadlineMs) {
      for (const node of nodes) {
        if (signal.aborted) throw new Interrupted('interrupted before a leader was elected');
        const outcome = await client.send(running.cluster.endpoint(node), profile.leader, 1000);
        const isOk = outcome.kind === 'answer' && outcome.status === 200;
        const { leader } = (outcome.kind === 'answer' ? outcome.body : {}) as { leader?: NodeId | null };
        if (leader) return leader;
        // If the status has no `leader` field, the system will never report a leader.
        if (leader === undefined && isOk && hasOwnClient({ profile })) return null;
      }
      await sleep(pollMs);
    }
  } finally {
    client.close();
  }
  throw new Unresponsive(message('bench-no-leader', { seconds: timeoutMs / 1000 }));
}
