/**
 * The routes common to all nodes: peer messages, status, leader, peer addresses and clock skew. A model's own routes
 * take precedence; some define their own `GET /`.
 */
import type { NodeId } from '../../harness/base/ids.ts';
import { nodeId } from '../../harness/base/ids.ts';
import type { NodeModel } from '../kernel/model.ts';
import type { Protocol } from '../kernel/protocol.ts';
import { errorResponse } from '../../harness/contract/wire.ts';
import type { Json } from '../../harness/base/json.ts';
import {
  bodyProblem,
  malformed,
  parse,
  unknownPath,
  wrongMethod,
  type Incoming,
  type HttpReply,
} from './clientApi.ts';
import type { MessageCheck } from './messageCheck.ts';

/** The node state that these routes read and change. */
export interface HostView<P extends Protocol> {
  readonly model: NodeModel<P>;
  readonly self: NodeId;
  readonly givenId?: number | undefined;
  readonly incarnation: number;
  readonly messageCheck: MessageCheck;
  released(): P['status'] | undefined;
  counters(): Json;
  addresses(): Readonly<Record<string, string>>;
  setAddress(node: NodeId, url: string): void;
  /** Sets the skew of the wall clock. */
  setClock(offsetMs: number): void;
}

/** The messages in one request from a peer. */
export interface PeerBatch {
  readonly from: NodeId;
  readonly messages: readonly unknown[];
}

/** A response, or a batch of peer messages whose response is sent later (exchange.ts). */
type HostResult = HttpReply | { readonly batch: PeerBatch };

type RouteHandler<P extends Protocol> = (view: HostView<P>, incoming: Incoming) => HostResult;

const routes: Readonly<Record<string, { method: string; handle: RouteHandler<Protocol> }>> = {
  '/peer': { method: 'POST', handle: onPeer },
  '/status': { method: 'GET', handle: onStatus },
  '/leader': { method: 'GET', handle: onLeader },
  '/host/peers': { method: 'POST', handle: onPeers },
  '/host/clock': { method: 'POST', handle: onClock },
  '/': { method: 'GET', handle: onAbout },
};

export function handleHostRoute<P extends Protocol>(view: HostView<P>, incoming: Incoming): HostResult {
  const path = incoming.path.split('?', 1)[0] ?? '';
  const route = Object.hasOwn(routes, path) ? routes[path] : undefined;
  if (route === undefined) return { response: unknownPath(path, view.model.routes) };
  if (route.method !== incoming.method) return wrongMethod(incoming.method, path, [route.method]);
  return route.handle(view as unknown as HostView<Protocol>, incoming);
}

/** `{from, messages}`: the batch is accepted or rejected as a whole. */
function onPeer({ self, messageCheck }: HostView<Protocol>, { body }: Incoming): HostResult {
  const batch = parse(body);
  if (batch === undefined) return malformed([bodyProblem(body)]);
  const { from, messages, ...others } = (batch ?? {}) as { [name: string]: Json };
  const unknown = Object.keys(others);
  if (!isNodeName(from) || !Array.isArray(messages) || unknown.length > 0)
    return malformed(['the body must have the form {"from": "n2", "messages": [{…}, …]}']);
  if (from === self) return malformed([`the sender ${from} is this node itself`]);
  const problems = messageCheck(messages);
  return problems.length > 0 ? malformed(problems) : { batch: { from, messages } };
}

function isNodeName(value: unknown): value is NodeId {
  return typeof value === 'string' && /^n[1-9]\d*$/.test(value);
}

function onStatus(view: HostView<Protocol>): HttpReply {
  const body = {
    node: view.self,
    ...(view.givenId !== undefined && { givenId: view.givenId }),
    model: view.model.name,
    incarnation: view.incarnation,
    status: (view.released() ?? null) as Json,
    host: view.counters(),
  };
  return { response: { status: 200, body } };
}

function onLeader(view: HostView<Protocol>): HttpReply {
  const released = view.released();
  if (released === undefined) {
    return {
      response: errorResponse('temporarily-unavailable', 'this node has no durable state to report yet'),
    };
  }
  const leader = view.model.leader(released);
  if (leader !== null)
    return { response: { status: 200, body: { leader: leader.leader, term: leader.term } } };
  const { body } = errorResponse('not-supported', `model ${view.model.name} has no leader`);
  return { response: { status: 404, body } };
}

/** `{"4": "http://…"}`: adds peers or updates their addresses, for membership changes. */
function onPeers(view: HostView<Protocol>, { body }: Incoming): HttpReply {
  const given = parse(body);
  if (given === undefined) return malformed([bodyProblem(body)]);
  const entries = Object.entries(given ?? {});
  const problems = entries.flatMap(([number, url]) => [
    ...(/^[1-9]\d*$/.test(number) ? [] : [`"${number}" is not a node number`]),
    ...(typeof url === 'string' && isHttpUrl(url) ? [] : [`the address of ${number} must be an http:// URL`]),
  ]);
  if (entries.length === 0 || Array.isArray(given))
    problems.push('the body must have the form {"4": "http://host:port", …}');
  if (problems.length > 0) return malformed(problems);
  for (const [number, url] of entries) view.setAddress(nodeId(Number(number)), String(url));
  return { response: { status: 200, body: { peers: view.addresses() } } };
}

/** `{"offsetMs": 2500}`: skews the wall clock; 0 resets it. Monotonic time is not affected. */
function onClock(view: HostView<Protocol>, { body }: Incoming): HttpReply {
  const given = parse(body);
  if (given === undefined) return malformed([bodyProblem(body)]);
  const offsetMs: unknown = (given as { offsetMs?: unknown } | null)?.offsetMs;
  if (!isClockOffset(offsetMs))
    return malformed([
      'the body must have the form {"offsetMs": 2500}, where offsetMs is a whole number of milliseconds within ±30 years',
    ]);
  view.setClock(offsetMs);
  return { response: { status: 200, body: { offsetMs } } };
}

const clockOffsetMsMax = 1e12;

/** Whether this is a valid clock offset: an integer small enough to keep the time in JavaScript's date range. */
export function isClockOffset(offsetMs: unknown): offsetMs is number {
  return Number.isSafeInteger(offsetMs) && Math.abs(Number(offsetMs)) <= clockOffsetMsMax;
}

function onAbout(view: HostView<Protocol>): HttpReply {
  const { model } = view;
  const body = {
    node: view.self,
    model: model.name,
    summary: model.summary,
    incarnation: view.incarnation,
    peers: view.addresses(),
    routes: [
      ...model.routes.map((route) => `${route.method} ${route.path}: ${route.meaning}`),
      "GET /status: the node's durable state and counters",
      'GET /leader: the leader known to this node',
    ],
  };
  return { response: { status: 200, body } };
}

/** Whether this is a valid peer address. */
export function isHttpUrl(text: string): boolean {
  return URL.canParse(text) && new URL(text).protocol === 'http:';
}
