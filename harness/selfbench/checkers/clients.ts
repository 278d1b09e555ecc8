/**
 * Clients that take turns at random: each invokes an operation, the operation takes effect at one instant, and then
 * the response arrives. The histories are therefore concurrent, and correct by construction.
 */
import type { Prng } from '../../base/prng.ts';
import { invokeType, okType } from '../../history/columns/events.ts';
import type { History, HistoryBuilder } from '../../history/columns/history.ts';
import { noName } from '../../history/columns/interner.ts';

/** An operation. Names and values are ids in the builder's tables. */
export interface Call {
  readonly f: number;
  readonly key?: number;
  readonly input: number;
  /** Applies the operation to the store, and returns its output. */
  readonly apply: () => number;
}

/** Runs the operations that `generate` returns. Clients are numbered from 0; about two thirds have an operation in flight. */
export function takeTurns(
  builder: HistoryBuilder,
  prng: Prng,
  { clients, operations }: { readonly clients: number; readonly operations: number },
  generate: (client: number) => Call,
): History {
  const turns = prng.fork('turns');
  const inFlight = new Array<{ readonly call: Call; output: number | null } | null>(clients).fill(null);
  for (let unstarted = operations, unfinished = operations; unfinished > 0;) {
    const client = turns.int(0, clients);
    const pending = inFlight[client];
    if (pending?.output === null) {
      pending.output = pending.call.apply();
    } else if (pending) {
      record(builder, okType, client, pending.call, pending.output);
      inFlight[client] = null;
      unfinished--;
    } else if (unstarted > 0) {
      const call = generate(client);
      record(builder, invokeType, client, call, call.input);
      inFlight[client] = { call, output: null };
      unstarted--;
    }
  }
  return builder.build();
}

/** Appends an event, one microsecond after the previous one. */
export function record(
  builder: HistoryBuilder,
  type: typeof invokeType | typeof okType,
  client: number,
  { f, key = noName }: Pick<Call, 'f' | 'key'>,
  value: number,
): void {
  builder.appendIds(type, client, f, key, value, builder.length * 1000);
}

/** The id of a transaction, from the canonical JSON of its micro-operations. */
export function transactionId({ values }: HistoryBuilder, micros: readonly string[]): number {
  const bytes = Buffer.from(`[${micros.join()}]`, 'latin1');
  return values.idOfCanonical(bytes, 0, bytes.length);
}
