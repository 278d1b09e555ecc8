/**
 * The fault interface. Each fault is one file of pure code that defines how its schedule entries are generated, what
 * an active entry does to the cluster, and how it is plotted. The schedule is generated up front from the seed;
 * symbolic targets such as "the current leader" are resolved when an entry starts.
 *
 * Effects are states, not actions: a link is cut, or a node paused or down, as long as any active entry requires it
 * (harness/faults/nemesis.ts takes the union). Ending one entry therefore undoes only its own effect.
 */
import type { NodeId } from '../base/ids.ts';
import type { DiskTrouble } from '../contract/diskTrouble.ts';
import type { Evidence } from '../contract/evidence.ts';
import { message } from '../contract/messages/index.ts';
import type { FaultKind } from '../contract/system.ts';
import type { Prng } from '../base/prng.ts';
import type { Json } from '../base/json.ts';
import type { Damage, LinkRule } from '../contract/runtime.ts';
import type { Roles } from '../contract/roster.ts';
import type { ScheduleEntry } from '../contract/schedule.ts';
import type { Expendable } from '../contract/replication.ts';

/** The cluster state that a fault sees when an entry starts. */
export interface ClusterView {
  readonly nodes: readonly NodeId[];
  /** The leader of the highest term that any node reported; null if unknown. */
  readonly leader: NodeId | null;
  readonly roles?: Roles | undefined;
  /** Absent if the membership is fixed. */
  readonly membership?: MembershipView;
}

/** The state that a fault sees of a cluster that supports membership changes. */
export interface MembershipView {
  /** The name for the next new node; null if the cluster has used all its node names. */
  readonly fresh: NodeId | null;
  /** The members that no other entry is adding or removing, and whose disks are not lost. */
  readonly free: readonly NodeId[];
  /** The present members, and all that have left or lost their disks. */
  readonly known: readonly NodeId[];
  /** Whether a majority of the initial cluster size would remain after one more removal. */
  readonly mayShrink: boolean;
  /** Whether a majority with complete data would remain after losing one more disk. */
  readonly mayLoseDisk: boolean;
  /** Set if hooks make the changes: the nodes that have them, and whether one of those is away. */
  readonly hooks?: { readonly nodes: readonly NodeId[]; readonly isBusy: boolean };
}

/** The nodes that leave and join the cluster. */
export interface MemberEffect {
  readonly leaves: NodeId | null;
  readonly joins: NodeId | null;
  /** True if the change is permanent; otherwise it is undone when the entry ends. */
  readonly isPermanent: boolean;
  /** The leaving node and its disk are destroyed immediately. It is replaced when the entry ends. */
  readonly isLost: boolean;
}

/** How a node goes down: SIGKILL, SIGTERM, a power loss that damages unsynced writes, or the loss of all its data. */
export type DownMode = 'kill' | 'stop' | Damage | 'erase';

/** The state that an active entry imposes on the cluster. */
export interface FaultEffect {
  readonly down?: readonly { readonly node: NodeId; readonly by: DownMode }[];
  readonly paused?: readonly NodeId[];
  readonly disks?: readonly { readonly node: NodeId; readonly trouble: DiskTrouble }[];
  /** Wall clock skew: an initial offset, plus `driftMs` per drift step. */
  readonly clocks?: readonly { readonly node: NodeId; readonly offsetMs: number; readonly driftMs: number }[];
  readonly links?: readonly {
    readonly from: NodeId;
    readonly to: NodeId;
    readonly rule: Partial<LinkRule>;
  }[];
  readonly members?: MemberEffect;
  /** Faults defined by a user's test. */
  readonly custom?: readonly { readonly fault: string; readonly node: NodeId }[];
  /** The symbolic target and what it resolved to, for the history: `{target: "leader", nodes: ["n3"]}`. */
  readonly resolved: { readonly [name: string]: Json };
}

/** A fault's target does not exist at the moment, for example because no leader is known. */
export interface Unavailable {
  /** The reason. It is recorded in the history, so rewording it changes the simulator's hashes. */
  readonly unavailable: string;
  /** The target may exist soon, so the nemesis waits briefly before it skips the entry. */
  readonly isTransient?: boolean;
}

export const noLeaderKnown: Unavailable = { unavailable: message('no-leader-known').text, isTransient: true };

/** Inputs for generating an entry's parameters. */
export interface GenerateOptions {
  readonly nodes: readonly NodeId[];
  /** Forces the target, so that the default schedule hits the leader at least once. */
  readonly aim?: 'leader';
  /** Members can leave and return, but no node can be created. */
  readonly hasFixedNodes?: boolean | undefined;
  /** What a power loss may do. Default: any damage. */
  readonly damages?: readonly Damage[] | undefined;
  /** Default: the first minority, with copies. */
  readonly expendable?: Expendable | undefined;
  /** Whether requests may be delivered twice. Only for reference models, since TCP never duplicates. */
  readonly duplicates?: boolean;
  /** The interval at which replicas sync with each other, if they do. */
  readonly exchangeMs?: number | undefined;
}

/** An entry has invalid parameters, which can only happen in a hand-edited schedule. */
export class MalformedEntry extends Error {
  override name = 'MalformedEntry';
}

export interface Fault {
  readonly name: string;
  readonly meaning: string;
  /** Models declare which kinds they tolerate. */
  readonly kind: FaultKind;
  /** What must have been observed, besides its start, for it to count as tested. */
  readonly evidence: Evidence;
  /** How often simulated runs include this fault by default. */
  readonly simulated: 'often' | 'seldom' | 'never';
  /** Colour and label of its band in plots. */
  readonly plot: { readonly color: string; readonly label: string };
  /** The range of an entry's duration, as fractions of the mean interval between faults. */
  readonly lasts: { readonly min: number; readonly max: number };
  /** The values of the parameters that an entry omits. The default `target` is `one`. */
  readonly defaults?: ScheduleEntry['params'];
  generate(prng: Prng, options: GenerateOptions): ScheduleEntry['params'];
  /** Replaces generated parameters that would do little in an entry of a fraction of a second. `given` ones stay. */
  varyBrief?(prng: Prng, given: ScheduleEntry['params']): ScheduleEntry['params'];
  /** The effect of an entry, resolved when it starts. Validates `params`, which may come from an edited schedule. */
  effect(params: ScheduleEntry['params'], view: ClusterView, prng: Prng): FaultEffect | Unavailable;
}
