/**
 * One direction of one connection: a queue whose messages are delivered in order, delayed or dropped
 * according to the link's rule. Dropping a message resets the connection, because the bytes after a gap could
 * be parsed as a message that was never sent. A link's UDP datagrams are one such queue too, but are dropped singly.
 */
import { closesConnections, type DirectedLink, type RuleWatcher } from './link.ts';
import type { MessageLabel } from '../../../contract/breakpoint.ts';
import type { MessageGate } from '../../../simulator/messageGate.ts';
import type { Frame } from '../../../wire/frameParser.ts';

/** Messages, followed by an orderly end or a broken connection. */
export type Item = FrameItem | { readonly kind: 'end' | 'break' };

export interface FrameItem {
  readonly kind: 'frame';
  readonly frame: Frame;
  /** Its number in the link's capture. The outlet notes the fate of what is delivered to it. */
  readonly captured?: number | undefined;
}

/** The destination of a stream. */
export interface Outlet {
  /** Takes an item. Returns false to pause the stream until `resume` is called. */
  deliver(item: Item): boolean;
  /** Describes the frame that is about to be delivered. */
  label(frame: Frame): MessageLabel;
  /** A message was dropped, so the connection must be reset. */
  reset(): void;
  /** Signals whether the queue is over its size limit. */
  backPressure(on: boolean): void;
}

type StreamKind = 'requests' | 'answers' | 'datagrams';

interface Queued {
  readonly item: Item;
  readonly bytes: number;
  readonly arrivedMs: number;
  /** The base latency of this message; 0 without `--latency`. */
  readonly travelMs: number;
  /** The fraction of the link's jitter applied to this message, in [0, 1). */
  readonly jitterShare: number;
  held: boolean;
  /** When its transmission ends, under a bandwidth limit. */
  sentMs?: number;
}

const queuedBytesMax = 1024 * 1024;
/** IP and UDP. It makes empty datagrams count towards the limit. */
const datagramHeaderBytes = 28;
/** On an unframed stream, chunks that arrive less than this far apart count as one message. */
const burstGapMs = 10;
const now = (): number => performance.now();

export class MessageStream implements RuleWatcher {
  private readonly link: DirectedLink;
  private readonly kind: StreamKind;
  private readonly outlet: Outlet;
  private readonly queue: Queued[] = [];
  private queuedBytes = 0;
  /** The next scheduled wake-up; Infinity if there is none. */
  private wakeAtMs = Infinity;
  /** The last frame that a gate counted or let through as part of a burst, and the gate's total after it. */
  private last: { gate: MessageGate; total: number; arrivedMs: number } | undefined;
  /** A silent link has lost something, so the connection is reset when that rule ends. */
  private hasGap = false;
  private isBlocked = false;
  private isClosed = false;

  constructor(link: DirectedLink, kind: StreamKind, outlet: Outlet) {
    this.link = link;
    this.kind = kind;
    this.outlet = outlet;
    link.watch(this);
  }

  push(item: Item): void {
    if (this.isClosed) return this.link.note('dropped', item);
    const headerBytes = this.kind === 'datagrams' ? datagramHeaderBytes : 0;
    const bytes = item.kind === 'frame' ? item.frame.bytes.length + headerBytes : 0;
    const jitterShare = this.link.rule.jitterMs > 0 ? this.link.prng.next() : 0;
    // Nothing says which of a program's messages store something.
    const travelMs = item.kind === 'frame' ? this.link.travelMs('other') : 0;
    this.queue.push({ item, bytes, arrivedMs: now(), travelMs, jitterShare, held: false });
    this.queuedBytes += bytes;
    // A blocked outlet would keep the item queued until the link has healed.
    this.hasGap ||= this.kind !== 'datagrams' && this.link.rule.mode === 'silent';
    this.pump();
    if (this.queuedBytes > queuedBytesMax) this.outlet.backPressure(true);
  }

  /** Called when the outlet can accept items again. */
  resume(): void {
    this.isBlocked = false;
    this.pump();
  }

