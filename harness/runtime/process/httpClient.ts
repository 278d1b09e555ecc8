/**
 * The harness's HTTP/1.1 client. It uses plain sockets, which take less than half the CPU time of `node:http`,
 * because the harness shares its cores with the cluster. Connections are pooled, and each carries one request at a
 * time.
 *
 * Simple servers close after every response without sending `Connection: close` (contrary to RFC 9112 §9.3). A
 * request that races with the close may have been read, so it cannot be resent and its outcome is unknown.
 * Connections are therefore reused only if the node announces keep-alive, or after a connection has been seen to stay
 * open.
 */
import { STATUS_CODES } from 'node:http';
import { connect, type Socket } from 'node:net';
import { boundsProblem } from '../../../nodes/host/jsonBounds.ts';
import type { Json } from '../../base/json.ts';
import { message } from '../../contract/messages/index.ts';
import type { WireRequest } from '../../contract/wire.ts';
import { exactText, parseResponse } from '../../text/exactJson.ts';
import type { RawResponse, WireOutcome } from '../../contract/runtime.ts';
import { ResponseParser, type ParsedResponse } from '../../wire/responseParser.ts';
import type { Endpoint, NodeClient } from './nodeClient.ts';

/** How long a connection must stay open after a response to prove keep-alive, allowing for a busy machine. */
const trialMs = 100;
/** Servers close idle connections after two seconds or more; stay well below that. */
export const idleMsMax = 1_000;

/** The idle connections to one node. */
interface Pool {
  readonly idle: Connection[];
  /**
   * Whether the node keeps connections open. While one connection is being tested for this, the others are closed
   * after use.
   */
  keepAlive: 'unknown' | 'onTrial' | 'keeps';
}
/** How much of a response is kept for error messages. */
const rawLengthMax = 2000;

export class HttpClient implements NodeClient {
  private readonly pools = new Map<string, Pool>();
  private readonly all = new Set<Connection>();

  protocolOf(): 'http' {
    return 'http';
  }

  /** Sends one request. Always resolves with its outcome, shortly after `timeoutMs` at the latest. */
  send(endpoint: Endpoint, request: WireRequest, timeoutMs: number): Promise<WireOutcome> {
    return new Promise((resolve) => {
      const connection = this.take(endpoint);
      connection.send(encodeRequest(endpoint, request), timeoutMs, resolve);
    });
  }

  /** Closes every connection; requests in flight end as broken. */
  close(): void {
    for (const connection of [...this.all]) connection.break('the client was closed');
  }

  private take(endpoint: Endpoint): Connection {
    const key = `${endpoint.host}:${endpoint.port}`;
    let pool = this.pools.get(key);
    if (pool === undefined) this.pools.set(key, (pool = { idle: [], keepAlive: 'unknown' }));
    // Take the most recently used connection, so that surplus connections expire.
    const last = pool.idle.pop();
    if (last === undefined || last.idleMs() < idleMsMax) return last ?? this.open(endpoint, pool);
    for (const old of [last, ...pool.idle]) old.break('it was idle');
    return this.open(endpoint, pool);
  }

  private open(endpoint: Endpoint, pool: Pool): Connection {
    const { idle } = pool;
    let trial: NodeJS.Timeout | undefined;
    const keep = (): void => {
      trial = undefined;
      pool.keepAlive = 'keeps';
      idle.push(connection);
    };
    const connection: Connection = new Connection(endpoint, {
      onIdle: (isKeepAlive) => {
        if (isKeepAlive || pool.keepAlive === 'keeps') return keep();
        if (pool.keepAlive === 'onTrial')
          return connection.break(
            'closed while another connection tests whether the server supports keep-alive',
          );
        pool.keepAlive = 'onTrial';
        trial = setTimeout(keep, trialMs);
      },
      onClosed: () => {
        this.all.delete(connection);
        const at = idle.indexOf(connection);
        if (at >= 0) idle.splice(at, 1);
        const hasEndedEarly = at >= 0 && connection.idleMs() < idleMsMax;
        if (trial !== undefined || hasEndedEarly) pool.keepAlive = 'unknown';
        clearTimeout(trial);
      },
    });
    this.all.add(connection);
    return connection;
  }
}

interface Pending {
  readonly resolve: (outcome: WireOutcome) => void;
  readonly timer: NodeJS.Timeout;
}

interface ConnectionEvents {
  /** The connection can take another request. `isKeepAlive`: the node announced keep-alive. */
  readonly onIdle: (isKeepAlive: boolean) => void;
  readonly onClosed: () => void;
}

