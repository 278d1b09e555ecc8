/** Builds the argument of a test function. */
import type { NodeId } from '../../base/ids.ts';
import { orElse } from '../../base/orElse.ts';
import type { KeyAction, Participant, RunCall } from '../../contract/functionCalls.ts';
import type { RecordedRequest } from '../../contract/functionEvents.ts';
import type { ClusterNode, NodeResponse, OperationResult, TestContext } from '../../contract/testFunction.ts';
import {
  durationOf,
  keyOf,
  modeOf,
  optionsOf,
  requestOf,
  startOptionsOf,
  writtenValueOf,
  wrongArgument,
} from './arguments.ts';
import type { Calls } from './calls.ts';
import { shortened } from './thrown.ts';
import type { Request, World } from './world.ts';

interface Parts {
  readonly calls: Calls;
  readonly world: World;
  readonly requestTimeoutMs: number;
}

const withinDefaultMs = 10_000;
/** Between two attempts of `eventually`. */
const retryMs = 200;

export function contextOf(all: readonly Participant[], parts: Parts): TestContext {
  const { calls, world } = parts;
  // Lists that the function derives from these belong to the same realm.
  const { nodes, proxies } = inRealm(world, { nodes: [] as ClusterNode[], proxies: [] as ClusterNode[] });
  for (const one of all) (one.isProxy ? proxies : nodes).push(nodeOf(one, parts));
  return {
    nodes,
    proxies,
    ...operationsAt(undefined, parts),
    partition: (group, options) =>
      order(calls, 'partition', () => ({
        kind: 'partition',
        nodes: groupOf(group, all),
        mode: modeOf(options),
      })),
    heal: () => order(calls, 'heal', () => ({ kind: 'heal' })),
    sleep: (ms) => order(calls, 'sleep', () => ({ kind: 'sleep', ms: durationOf('the time', ms) })),
    eventually: (check, options) =>
      calls.make('eventually', () => {
        if (typeof check !== 'function') throw wrongArgument('the check', 'a function', check);
        const { withinMs = withinDefaultMs } = optionsOf(options, ['withinMs']);
        return eventually(check, durationOf('withinMs', withinMs), calls);
      }),
    timeout: (ms) => calls.checking(() => calls.tell({ kind: 'timeout', ms: durationOf('the time', ms, 1) })),
  };
}

function nodeOf({ name: node, role }: Participant, parts: Parts): ClusterNode {
  const { calls, world, requestTimeoutMs } = parts;
  const { address, port, peerAddress } = world.addressOf(node);
  return {
    name: node,
    role,
    address,
    get port() {
      calls.expectOwnClient();
      return port;
    },
    get url() {
      calls.expectOwnClient();
      return `http://${address}:${port}`;
    },
    peerAddress,
    request: (...args) =>
      calls.make('request', () => exchange(node, requestOf(args, requestTimeoutMs), parts)),
    ...operationsAt(node, parts),
    kill: () => order(calls, 'kill', () => ({ kind: 'kill', node })),
    start: (options) => order(calls, 'start', () => ({ kind: 'start', node, ...startOptionsOf(options) })),
    pause: () => order(calls, 'pause', () => ({ kind: 'pause', node })),
    resume: () => order(calls, 'resume', () => ({ kind: 'resume', node })),
  };
}

function operationsAt(
  node: NodeId | undefined,
  { calls, world, requestTimeoutMs }: Parts,
): Pick<ClusterNode, 'write' | 'read'> {
  const perform = (action: KeyAction, options: unknown): Promise<OperationResult> => {
    const { timeoutMs = requestTimeoutMs } = optionsOf(options, ['timeoutMs']);
    return calls
      .askRun({ kind: 'operation', action, node, timeoutMs: durationOf('timeoutMs', timeoutMs, 1) })
      .then(({ result }) => inRealm(world, result!));
  };
  return {
    write: (key, value, options) =>
      calls.make('write', () =>
        perform({ kind: 'write', key: keyOf(key), value: writtenValueOf(value) }, options),
      ),
    read: (key, options) => calls.make('read', () => perform({ kind: 'read', key: keyOf(key) }, options)),
  };
}

function order(calls: Calls, name: string, callOf: () => RunCall): Promise<void> {
  return calls.make(name, () => calls.askRun(callOf()).then(() => undefined));
}

function groupOf(given: unknown, all: readonly Participant[]): readonly NodeId[] {
  const names = Array.isArray(given) ? given.map((node) => (Object(node) as Partial<ClusterNode>).name) : [];
  const group = all.map(({ name }) => name).filter((name) => names.includes(name));
  if (group.length === new Set(names).size && group.length > 0 && group.length < all.length) return group;
  throw wrongArgument('the side of a partition', 'a list of some of the nodes, such as [a, b]', given);
}

async function exchange<Body>(
  node: NodeId,
  request: Request,
  { calls, world }: Parts,
): Promise<NodeResponse<Body>> {
  const id = calls.nextId();
  calls.tell({ kind: 'sent', id, node, request: recorded(request) });
  const place = calls.lastPlace;
  const outcome = await world.send(node, request).catch((error: unknown) => {
    calls.endWith('threw', error, place);
    throw error;
  });
  const hasResponse = 'status' in outcome;
  const { status, text, headers } = hasResponse ? outcome : { status: 0, text: '', headers: {} };
  calls.tell({ kind: 'received', id, response: hasResponse ? { status, body: shortened(text) } : outcome });
  const response = inRealm(world, { status, body: {} as Body, text, headers });
  // Reading a field of null would throw, and a wrong response would then look like a mistake in the test.
  response.body = orElse(() => world.json.parse(text) as Body | null, null) ?? response.body;
  return response;
}

function recorded({ method, path, headers, body }: Request): RecordedRequest {
  return {
    method,
    path: shortened(path),
    ...(Object.keys(headers).length > 0 && { headers }),
    ...(body && { body: shortened(body.bytes.toString()) }),
  };
}

/** Only an attempt that starts at the deadline or later can miss it, since a slow attempt may have seen an early state. */
async function eventually<Result>(
  check: () => Result | PromiseLike<Result>,
  withinMs: number,
  calls: Calls,
): Promise<Result> {
  const noAssertion = new TypeError('the check of eventually() returned false: let it assert instead');
  let { nowMs } = await calls.askRun({ kind: 'quiet', ms: 0 });
  const deadlineMs = nowMs + withinMs;
  for (;;) {
    try {
      const result = await check();
      if (result === false) throw noAssertion;
      return result;
    } catch (error) {
      if (nowMs >= deadlineMs) throw error;
    }
    ({ nowMs } = await calls.askRun({ kind: 'quiet', ms: Math.min(retryMs, Math.ceil(deadlineMs - nowMs)) }));
  }
}

function inRealm<Data>({ json }: World, data: Data): Data {
  return json.parse(JSON.stringify(data)) as Data;
}
