/**
 * Delivers messages to a reference node with `POST /peer`, as its peer would (nodes/host/hostApi.ts). Messages that
 * are due together share a request. Later messages use another connection instead of waiting for the response.
 */
import type { NodeId } from '../../../../nodes/kernel/ids.ts';
import { PeerConnection } from '../../../../nodes/host/peerConnection.ts';

const limits = {
  /** A paused node can tie up this many connections; further messages are queued. */
  connectionsMax: 64,
  batchMessagesMax: 1000,
  /** The same limit as in the host. The oldest messages are dropped first. */
  waitingMax: 10_000,
  /** After a failed request, drop messages for this long instead of dialling a dead node for each message. */
  restMs: 20,
} as const;

export interface CourierParts {
  readonly from: NodeId;
  /** The node's current port. */
  readonly port: () => number;
  /** Receives the messages that the node sends back in its responses. */
  readonly onMessages: (messages: readonly unknown[]) => void;
}

export class Courier {
  private readonly parts: CourierParts;
  private readonly connections = new Set<PeerConnection>();
  private idle: PeerConnection[] = [];
  private waiting: unknown[] = [];
  private isLeaving = false;
  private restsUntilMs = 0;

  constructor(parts: CourierParts) {
    this.parts = parts;
  }

  bring(message: unknown): void {
    if (performance.now() < this.restsUntilMs) return;
    this.waiting.push(message);
    if (this.isLeaving) return;
    this.isLeaving = true;
    queueMicrotask(() => {
      this.isLeaving = false;
      this.leave();
    });
  }

  close(): void {
    this.waiting = [];
    for (const connection of this.connections) connection.close();
  }

  private leave(): void {
    this.waiting.splice(0, this.waiting.length - limits.waitingMax);
    while (this.waiting.length > 0) {
      const connection = this.connection();
      if (connection === null) return;
      this.ask(connection, this.waiting.splice(0, limits.batchMessagesMax));
    }
  }

  /** Undelivered messages are lost (host law 4). */
  private ask(connection: PeerConnection, messages: readonly unknown[]): void {
    connection.ask('/peer', JSON.stringify({ from: this.parts.from, messages }), (answer) => {
      if (answer === null) {
        this.restsUntilMs = performance.now() + limits.restMs;
        this.waiting = [];
        return;
      }
      this.idle.push(connection);
      this.parts.onMessages(messagesIn(answer) ?? []);
      this.leave();
    });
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
