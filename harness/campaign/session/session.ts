/**
 * A session is a simulated run that a person steers. Its setup and its moves determine everything that happens, so the same
 * data serves to rewind, to share a link, and to replay on the command line.
 */
import type { NodeId } from '../../base/ids.ts';

export interface Setup {
  readonly model: string;
  readonly nodes: number;
  /** Model options, as `name=value`. */
  readonly set: readonly string[];
  readonly seed: number;
  readonly bug?: string;
  readonly workload?: string;
  /** Checked instead of the model's claim. */
  readonly guarantee?: string;
}

export const requestKinds = ['read', 'write', 'remove'] as const;
export const nodeMoveKinds = ['kill', 'restart', 'pause', 'resume', 'time-out'] as const;
export const linkMoveKinds = ['cut', 'heal'] as const;
export const messageMoveKinds = ['drop', 'hold', 'release'] as const;
/** `finish` ends the run as any other ends: it heals the cluster and makes the final reads. */
export const runMoveKinds = ['start-load', 'stop-load', 'finish'] as const;

/** No workload's generator uses these. */
export const sessionKeys = ['x', 'y'] as const;

/** It names no value, because checkers rely on written values being unique. */
export interface RequestMove {
  readonly kind: (typeof requestKinds)[number];
  readonly node: NodeId;
  readonly key: (typeof sessionKeys)[number];
}

/** Applies in both directions to every link between the two groups. */
export interface LinkMove {
  readonly kind: (typeof linkMoveKinds)[number];
  readonly between: readonly [readonly NodeId[], readonly NodeId[]];
}

export interface MessageMove {
  readonly kind: (typeof messageMoveKinds)[number];
  readonly message: number;
}

export interface NodeMove {
  readonly kind: (typeof nodeMoveKinds)[number];
  readonly node: NodeId;
}

export type Move =
  | RequestMove
  | NodeMove
  | LinkMove
  | MessageMove
  | { readonly kind: (typeof runMoveKinds)[number] };

/** It is made after all events up to and including that time. */
export type TimedMove = Move & { readonly atUs: number };

export interface Session {
  readonly setup: Setup;
  /** Sorted by time. */
  readonly moves: readonly TimedMove[];
  readonly endUs: number;
}

/** The last event in the history of a session that has not finished. */
export const unfinishedEvent = 'unfinished';

/** These bound the time and memory that a session takes, whoever wrote it. */
export const sessionLimits = { nodes: 7, moves: 2000, timeUs: 600e6, events: 1_000_000 } as const;

/** Options of the models that need Node, or that mean nothing in virtual time. */
export const unavailableOptions: readonly string[] = ['machine', 'transport'];
