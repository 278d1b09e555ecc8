/** The event columns of a history, and the options for interpreting responses. */
import type { Json } from '../../base/json.ts';
import type { AssumedRefusal, OpType, Refusal } from '../../contract/event.ts';
import type { Errors } from './errors.ts';
import type { Names, Values } from './interner.ts';
import type { Processes } from './processes.ts';

export { nemesisProcess } from './processes.ts';

/** Event types, indexed by their code in the `type` column. */
export const opTypes: readonly OpType[] = ['invoke', 'ok', 'fail', 'info'];
export const invokeType = 0;
export const okType = 1;
export const failType = 2;
export const infoType = 3;

/** How to interpret responses where tools use different conventions. */
export interface Reading {
  /** Whether a read of null observed an absent value (`value`) or carries no information (`unknown`). */
  readonly nilRead: 'value' | 'unknown';
  /**
   * Whether a failed cas carries no information (`drop`) or observed a value other than the expected one
   * (`constrain`).
   */
  readonly failedCas: 'drop' | 'constrain';
  /** Whether a transaction's reads see its own earlier writes. Default: `seen`. */
  readonly ownWrites?: 'seen' | 'unseen';
}

/** Adds what only a run can know about its clients. */
export interface RunReading extends Reading {
  /** See `RunObservations`. */
  readonly writesLackContext?: true;
}

export const defaultReading: Reading = { nilRead: 'value', failedCas: 'drop' };

/** How a send or poll of one log relates to the Kafka transaction that it was split from. */
export interface LogPart {
  /** The same for all parts of one transaction. */
  readonly transaction: number;
  /** The process that ran the transaction. Parts overlap, so each has a process of its own in the columns. */
  readonly process: number;
  /** How the transaction ended. A poll with a result is `ok` in the columns even if its transaction aborted. */
  readonly outcome: Exclude<OpType, 'invoke'>;
  /** The offset of a send whose transaction is known to have committed, even if it was not acknowledged. */
  readonly offset?: Json;
  /** Set for a poll if every earlier message of its log must have been polled, by some consumer. */
  readonly followsAll?: boolean;
}

/** The columns of a history, with `length` rows each. Row i is the event with index i. */
export interface Events {
  readonly length: number;
  /** Indices into `opTypes`. */
  readonly type: Uint8Array;
  /** Codes in `processes`: `nemesisProcess`, or the process number itself unless it is very large. */
  readonly process: Int32Array;
  /** Ids in `fNames`. */
  readonly f: Int32Array;
  /** Ids in `keyNames`, or `noName`. */
  readonly key: Int32Array;
  /** Ids in `values`. */
  readonly value: Int32Array;
  /** Ids in `nodeNames`, or `noName`. */
  readonly node: Int32Array;
  readonly timeNs: Float64Array;
  readonly fNames: Names;
  readonly keyNames: Names;
  readonly nodeNames: Names;
  readonly values: Values;
  readonly processes: Processes;
  /** What the file calls its clients, by process code. A process that it calls by its own number has no entry. */
  readonly clientNames?: ReadonlyMap<number, string>;
  readonly errors: Errors;
  /** By event. Absent if there are none. */
  readonly refusals?: ReadonlyMap<number, Refusal>;
  /** By event. Absent if there are none. */
  readonly assumed?: ReadonlyMap<number, AssumedRefusal>;
  /** The events marked `:final? true`: reads made after the system had time to converge. */
  readonly finalReads?: ReadonlySet<number>;
  /** For a history that was split from Kafka transactions, the part that each client event belongs to. */
  readonly logParts?: readonly (LogPart | undefined)[];
  /** A key that occurs both as a string and as another type, such as "1" and 1. */
  readonly twoKeys?: string;
}
