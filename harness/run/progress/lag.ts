/** How a run finds out whether some node is behind the others. */
import type { NodeId } from '../../base/ids.ts';
import type { Phrase } from '../../contract/messages/index.ts';
import type { Waits } from '../waits.ts';

export interface Lag {
  readonly node: NodeId;
  /** It changes whenever a node that is behind gets further. */
  readonly position: string;
  /** At most how many entries the node lacks. */
  readonly entries: number;
  /** False while it may only be a matter of how the program shows its state. */
  readonly isProven: boolean;
  /** A clause that says what the node lacks. */
  readonly detail: Phrase;
}

/** Waits for at most the pause, and then looks. Undefined if no node is behind, or if that cannot be told, which a caveat says. */
export type Gauge = (pauseMs: number) => Waits<Lag | undefined>;
