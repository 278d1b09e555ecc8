/**
 * The HTTP client that samples one node's state, with one request at a time. A new connection costs a server more than a sample,
 * so it holds on to one even if the server does not announce keep-alive. But that may occupy a thread which the program needs:
 *
 * - A server that does not answer a second connection meanwhile, as one with a single thread, gets a new one for each sample.
 * - It lets go whenever another connection is kept waiting, as by a full pool of threads.
 * - It lets go after a while in any case, since a process may wait for its threads before it exits.
 */
import type { WireOutcome } from '../../contract/runtime.ts';
import type { WireRequest } from '../../contract/wire.ts';
import { encodeRequest } from '../../runtime/process/httpClient.ts';
import type { Scheduler } from '../../simulator/scheduler.ts';
import type { NodeAddress } from './addresses.ts';
import { Connection } from './httpClient.ts';
import type { Sockets } from './sockets.ts';

type Done = (outcome: WireOutcome) => void;

/** A connection without a response by then is kept waiting. It is less than the time from a message to its sample. */
export const patienceUs = 500;
const heldUsMax = 1_000_000;

export class ObserverClient {
  private readonly sockets: Sockets;
  private readonly scheduler: Pick<Scheduler, 'after'>;
  private readonly to: NodeAddress;
  private readonly idle: Connection[] = [];
  private latest: Connection | undefined;
  /** Undefined until the server has been tested. */
  private mayHold: boolean | undefined;
  /** The server has answered twice on one connection. */
  private hasReused = false;

  constructor(sockets: Sockets, scheduler: Pick<Scheduler, 'after'>, to: NodeAddress) {
    this.sockets = sockets;
    this.scheduler = scheduler;
    this.to = to;
  }

  send(request: WireRequest, timeoutMs: number, done: Done): void {
    const bytes = Buffer.from(encodeRequest(this.to, request));
    const held = this.idle.pop();
    if (held === undefined) return this.sendOnNew(bytes, timeoutMs, done);
    held.send(bytes, timeoutMs, (outcome) => {
      this.hasReused ||= outcome.kind === 'answer';
      if (!this.hasReused) this.mayHold = false;
      // The server may have been closing it.
      if (outcome.kind === 'broken') this.sendOnNew(bytes, timeoutMs, done);
      else done(outcome);
    });
  }

  release(): void {
    this.latest?.release();
  }

  private sendOnNew(bytes: Buffer, timeoutMs: number, done: Done): void {
    const connection = this.connect();
    this.latest = connection;
    connection.staysIfUnsaid = this.mayHold !== false;
    this.scheduler.after(heldUsMax, () => connection.release());
    connection.send(bytes, timeoutMs, (outcome) => {
      const isHeld = connection.wasUnsaid && this.idle.includes(connection);
      if (isHeld && this.mayHold === undefined) this.sendBeside(connection, bytes, timeoutMs, done);
      else done(outcome);
    });
  }

  /** Tests whether the server answers while a connection is held. */
  private sendBeside(held: Connection, bytes: Buffer, timeoutMs: number, done: Done): void {
    let isAnswered = false;
    this.connect().send(bytes, timeoutMs, (outcome) => {
      isAnswered = outcome.kind === 'answer' && this.idle.includes(held);
      done(outcome);
    });
    this.scheduler.after(patienceUs, () => {
      this.mayHold = isAnswered;
      if (!isAnswered) held.release();
    });
  }

  private connect(): Connection {
    return new Connection(this.sockets, this.scheduler, this.to, this.idle);
  }
}
