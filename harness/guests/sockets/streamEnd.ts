/**
 * One end of a simulated TCP connection. Its writes travel as numbered segments, which the other end puts back in order.
 * A lost segment is not sent again: it resets the connection, as on the links of a real run.
 */
import type { Scheduler } from '../../simulator/scheduler.ts';
import type { SocketAddress, Stream, StreamError, StreamEvents } from './sockets.ts';

/** The words stand for SYN, FIN and RST. A reset keeps its place, so that a response that was sent before it is not lost. */
export type Segment = Buffer | 'open' | 'end' | 'reset';

/** What a stream needs from the process that owns it and from the network. */
export interface StreamContext {
  readonly scheduler: Scheduler;
  /** Runs guest code in a step of the owner. */
  step(run: () => void): void;
  /** Carries a segment to the other end, which calls `receive`. */
  carry(segment: Segment, number: number): void;
  /** The owner has written bytes, which are carried once its step is over. */
  wrote?(): void;
  /** In a recorded run, where the owner's code is sending from. */
  site(): number | undefined;
  /** This end needs no more cleaning up. */
  closed(): void;
}

type Delivery = Buffer | (() => void);

const chunkBytesMax = 64 * 1024;

export class StreamEnd implements Stream {
  readonly local: SocketAddress;
  readonly remote: SocketAddress;
  /** Null until the listener has accepted it. */
  events: StreamEvents | null = null;
  /** Called when the handshake arrives, for the listening side. */
  onOpen: (() => void) | null = null;
  /** The owner has not been told anything yet. */
  isNew = true;
  /** The first that is known among the writes of the latest segment. */
  site: number | undefined;
  /** It will write no more. */
  hasEnded = false;
  /** It has sent or received a reset. */
  wasReset = false;
  private readonly context: StreamContext;
  private unsent: Buffer[] = [];
  private sent = 0;
  private received = 0;
  /** Segments that overtook an earlier one, by number. */
  private readonly early = new Map<number, Segment>();
  /** What the owner has yet to be told. One queue keeps the order across a pause. */
  private inbox: Delivery[] = [];
  private state: 'open' | 'reset' | 'closed' = 'open';

  constructor(local: SocketAddress, remote: SocketAddress, context: StreamContext) {
    this.local = local;
    this.remote = remote;
    this.context = context;
  }

  write(bytes: Buffer): void {
    if (this.state !== 'open' || this.hasEnded || bytes.length === 0) return;
    if (this.unsent.length === 0 || this.site === undefined) this.site = this.context.site();
    this.context.wrote?.();
    if (this.unsent.push(bytes) === 1) this.context.scheduler.after(0, this.flush);
  }

  end(): void {
    if (this.state !== 'open' || this.hasEnded) return;
    this.flush();
    this.hasEnded = true;
    this.send('end');
  }

  close(): void {
    this.end();
    this.dispose();
  }

  reset(): void {
    this.flush();
    if (this.state === 'open') this.send('reset');
    this.dispose();
  }

  send(segment: Segment): void {
    this.wasReset ||= segment === 'reset';
    this.context.carry(segment, this.sent++);
  }

  receive(segment: Segment, number: number): void {
    if (number < this.received) return;
    this.early.set(number, segment);
    for (let next = this.early.get(this.received); next !== undefined; next = this.early.get(this.received)) {
      this.early.delete(this.received++);
      this.take(next);
    }
  }

  /** Data that has already arrived can still be read. */
  fail(code: StreamError): void {
    if (this.state !== 'open') return;
    this.state = 'reset';
    this.wasReset = true;
    this.context.closed();
    this.tell(() => this.events?.error(code));
  }

  /** Queues an event for the owner. */
  tell(delivery: Delivery): void {
    if (this.inbox.push(delivery) === 1) this.context.step(this.deliver);
  }

  private take(segment: Segment): void {
    if (this.state === 'closed' && typeof segment !== 'string') this.send('reset');
    if (this.state !== 'open') return;
    if (segment === 'open') this.onOpen?.();
    else if (segment === 'reset') this.fail('ECONNRESET');
    else this.tell(segment === 'end' ? () => this.events?.end() : segment);
  }

  private readonly deliver = (): void => {
    const [first] = this.inbox;
    if (first === undefined) return;
    this.isNew = false;
    const next = typeof first === 'function' ? (this.inbox.shift(), first) : this.takeChunk();
    if (this.inbox.length > 0) this.context.step(this.deliver);
    if (typeof next === 'function') next();
    else this.events?.data(next);
  };

  /** Removes the data at the front of the inbox, up to the size of one read. */
  private takeChunk(): Buffer {
    const chunks: Buffer[] = [];
    let room = chunkBytesMax;
    for (let [head] = this.inbox; room > 0 && Buffer.isBuffer(head); [head] = this.inbox) {
      chunks.push(head.subarray(0, room));
      if (head.length > room) this.inbox[0] = head.subarray(room);
      else this.inbox.shift();
      room -= head.length;
    }
    return Buffer.concat(chunks);
  }

  private readonly flush = (): void => {
    const { unsent } = this;
    if (unsent.length === 0) return;
    this.unsent = [];
    if (this.state === 'open') this.send(Buffer.concat(unsent));
  };

  private dispose(): void {
    this.state = 'closed';
    this.inbox = [];
    this.context.closed();
  }
}
