/** A node's peers and their addresses. Messages that cannot be sent are dropped (host law 4). */
import type { NodeId } from '../../harness/base/ids.ts';
import { Peer, type PeerCounters } from './peer.ts';

/** Delivers a batch from a peer. Returns false, and delivers nothing, if any message is invalid. */
export type ReceiveBatch = (from: NodeId, messages: readonly unknown[]) => boolean;

export class Peers<Message> {
  readonly counters: PeerCounters = { requests: 0, messages: 0, dropped: 0, answered: 0, broken: 0 };
  private readonly self: NodeId;
  private readonly receive: ReceiveBatch;
  private readonly peers = new Map<NodeId, Peer>();

  /** `receive` receives the messages piggybacked on peers' responses. */
  constructor(self: NodeId, addresses: Readonly<Record<NodeId, string>>, receive: ReceiveBatch) {
    this.self = self;
    this.receive = receive;
    for (const [node, url] of Object.entries(addresses)) this.setAddress(node as NodeId, url);
  }

  /** Adds a peer, or updates its address. Queued messages go to the new address. */
  setAddress(node: NodeId, url: string): void {
    const peer = this.peers.get(node);
    if (peer !== undefined) peer.moveTo(new URL(url));
    else this.peers.set(node, new Peer(this.self, new URL(url), this.counters, this.receiverFor(node)));
  }

  /** The peer's origin, or undefined if it has no address. */
  originOf(node: NodeId): string | undefined {
    return this.peers.get(node)?.origin;
  }

  addresses(): Record<string, string> {
    return Object.fromEntries([...this.peers].map(([node, peer]) => [node, peer.origin]));
  }

  /** Fire and forget. */
  send(to: NodeId, message: Message): void {
    const peer = this.peers.get(to);
    if (peer === undefined) this.counters.dropped += 1;
    else peer.enqueue(JSON.stringify(message));
  }

  /** Dequeues this peer's messages, as JSON, to piggyback on a response. They will not be sent otherwise. */
  takeForResponse(node: NodeId): readonly string[] {
    return this.peers.get(node)?.takeForResponse() ?? [];
  }

  /** Closes all connections and drops queued messages. */
  stop(): void {
    for (const peer of this.peers.values()) peer.stop();
  }

  /** Attributes the messages in a response to the peer that the request was sent to, regardless of their content. */
  private receiverFor(node: NodeId): (messages: readonly unknown[]) => boolean {
    return (messages) => this.receive(node, messages);
  }
}
