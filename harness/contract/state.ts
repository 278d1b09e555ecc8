/** How a run samples the state of its nodes. */
import type { NodeId } from '../base/ids.ts';
import type { Json } from '../base/json.ts';
import type { Phrase } from './messages/message.ts';
import type { InternalFailure } from './results.ts';
import type { NodeState, RaftState } from './trace.ts';
import type { LogExtent } from './watcher.ts';
import type { WireRequest } from './wire.ts';

export interface StateSource {
  readonly request: WireRequest;
  /** For warnings, such as `GET /state`. */
  readonly name: Phrase;
  /** The field of the response that holds the state. Default: the whole response. */
  readonly within?: string;
  /** Set if all fields of a state are from one moment. Otherwise they may be from several, and the log may lag. */
  readonly isAtomic?: true;
  /** Set if each state is atomic and already durable, and counts log entries from 1. A reference node's is. */
  readonly isExact?: true;
  /** Set if the nodes may compact a log. Returns undefined for a state that does not show that. */
  readonly logExtent?: (state: Json, raft: RaftState | undefined) => LogExtent | undefined;
  /** The commit index, for a replicated log that is not Raft's. */
  readonly commitOf?: (state: Json) => number | undefined;
  /** Set if the system implements Raft. */
  readonly raft?: {
    read(state: Json): RaftReading;
    /** Whether a node keeps its term, vote and log across a restart. */
    readonly isDurable: boolean;
  };
}

/** Stands for a call of a user's `state` function. No route has this path. */
export const stateCall: WireRequest = { method: 'GET', path: 'state()' };

/** The part of a run that receives samples. */
export interface SampledStates {
  /** For each state of the findings, the `simulatedUs` of its sample. */
  readonly simulatedTimesUs: readonly number[];
  readonly source: StateSource;
  nodes(): readonly NodeId[];
  /** Call it when the run has ended. */
  findings(): StateFindings;
}

export interface StateFindings {
  /** Whether any node returned its state. */
  readonly hasState: boolean;
  /** Only changes, sorted by time. */
  readonly states: readonly NodeState[];
  readonly failure: InternalFailure | null;
  /** The invariants that were checked. */
  readonly invariants: readonly string[];
  /** They name no node or time, so that those of many runs can be merged. */
  readonly warnings: readonly Phrase[];
}

export type InvariantFindings = Pick<StateFindings, 'failure' | 'invariants' | 'warnings'>;

/** Checks the nodes' own record of their state. Each call continues where the last one stopped. */
export interface InvariantCheck {
  /** Holds that record, which another process may check too. */
  readonly folder: string;
  /** Checks for about `limitMs` at most, and returns whether there has been a violation. */
  advance(limitMs: number): boolean;
  /** Checks the rest. `startedNs` is the start of the history on the machine's monotonic clock. */
  findings(startedNs: number): InvariantFindings;
}

/** Set in the environment of a graded run. A reference model then stands for a student's program: it is only sampled, and never ends early. */
export const onlySampledVariable = 'ORDEAL_ONLY_SAMPLED';

export interface RaftReading extends RaftActions {
  readonly raft: RaftState;
  /** Its role is one without a vote. `raft` calls it a follower. */
  readonly isLearner?: true;
  /** The log started with a placeholder, which `raft` omits and `commit` may or may not count. */
  readonly hasPlaceholder?: boolean;
  /** The program's own index for the first entry of `raft.log`, if `raft.logFrom` differs from it. */
  readonly givenFrom?: number;
  /** The index that the first entry of `raft.log` carries, if all entries carry consecutive ones. */
  readonly firstIndex?: number;
  /** The fields that were left out because they are malformed, one clause each. */
  readonly problems?: readonly Phrase[];
}

/** One line in the terms of the Raft paper, such as `leader, term 3, log [1 1 3], commit 2`. */
export function raftSummary({ role, term, log, logFrom = 1, commit }: RaftState): string {
  const terms = log?.slice(-termsShown) ?? [];
  const earlier = logFrom - 1 + (log?.length ?? 0) > terms.length ? ['…'] : [];
  return [
    role,
    term !== undefined && `term ${term}`,
    log !== undefined && `log [${[...earlier, ...terms].join(' ')}]`,
    commit !== undefined && `commit ${commit}`,
  ]
    .filter(Boolean)
    .join(', ');
}

const termsShown = 5;

/** Some of what a node has done, as reported by a server that cannot see its Raft's variables. */
export interface RaftActions {
  /** Each command is JSON text. */
  readonly applied?: readonly { readonly index: number; readonly command: string }[];
  /** Votes that the node has sent to candidates. */
  readonly votes?: readonly { readonly term: number; readonly candidate: string }[];
  /** A term in which it has sent messages as the leader, and the most votes that it can have had by then. */
  readonly led?: { readonly term: number; readonly votes: number; readonly nodes: number };
  /** A snapshot that its service has adopted, and the last index that it had applied before. */
  readonly restored?: { readonly index: number; readonly after: number };
}
