/**
 * What must have been observed before a run may pass. Faults and checkers name their witnesses, a ledger counts them, and
 * results/evidence/ledger.ts compares the two.
 */
import type { NodeId } from '../base/ids.ts';
import type { ReplyPatterns } from './apiProfile.ts';
import type { LeaderObservations } from './failover.ts';

/** What an action can do to a cluster (effects.ts). */
export type Effect =
  | 'node-down'
  | 'node-paused'
  | 'power-lost'
  | 'call-failed'
  | 'space-exhausted'
  | 'data-corrupted'
  | 'clock-shifted'
  | 'link-cut'
  | 'link-slowed'
  | 'link-flaky';

export type EffectCounts = Readonly<Partial<Record<Effect, number>>>;

/** Something that can be observed in a run. results/evidence/witnesses.ts says how. */
export type Witness =
  // Of every run.
  | 'end'
  | 'restart'
  | 'response'
  | 'stayed-up'
  | 'service'
  | 'recovery-write'
  | 'situation'
  | 'fault'
  | 'failover'
  | 'settled'
  // Of faults.
  | Effect
  | 'links-used'
  | 'separation'
  | 'data-reached'
  | 'member-changed'
  // Of checkers.
  | 'success'
  | 'final-read'
  | 'usable-read'
  | 'replica-read'
  | 'update-seen';

/** What only points require (results/evidence/marks.ts). */
export type MarkWitness = 'fault-met-clients';

/** The witnesses of a fault or a checker, or why it needs none. */
export type Evidence = readonly [Witness, ...Witness[]] | { readonly exempt: string };

export function witnessesOf(evidence: Evidence): readonly Witness[] {
  return 'exempt' in evidence ? [] : evidence;
}

export interface Need {
  readonly witness: Witness | MarkWitness;
  /** How often it must have been seen. Default: once. */
  readonly seenMin?: number;
  /** It may be missed by chance until it was due this often. Default: once. */
  readonly dueMin?: number;
}

/** By node, the length that the history had at its last response. A history itself shows no redirect and no probe. */
export interface LastResponses {
  readonly toClient: Readonly<Record<string, number>>;
  /** To a read or write that only asks whether the system has recovered. */
  readonly toProbe: Readonly<Record<string, number>>;
}

/** The values that Ordeal's probes sent to one key: all integers from `first` to `last`. */
export interface ProbeWrites {
  readonly key: string;
  readonly first: number;
  readonly last: number;
}

/** What a run knows about itself besides its history. */
export interface RunObservations {
  /** The effects that it asked its runtime for. */
  readonly ordered: EffectCounts;
  readonly lastResponses?: LastResponses;
  /** Whether further updates changed a view. Absent unless all views in the history are alike (run/viewProbe.ts). */
  readonly viewChanged?: boolean;
  /** The operations of a user's test that threw `Rejected`. A history does not tell that from `NotApplied`. */
  readonly rejectedKinds?: readonly string[];
  /** Set if a store with siblings acknowledged a write without a context. The client then kept its older one. */
  readonly writesLackContext?: true;
  /** Set if no response gave a client a context, so that a request held nothing but its own arguments. */
  readonly lacksContexts?: true;
  /** Set if the client is a user's code, which asks only the node that it is given. */
  readonly asksGivenNode?: true;
  /** The longest time from the first link of a partition being opened to its `stop-partition` event. */
  readonly healingLagNs?: number;
  /** The replies that the adapter knew, against which those that it did not know are compared. */
  readonly replyPatterns?: ReplyPatterns;
  readonly leader?: LeaderObservations;
  readonly probeWrites?: readonly ProbeWrites[];
}

/** A connection from one node to another that did not take their link. */
export interface Bypass {
  readonly from: NodeId;
  readonly to: NodeId;
}

/** Whether nodes could escape the network faults. All are absent where the links are the only way between nodes. */
export interface BypassObservations {
  /** The first that was seen. */
  readonly bypass?: Bypass;
  /** Set if none was seen, but one could have been missed. */
  readonly mayBypassLinks?: true;
  /** Set if none was seen, but several nodes listen for datagrams, which no link carries. */
  readonly usesDatagrams?: true;
}

/** The observations that a history does not hold. They are no part of a trace's hash. */
export interface Observed extends RunObservations, BypassObservations {
  /** The effects that the runtime brought about. */
  readonly applied: EffectCounts;
  /** The messages and connections that reached a link, whatever it did to them. */
  readonly linkMessages: number;
  /** Set if the links are the addresses that a user listed, which need not be those that the nodes use. */
  readonly hasListedLinks?: true;
}
