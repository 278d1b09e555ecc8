/**
 * The simulated network: one directed link per ordered pair of nodes. Messages are lost, delayed, duplicated and
 * reordered according to the run's network personality, in addition to any rule that a fault sets on the link. Each
 * link has its own random stream, so a fault on one link does not perturb the others.
 */
import type { NodeId } from '../base/ids.ts';
import type { Prng } from '../base/prng.ts';
import { fieldsOf, type Json } from '../base/json.ts';
import type { MessageRecord, SocketDetails } from '../contract/messageRecord.ts';
import type { Leg, Legs, NetworkLatency } from '../contract/latency.ts';
import { type LinkRule, openLink } from '../contract/runtime.ts';
import type { TrappedMessage } from '../contract/trap.ts';
import { sampleUs as sampleTravelUs } from '../latency/sample.ts';
import { legsBetween } from '../latency/networks.ts';
import type { MessageGate } from './messageGate.ts';
import type { Flights } from './flights.ts';
import { type Latency, sampleUs } from './latency.ts';
import { kindOf } from './messageKinds.ts';
import type { Scheduler } from './scheduler.ts';
import type { Trace } from './trace.ts';
import { Traps } from './traps.ts';

export interface NetworkConditions {
  readonly latency: Latency;
  readonly lossRatio: number;
  readonly duplicateRatio: number;
  /** If set, a duplicate sets out up to this much later than its original. */
  readonly duplicateLagMs?: number;
  /** Replaces those two for a program's UDP datagrams. */
  readonly datagramDuplicates?: Duplicates | undefined;
  /** Whether each link delivers in order, like a connection. Otherwise messages are delayed independently. */
  readonly ordered: boolean;
  /** Replaces `latency`. Messages are then delayed independently. */
  readonly travel?: NetworkLatency;
  /**
   * The global stabilization time: from then on, no message is lost or delayed beyond `travel`. Liveness is required
   * only if such a time comes (Dwork, Lynch and Stockmeyer, Consensus in the Presence of Partial Synchrony, 1988).
   */
  readonly quietFromMs?: number;
  /** The run will set traps or watch for kinds of message, so every message is decoded and counted from the start. */
  readonly hasTraps?: true;
  /** Binary messages all have the kind `bytes`, instead of those that ../wire/binaryKinds.ts learns. */
  readonly hasOneBinaryKind?: true;
}

export type Duplicates = Pick<NetworkConditions, 'duplicateRatio' | 'duplicateLagMs'>;

/** A quiet local network. */
export const quietNetwork: NetworkConditions = {
  latency: { minUs: 100, meanUs: 300, tailRatio: 0 },
  lossRatio: 0,
  duplicateRatio: 0,
  datagramDuplicates: undefined,
  ordered: true,
};

export type Deliver = (from: NodeId, to: NodeId, message: unknown) => void;
/** Called when a fault's rule affects a message. */
export type OnFault = (
  from: NodeId,
  to: NodeId,
  what: 'held' | 'dropped' | 'duplicated',
  message: unknown,
) => void;

export interface NetworkWatcher {
  /** Called only if the network has traps. */
  onSend(from: NodeId, to: NodeId, kind: string, isLearnt: boolean): void;
  readonly onArrival: Deliver;
}

/** The content of a message that is only bytes to the network. */
export class Opaque {
  /** Null for a control packet, such as the end of a stream. Faults affect it, but it does not count as a message. */
  readonly payload: {
    readonly bytes: number;
    readonly raw?: Uint8Array;
    readonly name: () => string;
    readonly text: () => string;
  } | null;
  /** What traps select it by; null if they ignore it. */
  readonly decoded: Json;
  /** Its representation in a trace; null if it is left out. */
  shown: Json;
  /** What a trace keeps besides `shown`. */
  details: SocketDetails | undefined;
  /** Set if it was learnt from the bytes, since `decoded` says too little. */
  kind: string | undefined;
  isDatagram = false;

  constructor(payload: Opaque['payload'], decoded: Json) {
    this.payload = payload;
    this.decoded = decoded;
    this.shown = decoded;
  }
}

