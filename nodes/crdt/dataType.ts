/**
 * The interface of a delta-state CRDT (Shapiro et al. 2011, §2.2–2.3; Almeida et al. 2018, §4): a join semilattice
 * with a bottom element, inflationary operations, and a query for the value. An operation returns a small state, its
 * delta, which is joined with the current state. Each type is pure and has its own file.
 *
 * Counts, dots and timestamps derive from journaled state, never from a clock or the PRNG. A merge that adds nothing
 * returns the same object, which tells the core that there is nothing to journal.
 */
import type { ErrorName } from '../../harness/contract/errors.ts';
import type { JsonSchema } from '../kernel/model.ts';
import type { Json } from '../../harness/base/json.ts';
import type { Vector } from './vector.ts';

export type Family = 'counter' | 'set' | 'register';
export type Element = string | number;

/** A client's update to an object. */
export type Operation =
  /** A negative amount subtracts unconditionally. */
  | { readonly kind: 'increment'; readonly amount: number }
  /** Subtracts a positive amount, if the replica has at least that much. */
  | { readonly kind: 'take'; readonly amount: number }
  | { readonly kind: 'add' | 'remove'; readonly element: Element }
  /** `context` comes from an earlier response, and covers the writes that the client has seen. */
  | { readonly kind: 'write'; readonly value: Json; readonly context: Vector };

export interface Rejection {
  readonly error: ErrorName;
  readonly why: string;
}
export type Mutation<S> = { readonly delta: S } | Rejection;

export type Body = { readonly [name: string]: Json };

export interface DataType<S> {
  readonly name: string;
  readonly family: Family;
  /** The schema of a state on the wire. */
  readonly schema: JsonSchema;
  readonly bottom: S;
  /** The least upper bound; `a` itself if `b` adds nothing. */
  readonly merge: (a: S, b: S) => S;
  /** The operation's delta at replica `self`, or a rejection, which has no effect. */
  readonly mutate: (state: S, self: number, operation: Operation) => Mutation<S>;
  /** The number of replicas that a state refers to: its highest replica index plus one. */
  readonly width: (state: S) => number;
  /** The response to a read in a cluster of `size` nodes. Equal states give equal responses. */
  readonly view: (state: S, size: number) => Body;
  /** Additional fields for the response to a successful operation. */
  readonly receipt: (state: S) => Body;
}

/** The maximum count, on the wire and in memory. It keeps a sum over a thousand replicas exact. */
export const countMax = 2 ** 40;
/** Larger than any cluster. */
export const replicasMax = 1000;

export const countSchema: JsonSchema = { type: 'integer', minimum: 0, maximum: countMax };
export const vectorSchema: JsonSchema = { type: 'array', maxItems: replicasMax, items: countSchema };
export const elementSchema: JsonSchema = { type: ['string', 'number'] };

export function objectSchema(properties: Readonly<Record<string, JsonSchema>>): JsonSchema {
  return { type: 'object', properties, required: Object.keys(properties) };
}

export function unsupported(name: string, { kind }: Operation): Rejection {
  return { error: 'not-supported', why: `a ${name} has no operation ${kind}` };
}

export const exhausted: Rejection = { error: 'abort', why: "this replica's counter has reached its limit" };
