/**
 * Sends messages as standalone HTTP requests (`carried` in nodes/kernel/model.ts), so that external programs can
 * receive them. Unlike the `/peer` client (peerConnection.ts), this must work with any HTTP server, so it uses
 * `node:http`. Each request is sent once (host law 4) and completes once: with its response, or with null after a
 * connection error or a timeout.
 */
import { Agent, request as httpRequest, type ClientRequest, type IncomingMessage } from 'node:http';
import type { WireResponse, WireRequest } from '../../harness/contract/wire.ts';
import { parse } from './clientApi.ts';
import { boundsProblem } from './jsonBounds.ts';

export interface CarrierCounters {
  requests: number;
  answered: number;
  /** Requests without a response. The peer may or may not have received them. */
  broken: number;
  /** Requests that were never sent: the peer had no address, or too many requests in flight. */
  dropped: number;
}

const limits = {
  /** Requests in flight per peer. Further requests are dropped. */
  openMax: 16,
  /** Idle connections kept per peer. */
  idleMax: 2,
  timeoutMs: 1000,
  /** The minimum throughput assumed. It extends the timeout for large bodies. */
  charactersPerMsMin: 16,
  responseBytesMax: 1024 * 1024,
  /** Closes connections that are no longer used, for example after a peer has moved. */
  idleMs: 30_000,
} as const;

type OnResponse = (response: WireResponse | null) => void;

export class Carrier {
  readonly counters: CarrierCounters = { requests: 0, answered: 0, broken: 0, dropped: 0 };
  private readonly agent = new Agent({
    keepAlive: true,
    maxFreeSockets: limits.idleMax,
    timeout: limits.idleMs,
  });
  /** Requests in flight, by origin. */
  private readonly inFlightCounts = new Map<string, number>();
  private readonly inFlight = new Set<ClientRequest>();
  private readonly timeoutMs: number;
  private isStopped = false;

  constructor(timeoutMs = 0) {
    this.timeoutMs = Math.max(limits.timeoutMs, timeoutMs);
  }

  /** Calls `onResponse` exactly once, asynchronously, unless the carrier is stopped first. */
  request(origin: string | undefined, request: WireRequest, onResponse: OnResponse): void {
    if (this.isStopped) return;
    const inFlightCount = origin === undefined ? 0 : (this.inFlightCounts.get(origin) ?? 0);
    if (origin === undefined || inFlightCount >= limits.openMax) {
      this.counters.dropped += 1;
      setImmediate(() => this.complete(onResponse, null));
      return;
    }
    this.counters.requests += 1;
    this.inFlightCounts.set(origin, inFlightCount + 1);
    let isDone = false;
    this.post(origin, request, (response) => {
      if (isDone) return;
      isDone = true;
      this.inFlightCounts.set(origin, (this.inFlightCounts.get(origin) ?? 1) - 1);
      this.counters[response === null ? 'broken' : 'answered'] += 1;
      this.complete(onResponse, response);
    });
  }

  /** Closes all connections. No callbacks run afterwards. */
  stop(): void {
    this.isStopped = true;
    for (const outgoing of this.inFlight) outgoing.destroy();
    this.agent.destroy();
  }

  private complete(onResponse: OnResponse, response: WireResponse | null): void {
    if (!this.isStopped) onResponse(response);
  }

  /** May call `end` several times. Only the first call counts. */
  private post(origin: string, { method, path, requestId, body }: WireRequest, end: OnResponse): void {
    const text = body === undefined ? '' : JSON.stringify(body);
    const headers = {
      ...(requestId !== undefined && { 'Request-Id': requestId }),
      ...(text !== '' && { 'Content-Type': 'application/json', 'Content-Length': Buffer.byteLength(text) }),
    };
    // Pass the path separately, because URL parsing would normalise it and make the key `..` unreachable.
    const outgoing = httpRequest(origin, { path, method, agent: this.agent, headers });
    this.inFlight.add(outgoing);
    const timer = setTimeout(
      () => outgoing.destroy(),
      this.timeoutMs + text.length / limits.charactersPerMsMin,
    );
    outgoing.on('response', (response) => read(response, end));
    outgoing.on('error', () => end(null));
    outgoing.on('close', () => {
      clearTimeout(timer);
      this.inFlight.delete(outgoing);
      end(null);
    });
    outgoing.end(text);
  }
}

function read(response: IncomingMessage, end: OnResponse): void {
  const chunks: Buffer[] = [];
  let bytes = 0;
  response.on('data', (chunk: Buffer) => {
    bytes += chunk.length;
    if (bytes > limits.responseBytesMax) response.destroy();
    else chunks.push(chunk);
  });
  response.on('error', () => end(null));
  response.on('end', () => {
    const body = parse(Buffer.concat(chunks).toString());
    const isValid = body !== undefined && boundsProblem(body) === null;
    end(isValid ? { status: response.statusCode ?? 0, body } : null);
  });
}
