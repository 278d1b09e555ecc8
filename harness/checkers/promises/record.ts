/** What a search or a unit's test records in the history beyond operations and faults, and the requests as its rules see them. */
import { fieldsOf, type Json } from '../../base/json.ts';
import { operationsOf, type Op, type Operation } from '../../contract/event.ts';
import type { ItemPromise, RequestLevel } from '../../contract/statement.ts';

/** The names of its nemesis events. */
export const searchEvents = {
  /** `RequestDetails`, and the index of their invocation as `op`. */
  request: 'request-details',
  /** Faults are about to end. A fault's own event comes later, when a restarted node may have been at work for a while. */
  ending: 'faults-ending',
  /** The run has started without waiting for the cluster to accept a write. */
  startUp: 'from-start-up',
  /** A directed test has begun that promises can judge. `isVirtual` says whether it is simulated. */
  judged: 'promises-apply',
  /** A `SearchStop`. */
  stopped: 'promise-broken',
} as const;

export const promiseCheckerName = 'promises';
export const brokenPromiseKind = 'broken-promise';

export interface RequestDetails {
  readonly level?: RequestLevel;
  /** The optional field that was left out. */
  readonly omits?: string;
  /** It read the node's log file. */
  readonly isOfLog?: true;
  /** The vector clock in the response to a write. */
  readonly clock?: Json;
  /** At the end of a read: the log files that had changed since they were last recorded. */
  readonly logs?: Logs;
  /** The result of a read that a directed test has recorded as failed, because it came too early. */
  readonly returned?: Json;
}

/** By node, the writes in its log file, as the indexes of their invocations. */
export type Logs = Readonly<Record<string, readonly number[]>>;

/** In milliseconds since the start of the run. */
export interface Span {
  readonly start: number;
  readonly end: number;
}

/** Its `end` is Infinity while it is open. */
export interface Request extends Span, RequestDetails {
  readonly operation: Operation;
  readonly kind: 'read' | 'update';
  readonly node: string;
  readonly key: string;
  /** What a read returned, or an update sent. No two writes of a key send the same. */
  readonly value: Json;
  /** Any other update may take effect, at any time. */
  readonly isOk: boolean;
}

/** In the order in which they were sent. */
export function requestsIn(history: readonly Op[]): readonly Request[] {
  const details = new Map<Json | undefined, RequestDetails>();
  for (const { f, value } of history) {
    if (f !== searchEvents.request) continue;
    const { op, ...fields } = fieldsOf(value);
    details.set(op, { ...details.get(op), ...fields });
  }
  return operationsOf(history).map((operation) => {
    const { invocation, completion } = operation;
    const isRead = invocation.f === 'read';
    const { returned, ...recorded } = details.get(invocation.index) ?? {};
    const result = returned === undefined ? (completion?.value ?? null) : returned;
    return {
      ...recorded,
      operation,
      kind: isRead ? 'read' : 'update',
      node: invocation.node ?? '',
      key: invocation.key ?? '',
      value: isRead ? result : invocation.value,
      isOk: completion?.type === 'ok' || returned !== undefined,
      start: invocation.timeNs / 1e6,
      end: (completion?.timeNs ?? Infinity) / 1e6,
    };
  });
}

/** The promise that ended a run. */
export interface SearchStop extends Pick<ItemPromise, 'rule' | 'item'> {
  /** The index of the invocation that broke it, and its key. */
  readonly op: number;
  readonly key: string;
  /** How many of the run's actions had been played. */
  readonly played: number;
}

export function brokenPromiseIn(history: readonly Op[]): SearchStop | undefined {
  return history.findLast(({ f }) => f === searchEvents.stopped)?.value as SearchStop | undefined;
}
