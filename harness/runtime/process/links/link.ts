/**
 * A directed link: everything that one node sends to another, under one rule.
 *
 *   link n1 → n2  =  requests from n1 to n2  +  n1's responses to requests from n2
 */
import type { NodeId } from '../../../base/ids.ts';
import type { Prng } from '../../../base/prng.ts';
import type { Leg, Legs } from '../../../contract/latency.ts';
import { openLink, type LinkRule } from '../../../contract/runtime.ts';
import { sampleUs } from '../../../latency/sample.ts';
import type { MessageGate } from '../../../simulator/messageGate.ts';
import type { CaptureWriter, Fate } from '../capture/captureFile.ts';
import type { RealTime } from './realTime.ts';

/** A link's traffic counters. A fault that changed none of them had no effect. */
export interface LinkTraffic {
  readonly from: NodeId;
  readonly to: NodeId;
  /** Messages delivered, including delayed messages. */
  readonly passed: number;
  /** Messages that waited for a `hold` to end. */
  readonly held: number;
  /** Messages lost to `drop`, `reset`, `refuse` or a reset ratio. */
  readonly dropped: number;
  /** Messages slowed by a delay, jitter or bandwidth limit. */
  readonly delayed: number;
  /** Messages delivered twice. */
  readonly duplicated: number;
  /** Connections that the link reset. The kernel refuses new ones unseen. */
  readonly reset: number;
}

/** Notified when a link's rule changes. Implemented by message streams and proxies. */
export interface RuleWatcher {
  onRule(): void;
}

export interface LinkParts {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly prng: Prng;
  readonly time: RealTime;
  /** The base latency, before any fault; null for none. */
  readonly legs: Legs | null;
  readonly capture?: CaptureWriter | undefined;
}

export class DirectedLink {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly prng: Prng;
  readonly time: RealTime;
  readonly capture: CaptureWriter | undefined;
  private readonly legs: Legs | null;
  /** A separate random stream, so that faults do not change the base latencies. */
  private readonly travelPrng: Prng;
  readonly traffic: { -readonly [Count in keyof LinkTraffic]: LinkTraffic[Count] };
  /** Set while a breakpoint is active. */
  gate: MessageGate | null = null;
  private current: LinkRule = openLink;
  /** When the last bandwidth-limited transmission ends. Shared by all of the link's streams. */
  private busyUntilMs = 0;
  private readonly watchers = new Set<RuleWatcher>();

  constructor({ from, to, prng, time, legs, capture }: LinkParts) {
    this.from = from;
    this.to = to;
    this.prng = prng;
    this.time = time;
    this.legs = legs;
    this.capture = capture;
    this.travelPrng = prng.fork('travel');
    this.traffic = {
      from,
      to,
      passed: 0,
      held: 0,
      dropped: 0,
      delayed: 0,
      duplicated: 0,
      reset: 0,
    };
  }

  get rule(): LinkRule {
    return this.current;
  }

  /** The rule applies to every message that has not been delivered yet. */
  set(rule: LinkRule): void {
    this.current = rule;
    if (rule.bytesPerSecond === null) this.busyUntilMs = 0;
    for (const watcher of [...this.watchers]) watcher.onRule();
  }

  setGate(gate: MessageGate | null): void {
    this.gate = gate;
    for (const watcher of [...this.watchers]) watcher.onRule();
  }

  watch(watcher: RuleWatcher): void {
    this.watchers.add(watcher);
  }

  unwatch(watcher: RuleWatcher): void {
    this.watchers.delete(watcher);
  }

  /** Counts a delivery. `isLate`: it was queued by a bandwidth limit. */
  countDelivered(isLate = false): void {
    this.traffic.passed += 1;
    if (isLate || this.current.delayMs + this.current.jitterMs > 0) this.traffic.delayed += 1;
  }

  /** Records a message's fate, if the message was captured. */
  note(fate: Fate, { captured }: { readonly kind: string; readonly captured?: number | undefined }): void {
    if (captured !== undefined) this.capture?.note(fate, captured);
  }

  /** Decides whether a whole message is delivered twice, and records it if so. */
  duplicates({ captured }: { readonly kind: string; readonly captured?: number | undefined }): boolean {
    const { duplicateRatio } = this.current;
    if (duplicateRatio === 0 || !this.prng.chance(duplicateRatio)) return false;
    this.traffic.duplicated += 1;
    if (captured !== undefined) this.capture?.copied(captured);
    return true;
  }

  /** Samples the base latency of the next message. */
  travelMs(leg: Leg): number {
    return this.legs === null ? 0 : sampleUs(this.legs[leg], this.travelPrng) / 1000;
  }

  /** Reserves bandwidth for `bytes` and returns when they will have been sent. */
  transmit(bytes: number, bytesPerSecond: number, nowMs: number): number {
    this.busyUntilMs = Math.max(this.busyUntilMs, nowMs) + (bytes * 1000) / bytesPerSecond;
    return this.busyUntilMs;
  }
}

/** Whether a node that dials a peer cannot learn if it listens, given the rules of the links there and back. */
export function hidesPeer(outbound: LinkRule, back: LinkRule): boolean {
  return outbound.mode !== 'pass' || back.mode !== 'pass';
}

/** Whether this rule resets connections even if they are idle. */
export function closesConnections(rule: LinkRule): boolean {
  return rule.mode === 'reset' || rule.mode === 'refuse';
}
