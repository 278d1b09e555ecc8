/** The client of a whole cluster: it routes each request to the definition that serves the node. */
import { fieldsOf } from '../../base/json.ts';
import { joined, message } from '../../contract/messages/index.ts';
import type { WireRequest } from '../../contract/wire.ts';
import { UserClient } from '../../client/userClient.ts';
import type { NodeAddress } from '../../contract/clientDefinition.ts';
import { Interrupted } from '../../contract/exit.ts';
import { stateCall } from '../../contract/state.ts';
import type { WireOutcome } from '../../contract/runtime.ts';
import type { Endpoint, NodeClient } from '../../runtime/process/nodeClient.ts';
import { NotStarted } from '../../runtime/process/readiness.ts';
import { readyMsOf, type Deployment, type RoleClient, type RoleNode } from './deployment.ts';
import type { RoleNodes } from './roleNodes.ts';
import { realTimers, type Timers } from '../../client/timers.ts';

interface Backend {
  readonly definition: RoleClient;
  readonly nodes: readonly RoleNode[];
  readonly client: UserClient<unknown, RoleNode>;
}

/** A `setup` that forms the cluster may expect the first node, which gets this long before the others have turns. */
const firstAloneMs = 5000;
const pollMs = 50;
const statusTimeoutMs = 1_000;

export class ClusterClient implements NodeClient {
  /** Most recently added first. The first definition runs the workload. */
  private readonly backends: Backend[] = [];
  private readonly timers: Timers;

  constructor(timers = realTimers) {
    this.timers = timers;
  }

  /** Runs the definition's `setup`, and waits until all its nodes are ready. Throws NotStarted or Interrupted. */
  async add(definition: RoleClient, nodes: readonly RoleNode[], signal: AbortSignal): Promise<void> {
    const backends = { definition, nodes, client: new UserClient(definition, nodes, this.timers) };
    this.backends.unshift(backends);
    await awaitReady(backends, signal, this.timers);
    backends.client.onClose = definition.operate?.(nodes);
  }

  /** Adds the client of each role whose last nodes are in this group of the start order. */
  async addRoles(
    { roles, startOrder }: Deployment,
    group: number,
    nodes: RoleNodes,
    signal: AbortSignal,
  ): Promise<void> {
    for (const { members, client } of roles) {
      const last = startOrder.findLastIndex((names) => members.some(({ node }) => names.includes(node)));
      if (client === undefined || last !== group) continue;
      const own = members.map(({ node }) => nodes.at(node).own);
      await this.add(client, own, signal);
    }
  }

  async send(endpoint: Endpoint, request: WireRequest, timeoutMs: number): Promise<WireOutcome> {
    const [main] = this.backends;
    if (main !== undefined && (request.method !== 'GET' || request === stateCall))
      return main.client.send(endpoint, request, timeoutMs);
    const serves = ({ nodes }: Backend): boolean =>
      nodes.some(({ address, port }) => address === endpoint.host && port === endpoint.port);
    const query = ({ client, definition }: Backend): Promise<WireOutcome> =>
      client.send(endpoint, request, Math.max(timeoutMs, definition.timeoutMs ?? 0));
    const candidates = this.backends.filter(serves);
    if (request.path === '/ready') {
      const outcomes = await Promise.all(candidates.map(query));
      return outcomes.find((outcome) => !isOk(outcome)) ?? leaderless;
    }
    // Faults target the leader of the client-facing role, not the leader of a database behind it.
    const source = candidates.find(
      ({ definition, nodes }) => definition.status && nodes[0]?.role === main?.nodes[0]?.role,
    );
    return source === undefined ? leaderless : query(source);
  }

  close(): void {
    for (const { client } of this.backends) client.close();
  }
}

const leaderless: WireOutcome = { kind: 'answer', status: 200, body: { leader: null } };

function isOk(outcome: WireOutcome): boolean {
  return outcome.kind === 'answer' && outcome.status === 200;
}

type NamedNode = NodeAddress & { readonly name: string };

interface StartingRole<Node extends NamedNode> {
  readonly definition: Pick<RoleClient, 'name' | 'readySeconds' | 'timeoutMs' | 'setsUpAnywhere'>;
  readonly nodes: readonly Node[];
  readonly client: UserClient<unknown, Node>;
}

interface Waiting {
  readonly signal: AbortSignal;
  readonly timers: Timers;
}

