/** Wraps an adapter as a client, and builds the node objects that are passed to it. */
import { fieldsOf, type Json } from '../../base/json.ts';
import { UserClient } from '../../client/userClient.ts';
import type { Adapter, AdapterNode, ClientCommand } from '../../contract/adapter.ts';
import { NotApplied } from '../../contract/definiteErrors.ts';
import type { Endpoint, GrpcService } from '../../runtime/process/nodeClient.ts';
import type { NodePlace } from '../../runtime/process/program.ts';
import { accepts } from '../../runtime/process/readiness.ts';
import { guardedClient } from '../custom/guard.ts';

export type AdapterClient = UserClient<unknown, AdapterNode>;

/** Longer than any operation, whose own timeout applies first. */
const callTimeoutMs = 35_000;

/** A process, and its working directory. */
type Placed = readonly [place: NodePlace, folder: string];

export type RunClient = (command: ClientCommand, node: Endpoint, folder: string) => Promise<string>;

/** `count` is the number of nodes. The processes after them are proxies. */
export function adapterNodes(
  places: readonly Placed[],
  count: number,
  grpc: GrpcService | undefined,
  run: RunClient = () => Promise.reject(new NotApplied('run() needs real processes')),
): readonly AdapterNode[] {
  // The lists are inherited, so that a node can still be printed as JSON.
  const cluster = { nodes: [] as AdapterNode[], proxies: [] as AdapterNode[] };
  for (const placed of places)
    (placed[0].number <= count ? cluster.nodes : cluster.proxies).push(
      Object.assign(Object.create(cluster) as typeof cluster, ownFields(placed, grpc, run)),
    );
  return [...cluster.nodes, ...cluster.proxies];
}

function ownFields(
  [place, folder]: Placed,
  grpc: GrpcService | undefined,
  run: RunClient,
): Omit<AdapterNode, 'nodes' | 'proxies'> {
  const { node: name, number, host, port, dataDirectory } = place;
  async function call<Response>(path: string, body: Json = {}): Promise<Response> {
    if (grpc === undefined) throw new NotApplied('call() needs "proto" in submission.json');
    if (!grpc.methods.includes(path))
      throw new NotApplied(`there is no method ${path}; available methods: ${grpc.methods.join(', ')}`);
    const outcome = await grpc.client.send({ host, port }, { method: 'POST', path, body }, callTimeoutMs);
    if (outcome.kind === 'refused') throw new NotApplied('connection refused');
    if (outcome.kind !== 'answer')
      throw new Error(`${path}: ${outcome.kind === 'broken' ? outcome.why : 'timeout'}`);
    if (outcome.status === 200) return outcome.body as Response;
    throw new Error(`${path}: ${JSON.stringify(fieldsOf(outcome.body)['error'] ?? outcome.status)}`);
  }
  return {
    name,
    number,
    address: host,
    port,
    url: `http://${host}:${port}`,
    folder,
    dataDir: dataDirectory,
    call,
    run: (command) => run(command, { host, port }, folder),
    peerUrl: (other) =>
      place.peers.find((peer) => peer.number === other.number)?.url ?? `http://${host}:${port}`,
  };
}

export function adapterClient(adapter: Adapter<unknown>, nodes: readonly AdapterNode[]): AdapterClient {
  return new UserClient(
    { connect: requireReachable, ...guardedClient({ operations: {}, ...adapter }) },
    nodes,
  );
}

/** The default connection. Checking the port turns requests to a node that is down into definite failures. */
async function requireReachable(node: AdapterNode): Promise<AdapterNode> {
  if (await accepts({ host: node.address, port: node.port })) return node;
  throw new Error('connection refused');
}
