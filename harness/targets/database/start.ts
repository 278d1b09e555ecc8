/** Starts a database cluster and waits until it has formed. */
import { rm } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { nodeId } from '../../../nodes/kernel/ids.ts';
import type { RunConfig } from '../../contract/config.ts';
import { Interrupted, ProgramError } from '../../contract/exit.ts';
import { prepareFaketime } from '../../runtime/process/faketime.ts';
import type { NodeClient } from '../../runtime/process/nodeClient.ts';
import { ProcessCluster } from '../../runtime/process/processCluster.ts';
import type { NodePlace } from '../../runtime/process/program.ts';
import { NotStarted } from '../../runtime/process/readiness.ts';
import { DirectNetwork } from '../../runtime/netns/directNetwork.ts';
import type { RunningSystem } from '../systemUnderTest.ts';
import type { Database, DatabaseNode } from './database.ts';
import { UserClient } from '../../client/userClient.ts';
import { LoopbackNetwork } from './loopbackNetwork.ts';
import { nodesOf } from './places.ts';

export interface DatabaseOptions {
  readonly database: Database;
  readonly config: Pick<RunConfig, 'nodes' | 'options' | 'concurrency' | 'network' | 'seed'>;
  /** The run folder. */
  readonly folder: string;
  /** Preload libfaketime, for clock faults. */
  readonly movesClocks: boolean;
  readonly signal: AbortSignal;
}

const readySecondsDefault = 20;
const pollMs = 50;
const askMs = 1_000;

/** Throws ProgramError, after cleaning up, if a node does not start or the cluster does not form. */
export async function startDatabase(options: DatabaseOptions): Promise<RunningSystem> {
  const { database, config, movesClocks, signal } = options;
  const folder = resolve(options.folder);
  const readyMs = (database.readySeconds ?? readySecondsDefault) * 1000;
  const wiring = config.network === 'netns' ? new DirectNetwork() : new LoopbackNetwork();
  const preload = movesClocks ? await prepareFaketime(join(folder, 'nodes')) : null;
  const nodes = nodesOf({ database, config, folder, wiring, signal, runJob: (job) => cluster.runJob(job) });
  const placed = ({ number }: NodePlace): DatabaseNode => nodes[number - 1] as DatabaseNode;
  const cluster = await ProcessCluster.open({
    nodes: nodes.length,
    ...(database.first !== undefined && { first: database.first }),
    folder,
    seed: config.seed,
    wiring: () => wiring,
    ports: nodes.map(({ port }) => port),
    readyMs,
    signal,
    prepare: async (place) => database.prepare?.(placed(place)),
    program: (place) => ({
      command: database.command(placed(place)),
      ...(preload !== null && { clock: { preload } }),
    }),
  });
  const client = new UserClient(database, nodes);
  // The servers' data is removed: it is large, and only this version of the server could read it.
  const close = async (): Promise<void> => {
    client.close();
    await cluster.close();
    await Promise.all(nodes.map((node) => rm(node.folder, { recursive: true, force: true })));
  };
  try {
    await cluster.startAll();
    await awaitFormed(database, client, nodes, readyMs, signal);
  } catch (error) {
    await close();
    if (error instanceof NotStarted) throw new ProgramError({ kind: 'start', explanation: error.message });
    throw error;
  }
  client.onClose = database.operate?.(nodes);
  return { cluster, connect: () => Promise.resolve(client), close };
}

async function awaitFormed(
  { name }: Database,
  client: NodeClient,
  nodes: readonly DatabaseNode[],
  readyMs: number,
  signal: AbortSignal,
): Promise<void> {
  const end = performance.now() + readyMs;
  for (; ; await sleep(pollMs)) {
    const answers = await Promise.all(
      nodes.map(({ address: host, port }) =>
        client.send({ host, port }, { method: 'GET', path: '/ready' }, askMs),
      ),
    );
    const left = answers.flatMap((answer, at) =>
      answer.kind === 'answer' && answer.status === 200 ? [] : [nodeId(nodes[at]?.number ?? 0)],
    );
    if (left.length === 0) return;
    if (signal.aborted) throw new Interrupted('interrupted while nodes were starting');
    if (performance.now() > end)
      throw new NotStarted(
        `the ${name} cluster did not form within ${readyMs / 1000} s: ${left.join(', ')} never became ready. See the logs under nodes/ in the run folder`,
      );
  }
}
