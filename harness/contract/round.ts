/**
 * A round connects a group of nodes, waits until it can serve, sends a few operations, and ends after a few messages. Its
 * steps end on what the system does, so the same rounds suit fast and slow programs.
 */
import type { NodeId } from '../base/ids.ts';

/**
 * Groups are relative to the last leader, so that a round keeps its meaning when an earlier one is removed. Without a
 * leader, the node that got the last operations takes its place.
 * - `others`: a majority without the leader.
 * - `majority`: any majority.
 * - `minority`: the largest minority with the leader.
 * - `rest`: the nodes that the previous round left out.
 * - `returning`: a bare majority with the leader and those nodes, which cannot serve until they have caught up.
 */
export type GroupKind = 'others' | 'majority' | 'minority' | 'rest' | 'returning' | 'all';

/** What happens to the nodes outside the group: their messages to and from it are held or dropped, or they do not run. */
export type Absence = 'hold' | 'drop' | 'pause' | 'kill';

/**
 * The fields are in the order in which they act. An absent one does nothing, like 0 or false. No round relies on another, so any
 * list of rounds can be played.
 */
export interface Round {
  /** The seed of its choices of nodes and operations. */
  readonly pick: number;
  readonly group: GroupKind;
  readonly absence: Absence;
  /**
   * A member of the group is killed, and starts again at once: the leader, if it is one. In `returning` it is a node that returns,
   * a few messages later.
   */
  readonly restarts?: boolean;
  /** Probes at the last leader if it is cut off, which it cannot commit. */
  readonly tail?: number;
  /** Writes at the last leader, which may just have been cut off. */
  readonly earlyWrites?: number;
  /** Requests to the last leader to remove or add a member. */
  readonly earlyChanges?: number;
  /** Goes on after the group's first message, which may be in the middle of an election. */
  readonly isHasty?: boolean;
  /** How many messages arrive before the operations. */
  readonly messagesBefore?: number;
  readonly changes?: number;
  readonly writes?: number;
  /** Each of these goes to a node that does not lead, in the group or outside it. */
  readonly followerWrites?: number;
  /** Waits for the responses to the leader's writes. */
  readonly awaitsWrites?: boolean;
  readonly messagesAfter?: number;
  /** A read at every node that may believe that it leads. */
  readonly reads?: boolean;
  /** A read at every other node. */
  readonly followerReads?: boolean;
  /** The group has to accept a write, if the system claims that it can. Removed members are taken back instead. */
  readonly demands?: boolean;
  /** A read at the leader and then a write, each awaited. In the other order, the write would hide what a snapshot lacked. */
  readonly readsThenWrites?: boolean;
  /** Probes at the leader, so that it compacts its log. If the nodes show where their logs start, that decides their number. */
  readonly backlog?: number;
}

/** The names of the nemesis events that tell the rounds of a history. */
export const roundEvents = {
  start: 'round',
  leader: 'round-leader',
  change: 'round-change',
  tail: 'round-tail',
  backlog: 'round-backlog',
  slowSync: 'slow-sync',
  threadPause: 'thread-pause',
} as const;

/** The value of a round's first event. */
export interface RoundStart {
  /** From 1. */
  readonly number: number;
  readonly group: readonly NodeId[];
  readonly absent: readonly NodeId[];
  readonly absence: Absence;
  readonly restarted?: NodeId;
}
