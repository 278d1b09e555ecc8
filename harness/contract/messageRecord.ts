/** A line of messages.jsonl: what happened to a message in a Maelstrom run or a simulated run. */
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
