/** Ordeal's HTTP client in virtual time. It sends the bytes of the real client, and parses responses as that does. */
import type { WireOutcome } from '../../contract/runtime.ts';
import type { WireRequest } from '../../contract/wire.ts';
import { encodeRequest, idleMsMax, outcomeOf } from '../../runtime/process/httpClient.ts';
import { ResponseParser, type Parsed } from '../../wire/responseParser.ts';
import type { Scheduler } from '../../simulator/scheduler.ts';
import type { NodeAddress } from './addresses.ts';
import type { Sockets, Stream, StreamError, StreamEvents } from './sockets.ts';

/** The counterpart of a `NodeClient`. It makes one attempt, and calls `done` once, in a later event. */
export interface VirtualClient {
  send(to: NodeAddress, request: WireRequest, timeoutMs: number, done: (outcome: WireOutcome) => void): void;
}

export class VirtualHttpClient implements VirtualClient {
  private readonly sockets: Sockets;
  private readonly scheduler: Pick<Scheduler, 'after'>;
  /** The connections that their server keeps open, the most recently used last. */
  private readonly pools = new Map<string, Connection[]>();

  constructor(sockets: Sockets, scheduler: Pick<Scheduler, 'after'>) {
    this.sockets = sockets;
    this.scheduler = scheduler;
  }

  send(to: NodeAddress, request: WireRequest, timeoutMs: number, done: (outcome: WireOutcome) => void): void {
    const key = `${to.address}:${to.port}`;
    const idle = this.pools.get(key) ?? [];
    this.pools.set(key, idle);
    const connection = idle.pop() ?? new Connection(this.sockets, this.scheduler, to, idle);
    connection.send(Buffer.from(encodeRequest(to, request)), timeoutMs, done);
  }
}

/** Between requests it is in the list `idle`, unless it has closed. */
export class Connection implements StreamEvents {
  /** Whether it stays open after a response that says neither `keep-alive` nor `close`. */
  staysIfUnsaid = false;
  /** Whether the last response was such a one. */
  wasUnsaid = false;
  private readonly scheduler: Pick<Scheduler, 'after'>;
  private readonly idle: Connection[];
  private readonly stream: Stream;
  private readonly parser = new ResponseParser();
  private done: ((outcome: WireOutcome) => void) | null = null;
  /** Counts requests and responses, so that a timer can tell whether it is stale. */
  private turn = 0;

  constructor(
    sockets: Sockets,
    scheduler: Pick<Scheduler, 'after'>,
    { address, port }: NodeAddress,
    idle: Connection[],
  ) {
    this.scheduler = scheduler;
    this.idle = idle;
    this.stream = sockets.connect({ host: address, port }, this);
  }

  send(request: Buffer, timeoutMs: number, done: (outcome: WireOutcome) => void): void {
    this.done = done;
    this.stream.write(request);
    this.expireAfter(timeoutMs);
  }

  /** Takes back `staysIfUnsaid`. A request that is under way still gets its response. */
  release(): void {
    this.staysIfUnsaid = false;
    if (this.wasUnsaid && this.idle.includes(this)) this.finish({ kind: 'timeout' });
  }

  data(bytes: Buffer): void {
    this.onParsed(this.done === null ? { malformed: 'unexpected bytes' } : this.parser.push(bytes));
  }

  end(): void {
    this.onParsed(this.parser.end());
  }

  error(code: StreamError): void {
    this.finish(code === 'ECONNRESET' ? { kind: 'broken', why: code } : { kind: 'refused' });
  }

  private onParsed(parsed: Parsed): void {
    if (parsed === null) return;
    if ('malformed' in parsed) return this.finish({ kind: 'broken', why: parsed.malformed });
    this.wasUnsaid = parsed.next === 'unsaid';
    const isReusable = this.wasUnsaid ? this.staysIfUnsaid : parsed.next === 'keep';
    this.finish(outcomeOf(parsed, this.parser.head), isReusable);
  }

  private expireAfter(ms: number): void {
    const turn = ++this.turn;
    this.scheduler.after(Math.max(1, Math.round(ms * 1000)), () => {
      if (this.turn === turn) this.finish({ kind: 'timeout' });
    });
  }

  private finish(outcome: WireOutcome, isReusable = false): void {
    const { done, idle } = this;
    this.done = null;
    this.turn++;
    if (idle.includes(this)) idle.splice(idle.indexOf(this), 1);
    if (isReusable) {
      idle.push(this);
      this.expireAfter(idleMsMax);
    } else this.stream.close();
    done?.(outcome);
  }
}
