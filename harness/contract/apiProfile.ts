/**
 * Describes a service's API as data: the method, path and body of each request, and the location of the result in the
 * response. Profiles are plain JSON, so a service with a custom API can be tested without writing code.
 */
import type { OptionValues } from './system.ts';
import type { Json } from '../base/json.ts';
import type { WireMethod } from './wire.ts';
import { refusals, type Refusal } from './event.ts';
import type { ActionKind } from './action.ts';

/** The request and response for one kind of action. */
export interface ApiOperation {
  readonly method: WireMethod;
  readonly path: string;
  readonly body?: Json;
  /**
   * The path of the result in the response (`value`, `data.0.value`), or '' for the whole body. Absent if there is no
   * result.
   */
  readonly result?: string;
  /** The path of the list that is returned instead when concurrent writes left conflicting values. */
  readonly siblings?: string;
  /** Overrides the default meaning of status codes. */
  readonly statuses?: { readonly [type in 'ok' | 'fail' | 'info']?: readonly number[] };
  /**
   * Classifies successful responses by the values at these paths. If `ok` is set, unmatched responses are
   * indeterminate.
   */
  readonly answers?: { readonly [meaning in ResponseMeaning]?: Readonly<Record<string, Json>> };
  /** The responses that are refusals. If it is set, no other response is one. */
  readonly refusals?: DeclaredRefusals;
}

/** A response must have the `status`, and the values at the paths in `body`. In a text, `{any}` stands for one word. */
export type ResponsePattern = {
  readonly status?: number;
  readonly body?: Readonly<Record<string, Json>>;
};

export type DeclaredRefusals = {
  readonly [refusal in Refusal]?: ResponsePattern | readonly ResponsePattern[];
};

/** A response and its meaning. Null: it is no refusal. */
interface SeenResponse {
  readonly refusal: Refusal | null;
  readonly response?: ResponsePattern;
}

/** The field `refusals` that names these responses, each once. It leaves out one whose pattern would misread another. */
export function declarationOf(seen: readonly SeenResponse[]): DeclaredRefusals {
  const patternsOf = (meaning: Refusal | null): readonly ResponsePattern[] => {
    const all = seen.flatMap(({ refusal, response }) => (refusal === meaning ? (response ?? []) : []));
    return [...new Map(all.map((one) => [JSON.stringify(one), one])).values()];
  };
  return Object.fromEntries(
    refusals.flatMap((refusal) => {
      // A response that fits both kinds is read as `absent`.
      const others = [...patternsOf(null), ...(refusal === 'absent' ? patternsOf('unmet') : [])];
      const kept = patternsOf(refusal).filter((one) => !others.some((other) => covers(one, other)));
      return kept.length === 0 ? [] : [[refusal, kept.length === 1 ? kept[0]! : kept]];
    }),
  );
}

function covers({ status, body = {} }: ResponsePattern, other: ResponsePattern): boolean {
  return (
    status === other.status && Object.entries(body).every(([path, value]) => other.body?.[path] === value)
  );
}

/** `nothing`: the operation succeeded and found no value. */
export type ResponseMeaning = 'ok' | 'fail' | 'info' | 'nothing';

/**
 * A response field that a client sends back with its next request, so that the service knows what the client has
 * seen.
 */
export interface ApiContext {
  readonly field: string;
  /** Whether it is sent with requests for the same key, or with all requests of the process. */
  readonly scope: 'key' | 'session';
  /** Sent until a response has the field. Without it, the request omits the field until then. */
  readonly initial?: Json;
}

export const replyKinds = ['written', 'found', 'missing', 'refused'] as const;
export type ReplyKind = (typeof replyKinds)[number];

/** The table of replies in an adapter that `init` wrote. `sources` are regular expressions, and lines count from 1. */
export interface ReplyPatterns {
  readonly file: string;
  readonly lists: readonly {
    readonly kind: ReplyKind;
    readonly line: number;
    readonly sources: readonly string[];
  }[];
}

export interface ApiProfile {
  readonly name: string;
  readonly operations: { readonly [kind in ActionKind]?: ApiOperation };
  /** Keyed by the name used in templates. */
  readonly contexts?: Readonly<Record<string, ApiContext>>;
  /** The service is a third-party program: it may report a failure in free text, and return numbers as strings. */
  readonly isForeign?: boolean;
  /** Responses are messages from the program's own .proto, so unset fields are present with empty values. */
  readonly isOwnProto?: boolean;
  /**
   * The client translates requests into another protocol. Paths name operations, and status codes are not shown to
   * users.
   */
  readonly isTranslated?: boolean;
  /** Set if the client is an adapter that `init` wrote. */
  readonly replyPatterns?: ReplyPatterns;
  /** The client is a user's code, which asks only the node that it is given. */
  readonly asksGivenNode?: boolean;
  /** Written values are sent as JSON strings. */
  readonly hasStringValues?: boolean;
  /** The length of those strings, if it is set (client/longValues.ts). */
  readonly valueBytes?: number;
  /** Clients send updates only to the first node. */
  readonly writesAtFirst?: boolean;
  /** Counters must not be decremented. */
  readonly onlyGrows?: boolean;
  /** The model's options, for templates. */
  readonly options?: OptionValues;
  /** The route that returns `{leader, term}`, if there is one. */
  readonly leader?: { readonly method: 'GET' | 'POST'; readonly path: string };
  /**
   * The route that returns 200 once a node has rejoined the cluster. Without it, readiness is probed by reading a
   * key.
   */
  readonly ready?: { readonly method: 'GET'; readonly path: string };
}

/**
 * A client keeps the contexts of this many keys, the most recently used. Checkers rely on no older context, in stored runs
 * either, so a higher limit would have to be recorded with the run.
 */
export const contextKeysMax = 128;
