/**
 * Sends messages as standalone HTTP requests (`carried` in nodes/kernel/model.ts), so that external programs can
 * receive them. Unlike the `/peer` client (peerConnection.ts), this must work with any HTTP server, so it uses
 * `node:http`. Each request is sent once (host law 4) and completes once: with its response, or with null after a
 * connection error or a timeout.
 */
import { Agent, request as httpRequest, type ClientRequest, type IncomingMessage } from 'node:http';
import type { WireAnswer, WireRequest } from '../kernel/wire.ts';
import { parse } from './clientApi.ts';
import { unkeepable } from './jsonBounds.ts';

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
  answerBytesMax: 1024 * 1024,
  /** Closes connections that are no longer used, for example after a peer has moved. */
  idleMs: 30_000,
} as const;

type OnAnswer = (answer: WireAnswer | null) => void;

export class Carrier {
  readonly counters: CarrierCounters = { requests: 0, answered: 0, broken: 0, dropped: 0 };
  private readonly agent = new Agent({
    keepAlive: true,
    maxFreeSockets: limits.idleMax,
    timeout: limits.idleMs,
  });
  /** Requests in flight, by origin. */
  private readonly openCounts = new Map<string, number>();
  private readonly open = new Set<ClientRequest>();
  private isStopped = false;

  /** Calls `onAnswer` exactly once, asynchronously, unless the carrier is stopped first. */
  ask(origin: string | undefined, request: WireRequest, onAnswer: OnAnswer): void {
    if (this.isStopped) return;
    const openCount = origin === undefined ? 0 : (this.openCounts.get(origin) ?? 0);
    if (origin === undefined || openCount >= limits.openMax) {
      this.counters.dropped += 1;
      setImmediate(() => this.complete(onAnswer, null));
      return;
    }
    this.counters.requests += 1;
    this.openCounts.set(origin, openCount + 1);
    let isOver = false;
    this.post(origin, request, (answer) => {
      if (isOver) return;
      isOver = true;
      this.openCounts.set(origin, (this.openCounts.get(origin) ?? 1) - 1);
      this.counters[answer === null ? 'broken' : 'answered'] += 1;
      this.complete(onAnswer, answer);
    });
  }

  /** Closes all connections. No callbacks run afterwards. */
  stop(): void {
    this.isStopped = true;
    for (const asked of this.open) asked.destroy();
    this.agent.destroy();
  }

  private complete(onAnswer: OnAnswer, answer: WireAnswer | null): void {
    if (!this.isStopped) onAnswer(answer);
  }

  /** May call `end` several times. Only the first call counts. */
  private post(origin: string, { method, path, requestId, body }: WireRequest, end: OnAnswer): void {
    const text = body === undefined ? '' : JSON.stringify(body);
    const headers = {
      ...(requestId !== undefined && { 'Request-Id': requestId }),
      ...(text !== '' && { 'Content-Type': 'application/json', 'Content-Length': Buffer.byteLength(text) }),
    };
    // Pass the path separately, because URL parsing would normalise it and make the key `..` unreachable.
    const asked = httpRequest(origin, { path, method, agent: this.agent, headers });
    this.open.add(asked);
    const timer = setTimeout(
      () => asked.destroy(),
      limits.timeoutMs + text.length / limits.charactersPerMsMin,
    );
    asked.on('response', (response) => read(response, end));
    asked.on('error', () => end(null));
    asked.on('close', () => {
      clearTimeout(timer);
      this.open.delete(asked);
      end(null);
    });
    asked.end(text);
  }
}

function read(response: IncomingMessage, end: OnAnswer): void {
  const chunks: Buffer[] = [];
  let bytes = 0;
  response.on('data', (chunk: Buffer) => {
    bytes += chunk.length;
    if (bytes > limits.answerBytesMax) response.destroy();
    else chunks.push(chunk);
  });
  response.on('error', () => end(null));
  response.on('end', () => {
    const body = parse(Buffer.concat(chunks).toString());
    const isAnswer = body !== undefined && unkeepable(body) === null;
    end(isAnswer ? { status: response.statusCode ?? 0, body } : null);
  });
}
