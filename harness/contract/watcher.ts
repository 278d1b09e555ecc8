/** What a run can see of the inside of its cluster. Only the simulator shows it, and only while the run asks. */
import type { NodeId } from '../base/ids.ts';

/** The part of its log that a node holds: the entries after `compactedTo`, up to `lastIndex`. */
export interface LogExtent {
  readonly compactedTo: number;
  readonly lastIndex: number;
}

/** A node's own view of itself. */
export interface NodeView {
  /** False also if its state does not tell. */
  readonly isLeader: boolean;
  /** Whether it says that it has no vote. */
  readonly isLearner?: boolean | undefined;
  readonly term: number;
  /** Its commit index, in the program's own numbers. */
  readonly commit?: number | undefined;
  readonly log?: LogExtent | undefined;
  /** When the node gave it, if it had to be asked. A node that hangs gives no newer one. */
  readonly sampledNs?: number;
  /** Its state on one line. */
  readonly describe: () => string;
}

/** What a run needs of its cluster before it goes on. */
export type Wait =
  | { readonly what: 'write'; readonly group: readonly NodeId[] }
  | { readonly what: 'catch-up'; readonly node: NodeId };

/** These events are too frequent to be reports. Each method returns true if the run now wants a `wake` report. */
export interface Watcher {
  /** Whether it wants to hear of messages. */
  readonly isWatching: boolean;
  /** It has long been waiting for progress, so the state need not be sampled after each message. */
  readonly isOverdue: boolean;
  readonly waitsFor?: Wait | undefined;
  /** The writes outside the history that have succeeded. */
  readonly acceptedProbes?: number;
  /** The highest that a node has shown. */
  readonly highestTerm?: number;
  /** Called only if the network tells the kinds of messages apart. */
  onSend(from: NodeId, to: NodeId, kind: string, isLearnt: boolean): boolean;
  onArrival(from: NodeId, to: NodeId, text: () => string): boolean;
  onView(node: NodeId, view: NodeView): boolean;
}
