/** A line of messages.jsonl: what happened to a message in a real or a simulated run. */
import type { Json } from '../base/json.ts';

export interface MessageRecord extends SocketDetails {
  /** The time of this event, in nanoseconds since the start of the run, on the history's clock. */
  readonly timeNs: number;
  /** The sender. */
  readonly from: string;
  readonly to: string;
  /**
   * The send time. All lines for a message share `sentNs`, `from` and `to`; a held message may arrive later, even
   * twice.
   */
  readonly sentNs: number;
  readonly fate: 'arrived' | 'held' | 'dropped';
  /** The message as sent. A long message is stored as text with its middle removed. */
  readonly message: Json;
  /** A short summary, if the reference model provides one. */
  readonly label?: string;
}

/** Only in the stored run of a simulated program. */
export interface SocketDetails {
  /** Names a TCP connection by the port of the end that opened it. */
  readonly connection?: number | undefined;
  /** The content that is neither JSON nor text. */
  readonly binary?: BinaryContent | undefined;
}

export interface BinaryContent {
  /** In bytes. */
  readonly size: number;
  /** The bytes, or the first of them if a limit was reached. */
  readonly hex: string;
}

/** An interval on the history's clock, including both ends. */
export interface Span {
  readonly fromNs: number;
  readonly toNs: number;
}

/** coverage.json: how much of a real run's traffic is in messages.jsonl. */
export interface MessageCoverage {
  /** The times in which everything that happened on the links is logged, with its whole content. Sorted. */
  readonly complete: readonly Span[];
}
