/**
 * How a service spells its operations, as data: method, path, body, and where the result stands in the answer. Plain
 * JSON, so a service with an API of its own is tested without writing code.
 */
import type { OptionValues } from '../../nodes/kernel/model.ts';
import type { Json, WireMethod } from '../../nodes/kernel/wire.ts';
import type { ActionKind } from './action.ts';

/** How one kind of action travels. */
export interface ApiOperation {
  readonly method: WireMethod;
  readonly path: string;
  readonly body?: Json;
  /** Where the answer holds the result: a path (`value`, `data.0.value`), '' for all of it; absent when there is none. */
  readonly result?: string;
  /** Where it holds a list instead, if replicas did not decide between values that were written concurrently. */
  readonly siblings?: string;
  /** What a status means that means something else in this API than in ours. */
  readonly statuses?: { readonly [type in 'ok' | 'fail' | 'info']?: readonly number[] };
  /** What a successful answer means that holds these members, by their paths. With `ok`, any other is unclear. */
  readonly answers?: { readonly [meaning in AnswerMeaning]?: Readonly<Record<string, Json>> };
}

/** `nothing`: nothing is there, which is what was found. */
export type AnswerMeaning = 'ok' | 'fail' | 'info' | 'nothing';

/** Something in answers that a client gives back with its next request, so that the service knows what it has seen. */
export interface ApiContext {
  readonly field: string;
  /** What is given back where: with requests for the same key, or with all requests of the process. */
  readonly scope: 'key' | 'session';
  /** Sent until a response has the field. Without it, the request omits the field until then. */
  readonly initial?: Json;
}

export interface ApiProfile {
  readonly name: string;
  readonly operations: { readonly [kind in ActionKind]?: ApiOperation };
  /** By the name that templates call it. */
  readonly contexts?: Readonly<Record<string, ApiContext>>;
  /** A program of others answers: it may say in words that it did nothing, and have texts where numbers were written. */
  readonly isForeign?: boolean;
  /** Answers are messages of a program's own .proto: all fields are always there, and empty where nobody set them. */
  readonly isOwnProto?: boolean;
  /** A client translates requests into another protocol: a path is the name of what is asked, and nobody sees statuses. */
  readonly isTranslated?: boolean;
  /** Written values are sent as JSON strings. */
  readonly hasStringValues?: boolean;
  /** Nothing may be taken from counters. */
  readonly onlyGrows?: boolean;
  /** The model's options, for templates. */
  readonly options?: OptionValues;
  /** Where a node tells who leads, if it does; the answer is `{leader, term}`. */
  readonly leader?: { readonly method: 'GET' | 'POST'; readonly path: string };
  /** Where a node tells with 200 that it has its place in the cluster again; else it is asked for a key. */
  readonly ready?: { readonly method: 'GET'; readonly path: string };
}
