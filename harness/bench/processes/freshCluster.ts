/** Starts a new cluster for each measurement, so that no state carries over to the next. */
import { resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { NodeId } from '../../../nodes/kernel/ids.ts';
import { rosterOf } from '../../../nodes/kernel/roster.ts';
import { HarnessError, Interrupted } from '../../contract/exit.ts';
import { withTemporaryFolder } from '../../runtime/temporaryFolder.ts';
import type { RunningSystem } from '../../targets/systemUnderTest.ts';
import type { System } from '../system.ts';
import { Unresponsive } from '../unresponsive.ts';

export interface Workspace {
  /** Each cluster gets a subfolder, which is deleted with the cluster. */
  readonly folder: string;
  /** An aborted measurement throws `Interrupted` and leaves nothing running. */
  readonly signal: AbortSignal;
}

export interface FreshCluster {
  readonly running: RunningSystem;
  /** Where clients send requests: the proxies if there are any, else the leader if there is one, else all nodes. */
  readonly entrances: readonly NodeId[];
  /** On the same disk as the nodes' data. */
  readonly folder: string;
}

/** The error for a run that ended early, because it was aborted or it hung. */
export function unfinished({ aborted }: AbortSignal, what: string): HarnessError {
  return aborted ? new Interrupted(`${what} was interrupted`) : new HarnessError(`${what} timed out`);
}

const electionMs = 30_000;
const pollMs = 20;

/** Calls `use` once the cluster has a leader, if it elects one. Always stops the cluster afterwards. */
export async function withFreshCluster<T>(
  system: System,
  { folder: parent, signal }: Workspace,
  seed: number,
  use: (fresh: FreshCluster) => Promise<T>,
): Promise<T> {
  const { target, model, config, network } = system;
  const { nodes, entrances, fronts } = rosterOf(model, config.options, config.nodes);
  return withTemporaryFolder(resolve(parent, 'bench-cluster-'), async (folder) => {
    const running = await target.start({ ...config, seed, latency: network.name }, { folder, signal });
    try {
      const leader = await waitForLeader(system, running, nodes, signal);
      return await use({
        running,
        folder,
        entrances: leader === null || fronts.length > 0 ? entrances : [leader],
      });
    } finally {
      await running.close();
    }
  });
}

/** Null for a system that does not report a leader. */
export async function waitForLeader(
  { profile }: Pick<System, 'profile'>,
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
        const { leader } = (outcome.kind === 'answer' ? outcome.body : {}) as { leader?: NodeId | null };
        if (leader) return leader;
      }
      await sleep(pollMs);
    }
  } finally {
    client.close();
  }
  throw new Unresponsive(`no leader was elected within ${timeoutMs / 1000} s`);
}
