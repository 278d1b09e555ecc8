/**
 * Delivers messages to a reference node with `POST /peer`, as its peer would (nodes/host/hostApi.ts). Messages that
 * are due together share a request. Later messages use another connection instead of waiting for the response.
 */
import type { NodeId } from '../../../base/ids.ts';
import { PeerConnection } from '../../../../nodes/host/peerConnection.ts';
import { captureNowNs, type CaptureWriter, type Fate } from '../capture/captureFile.ts';

const limits = {
  /** A paused node can tie up this many connections; further messages are queued. */
  connectionsMax: 64,
  batchMessagesMax: 1000,
  /** The same limit as in the host. The oldest messages are dropped first. */
  waitingMax: 10_000,
  /** After a failed request, drop messages for this long instead of dialling a dead node for each message. */
  backoffMs: 20,
} as const;

export interface Datagram {
  readonly message: unknown;
  /** Its number in the capture. */
  readonly captured: number;
}

export interface PeerSenderParts {
  readonly from: NodeId;
  readonly capture: CaptureWriter | undefined;
  /** The node's current port. */
  readonly port: () => number;
  /** Receives the messages that the node sends back in its responses. */
  readonly onMessages: (messages: readonly unknown[]) => void;
}

export class PeerSender {
  private readonly parts: PeerSenderParts;
  private readonly connections = new Set<PeerConnection>();
  private readonly proven = new WeakSet<PeerConnection>();
  private idle: PeerConnection[] = [];
  private waiting: Datagram[] = [];
  private isFlushScheduled = false;
  private backoffUntilMs = 0;

  constructor(parts: PeerSenderParts) {
    this.parts = parts;
  }

  enqueue(datagram: Datagram): void {
    if (performance.now() < this.backoffUntilMs) return this.note('dropped', [datagram]);
    this.waiting.push(datagram);
    if (this.isFlushScheduled) return;
    this.isFlushScheduled = true;
    queueMicrotask(() => {
      this.isFlushScheduled = false;
      this.flush();
    });
  }

  close(): void {
    this.waiting = [];
    for (const connection of this.connections) connection.close();
  }

  private flush(): void {
    this.note('dropped', this.waiting.splice(0, this.waiting.length - limits.waitingMax));
    while (this.waiting.length > 0) {
      const connection = this.connection();
      if (connection === null) return;
      this.post(connection, this.waiting.splice(0, limits.batchMessagesMax));
    }
  }

  /** Undelivered messages are lost (host law 4). */
  private post(connection: PeerConnection, datagrams: readonly Datagram[]): void {
    const messages = datagrams.map(({ message }) => message);
    const postedNs = captureNowNs();
    // A connection that has carried a response and is still open leads to a live node, which may die before it responds.
    const isProven = this.proven.has(connection);
    if (isProven) this.note('arrived', datagrams, postedNs);
    connection.request('/peer', JSON.stringify({ from: this.parts.from, messages }), (response) => {
      if (!isProven) this.note(response === null ? 'dropped' : 'arrived', datagrams, postedNs);
      if (response === null) {
        this.backoffUntilMs = performance.now() + limits.backoffMs;
        this.note('dropped', this.waiting.splice(0));
        return;
      }
      this.proven.add(connection);
      this.idle.push(connection);
      this.parts.onMessages(messagesIn(response) ?? []);
      this.flush();
    });
  }

  private note(fate: Fate, datagrams: readonly Datagram[], timeNs?: number): void {
    for (const { captured } of datagrams) this.parts.capture?.note(fate, captured, timeNs);
  }

  /** An idle or new connection; null if the maximum number of connections are busy. */
  private connection(): PeerConnection | null {
    const port = this.parts.port();
    for (let idle = this.idle.pop(); idle !== undefined; idle = this.idle.pop()) {
      if (idle.url.port === String(port)) return idle;
      idle.close();
    }
    if (this.connections.size >= limits.connectionsMax) return null;
    const opened: PeerConnection = new PeerConnection(new URL(`http://127.0.0.1:${port}`), () => {
      this.connections.delete(opened);
      this.idle = this.idle.filter((other) => other !== opened);
    });
    this.connections.add(opened);
    return opened;
  }
}

/** The messages in a `/peer` request or response; null for any other body. */
export function messagesIn(body: string): readonly unknown[] | null {
  try {
    const { messages } = JSON.parse(body) as { readonly messages?: unknown };
    return Array.isArray(messages) ? (messages as readonly unknown[]) : null;
  } catch {
    return null;
  }
}
