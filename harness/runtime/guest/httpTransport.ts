/**
 * HTTP between simulated nodes and from clients. A request is one message and its response another. A link that drops either
 * resets the connection, as the links of a real run do, and so does a node that dies before it has responded.
 */
import type { NodeId } from '../../base/ids.ts';
import type { Prng } from '../../base/prng.ts';
import type { Json } from '../../base/json.ts';
import type { WireRequest } from '../../contract/wire.ts';
import { exactText } from '../../text/exactJson.ts';
import { orElse } from '../../base/orElse.ts';
import type { WireOutcome } from '../../contract/runtime.ts';
import { outcomeOf } from '../process/httpClient.ts';
import type { Endpoint } from '../process/nodeClient.ts';
import { sampleUs } from '../sim/latency.ts';
import { SimNetwork } from '../sim/network.ts';
import type { HttpHandler, HttpRequest, HttpResult } from './machine.ts';
import type { GuestProcess, HttpCall, GuestTransport, TransportParts } from './transport.ts';

type Done = (result: HttpResult) => void;

/** A running process. */
interface Server {
  readonly process: GuestProcess;
  readonly handlers: Map<number, HttpHandler>;
  /** Requests that await a response. */
  readonly open: Set<Done>;
  ready: ((problem: string | null) => void) | null;
}

/** A request or a response on a link. */
class Packet {
  readonly request: HttpRequest;
  /** Null on the way to the server. */
  readonly result: HttpResult | null;
  readonly reset: () => void;

  constructor(request: HttpRequest, result: HttpResult | null, reset: () => void) {
    this.request = request;
    this.result = result;
    this.reset = reset;
  }

  /** Its representation in a trace. */
  toJSON(): Json {
    const { request, result } = this;
    const line = `${request.method} ${request.path}`;
    if (typeof result === 'string') return { type: result, request: line };
    const text = (result ?? request).body.toString();
    const body = text === '' ? {} : { body: orElse(() => JSON.parse(text) as Json, text) };
    return result === null
      ? { type: line, ...body }
      : { type: `HTTP ${result.status}`, request: line, ...body };
  }
}

const loopback = /^(localhost|127\.[\d.]+|0\.0\.0\.0|\[?::1?\]?)$/;

export class HttpTransport implements GuestTransport {
  readonly network: SimNetwork;
  readonly http = this;
  readonly readiness = 'listen on its port';
  private readonly parts: TransportParts;
  private readonly endpoints: ReadonlyMap<NodeId, Endpoint>;
  /** The node that last listened on each port, even if it is down now. */
  private readonly owners = new Map<number, NodeId>();
  private readonly servers = new Map<NodeId, Server>();
  private readonly clientPrng: Prng;

  constructor(parts: TransportParts, endpoints: ReadonlyMap<NodeId, Endpoint>) {
    const { simulation, personality, prng, trace } = parts;
    this.parts = parts;
    this.endpoints = endpoints;
    this.clientPrng = prng.fork('clients');
    for (const [node, { port }] of endpoints) this.owners.set(port, node);
    this.network = new SimNetwork(
      simulation.scheduler,
      personality.network,
      prng.fork('network'),
      () => undefined,
      (_from, _to, fate, packet) => {
        if (fate === 'dropped') (packet as Packet).reset();
      },
    );
    this.network.trace = trace;
  }

  started(process: GuestProcess, ready: (problem: string | null) => void): void {
    this.servers.set(process.node, { process, handlers: new Map(), open: new Set(), ready });
  }

  ended({ node }: GuestProcess): void {
    const server = this.servers.get(node);
    this.servers.delete(node);
    for (const done of server?.open ?? []) done('ECONNRESET');
    this.report(server, `${node} ended before it was ready`);
  }

  listen({ node }: GuestProcess, port: number, serve: HttpHandler | null): void {
    const server = this.servers.get(node);
    if (serve === null) return void server?.handlers.delete(port);
    server?.handlers.set(port, serve);
    this.owners.set(port, node);
    if (port === this.endpoints.get(node)?.port) this.report(server, null);
  }

