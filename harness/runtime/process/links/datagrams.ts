/**
 * With `--latency`, messages between reference nodes are delayed individually, by the simulator's network
 * running in real time. A host batches messages and sends the next batch only after a response, so without
 * this one slow message would delay all those behind it.
 *
 *   node i ──POST /peer──▶ split; each message gets its own delay ──POST /peer──▶ node j
 *          ◀───receipt────   (messages in j's response return to i the same way)
 */
import type { NodeId } from '../../../base/ids.ts';
import type { Prng } from '../../../base/prng.ts';
import type { NetworkLatency } from '../../../contract/latency.ts';
import type { LinkRule } from '../../../contract/runtime.ts';
import type { MessageGate } from '../../../simulator/messageGate.ts';
import { SimNetwork, type OnFault } from '../../../simulator/network.ts';
import { quietPersonality } from '../../../simulator/personality.ts';
import type { CaptureWriter } from '../capture/captureFile.ts';
import { PeerSender, messagesIn } from './peerSender.ts';
import type { Frame } from '../../../wire/frameParser.ts';
import { headEnd } from '../../../wire/httpHead.ts';
import type { RealTime } from './realTime.ts';

/** Whether a message makes its receiver store data (nodes/kernel/model.ts). */
export type WritePredicate = (message: unknown) => boolean;

export interface DatagramParts {
  readonly travel: NetworkLatency;
  readonly prng: Prng;
  readonly time: RealTime;
  readonly capture: CaptureWriter | undefined;
  readonly portOf: (node: NodeId) => number;
  readonly onDelivered: (from: NodeId, to: NodeId) => void;
  readonly onFault: OnFault;
}

const requestStart = 'POST /peer ';
const emptyBatch = '{"messages":[]}';
/** An immediate empty response. It does not promise delivery (host law 4). */
const receipt =
  `HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: ${emptyBatch.length}` +
  `${headEnd}${emptyBatch}`;

export class Datagrams {
  private readonly parts: DatagramParts;
  private readonly network: SimNetwork;
  private readonly senders = new Map<string, PeerSender>();
  private readonly writePredicates = new Map<NodeId, WritePredicate>();
  private readonly captured = new WeakMap<object, number>();

  constructor(parts: DatagramParts) {
    this.parts = parts;
    const deliver = (from: NodeId, to: NodeId, message: unknown): void => {
      parts.onDelivered(from, to);
      this.sender(from, to).enqueue({ message, captured: this.capturedAs(message) });
    };
    const onFault: OnFault = (from, to, what, message) => {
      const captured = this.capturedAs(message);
      if (what === 'duplicated') parts.capture?.copied(captured);
      else parts.capture?.note(what, captured);
      parts.onFault(from, to, what, message);
    };
    const personality = { ...quietPersonality.network, travel: parts.travel };
    this.network = new SimNetwork(parts.time.scheduler, personality, parts.prng, deliver, onFault);
  }

  /** Registers a reference node, whose batches can be split. */
  registerNode(node: NodeId, stores: WritePredicate): void {
    this.writePredicates.set(node, stores);
  }

  /** Consumes a `/peer` request and returns the response to send; null for any other request. */
  take(from: NodeId, to: NodeId, { bytes, opaque }: Frame): string | null {
    if (opaque || !this.writePredicates.has(from) || !this.writePredicates.has(to)) return null;
    if (bytes.toString('latin1', 0, requestStart.length) !== requestStart) return null;
    const bodyAt = bytes.indexOf(headEnd, 0, 'latin1') + headEnd.length;
    const messages = messagesIn(bytes.toString('utf8', bodyAt));
    if (messages === null) return null;
    this.send(from, to, messages);
    return receipt;
  }

  setRule(from: NodeId, to: NodeId, rule: LinkRule): void {
    this.parts.time.now(() => this.network.setRule(from, to, rule));
  }

  setGate(gate: MessageGate | null): void {
    this.parts.time.now(() => this.network.setGate(gate));
  }

  close(): void {
    for (const sender of this.senders.values()) sender.close();
  }

  private send(from: NodeId, to: NodeId, messages: readonly unknown[]): void {
    const stores = this.writePredicates.get(from);
    const { capture } = this.parts;
    this.parts.time.now(() => {
      for (const message of messages) {
        if (capture && message instanceof Object)
          this.captured.set(message, capture.sentJson(from, to, message));
        this.network.send(from, to, message, stores?.(message) === true ? 'write' : 'other');
      }
    });
  }

  /** The message's number in the capture; 0 if it has none. */
  private capturedAs(message: unknown): number {
    return this.captured.get(message as object) ?? 0;
  }

  private sender(from: NodeId, to: NodeId): PeerSender {
    const key = `${from}>${to}`;
    let sender = this.senders.get(key);
    if (sender === undefined) {
      const port = (): number => this.parts.portOf(to);
      sender = new PeerSender({
        from,
        port,
        capture: this.parts.capture,
        onMessages: (messages) => this.send(to, from, messages),
      });
      this.senders.set(key, sender);
    }
    return sender;
  }
}
