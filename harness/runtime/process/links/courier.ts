/**
 * Brings messages to a node of a reference model, as its peer would: by `POST /peer` (nodes/host/hostApi.ts). What arrives in
 * the same moment shares a request; what comes later waits for no answer, but takes another connection.
 */
import type { NodeId } from '../../../../nodes/kernel/ids.ts';
import { PeerConnection } from '../../../../nodes/host/peerConnection.ts';

const limits = {
  /** A node that stands still keeps so many busy; the rest waits. */
  connectionsMax: 64,
  batchMessagesMax: 1000,
  /** As many as a host keeps for a peer; the oldest ones go first. */
  waitingMax: 10_000,
  /** After a broken request, all is lost for so long: a node that is down must not cost an attempt for each message. */
  restMs: 20,
} as const;

export interface CourierParts {
  readonly from: NodeId;
  /** Where the node listens now. */
  readonly port: () => number;
  /** Takes what the node says in its answers. */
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

  /** What does not get there is lost, as with any peer (host law 4). */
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

  /** Null when all are busy. */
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

/** Those of a request or an answer of `/peer`; null for anything else. */
export function messagesIn(body: string): readonly unknown[] | null {
  try {
    const { messages } = JSON.parse(body) as { readonly messages?: unknown };
    return Array.isArray(messages) ? (messages as readonly unknown[]) : null;
  } catch {
    return null;
  }
}
