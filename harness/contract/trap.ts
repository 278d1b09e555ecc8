/** A trap waits for a kind of message in a simulated network, so that a fault can strike at a step of any protocol. */
import type { NodeId } from '../base/ids.ts';

export const trapModes = ['pass', 'drop', 'hold', 'duplicate'] as const;
export const trapScopes = ['one', 'receiver', 'all'] as const;
export const trapReleases = ['asked-again', 'overtaken', 'struck', 'end'] as const;

export interface Trap {
  /** The id of its schedule entry. */
  readonly entry: number;
  /** On the run's clock. */
  readonly fromNs: number;
  readonly toNs: number;
  /** The name of a kind, or a number in [0, 1) that picks among those seen until `fromNs`, with rare ones favoured. */
  readonly kind: string | number;
  /** `duplicate` delivers the message, and holds a copy. */
  readonly mode: (typeof trapModes)[number];
  /** Which messages of the kind it catches: the first, all that go to the receiver of the first, or all. */
  readonly scope: (typeof trapScopes)[number];
  /**
   * When a held message arrives, if not at `toNs`: as soon as its receiver repeats the kind of message that it had last sent on
   * that link, so that an old response meets a new request; just after a later message of its kind; or just after the trap's fault
   * has struck.
   */
  readonly until: (typeof trapReleases)[number];
}

export interface TrappedMessage {
  /** Its type or route, and its flags: `vote granted`. It comes from the program, so it is untrusted. */
  readonly kind: string;
  readonly from: NodeId;
  readonly to: NodeId;
}

/**
 * Each step is reported at most once. `sprung` follows `caught`: at once, or when the first held message is released. `ended`
 * comes last, with or without them.
 */
export type TrapReport = { readonly kind: 'trap'; readonly entry: number } & (
  | { readonly step: 'caught' | 'sprung'; readonly message: TrappedMessage }
  | { readonly step: 'ended' }
);
