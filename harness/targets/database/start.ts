/** Starts the servers of a database or of a user's test, role by role, and waits until the cluster has formed. */
import { rm } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { nodeNumber, type NodeId } from '../../base/ids.ts';
import type { RunConfig } from '../../contract/config.ts';
import { messageOf, ProgramError } from '../../contract/exit.ts';
import type { ClusterAction } from '../../contract/runtime.ts';
import { prepareFaketime } from '../../runtime/process/faketime.ts';
import { ProcessCluster } from '../../runtime/process/processCluster.ts';
import type { NodeProgram } from '../../runtime/process/program.ts';
import { NotStarted } from '../../runtime/process/readiness.ts';
import { DirectNetwork } from '../../runtime/netns/directNetwork.ts';
import { movesClocks } from '../clocks.ts';
import type { RunningCluster, RunningSystem, StartContext } from '../systemUnderTest.ts';
import { ClusterClient, readyMsOf, type RoleClient } from './clusterClient.ts';
import type { Database } from './database.ts';
import { LoopbackNetwork } from './loopbackNetwork.ts';
import { nodesOf, type Role, type RoleNode } from './roleNodes.ts';

export interface Deployment {
  /** In start order. */
  readonly roles: readonly Role[];
  /** The client that runs the workload against the last role. Default: that role's own definition. */
  readonly client?: RoleClient;
}

export interface RunningRoles extends RunningSystem {
  readonly nodes: readonly RoleNode[];
}

/** Throws ProgramError, after cleaning up, if a node does not start or the cluster does not form. */
export async function startRoles(
  { roles, client: main }: Deployment,
  config: Pick<RunConfig, 'concurrency' | 'network' | 'seed' | 'faults'>,
  { folder: given, signal }: StartContext,
): Promise<RunningRoles> {
  const folder = resolve(given);
  const wiring = config.network === 'netns' ? new DirectNetwork() : new LoopbackNetwork();
  const preload = movesClocks(config.faults) ? await prepareFaketime(join(folder, 'nodes')) : null;
  const clients = config.concurrency;
  const nodes = nodesOf({ roles, clients, folder, wiring, signal, runJob: (job) => cluster.runJob(job) });
  const servers = roles.flatMap(({ database, count }) => Array<Database>(count).fill(database));
  const at = (name: NodeId): readonly [Database, RoleNode] => [
    servers[nodeNumber(name) - 1] as Database,
    nodes[nodeNumber(name) - 1] as RoleNode,
  ];
  const cluster = await ProcessCluster.open({
    nodes: nodes.length,
    folder,
    seed: config.seed,
    wiring: () => wiring,
    ports: nodes.map(({ port }) => port),
    readyMs: Math.max(...servers.map(readyMsOf)),
    signal,
    prepare: async (place) => {
      const [server, node] = at(place.node);
      await server.prepare?.(node);
    },
    program: (place) => ({
      ...programOf(...at(place.node)),
      ...(preload !== null && { clock: { preload } }),
    }),
  });
  const onStarted = async (name: NodeId): Promise<void> => {
    const [server, node] = at(name);
    await server.started?.(node);
  };
  const client = new ClusterClient();
  // The servers' data is removed: it is large, and only this version of the server could read it.
  const close = async (): Promise<void> => {
    client.close();
    await cluster.close();
    await Promise.all(nodes.map((node) => rm(node.folder, { recursive: true, force: true })));
  };
  /** Yields groups of nodes to start. The generator is resumed once those nodes are listening. */
  async function* waves(): AsyncGenerator<readonly NodeId[]> {
    let members: readonly RoleNode[] = [];
    for (const { name, database, count } of roles) {
      members = nodes.filter(({ role }) => role === name);
      const [names, { first = count }] = [members.map((node) => node.name), database];
      for (const wave of [names.slice(0, first), names.slice(first)]) {
        yield wave;
        await Promise.all(wave.map(onStarted));
      }
      await client.add(database, members, signal);
    }
    if (main !== undefined) await client.add(main, members, signal);
  }
  try {
    await cluster.startAll(waves());
  } catch (error) {
    await close();
    throw asProgramError(error);
  }
  return { nodes, cluster: afterRestarts(cluster, onStarted), connect: () => Promise.resolve(client), close };
}

export function asProgramError(error: unknown): unknown {
  return error instanceof NotStarted
    ? new ProgramError({ kind: 'start', explanation: error.message })
    : error;
}

function programOf(server: Database, node: RoleNode): NodeProgram {
  const { workingDirectory } = server;
  return {
    command: server.command(node),
    env: server.env?.(node) ?? {},
    ...(workingDirectory !== undefined && { workingDirectory }),
  };
}

function afterRestarts(cluster: ProcessCluster, onStarted: (node: NodeId) => Promise<void>): RunningCluster {
  return withPerform(cluster, async (actions) => {
    const starting = actions.flatMap((action) =>
      action.kind === 'start' && cluster.isDown(action.node) ? [action.node] : [],
    );
    const problems = [...(await cluster.perform(actions))];
    const started = starting.filter((node) => !cluster.isDown(node));
    await Promise.all(
      started.map((node) => onStarted(node).catch((error) => problems.push(messageOf(error)))),
    );
    return problems;
  });
}

/** Wraps a cluster, replacing its `perform` method. */
export function withPerform(
  cluster: RunningCluster,
  perform: (actions: readonly ClusterAction[]) => Promise<readonly string[]>,
): RunningCluster {
  return {
    perform,
    nodes: cluster.nodes,
    endpoint: (node) => cluster.endpoint(node),
    url: (node) => cluster.url(node),
    isDown: (node) => cluster.isDown(node),
    watch: (watcher) => cluster.watch(watcher),
    traffic: () => cluster.traffic(),
    close: () => cluster.close(),
  };
}
