/**
 * A model is a reference implementation of a consistency model, plus the metadata that hosts, the harness and the CLI
 * need. Models are registered in `nodes/index.ts`.
 */
import type { NodeId } from '../../harness/base/ids.ts';
import type { Prng } from '../../harness/base/prng.ts';
import type { Phrase } from '../../harness/contract/messages/forModels.ts';
import type { Front, OptionValues, System } from '../../harness/contract/system.ts';
import type { Display } from './display.ts';
import type { Protocol, ProtocolCore } from './protocol.ts';
import type { Json } from '../../harness/base/json.ts';
import type { WireResponse, WireRequest } from '../../harness/contract/wire.ts';

/** A JSON schema (draft 7) of a request body. */
export type JsonSchema = { readonly [key: string]: unknown };

/** A schema for each message `type`. Null for types that are never batched: carried or host-generated messages. */
export type MessageSchemas<Message> = [Message] extends [{ readonly type: string }]
  ? { readonly [Type in Message['type']]: JsonSchema | null }
  : Readonly<Record<string, JsonSchema | null>>;

/** One client route. `path` has `:name` segments: `/get/:key`. */
export interface Route<P extends Protocol> {
  readonly method: 'GET' | 'POST';
  readonly path: string;
  /** Peers also call this route, so its bodies may be as large as a message batch. */
  readonly fromPeers?: true;
  /** The schema of the query parameters (all strings) for GET, or of the body for POST. */
  readonly schema?: JsonSchema;
  readonly meaning: string;
  /** An example path and body, for the curl commands shown to users. */
  readonly example: { readonly path: string; readonly body?: Json };
  /** Maps a request that has passed the schema. `params` are the decoded `:name` segments and query parameters. */
  toRequest(input: {
    readonly params: Readonly<Record<string, string>>;
    readonly body: Json;
    readonly requestId: string | undefined;
  }): P['request'];
}

/** The arguments for creating a node's core. */
export interface CoreInit<P extends Protocol> {
  readonly self: NodeId;
  /** The other nodes of the initial cluster. Empty for a node that will join a running cluster. */
  readonly peers: readonly NodeId[];
  /** Derived from the seed, node and incarnation. Never use it to generate unique ids. */
  readonly prng: Prng;
  /** Counts this node's starts, from 1. Journaled before the core is created, so a number is never reused. */
  readonly incarnation?: number;
  /** The journal of the earlier incarnations, in order; empty for a fresh node. */
  readonly recovered: readonly P['record'][];
  readonly options: OptionValues;
  readonly bug: string | null;
  /** The host delays and delivers a node's messages to itself, which stand for its own disk. See `storesByMessage`. */
  readonly deliversToSelf?: boolean;
}

/**
 * A named safety property over all nodes of a run. Each run gets a new observer, which receives every released status
 * and returns a description of the first violation. An observer's cost must be O(change).
 */
export interface Invariant<P extends Protocol> {
  readonly name: string;
  /** Paper and section. */
  readonly source: string;
  readonly meaning: string;
  /** `nodes` are the replicas, so that a vector can be written as the displays write it. */
  observer(nodes: readonly NodeId[]): (released: Released<P['status']>) => Phrase | null;
  /** Whether a status could have broken it. `previous` is the same node's, or `released` if there is none. Default: true. */
  isTestedBy?(released: Released<P['status']>, previous: Released<P['status']>): boolean;
}

/** Turns the successive statuses of one incarnation into JSON of size O(change), and back. */
export interface StatusCodec<Status> {
  encode(status: Status, previous: Status | undefined): unknown;
  decoder(): (encoded: unknown) => Status;
}

/** A node's status, once the step that produced it is durable. */
export interface Released<Status> {
  readonly node: NodeId;
  readonly incarnation: number;
  readonly status: Status;
}

export interface NodeModel<P extends Protocol = Protocol> extends System {
  readonly front?: Front<NodeModel>;
  readonly invariants: readonly Invariant<P>[];
  /** Default: a status is such JSON already. */
  readonly statusCodec?: StatusCodec<P['status']>;
  /** How it looks in the playground. Default: the fields of its status, and the types of its messages. */
  readonly display?: Display<P>;
  readonly routes: readonly Route<P>[];
  servedRoutes?(options: OptionValues): readonly Route<P>[];
  /** Schemas of batched peer messages. Hosts reject anything else, so a core sees only well-formed messages. */
  readonly messageSchemas: MessageSchemas<P['message']>;
  /**
   * Maps a message to a standalone HTTP request that external programs understand, or to null if it is batched
   * through `/peer`. The receiver handles such a carried message through its client routes.
   */
  carried?(message: P['message']): WireRequest | null;
  /** How long the host waits for the response to a carried message. It always allows a second. */
  carriedTimeoutMs?(options: OptionValues): number;
  /**
   * Maps the response to a carried message to a message from the receiver, or to null to ignore it. `response` is null
   * after a timeout, in which case the request may or may not have been delivered (host law 4).
   */
  onResponse?(message: P['message'], response: WireResponse | null): P['message'] | null;
  /**
   * Whether the receiver of a message must store data. Some network profiles delay such messages more
   * (harness/contract/latency.ts).
   */
  stores?(message: P['message']): boolean;
  /** Where the host `deliversToSelf`, a coordinator stores its own copy by a message, like those of the other replicas. */
  readonly storesByMessage?: true;
  toWireResponse(response: P['response']): WireResponse;
  /** The leader according to this status, or null for leaderless models. Served as `GET /leader`. */
  leader(status: P['status']): { readonly leader: NodeId | null; readonly term: number } | null;
  /** The field of a status that holds the index up to which the node knows the log to be committed. */
  readonly commitField?: string;
  create(init: CoreInit<P>): ProtocolCore<P>;
}
