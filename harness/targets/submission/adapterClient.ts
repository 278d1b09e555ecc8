/** Connects an adapter to a running cluster: gives it the nodes, runs its `setup`, and waits for its `status`. */
import { setTimeout as sleep } from 'node:timers/promises';
import { nodeId } from '../../../nodes/kernel/ids.ts';
import { fieldsOf, type Json } from '../../../nodes/kernel/wire.ts';
import { UserClient } from '../../client/userClient.ts';
import type { Adapter, AdapterNode } from '../../contract/adapter.ts';
import { NotApplied } from '../../contract/definiteErrors.ts';
import { ProgramError } from '../../contract/exit.ts';
import type { NodeClient } from '../../runtime/process/nodeClient.ts';
import type { NodePlace } from '../../runtime/process/program.ts';
import { accepts } from '../../runtime/process/readiness.ts';

export type AdapterClient = UserClient<unknown, AdapterNode>;

/** Longer than any operation, whose own timeout applies first. */
const callTimeoutMs = 10_000;
const attemptMs = 5_000;
const pauseMs = 100;

/** The client for the manifest's `proto`, and the methods that it declares. */
export interface GrpcService {
  readonly client: NodeClient;
  readonly methods: readonly string[];
}

export function adapterNode(place: NodePlace, folder: string, grpc: GrpcService | undefined): AdapterNode {
  const { number, host, port, dataDirectory } = place;
  async function call<Response>(path: string, body: Json = {}): Promise<Response> {
    if (grpc === undefined) throw new NotApplied('call() needs "proto" in submission.json');
    if (!grpc.methods.includes(path))
      throw new NotApplied(`there is no method ${path}, only ${grpc.methods.join(', ')}`);
    const outcome = await grpc.client.send({ host, port }, { method: 'POST', path, body }, callTimeoutMs);
    if (outcome.kind === 'refused') throw new NotApplied('connection refused');
    if (outcome.kind !== 'answer')
      throw new Error(`${path}: ${outcome.kind === 'broken' ? outcome.why : 'timeout'}`);
    if (outcome.status === 200) return outcome.body as Response;
    throw new Error(`${path}: ${JSON.stringify(fieldsOf(outcome.body)['error'] ?? outcome.status)}`);
  }
  return { number, address: host, port, url: `http://${host}:${port}`, folder, dataDir: dataDirectory, call };
}

export function adapterClient(adapter: Adapter<unknown>, nodes: readonly AdapterNode[]): AdapterClient {
  return new UserClient({ connect: reachable, operations: {}, ...adapter }, nodes);
}

/** The default connection. Checking the port turns requests to a node that is down into definite failures. */
async function reachable(node: AdapterNode): Promise<AdapterNode> {
  if (await accepts({ host: node.address, port: node.port })) return node;
  throw new Error('connection refused');
}

/**
 * Retries `setup` on the first of the nodes that clients use, then waits until all of them are ready. Throws ProgramError
 * if `patience` aborts first.
 */
export async function setUpCluster(
  client: AdapterClient,
  entrances: readonly AdapterNode[],
  patience: AbortSignal,
): Promise<void> {
  const retry = async (node: AdapterNode, attempt: () => Promise<boolean>): Promise<void> => {
    while (!(await attempt())) {
      if (patience.aborted)
        throw new ProgramError({
          kind: 'start',
          explanation: `node ${nodeId(node.number)} did not become ready: the adapter's ${client.lastError(node)}\n  hint: if the cluster needs longer, raise "readySeconds"`,
        });
      await sleep(pauseMs);
    }
  };
  const isReady = async ({ address: host, port }: AdapterNode): Promise<boolean> => {
    const outcome = await client.send({ host, port }, { method: 'GET', path: '/ready' }, attemptMs);
    return outcome.kind === 'answer' && outcome.status === 200;
  };
  for (const node of entrances.slice(0, 1)) await retry(node, () => client.setUp(node, attemptMs));
  for (const node of entrances) await retry(node, () => isReady(node));
}
