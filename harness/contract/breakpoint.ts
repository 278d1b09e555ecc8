/** A breakpoint stops a node's traffic at a message boundary, so that a fault can be injected inside an operation. */
import type { NodeId } from '../base/ids.ts';

/**
 * The moment right after the delivery of a node's nth sent or received message. The two directions are counted
 * separately, because their interleaving varies from one operation to the next.
 */
export interface Boundary {
  readonly direction: 'sent' | 'received';
  readonly count: number;
}

export interface Breakpoint {
  readonly node: NodeId;
  /** From then on, all messages to and from the node are held. Null only observes them. */
  readonly after: Boundary | null;
}

/** A description of a message that a link can derive without knowing the protocol. */
export interface MessageLabel {
  /** `POST /store`, or `57 bytes` if the framing is unknown. It comes from the program, so it is untrusted. */
  readonly name: string;
  /** It is the response to the request with that name. */
  readonly isResponse?: true;
}

/** A message that was delivered to or from the node of a breakpoint. */
export interface ObservedMessage extends Boundary, MessageLabel {
  readonly node: NodeId;
  readonly peer: NodeId;
}

/** The nemesis event that names the last message before a fault. Its value is a `BreakpointHit`. */
export const breakpointEvent = 'breakpoint';

export interface BreakpointHit extends ObservedMessage {
  /** The interrupted operation. */
  readonly f: string;
  readonly key: string;
}