/** A message in flight, with its delivery callback. */
interface Packet {
  readonly link: Link;
  readonly content: unknown;
  readonly leg: Leg;
  readonly sentUs: number;
  readonly arrive: Deliver;
  /** Set if a trap may catch it. */
  readonly kind: string | undefined;
}

interface Link {
  readonly from: NodeId;
  readonly to: NodeId;
  rule: LinkRule;
  readonly prng: Prng;
  /** The link's latency distributions; null if the personality's `latency` applies. */
  readonly legs: Legs | null;
  /** Messages stalled by a rule in `hold` mode, in order. */
  held: Packet[];
  /** Messages lost to a rule in `silent` mode, whose senders must not learn of it yet. */
  unnoticed: Packet[];
  /** With limited bandwidth: the time until which earlier messages occupy the link. */
  busyUntilUs: number;
  /** The messages that wait for that bandwidth, in order. */
  readonly queued: Set<Packet>;
  /** When the last message of an ordered link arrives. */
  lastArrivalUs: number;
}

export class SimNetwork {
  private readonly links = new Map<NodeId, Map<NodeId, Link>>();
  private readonly scheduler: Scheduler;
  private personality: NetworkConditions;
  private readonly prng: Prng;
  private readonly deliver: Deliver;
  private readonly onFault: OnFault;
  private quietFromUs: number;
  private gate: MessageGate | null = null;
  readonly traps: Traps | undefined;
  /** The packets that were handed to a link, whatever became of them. */
  sentCount = 0;
  trace: Trace | undefined;
  /** If set, messages travel through it, so that each can be watched, held or dropped. */
  flights: Flights | undefined;
  /** Called for each message that arrives. */
  onArrival: ((from: NodeId, to: NodeId, message: unknown, sentUs: number) => void) | undefined;
  /** Called for each message that a trap could catch, and by the sockets on this network for each response to a client. */
  onSend: ((message: TrappedMessage) => void) | undefined;
  /** Called by those sockets as soon as a program writes to a connection, which is before the message is sent. */
  onWrite: ((from: NodeId, to: NodeId) => void) | undefined;
  /** Called by the sockets on this network for all bytes that are sent, to clients too. */
  onOutput: ((from: NodeId, to: NodeId, bytes: Uint8Array) => void) | undefined;
  /** Called by the sockets on this network, for each connection between nodes that cannot be made. */
  onFailedConnection: ((from: NodeId, to: NodeId) => void) | undefined;
  watcher: NetworkWatcher | undefined;
  onRule: ((from: NodeId, to: NodeId, rule: LinkRule) => void) | undefined;

  constructor(
    scheduler: Scheduler,
    personality: NetworkConditions,
    prng: Prng,
    deliver: Deliver,
    onFault: OnFault = () => undefined,
  ) {
    this.scheduler = scheduler;
    this.personality = personality;
    this.quietFromUs = (personality.quietFromMs ?? Infinity) * 1000;
    this.prng = prng;
    this.deliver = deliver;
    this.onFault = onFault;
    this.traps = personality.hasTraps && new Traps(scheduler);
  }

  send(from: NodeId, to: NodeId, message: unknown, leg: Leg = 'other'): void {
    this.dispatch(from, to, message, this.deliver, leg);
  }

  /** Sends arbitrary content. `arrive` is called for each copy that is delivered. */
  dispatch(from: NodeId, to: NodeId, content: unknown, arrive: Deliver, leg: Leg = 'other'): void {
    const link = this.link(from, to);
    this.sentCount++;
    const kind = this.traps && trappedKindOf(content);
    if (kind !== undefined) {
      this.traps?.onSend({ kind, from, to });
      this.onSend?.({ kind, from, to });
      this.watcher?.onSend(from, to, kind, content instanceof Opaque && content.kind !== undefined);
    }
    const packet: Packet = { link, content, leg, sentUs: this.scheduler.nowUs, arrive, kind };
    const { prng, rule } = link;
    if (this.scheduler.nowUs >= this.quietFromUs) this.stabilize();
    // It must not arrive even if the link heals while it would be in flight.
    if (rule.mode === 'silent') return this.stop('dropped', packet);
    const { lossRatio, datagramDuplicates } = this.personality;
    const { duplicateRatio, duplicateLagMs } =
      datagramDuplicates !== undefined && content instanceof Opaque && content.isDatagram
        ? datagramDuplicates
        : this.personality;
    if (lossRatio > 0 && prng.chance(lossRatio)) return this.record('dropped', packet);
    if (rule.resetRatio > 0 && isMessage(content) && prng.chance(rule.resetRatio))
      return this.stop('dropped', packet);
    this.transmit(packet);
    if (duplicateRatio > 0 && prng.chance(duplicateRatio)) this.duplicate(packet, duplicateLagMs);
    if (rule.duplicateRatio > 0 && prng.chance(rule.duplicateRatio)) {
      this.onFault(from, to, 'duplicated', content);
      this.transmit(packet);
    }
  }

