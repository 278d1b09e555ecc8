/** A line of messages.jsonl: the fate of a message of a Maelstrom program, or of a simulated run. */
import type { Json } from '../../nodes/kernel/wire.ts';

export interface CarriedMessage {
  /** When that was, in nanoseconds since the run began, by the clock of the history. */
  readonly timeNs: number;
  /** Who wrote it. */
  readonly from: string;
  readonly to: string;
  /** When that was. Lines of one message agree in it, and in `from` and `to`: one that was held may arrive, or do so twice. */
  readonly sentNs: number;
  readonly fate: 'arrived' | 'held' | 'dropped';
  /** As it was written; of a long one the text, without its middle. */
  readonly message: Json;
  /** In a few words, if a reference model can say it. */
  readonly label?: string;
}
