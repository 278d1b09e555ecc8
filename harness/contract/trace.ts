/** The simulator's trace of one run. Each list is sorted by time, on the history's clock. */
import type { Json } from '../base/json.ts';
import type { MessageRecord } from './messageRecord.ts';
import type { SourceTrace } from './source.ts';
import type { DataCopy, DataLimits } from './dataCopy.ts';

/** The limit for each kind of entry; later ones are dropped. A shrunk run has a few hundred. */
export const traceEntriesMax = 100_000;

/** The limit for each stream of each node, on real processes and in the simulator. */
export const outputBytesMax: number = 16 * 1024 * 1024;

/** The end of a log that reached its limit. */
export function truncationNotice(bytesMax: number): string {
  return `\n[output truncated after ${bytesMax} bytes]\n`;
}

/** For a run that is to be stored. */
export interface StorageLimits {
  readonly data: DataLimits;
  /** Of all binary messages. */
  readonly binaryBytes: number;
  /** Of events.txt. */
  readonly listingBytes: number;
}

export interface SimTrace {
  readonly messages: readonly MessageRecord[];
  /** The first of the history's requests, in the order of their responses. */
  readonly requests?: readonly ClientRequest[];
  readonly logs: readonly NodeLog[];
  /** Empty for a program that does not serve its state. */
  readonly states: readonly NodeState[];
  /** Only for a user's program. */
  readonly source?: SourceTrace;
  /** Only for a user's program. The history has a restart only once the node is ready, which it may never be. */
  readonly restarts?: readonly Restart[];
  readonly startUp?: StartUpTimes;
  /** By node: its data folder at the end of the run. Only for a user's program. */
  readonly data?: Readonly<Record<string, DataCopy>>;
}

/** The bodies of a client's request and of its response, where they are JSON. */
export interface ClientRequest {
  readonly process: number;
  readonly sentNs: number;
  readonly endNs: number;
  readonly body?: Json | undefined;
  readonly response?: Json | undefined;
}

/** The moment at which a node's process was started again. */
export interface Restart {
  readonly timeNs: number;
  readonly node: string;
}

/** Nanoseconds, at most 0, by the index of an entry in its list. */
export type EarlyTimes = Readonly<Record<number, number>>;

/** The history's clock stays at 0 until the cluster is ready. These say how long before that an entry's event happened. */
export type StartUpTimes = Readonly<
  Record<'arrivals' | 'sendings' | 'logs' | 'states' | 'interruptions', EarlyTimes>
>;

export interface NodeLog {
  readonly timeNs: number;
  readonly node: string;
  readonly stream: 'stdout' | 'stderr';
  readonly text: string;
  /** How many entries `messages` had at that moment. */
  readonly messagesBefore?: number;
}

/** A line of states.jsonl: a node's state, from the moment it was sampled or, in a simulated reference model, became durable. */
export interface NodeState {
  readonly timeNs: number;
  readonly node: string;
  readonly state: Json;
  /** A short summary, if the model provides one. */
  readonly summary?: string;
  /** The state in Raft's terms, if the system implements Raft. */
  readonly raft?: RaftState;
}

/** A field is absent if the node does not report it. */
export interface RaftState {
  readonly role?: 'leader' | 'candidate' | 'follower';
  readonly term?: number;
  /** As the node names the candidate; null if it has not voted in this term. */
  readonly votedFor?: string | number | null;
  readonly commit?: number;
  /** The term of each entry, from index `logFrom`. */
  readonly log?: readonly number[];
  /** Default: 1. It is higher after a snapshot, or if only the end of a long log was kept. */
  readonly logFrom?: number;
  /** What the last entries of `log` hold, in short, such as `x=2`. It is only shown, never checked. */
  readonly values?: readonly string[];
}

export const raftFields = ['role', 'term', 'votedFor', 'commit', 'log', 'logFrom'] as const;
export type RaftField = (typeof raftFields)[number];
/** The path of a field in a program's state, if it has another name there. Those of `RaftActions` are read only if named. */
export type RaftFieldNames = {
  readonly [Field in RaftField | 'applied' | 'votes' | 'led' | 'restored']?: string;
};
