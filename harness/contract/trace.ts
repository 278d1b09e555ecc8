/** The simulator's trace of one run. Each list is sorted by time, on the history's clock. */
import type { Json } from '../base/json.ts';
import type { MessageRecord } from './messageRecord.ts';

export interface SimTrace {
  readonly messages: readonly MessageRecord[];
  readonly logs: readonly NodeLog[];
  /** Recorded only for reference models. */
  readonly states: readonly NodeState[];
}

export interface NodeLog {
  readonly timeNs: number;
  readonly node: string;
  readonly stream: 'stdout' | 'stderr';
  readonly text: string;
}

/** A line of states.jsonl: a node's state from the moment it became durable. */
export interface NodeState {
  readonly timeNs: number;
  readonly node: string;
  readonly state: Json;
  /** A short summary, if the model provides one. */
  readonly summary?: string;
}