  /** Discards the queue and stops delivery. */
  close(): void {
    this.isClosed = true;
    for (const { item } of this.queue.splice(0)) this.link.note('dropped', item);
    this.link.unwatch(this);
  }

  /**
   * A rule that closes connections does so at once only on the request side. On the response side it just
   * drops responses, or a one-way fault would also block the other node's requests.
   */
  onRule(): void {
    if (this.kind === 'requests' && closesConnections(this.link.rule)) return this.dropAll();
    if (this.hasGap && this.link.rule.mode !== 'silent') return this.dropAll();
    this.pump();
  }

  private pump(): void {
    while (!this.isClosed && !this.isBlocked) {
      const head = this.queue[0];
      if (head === undefined) return;
      const { mode } = this.link.rule;
      if (mode === 'hold') return this.hold();
      if (mode !== 'pass') {
        this.lose(head);
        continue;
      }
      const dueMs = this.dueMs(head);
      if (dueMs > now()) return this.wakeAt(dueMs);
      if (!this.passGate(head)) return;
      this.release(head);
    }
  }

  /**
   * Counts the item if it starts a message; false if the gate holds it. The rest of a burst passes even a closed gate,
   * and so does the end of the stream, which may be what completes a response.
   */
  private passGate({ item, arrivedMs }: Queued): boolean {
    const { gate, from, to } = this.link;
    if (gate === null) return true;
    const { last } = this;
    const isBurst =
      (item.kind !== 'frame' || item.frame.opaque) &&
      last?.gate === gate &&
      last.total === gate.total &&
      arrivedMs - last.arrivedMs < burstGapMs;
    if (!isBurst && gate.holds(from, to)) return false;
    if (item.kind !== 'frame') return true;
    if (!isBurst) gate.count(from, to, this.outlet.label(item.frame));
    this.last = { gate, total: gate.total, arrivedMs };
    return true;
  }

  private wakeAt(dueMs: number): void {
    if (dueMs >= this.wakeAtMs) return;
    this.wakeAtMs = dueMs;
    this.link.time.at(dueMs, () => {
      this.wakeAtMs = Infinity;
      this.pump();
    });
  }

  private hold(): void {
    // Everything ahead of a held message is already held.
    for (const queued of this.queue.slice(this.queue.findLastIndex(({ held }) => held) + 1)) {
      queued.held = true;
      this.link.note('held', queued.item);
      if (queued.item.kind === 'frame') this.link.traffic.held += 1;
    }
  }

  private lose(head: Queued): void {
    if (this.kind !== 'datagrams') {
      if (this.link.rule.mode !== 'silent') return this.dropAll();
      this.hasGap = true;
    }
    if (head.item.kind === 'frame') this.link.traffic.dropped += 1;
    this.link.note('dropped', head.item);
    this.remove(head);
  }

  private remove(head: Queued): void {
    this.queue.shift();
    this.queuedBytes -= head.bytes;
    if (this.queuedBytes <= queuedBytesMax) this.outlet.backPressure(false);
  }

  private dropAll(): void {
    const lost = this.queue.filter(({ item }) => item.kind === 'frame').length;
    this.link.traffic.dropped += lost;
    this.link.traffic.reset += 1;
    this.outlet.reset();
    this.close();
  }

  /** Uses the current rule, not the one at arrival, so a slow link drains as soon as it heals. */
  private dueMs(head: Queued): number {
    const { delayMs, jitterMs, bytesPerSecond } = this.link.rule;
    const arrivesMs = head.arrivedMs + head.travelMs + delayMs + head.jitterShare * jitterMs;
    if (bytesPerSecond === null || arrivesMs > now()) return arrivesMs;
    head.sentMs ??= this.link.transmit(head.bytes, bytesPerSecond, now());
    return head.sentMs;
  }

  private release(head: Queued): void {
    const { rule, prng } = this.link;
    if (head.item.kind === 'frame' && rule.resetRatio > 0 && prng.chance(rule.resetRatio))
      return this.lose(head);
    this.remove(head);
    if (head.item.kind === 'frame') this.link.countDelivered(head.sentMs !== undefined);
    this.isBlocked = !this.outlet.deliver(head.item);
  }
}