  private duplicate(packet: Packet, duplicateLagMs: number | undefined): void {
    if (duplicateLagMs === undefined) return this.transmit(packet);
    this.scheduler.after(packet.link.prng.int(0, duplicateLagMs * 1000), () => this.transmit(packet));
  }

  private stabilize(): void {
    this.quietFromUs = Infinity;
    this.personality = { ...this.personality, ...quietNetwork };
  }

  /**
   * Changes a link's rule. Held messages are sent on if the link now passes traffic, and lost if it drops or resets.
   */
  setRule(from: NodeId, to: NodeId, rule: LinkRule): void {
    const link = this.link(from, to);
    if (rule !== link.rule) this.onRule?.(from, to, rule);
    link.rule = rule;
    if (rule.bytesPerSecond === null && link.queued.size > 0) this.drain(link);
    if (rule.mode !== 'silent')
      for (const { content } of link.unnoticed.splice(0)) this.onFault(from, to, 'dropped', content);
    if (rule.mode === 'hold') return;
    const held = link.held;
    link.held = [];
    for (const packet of held) {
      if (rule.mode === 'pass') this.transmit(packet);
      else this.stop('dropped', packet);
    }
  }

  ruleOf(from: NodeId, to: NodeId): LinkRule {
    return this.link(from, to).rule;
  }

  private stop(fate: 'held' | 'dropped', packet: Packet): void {
    this.record(fate, packet);
    const { link, content } = packet;
    // Only sockets tell a sender about a loss.
    if (link.rule.mode === 'silent' && content instanceof Opaque) link.unnoticed.push(packet);
    else this.onFault(link.from, link.to, fate, content);
  }

  private record(fate: MessageRecord['fate'], { link, sentUs, content }: Packet): void {
    const shown = content instanceof Opaque ? content.shown : content;
    if (shown === null || this.trace === undefined) return;
    const details = content instanceof Opaque ? content.details : undefined;
    this.trace.message(fate, link.from, link.to, sentUs, shown, details);
  }

  /** Null releases the messages that the last gate held. */
  setGate(gate: MessageGate | null): void {
    this.gate = gate;
    for (const outgoing of this.links.values())
      for (const { from, to, rule } of outgoing.values()) this.setRule(from, to, rule);
  }

  private transmit(packet: Packet): void {
    const { link } = packet;
    if (link.rule.bytesPerSecond === null) return this.depart(packet);
    // A duplicate needs a place of its own.
    const queued = { ...packet };
    link.queued.add(queued);
    this.scheduler.at(this.occupy(packet, link.rule.bytesPerSecond), () => {
      if (link.queued.delete(queued)) this.depart(queued);
    });
  }

  /** Reserves the link for a message, and returns when that will have been sent. */
  private occupy({ link, content }: Packet, bytesPerSecond: number): number {
    const bytes = content instanceof Opaque ? (content.payload?.bytes ?? 0) : JSON.stringify(content).length;
    link.busyUntilUs =
      Math.max(link.busyUntilUs, this.scheduler.nowUs) + Math.ceil((bytes * 1e6) / bytesPerSecond);
    return link.busyUntilUs;
  }

  private drain(link: Link): void {
    for (const packet of link.queued) this.depart(packet);
    link.queued.clear();
    link.busyUntilUs = 0;
  }

  private depart(packet: Packet): void {
    if (this.flights === undefined) this.scheduler.at(this.arrivalUs(packet), this.arrive, packet);
    else this.fly(this.flights, packet);
  }

