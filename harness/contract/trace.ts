/** What the simulator saw inside one run. Each list is in the order of time, on the clock of the history. */
import type { Json } from '../../nodes/kernel/wire.ts';
import type { CarriedMessage } from './carriedMessage.ts';

export interface Traced {
  readonly messages: readonly CarriedMessage[];
  readonly logs: readonly NodeLog[];
  /** Only of reference models. */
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
  /** In a few words, if the model can say it. */
  readonly summary?: string;
}
