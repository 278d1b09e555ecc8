/** Starts a new cluster for each measurement, so that no state carries over to the next. */
import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { NodeId } from '../../../nodes/kernel/ids.ts';
import { rosterOf } from '../../../nodes/kernel/roster.ts';
import { HarnessError, Interrupted } from '../../contract/exit.ts';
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
  const folder = mkdtempSync(join(parent, 'bench-cluster-'));
  let running: RunningSystem | undefined;
  try {
    running = await target.start({ ...config, seed, latency: network.name }, { folder, signal });
    const leader = await waitForLeader(system, running, nodes, signal);
    return await use({
      running,
      folder,
      entrances: leader === null || fronts.length > 0 ? entrances : [leader],
    });
  } finally {
    await Promise.resolve(running?.close()).finally(() => rmSync(folder, { recursive: true, force: true }));
  }
}

/** Null for a system that does not report a leader. */
async function waitForLeader(
  { profile }: System,
  running: RunningSystem,
  nodes: readonly NodeId[],
  signal: AbortSignal,
): Promise<NodeId | null> {
  if (profile.leader === undefined) return null;
  const client = await running.connect();
  const deadlineMs = performance.now() + electionMs;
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
  throw new Unresponsive(`no leader was elected within ${electionMs / 1000} s`);
}
