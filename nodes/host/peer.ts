/**
 * The outgoing messages for one peer. They are batched into requests over persistent connections, or piggybacked on
 * responses to the peer's requests (exchange.ts), whichever comes first. They are never resent. Each response carries
 * the peer's messages in return, and paces the next request.
 *
 * Pacing: normally one request is in flight, and messages queued meanwhile share the next one. After `stallMs`
 * without a response, the next request is sent anyway, so that a link that drops or delays only responses does not
 * block the other direction. After `timeoutMs` (longer for a large batch), the request is abandoned and its
 * connection closed.
 *
 * Batching and piggybacking save CPU time. More requests in flight did not lower latency.
 */
import type { NodeId } from '../../harness/base/ids.ts';
import { parse } from './clientApi.ts';
import { PeerConnection } from './peerConnection.ts';

export interface PeerCounters {
  requests: number;
  messages: number;
  /** Messages that were never sent: the peer had no address, or the queue was full. */
  dropped: number;
  /** Messages piggybacked on responses to the peer's requests. */
  answered: number;
  /** Requests that failed or timed out. Their messages may or may not have arrived. */
  broken: number;
}

const limits = {
  queuedMessagesMax: 10_000,
  queuedCharactersMax: 16 * 1024 * 1024,
  batchMessagesMax: 1000,
  batchCharactersMax: 256 * 1024,
  /**
   * The requester's timeout depends on the size of its request, so a large response could never cross a slow link.
   */
  responseCharactersMax: 8 * 1024,
  requestsMax: 16,
  stallMs: 50,
  timeoutMs: 800,
  /** The minimum throughput assumed. It extends the timeout for large batches. */
  charactersPerMsMin: 16,
  /** The number of idle connections to keep. */
  idleMax: 2,
  /** The backoff after a failed request, so that a dead peer does not cost a connection attempt per message. */
  backoffMs: 20,
} as const;

export class Peer {
  private readonly self: NodeId;
  private readonly counters: PeerCounters;
  /** Returns false if the messages are invalid. */
  private readonly onMessages: (messages: readonly unknown[]) => boolean;
  private readonly connections = new Set<PeerConnection>();
  private idle: PeerConnection[] = [];
  private url: URL;
  private queue: string[] = [];
  private queuedCharacters = 0;
  private inFlight = 0;
  /** The number of requests in flight that still block the next one. */
  private pacing = 0;
  private isBackingOff = false;
  private isScheduled = false;
  private isStopped = false;

  constructor(
    self: NodeId,
    url: URL,
    counters: PeerCounters,
    onMessages: (messages: readonly unknown[]) => boolean,
  ) {
    this.self = self;
    this.url = url;
    this.counters = counters;
    this.onMessages = onMessages;
  }

  get origin(): string {
    return this.url.origin;
  }

  moveTo(url: URL): void {
    if (url.origin === this.origin) return;
    this.url = url;
    for (const connection of this.idle) connection.close();
  }

  enqueue(message: string): void {
    this.queue.push(message);
    this.queuedCharacters += message.length;
    while (
      this.queue.length > limits.queuedMessagesMax ||
      (this.queuedCharacters > limits.queuedCharactersMax && this.queue.length > 1)
    ) {
      this.queuedCharacters -= this.queue.shift()?.length ?? 0;
      this.counters.dropped += 1;
    }
    this.schedule();
  }

  /** Dequeues messages to piggyback on a response to this peer. */
  takeForResponse(): readonly string[] {
    const [first] = this.queue;
    if (first === undefined || first.length > limits.responseCharactersMax) return [];
    const messages = this.nextBatch(limits.responseCharactersMax);
    this.counters.answered += messages.length;
    return messages;
  }

  stop(): void {
    this.isStopped = true;
    this.queue = [];
    for (const connection of this.connections) connection.close();
  }

  /** Deferred until pending events have run, so that their messages share the request. */
  private schedule(): void {
    if (this.isScheduled || !this.maySend()) return;
    this.isScheduled = true;
    setImmediate(() => {
      this.isScheduled = false;
      if (this.maySend()) this.post(this.nextBatch(limits.batchCharactersMax));
    });
  }

  private maySend(): boolean {
    return (
      this.queue.length > 0 &&
      this.pacing === 0 &&
      this.inFlight < limits.requestsMax &&
      !this.isBackingOff &&
      !this.isStopped
    );
  }

  private nextBatch(charactersMax: number): readonly string[] {
    let count = 0;
    let characters = 0;
    for (const message of this.queue) {
      if (count > 0 && characters + message.length > charactersMax) break;
      if (count === limits.batchMessagesMax) break;
      characters += message.length;
      count += 1;
    }
    this.queuedCharacters -= characters;
    return this.queue.splice(0, count);
  }

  private post(messages: readonly string[]): void {
    const body = `{"from":"${this.self}","messages":[${messages.join(',')}]}`;
    this.counters.requests += 1;
    this.counters.messages += messages.length;
    this.inFlight += 1;
    this.pacing += 1;
    const connection = this.idle.pop() ?? this.connect();
    let isPacing = true;
    const stopPacing = (): void => {
      if (isPacing) this.pacing -= 1;
      isPacing = false;
    };
    let timer = setTimeout(() => {
      stopPacing();
      timer = setTimeout(
        () => connection.close(),
        limits.timeoutMs - limits.stallMs + body.length / limits.charactersPerMsMin,
      );
      this.schedule();
    }, limits.stallMs);
    connection.request('/peer', body, (response) => {
      clearTimeout(timer);
      this.inFlight -= 1;
      stopPacing();
      this.onResponse(connection, response);
      this.schedule();
    });
  }

  private onResponse(connection: PeerConnection, response: string | null): void {
    if (response === null) return this.backOff();
    const messages = messagesIn(response);
    // An invalid response counts as a failed request.
    const isDelivered = messages !== null && !this.isStopped && this.onMessages(messages);
    const isIdle = isDelivered && connection.url === this.url && this.idle.length < limits.idleMax;
    if (isIdle) this.idle.push(connection);
    else connection.close();
    if (!isDelivered) this.backOff();
  }

  private connect(): PeerConnection {
    const connection: PeerConnection = new PeerConnection(this.url, () => {
      this.connections.delete(connection);
      this.idle = this.idle.filter((other) => other !== connection);
    });
    this.connections.add(connection);
    return connection;
  }

  private backOff(): void {
    if (this.isStopped) return;
    this.counters.broken += 1;
    if (this.isBackingOff) return;
    this.isBackingOff = true;
    setTimeout(() => {
      this.isBackingOff = false;
      this.schedule();
    }, limits.backoffMs);
  }
}

/** The messages in a peer's response, or null if it is malformed. */
function messagesIn(response: string): readonly unknown[] | null {
  const batch = parse(response) as { messages?: unknown } | null | undefined;
  return Array.isArray(batch?.messages) ? (batch.messages as unknown[]) : null;
}