  private fly(flights: Flights, packet: Packet): void {
    const { from, to } = packet.link;
    flights.depart({ from, to, content: packet.content }, this.arrivalUs(packet), (fate) =>
      fate === 'arrived' ? this.arrive(packet) : this.stop(fate, packet),
    );
  }

  /** The rule applies on arrival, so a partition also affects messages in flight. */
  private readonly arrive = (packet: Packet): void => {
    const { link, content } = packet;
    const { mode } = link.rule;
    if (mode === 'pass') {
      if (this.gate?.holds(link.from, link.to) === true) return void link.held.push(packet);
      if (packet.kind !== undefined && !this.passesTraps(packet, packet.kind)) return;
      if (this.gate !== null && isMessage(content))
        this.gate.count(link.from, link.to, { name: nameOf(content) });
      if (this.onArrival !== undefined && isMessage(content))
        this.onArrival(link.from, link.to, content, packet.sentUs);
      if (isMessage(content)) this.watcher?.onArrival(link.from, link.to, content);
      this.record('arrived', packet);
      packet.arrive(link.from, link.to, content);
      return;
    }
    this.stop(mode === 'hold' ? 'held' : 'dropped', packet);
    if (mode === 'hold') link.held.push(packet);
  };

  private passesTraps(packet: Packet, kind: string): boolean {
    const { from, to } = packet.link;
    const mode = this.traps?.onArrival({ kind, from, to }, () => this.arrive({ ...packet, kind: undefined }));
    if (mode === 'duplicate') this.onFault(from, to, 'duplicated', packet.content);
    if (mode !== 'hold' && mode !== 'drop') return true;
    this.stop(mode === 'hold' ? 'held' : 'dropped', packet);
    return false;
  }

  private arrivalUs(packet: Packet): number {
    const { link, leg } = packet;
    const { prng, rule, legs } = link;
    const { nowUs } = this.scheduler;
    const travelUs =
      legs === null ? sampleUs(this.personality.latency, prng) : sampleTravelUs(legs[leg], prng);
    let atUs = nowUs + travelUs;
    if (rule.delayMs > 0) atUs += Math.round(rule.delayMs * 1000);
    if (rule.jitterMs > 0) atUs += prng.int(0, Math.round(rule.jitterMs * 1000) + 1);
    if (this.personality.ordered && legs === null) {
      atUs = Math.max(atUs, link.lastArrivalUs);
      if (rule.isOvertaken !== true) link.lastArrivalUs = atUs;
    }
    return atUs;
  }

  private link(from: NodeId, to: NodeId): Link {
    let outgoing = this.links.get(from);
    if (outgoing === undefined) this.links.set(from, (outgoing = new Map<NodeId, Link>()));
    let link = outgoing.get(to);
    if (link === undefined) {
      const prng = this.prng.fork(`${from}-${to}`);
      const { travel } = this.personality;
      const legs = travel === undefined ? null : legsBetween(travel, from, to);
      link = {
        from,
        to,
        rule: openLink,
        prng,
        legs,
        held: [],
        unnoticed: [],
        busyUntilUs: 0,
        queued: new Set(),
        lastArrivalUs: 0,
      };
      outgoing.set(to, link);
    }
    return link;
  }
}

/** A message on one line. Maelstrom's messages travel as their `line`. */
export function textOf(content: unknown): string {
  if (content instanceof Opaque) return content.payload?.text() ?? '';
  const { line } = fieldsOf(content);
  return typeof line === 'string' ? line : JSON.stringify(content);
}

/** Undefined for a protocol's own bookkeeping. */
function trappedKindOf(content: unknown): string | undefined {
  if (content instanceof Opaque)
    return content.decoded === null ? undefined : (content.kind ?? kindOf(content.decoded));
  const { line } = fieldsOf(content);
  return kindOf(typeof line === 'string' ? JSON.parse(line) : content);
}

function isMessage(content: unknown): boolean {
  return !(content instanceof Opaque) || content.payload !== null;
}

/** Messages of reference models have a type, and those that travel as requests have a path. */
function nameOf(content: unknown): string {
  if (content instanceof Opaque) return content.payload?.name() ?? '';
  const { type, path } = fieldsOf(content);
  const name = type ?? path;
  return typeof name === 'string' ? name : `${JSON.stringify(content).length} bytes`;
}
