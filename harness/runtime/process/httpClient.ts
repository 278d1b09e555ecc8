/**
 * The harness's HTTP client. It speaks HTTP/1.1 on plain sockets instead of `node:http`, because the harness shares its
 * cores with the cluster that it measures: a request costs less than half the processor time this way (README.md).
 * One request at a time per connection; a connection is kept and used again by whoever asks that node next.
 *
 * Simple servers close after each answer without saying so (RFC 9112 §9.3 asks them to). A request that meets the end of
 * its connection may have been read, and cannot be sent again. So a node is taken at its word when it promises to keep
 * connections, and by its deeds otherwise: until one has outlived its answer for a while, none is used again.
 */
import { STATUS_CODES } from 'node:http';
import { connect, type Socket } from 'node:net';
import { unkeepable } from '../../../nodes/host/jsonBounds.ts';
import type { Json, WireRequest } from '../../../nodes/kernel/wire.ts';
import { exactText, parseAnswer } from '../../contract/exactJson.ts';
import type { RawAnswer, WireOutcome } from '../../contract/world.ts';
import { ResponseParser, type Answer } from './responseParser.ts';
import type { Endpoint, NodeClient } from './nodeClient.ts';

/** How long the end of a connection may take to follow the answer: the server has to get its turn on a busy machine. */
const trialMs = 100;
/** Servers end what is idle, after two seconds and more. A request must not meet that. */
const idleMsMax = 1_000;

/** The connections to one node that nobody uses now. */
interface Pool {
  readonly idle: Connection[];
  /** Whether the node keeps connections after an answer. On trial is one; all others are closed until it is known. */
  habit: 'unknown' | 'onTrial' | 'keeps';
}
/** So much of an answer is kept for people. */
const rawLengthMax = 2000;

export class HttpClient implements NodeClient {
  private readonly pools = new Map<string, Pool>();
  private readonly all = new Set<Connection>();

  /** Sends one request and resolves, never later than `timeoutMs` plus a little, with how it ended. */
  send(endpoint: Endpoint, request: WireRequest, timeoutMs: number): Promise<WireOutcome> {
    return new Promise((resolve) => {
      const connection = this.take(endpoint);
      connection.ask(encodeRequest(endpoint, request), timeoutMs, resolve);
    });
  }

  /** Closes every connection; requests in flight end as broken. */
  close(): void {
    for (const connection of [...this.all]) connection.break('the client was closed');
  }

  private take(endpoint: Endpoint): Connection {
    const key = `${endpoint.host}:${endpoint.port}`;
    let pool = this.pools.get(key);
    if (pool === undefined) this.pools.set(key, (pool = { idle: [], habit: 'unknown' }));
    // The one used last: the others may then time out, and a run needs no more than it has threads.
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
      pool.habit = 'keeps';
      idle.push(connection);
    };
    const connection: Connection = new Connection(endpoint, {
      onIdle: (isPromised) => {
        if (isPromised || pool.habit === 'keeps') return keep();
        if (pool.habit === 'onTrial') return connection.break('another one is on trial');
        pool.habit = 'onTrial';
        trial = setTimeout(keep, trialMs);
      },
      onClosed: () => {
        this.all.delete(connection);
        const at = idle.indexOf(connection);
        if (at >= 0) idle.splice(at, 1);
        const hasEndedEarly = at >= 0 && connection.idleMs() < idleMsMax;
        if (trial !== undefined || hasEndedEarly) pool.habit = 'unknown';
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
  /** An answer is there, and nothing speaks against another request; `isPromised`: the node said that it waits for one. */
  readonly onIdle: (isPromised: boolean) => void;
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
    this.socket.on('close', () => this.break('the connection was closed'));
  }

  ask(request: string, timeoutMs: number, resolve: (outcome: WireOutcome) => void): void {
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
    // Bytes that nobody asked for: the next answer could not be told from them.
    if (this.pending === null) return this.break('unexpected bytes');
    const parsed = this.parser.push(chunk);
    if (parsed === null) return;
    if ('malformed' in parsed) this.break(parsed.malformed);
    else this.finish(outcomeOf(parsed, this.parser.head), parsed.next);
  }

  private onEnd(): void {
    const parsed = this.parser.end();
    if (parsed !== null && !('malformed' in parsed))
      this.finish(outcomeOf(parsed, this.parser.head), 'close');
    else this.break(parsed?.malformed ?? 'the connection ended');
  }

  /** What happens before the connection stands has certainly not reached the node. */
  private onError(error: NodeJS.ErrnoException): void {
    if (this.isConnected) this.break(error.code ?? error.message);
    else this.finish({ kind: 'refused' }, 'close');
  }

  private finish(outcome: WireOutcome, next: Answer['next']): void {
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

/** What could not be written into a history again, or would overflow the stack of whoever does, is no JSON for us. */
function outcomeOf({ status, body: text }: Answer, head: string): WireOutcome {
  // Frameworks fill an answer without content with the name of its status.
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
    const value = parseAnswer(text);
    return unkeepable(value) === null ? value : undefined;
  } catch {
    return undefined;
  }
}

function rawOf(text: string, head: string): RawAnswer {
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

function encodeRequest({ host, port }: Endpoint, request: WireRequest): string {
  const id = request.requestId === undefined ? '' : `Request-Id: ${request.requestId}\r\n`;
  const head = `${request.method} ${request.path} HTTP/1.1\r\nHost: ${host}:${port}\r\n${id}`;
  if (request.method === 'GET') return `${head}\r\n`;
  const body = request.body === undefined ? '' : exactText(request.body);
  return `${head}Content-Type: application/json\r\nContent-Length: ${Buffer.byteLength(body)}\r\n\r\n${body}`;
}