  request({ from, host, port, request }: HttpCall, done: Done): void {
    const { scheduler, hash } = this.parts.simulation;
    hash.text(request.path);
    hash.number(request.body.length);
    let isDone = false;
    const end: Done = (result) => {
      if (!isDone) done(result);
      isDone = true;
    };
    const failLater = (result: HttpResult) => (): void => scheduler.after(this.clientUs(), end, result);
    const to = this.nodeAt(from, host, port);
    if (to === undefined) return failLater(loopback.test(host) ? 'ECONNREFUSED' : 'ENOTFOUND')();
    // Faults do not affect a node's requests to itself.
    if (to === from) return scheduler.after(this.clientUs(), () => this.serve(to, port, request, end));
    const reset = failLater('ECONNRESET');
    const respond: Done = (result) =>
      this.network.dispatch(to, from, new Packet(request, result, reset), () => end(result));
    this.network.dispatch(from, to, new Packet(request, null, reset), () =>
      this.serve(to, port, request, respond),
    );
  }

  ask(node: NodeId, request: WireRequest, timeoutMs: number, done: (outcome: WireOutcome) => void): void {
    const { scheduler } = this.parts.simulation;
    const { host, port } = this.endpoints.get(node) ?? { host: '', port: 0 };
    let isDone = false;
    const end = (outcome: WireOutcome): void => {
      if (!isDone) done(outcome);
      isDone = true;
    };
    const respond: Done = (result) => scheduler.after(this.clientUs(), () => end(wireOutcome(result)));
    scheduler.after(this.clientUs(), () =>
      this.serve(node, port, httpRequest(request, `${host}:${port}`), respond),
    );
    scheduler.after(Math.max(1, Math.round(timeoutMs * 1000)), end, { kind: 'timeout' });
  }

  /** Nodes that share a port differ by host, and a loopback address then means the caller itself. */
  private nodeAt(from: NodeId, host: string, port: number): NodeId | undefined {
    for (const [node, endpoint] of this.endpoints)
      if (endpoint.host === host && endpoint.port === port) return node;
    if (!loopback.test(host)) return [...this.endpoints].find(([, endpoint]) => endpoint.host === host)?.[0];
    return this.servers.get(from)?.handlers.has(port) === true ? from : this.owners.get(port);
  }

  private serve(node: NodeId, port: number, request: HttpRequest, done: Done): void {
    const server = this.servers.get(node);
    const handle = server?.handlers.get(port);
    if (server === undefined || handle === undefined) return done('ECONNREFUSED');
    server.open.add(done);
    const respond: Done = (result) => {
      if (this.servers.get(node) === server && server.open.delete(done)) done(result);
    };
    server.process.schedule(0, () => handle(request, respond));
  }

  /** Reports readiness in a separate step, so that the run does not continue inside guest code. */
  private report(server: Server | undefined, problem: string | null): void {
    if (!server?.ready) return;
    this.parts.simulation.scheduler.after(0, server.ready, problem);
    server.ready = null;
  }

  private clientUs(): number {
    return sampleUs(this.parts.personality.client, this.clientPrng);
  }
}

function httpRequest({ method, path, requestId, body: json }: WireRequest, host: string): HttpRequest {
  const body = Buffer.from(json === undefined ? '' : exactText(json));
  const hasBody = method !== 'GET' || json !== undefined;
  const headers = {
    host,
    ...(requestId !== undefined && { 'request-id': requestId }),
    ...(hasBody && { 'content-type': 'application/json', 'content-length': String(body.length) }),
  };
  return { method, path, headers, body };
}

function wireOutcome(result: HttpResult): WireOutcome {
  if (result === 'ECONNREFUSED') return { kind: 'refused' };
  if (typeof result === 'string') return { kind: 'broken', why: result };
  const head = Object.entries(result.headers).map(([name, value]) => `\r\n${name}: ${value}`);
  return outcomeOf({ status: result.status, body: result.body.toString() }, head.join(''));
}
