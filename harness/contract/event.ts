/**
 * A history is the ordered record of client invocations, their completions, and nemesis actions. Every verdict
 * depends on the history alone.
 */
import type { NodeId } from '../base/ids.ts';
import type { Json } from '../base/json.ts';

/** A logical single-threaded client, or the nemesis. A client process that got `info` never acts again. */
export type Process = number | 'nemesis';

/**
 * `invoke`: started. `ok`: took effect. `fail`: did not and never will. `info`: may take effect at any later time, or
 * never. The nemesis records only `info`.
 */
export type OpType = 'invoke' | 'ok' | 'fail' | 'info';

export const refusals = ['unmet', 'absent'] as const;
/**
 * What an operation that changed nothing has observed. `unmet`: its condition was false, as when a cas does not match, a lock is
 * taken or a product is sold out. `absent`: its key, or the element to remove, did not exist.
 */
export type Refusal = (typeof refusals)[number];

export function isRefusal(value: unknown): value is Refusal {
  return refusals.some((refusal) => refusal === value);
}

/** A response that a run took for a refusal, although nothing states that it is one. It cannot convict. */
export interface AssumedRefusal {
  readonly refusal: Refusal;
  /** How a manifest would declare it. Absent in a user's test, which has none. */
  readonly response?: { readonly status?: number; readonly body?: Readonly<Record<string, Json>> };
  /** How the operation would have ended without the assumption. */
  readonly otherwise: OpType;
}

/** The kind of anomaly in which a refusal cannot have been true. */
export const wrongRefusalKind = 'wrong-refusal';

/** Histories use nanoseconds. Settings and output use milliseconds. */
export const nsPerMs = 1e6;

/** One event of a history; one line of history.jsonl. */
export interface Op {
  /** Position in the history, from 0. The order of indices is authoritative, times are advisory. */
  readonly index: number;
  /** Nanoseconds since the start of the run, on a single monotonic clock. */
  readonly timeNs: number;
  readonly process: Process;
  /** What an imported file calls the process, if not its number. It is ready to be shown, and need not be unique. */
  readonly processName?: string;
  readonly type: OpType;
  /** The operation, such as `read`, `write` or `cas`. For the nemesis, the fault action. */
  readonly f: string;
  /** The object operated on. Histories are checked per key where the spec allows. */
  readonly key?: string;
  readonly value: Json;
  readonly error?: string;
  /** Set on a `fail` that observed the state, or on a sale that returned false for that reason. `error` quotes the response. */
  readonly refusal?: Refusal;
  /** Set if `type` or `refusal` rests on an assumption. */
  readonly assumed?: AssumedRefusal;
  /** The node contacted: the first one in an invocation, the last one in a completion. */
  readonly node?: NodeId;
}

/** Events in order: an array, or a view that creates them on demand. */
export type OpList = Iterable<Op> & Pick<readonly Op[], 'length' | 'at'>;

/** An invocation with its completion. */
export interface Operation {
  readonly invocation: Op;
  /** Absent if the history ends first, which is equivalent to `info`. */
  readonly completion?: Op;
}

/** A history in which a process has two operations in flight, or completes an operation that it never invoked. */
export class MalformedHistory extends Error {
  override name = 'MalformedHistory';
  readonly index: number;
  constructor(index: number, message: string) {
    super(message);
    this.index = index;
  }
}

/** Pairs the client operations of a history, in the order of their invocations. O(events). */
export function operationsOf(history: readonly Op[]): Operation[] {
  const operations: { invocation: Op; completion?: Op }[] = [];
  const open = new Map<Process, { invocation: Op; completion?: Op }>();
  for (const op of history) {
    if (op.process === 'nemesis') continue;
    const pending = open.get(op.process);
    if (op.type === 'invoke') {
      if (pending)
        throw new MalformedHistory(
          op.index,
          `process ${op.process} invokes an operation before its previous one completed; concurrent operations need different processes`,
        );
      const operation = { invocation: op };
      operations.push(operation);
      open.set(op.process, operation);
    } else {
      if (!pending)
        throw new MalformedHistory(
          op.index,
          `process ${op.process} completes an operation that it never invoked`,
        );
      pending.completion = op;
      open.delete(op.process);
    }
  }
  return operations;
}

/** A nemesis event that is about to be recorded. */
export interface NemesisEvent {
  readonly f: string;
  readonly value: { readonly [name: string]: Json };
}

/** The nemesis event that tells whether a write succeeded after the final reads (harness/run/recoveryWrite.ts). */
export const recoveryWriteEvent = 'recovery-write';

/** The nemesis event that names the replicas behind a proxy that were read directly (harness/run/replicaReads.ts). */
export const replicasEvent = 'replicas';

/** The nemesis event that names the nodes that are cut off during the reads after it (harness/run/absences/readsWithout.ts). */
export const awayEvent = 'reads-without';

/** The nemesis event with the steps of an edge case that contradicted the spec (harness/run/edgeCases.ts). */
export const edgeCaseEvent = 'edge-case';

/** Stands in for a client's note in an imported history (history/formats/clientNotes.ts). */
export const noteEvent = 'client-note';

/** Nemesis events that only report something. They change no data in the cluster, so reads before them stay final. */
export const findingEvents: readonly string[] = [
  noteEvent,
  recoveryWriteEvent,
  replicasEvent,
  awayEvent,
  edgeCaseEvent,
];
