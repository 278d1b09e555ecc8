/** A fresh cluster of real processes for every measurement: nothing of one is left for the next. */
import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { NodeId } from '../../../nodes/kernel/ids.ts';
import { rosterOf } from '../../../nodes/kernel/roster.ts';
import { processProgram } from '../../build/processes.ts';
import { HarnessError, Interrupted } from '../../contract/exit.ts';
import type { NetworkLatency } from '../../contract/latency.ts';
import { clientOf } from '../../runtime/process/clientFor.ts';
import type { NodeClient } from '../../runtime/process/nodeClient.ts';
import { startCluster, type ProcessCluster } from '../../runtime/process/processCluster.ts';
import { referenceProgram } from '../../targets/reference/program.ts';
import { startSubmission } from '../../targets/submission/start.ts';
import type { System } from '../system.ts';
import { Unresponsive } from '../unresponsive.ts';

/** Where and when a measurement takes place. */
export interface Workspace {
  /** Every cluster gets a folder of its own in it, which goes with the cluster. */
  readonly folder: string;
  /** Ends a measurement early: it throws `Interrupted`, and nothing of it is left running. */
  readonly signal: AbortSignal;
}

export interface FreshCluster {
  readonly cluster: ProcessCluster;
  /** Whom clients ask: the proxies if there are any, otherwise the leader if somebody leads, otherwise every node. */
  readonly entrances: readonly NodeId[];
  /** Null where nobody leads. */
  readonly leader: NodeId | null;
  /** On the disk of its nodes; goes with it. */
  readonly folder: string;
}

/** Why a run ended before its plan was carried out: somebody stopped it, or it hung. */
export function unfinished({ aborted }: AbortSignal, what: string): HarnessError {
  return aborted
    ? new Interrupted(`${what} was interrupted`)
    : new HarnessError(`${what} did not end in time`);
}

const electionMs = 30_000;
const pollMs = 20;

/** Starts a cluster, lends it out once it can be asked, and takes it down again whatever happens. */
export async function withFreshCluster<T>(
  { model, config, profile, network }: System,
  { folder, signal }: Workspace,
  seed: number,
  use: (fresh: FreshCluster) => Promise<T>,
): Promise<T> {
  const own = mkdtempSync(join(folder, 'cluster-'));
  const { nodes, entrances, fronts } = rosterOf(model, config.options, config.nodes);
  try {
    const cluster = await start({ model, config }, { folder: own, seed, latency: network, signal });
    try {
      const leader = await leaderOf(cluster, { nodes, profile, config }, signal);
      const asked = leader === null || fronts.length > 0 ? entrances : [leader];
      return await use({ cluster, entrances: asked, leader, folder: own });
    } finally {
      await cluster.close();
    }
  } finally {
    rmSync(own, { recursive: true, force: true });
  }
}

/** Nodes of the model, or the program that was handed in. */
async function start(
  { model, config }: Pick<System, 'model' | 'config'>,
  place: Workspace & { readonly seed: number; readonly latency: NetworkLatency },
): Promise<ProcessCluster> {
  const { submission, options, nodes } = config;
  if (submission !== undefined) return startSubmission({ ...place, submission, options, nodes });
  const program = await processProgram('node');
  return startCluster({
    ...place,
    nodes: rosterOf(model, options, nodes).all.length,
    program: referenceProgram({ program, model, config: { ...config, seed: place.seed } }),
  });
}

/** Waits until some node says who leads; null where nobody ever does. */
async function leaderOf(
  cluster: ProcessCluster,
  { nodes, profile, config }: Pick<System, 'profile' | 'config'> & { readonly nodes: readonly NodeId[] },
  signal: AbortSignal,
): Promise<NodeId | null> {
  if (profile.leader === undefined) return null;
  const client: NodeClient = await clientOf(config);
  const deadlineMs = performance.now() + electionMs;
  try {
    while (performance.now() < deadlineMs) {
      for (const node of nodes) {
        signal.throwIfAborted();
        const outcome = await client.send(cluster.endpoint(node), profile.leader, 1000);
        const { leader } = (outcome.kind === 'answer' ? outcome.body : {}) as { leader?: NodeId | null };
        if (leader) return leader;
      }
      await new Promise((resolve) => setTimeout(resolve, pollMs));
    }
  } catch (error) {
    throw signal.aborted ? new Interrupted('interrupted before a leader was elected') : error;
  } finally {
    client.close();
  }
  throw new Unresponsive(`no leader was elected within ${electionMs / 1000} s`);
}
