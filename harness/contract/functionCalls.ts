/**
 * The messages between a test function (harness/runtime/functions) and its run (harness/directed/functions). The function is a
 * user's code, so the runtime hosts it, and the run stays a state machine without I/O.
 */
import type { NodeId } from '../base/ids.ts';
import type { Action } from './action.ts';
import type { RecordedRequest, RecordedResponse, TestEnding } from './functionEvents.ts';
import type { OperationResult, PartitionOptions } from './testFunction.ts';
import type { Variables } from './variables.ts';

export const functionLimits = {
  timeoutDefaultMs: 120_000,
  timeoutMaxMs: 600_000,
  /** Ends a loop in which little time passes, and bounds the history. */
  calls: 20_000,
} as const;

export interface Start {
  readonly env?: Variables;
  readonly emptyDisk: boolean;
}

export type NodeCall =
  | { readonly kind: 'kill' | 'pause' | 'resume'; readonly node: NodeId }
  | ({ readonly kind: 'start'; readonly node: NodeId } & Start);

export type LinkCall =
  | { readonly kind: 'partition'; readonly nodes: readonly NodeId[]; readonly mode: PartitionOptions['mode'] }
  | { readonly kind: 'heal' };

export type KeyAction = Extract<Action, { readonly kind: 'read' | 'write' }>;

export interface OperationCall {
  readonly kind: 'operation';
  readonly action: KeyAction;
  /** If undefined, the run chooses. */
  readonly node: NodeId | undefined;
  readonly timeoutMs: number;
}

/** A call has taken effect, at this time of the run. Only an operation has a result. */
export interface CallEnd {
  readonly nowMs: number;
  readonly result?: OperationResult;
}

/** What the run does for the function. A `quiet` sleep is no step of the test. */
export type RunCall =
  | NodeCall
  | LinkCall
  | OperationCall
  | { readonly kind: 'sleep' | 'quiet'; readonly ms: number };

/** Why a request got no response, as in `WireOutcome`. */
export type NoResponse =
  | { readonly kind: 'refused' | 'timeout' }
  | { readonly kind: 'broken'; readonly why: string };

export type FromFunction =
  /** The function has reached this `FILE:LINE`. It precedes each call and request. */
  | { readonly kind: 'reached'; readonly place: string }
  | { readonly kind: 'call'; readonly id: number; readonly call: RunCall }
  /** The function sends its requests itself, and the run only records them. */
  | { readonly kind: 'sent'; readonly id: number; readonly node: NodeId; readonly request: RecordedRequest }
  | { readonly kind: 'received'; readonly id: number; readonly response: RecordedResponse | NoResponse }
  | { readonly kind: 'timeout'; readonly ms: number }
  | { readonly kind: 'ended'; readonly ending: TestEnding };

export interface Participant {
  readonly name: NodeId;
  readonly role: string;
  readonly isProxy: boolean;
}

export type ToFunction =
  | { readonly kind: 'begin'; readonly nodes: readonly Participant[]; readonly requestTimeoutMs: number }
  | ({ readonly kind: 'done'; readonly id: number } & CallEnd)
  /** The run is over, so whatever the function still does must have no effect. */
  | { readonly kind: 'stop' };

/** Hands a message to the function, which acts on it only once the run has issued its commands. */
export type FunctionPort = (message: ToFunction) => void;