/** Retries the client's `setup`, then polls its `status` on all. Throws NotStarted or Interrupted. */
export async function awaitReady<Node extends NamedNode>(
  starting: StartingRole<Node>,
  signal: AbortSignal,
  timers = realTimers,
): Promise<void> {
  await setUp(starting, { signal, timers });
  await awaitFormed(starting, { signal, timers });
}

async function setUp<Node extends NamedNode>(starting: StartingRole<Node>, waiting: Waiting): Promise<void> {
  const { definition, nodes, client } = starting;
  const [first] = nodes;
  if (first === undefined) return;
  const readyMs = readyMsOf(definition);
  const anywhereFromMs = waiting.timers.nowMs() + Math.min(firstAloneMs, readyMs / 4);
  // A retry often fails only because the first attempt got halfway, so each node's first error matters too.
  const errors = new Map<Node, readonly string[]>();
  const attemptAt = async (node: Node): Promise<boolean> => {
    const isSetUp = await client.setUp(node, readyMs);
    const error = `\n  ${node.name}: ${client.lastError(node)}`;
    errors.set(node, [errors.get(node)?.[0] ?? error, error]);
    return isSetUp;
  };
  let turn = 0;
  const isDone = await poll(readyMs, waiting, async () => {
    if (!definition.setsUpAnywhere || nodes.length === 1 || errors.size === 0) return attemptAt(first);
    const leader = await leaderOf(starting);
    if (leader !== undefined && (await attemptAt(leader))) return true;
    if (waiting.timers.nowMs() >= anywhereFromMs) turn++;
    return attemptAt(nodes[turn % nodes.length] ?? first);
  });
  if (isDone) return;
  throw new NotStarted(
    message('setup-failed', {
      name: definition.name,
      seconds: readyMs / 1000,
      errors: [...new Set([...errors.values()].flat())].join(''),
    }),
  );
}

/** The first leader that any node's `status` names. */
async function leaderOf<Node extends NamedNode>({
  nodes,
  client,
}: StartingRole<Node>): Promise<Node | undefined> {
  const ask = async ({ address: host, port }: Node): Promise<Node | undefined> => {
    const outcome = await client.send({ host, port }, { method: 'GET', path: '/leader' }, statusTimeoutMs);
    const named = outcome.kind === 'answer' ? fieldsOf(outcome.body)['leader'] : undefined;
    return nodes.find(({ name }) => name === named);
  };
  return (await Promise.all(nodes.map(ask))).find((leader) => leader !== undefined);
}

async function awaitFormed<Node extends NamedNode>(
  { definition, nodes, client }: StartingRole<Node>,
  waiting: Waiting,
): Promise<void> {
  const { name, timeoutMs = 0 } = definition;
  const readyMs = readyMsOf(definition);
  const query = ({ address: host, port }: Node): Promise<WireOutcome> =>
    client.send({ host, port }, { method: 'GET', path: '/ready' }, Math.max(statusTimeoutMs, timeoutMs));
  let pending = nodes;
  const isFormed = await poll(readyMs, waiting, async () => {
    const outcomes = await Promise.all(nodes.map(query));
    pending = nodes.filter((_, at) => !isOk(outcomes[at] as WireOutcome));
    return pending.length === 0;
  });
  if (isFormed) return;
  const errors = pending.map((node) => `  ${node.name}: ${client.lastError(node)}`);
  const hint = errors.some((error) => error.includes(' took more than '))
    ? message('slow-responses')
    : message('see-logs');
  const names = pending.map((node) => node.name).join(', ');
  throw new NotStarted(
    joined(
      [message('cluster-not-formed', { name, seconds: readyMs / 1000, nodes: names }), ...errors, hint],
      '\n',
    ),
  );
}

/**
 * Retries `attempt` and returns whether it succeeded in time. An abort does not wait for the current attempt, since
 * `setup` may be slow.
 */
async function poll(
  limitMs: number,
  { signal, timers }: Waiting,
  attempt: () => Promise<boolean>,
): Promise<boolean> {
  const pause = (): Promise<void> => new Promise((resolve) => timers.after(pollMs, resolve));
  let onAbort = (): void => undefined;
  const aborted = new Promise<false>((resolve) => (onAbort = () => resolve(false)));
  signal.addEventListener('abort', onAbort);
  try {
    for (const end = timers.nowMs() + limitMs; !signal.aborted; await pause()) {
      if (await Promise.race([attempt(), aborted])) return true;
      if (timers.nowMs() > end) return false;
    }
    throw new Interrupted(message('interrupted-starting'));
  } finally {
    signal.removeEventListener('abort', onAbort);
  }
}
