/** A line of messages.jsonl: what happened to a message in a real or a simulated run. */
import type { Json } from '../base/json.ts';

export interface MessageRecord {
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