class Connection {
  private readonly socket: Socket;
  private readonly events: ConnectionEvents;
  private readonly parser = new ResponseParser();
  private pending: Pending | null = null;
  private isConnected = false;
  private isClosed = false;
  private idleSinceMs = 0;

  constructor(endpoint: Endpoint, events: ConnectionEvents) {
    this.events = events;
    this.socket = connect({ ...endpoint, noDelay: true });
    this.socket.on('connect', () => (this.isConnected = true));
    this.socket.on('data', (chunk: Buffer) => this.onData(chunk));
    this.socket.on('end', () => this.onEnd());
    this.socket.on('error', (error: NodeJS.ErrnoException) => this.onError(error));
    this.socket.on('close', () => this.break(message('connection-was-closed').text));
  }

  send(request: string, timeoutMs: number, resolve: (outcome: WireOutcome) => void): void {
    const timer = setTimeout(() => this.finish({ kind: 'timeout' }, 'close'), timeoutMs);
    this.pending = { resolve, timer };
    this.socket.write(request);
  }

  break(why: string): void {
    this.finish({ kind: 'broken', why }, 'close');
  }

  idleMs(): number {
    return performance.now() - this.idleSinceMs;
  }

  private onData(chunk: Buffer): void {
    // Unsolicited bytes could be mistaken for the next response.
    if (this.pending === null) return this.break(message('unexpected-bytes').text);
    const parsed = this.parser.push(chunk);
    if (parsed === null) return;
    if ('malformed' in parsed) this.break(parsed.malformed);
    else this.finish(outcomeOf(parsed, this.parser.head), parsed.next);
  }

  private onEnd(): void {
    const parsed = this.parser.end();
    if (parsed !== null && !('malformed' in parsed))
      this.finish(outcomeOf(parsed, this.parser.head), 'close');
    else this.break(parsed?.malformed ?? message('connection-ended').text);
  }

  /** A request that fails before the connection opens cannot have reached the node. */
  private onError(error: NodeJS.ErrnoException): void {
    if (this.isConnected) this.break(error.code ?? error.message);
    else this.finish({ kind: 'refused' }, 'close');
  }

  private finish(outcome: WireOutcome, next: ParsedResponse['next']): void {
    const { pending } = this;
    this.pending = null;
    this.idleSinceMs = performance.now();
    if (next === 'close' || this.isClosed) this.dispose();
    else this.events.onIdle(next === 'keep');
    if (pending === null) return;
    clearTimeout(pending.timer);
    pending.resolve(outcome);
  }

  private dispose(): void {
    if (this.isClosed) return;
    this.isClosed = true;
    this.socket.destroy();
    this.events.onClosed();
  }
}

/**
 * A body that cannot be stored in a history, for example because it is nested too deeply, is treated as invalid JSON.
 */
export function outcomeOf(
  { status, body: text }: Pick<ParsedResponse, 'status' | 'body'>,
  head: string,
): WireOutcome {
  // Frameworks use the status text as the body of an empty response.
  const isEmpty = text === '' || text === STATUS_CODES[status];
  const body = isEmpty ? undefined : jsonIn(text);
  return {
    kind: 'answer',
    status,
    body,
    ...(isEmpty && { isEmpty }),
    ...((status !== 200 || body === undefined) && { raw: rawOf(text, head) }),
  };
}

function jsonIn(text: string): Json | undefined {
  try {
    const value = parseResponse(text);
    return boundsProblem(value) === null ? value : undefined;
  } catch {
    return undefined;
  }
}

function rawOf(text: string, head: string): RawResponse {
  const header = (name: string): string | undefined =>
    new RegExp(`\\r\\n${name}:[ \\t]*([^\\r\\n]*)`, 'i').exec(head)?.[1]?.trim();
  const allow = header('allow');
  const location = header('location');
  return {
    text: text.slice(0, rawLengthMax),
    ...(allow !== undefined && { allow }),
    ...(location !== undefined && { location }),
  };
}

export function encodeRequest({ host, port }: Endpoint, request: WireRequest): string {
  const id = request.requestId === undefined ? '' : `Request-Id: ${request.requestId}\r\n`;
  const head = `${request.method} ${request.path} HTTP/1.1\r\nHost: ${host}:${port}\r\n${id}`;
  if (request.method === 'GET' && request.body === undefined) return `${head}\r\n`;
  const body = request.body === undefined ? '' : exactText(request.body);
  return `${head}Content-Type: application/json\r\nContent-Length: ${Buffer.byteLength(body)}\r\n\r\n${body}`;
}
