/**
 * A model is a reference implementation of a consistency model, plus the metadata that hosts, the harness and the CLI
 * need. Models are registered in `nodes/index.ts`.
 */
import type { NodeId } from './ids.ts';
import type { Prng } from './prng.ts';
import type { Descriptions, Protocol, ProtocolCore } from './protocol.ts';
import type { Json, WireResponse, WireRequest } from './wire.ts';

/** Names of consistency levels. Each has a checker of the same name. */
export const guarantees = [
  'strict-serializable',
  'strong-session-serializable',
  'serializable',
  'strong-snapshot-isolation',
  'strong-session-snapshot-isolation',
  'snapshot-isolation',
  'transactional-causal',
  'read-atomic',
  'read-committed',
  'read-uncommitted',
  'linearizable',
  'regular',
  'sequential',
  'ccv',
  'cm',
  'cc',
  'pram',
  'read-your-writes',
  'monotonic-reads',
  'monotonic-writes',
  'writes-follow-reads',
  'convergence',
  'no-lost-writes',
  'never-oversold',
  'mutual-exclusion',
] as const;
export type Guarantee = (typeof guarantees)[number];

/** An option of a model (`--set name=value`). Values are strings on the command line and typed after parsing. */
export type OptionSpec = {
  readonly name: string;
  readonly meaning: string;
  /** Alternative values that a simulation may try, for more coverage. None of them changes the claim. */
  readonly vary?: readonly (string | number)[];
  /** Persisted data depends on this option, so a node refuses to restart with a different value. */
  readonly isKept?: true;
} & (
  | { readonly type: 'choice'; readonly choices: readonly string[]; readonly default: string }
  | {
      readonly type: 'number';
      readonly min: number;
      readonly max: number;
      readonly default: number;
      /** Durations also accept a unit, as in "5s" or "500ms". */
      readonly unit?: 'ms';
    }
);
export type OptionValues = Readonly<Record<string, string | number>>;

/** A planted bug, enabled with `--bug NAME`. */
export interface BugSpec {
  readonly name: string;
  /** A one-sentence description. */
  readonly mistake: string;
  /** A clause that says which invariants or checkers fail, and under which faults. */
  readonly revealedBy: string;
  /** Options needed to trigger the bug, if the defaults do not. */
  readonly options?: OptionValues;
  /** The cluster size needed to trigger the bug, if it is harmless in larger clusters. */
  readonly nodes?: number;
}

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
  observer(): (released: Released<P['status']>) => string | null;
}

/** A node's status, once the step that produced it is durable. */
export interface Released<Status> {
  readonly node: NodeId;
  readonly incarnation: number;
  readonly status: Status;
}

/** The guarantees that a model gives clients under given options, and the parameters needed to check them. */
export interface Claim {
  readonly guarantees: readonly Guarantee[];
  /** A one-sentence justification, shown in reports. */
  readonly because: string;
  /** How clients must choose nodes for the claim to hold. Default: `roaming`. */
  readonly sessions?: Sessions;
  /** How soon replicas converge after writes stop. Absent if reads return the same result at every node. */
  readonly converges?: ConvergenceTiming;
  /** A node's responses always reflect the writes that it has acknowledged, whatever the state of other nodes. */
  readonly showsOwn?: true;
  /**
   * Concurrent writes are kept as siblings. A write replaces the values that its client had seen, as identified by
   * the context that the client passes back.
   */
  readonly siblings?: true;
}

/**
 * At the end of a run, all nodes are read repeatedly until they agree. Responses that differ and stay unchanged for
 * five intervals count as divergence. If they are still changing after `deadlineMs`, the result is unknown.
 */
export interface ConvergenceTiming {
  /** How often replicas exchange state. */
  readonly intervalMs: number;
  readonly deadlineMs: number;
}

/**
 * How client processes choose nodes. `roaming`: each operation goes to any node. `one-node`: one node serves all
 * operations of a process. `reads-at-one-node`: one node serves all its reads, and writes go to any node.
 */
export type Sessions = 'roaming' | 'one-node' | 'reads-at-one-node';

/** Membership requests to the leader. They are idempotent, and return 200 once the change is complete. */
export interface MembershipRequests {
  /** Adds a running node that belongs to no cluster yet. */
  add(node: NodeId): WireRequest;
  remove(node: NodeId): WireRequest;
}

export const apiNames = ['key-value', 'sql', 'quorum', 'crdt', 'operations'] as const;
/** The client APIs of the models. Each defines a set of routes and bodies. */
export type ApiName = (typeof apiNames)[number];

/**
 * Fault classes that a system may tolerate: partitions; links that delay, drop or duplicate messages; crashes
 * followed by a restart on the same data; process pauses; wall-clock skew; power loss that damages unsynced data; and
 * membership changes.
 */
export type FaultKind = 'partitions' | 'poor-links' | 'crashes' | 'pauses' | 'clocks' | 'disks' | 'members';

/** Processes in front of the nodes, such as proxies. If present, clients connect only to these. */
export interface Front {
  readonly model: NodeModel;
  /** The number of front processes and their options, given the backing model's options. Null if there are none. */
  of(options: OptionValues): { readonly count: number; readonly options: OptionValues } | null;
}

/** The fields used for routing. */
type Address = Pick<Route<Protocol>, 'method' | 'path'>;

/** A system under test, as seen by plans, runs and verdicts: a model, an external program or a database. */
export interface System {
  readonly name: string;
  readonly summary: string;
  readonly nodesDefault: number;
  /** The client API: the name of a built-in API profile (harness/client/profiles). */
  readonly api: ApiName;
  /**
   * The workloads that it is designed for, default first. It also runs any other workload that its API supports and
   * that tests part of its claim.
   */
  readonly workloads: readonly string[];
  /** Workloads excluded from that rule, mapped to the reason. */
  readonly unsuited?: Readonly<Record<string, string>>;
  /** The faults that it claims to survive with these options. */
  survives(options: OptionValues): readonly FaultKind[];
  /** The names of the faults that a user's test defines. It must survive them too. */
  readonly customFaults?: readonly string[];
  /** The faults to inject when none are named, if it chooses them itself. */
  readonly faultsDefault?: readonly string[];
  /** Whether a request with a `Request-Id` may be sent again without taking effect twice. */
  readonly deduplicates: boolean | ((options: OptionValues) => boolean);
  readonly options: readonly OptionSpec[];
  readonly bugs: readonly BugSpec[];
  readonly routes: readonly Address[];
  /** The routes that apply under these options; the others reject requests. Absent if all routes apply. */
  servedRoutes?(options: OptionValues): readonly Address[];
  /** The client API under these options. Default: `api`. */
  servedApi?(options: OptionValues): ApiName;
  /** Option defaults for a workload that needs its own (a set, a counter). Explicit options take precedence. */
  defaultsFor?(workload: string): OptionValues;
  /** Resolves options that depend on the cluster size. Throws `OptionsError` if they are invalid for that size. */
  sized?(options: OptionValues, nodes: number): OptionValues;
  claim(options: OptionValues): Claim;
  /** Set by the registry, because models do not depend on each other. */
  readonly front?: Front;
  /** Requests that change the membership of a running cluster. Absent if unsupported. */
  readonly membership?: MembershipRequests;
  /** In external programs that follow this model, the first node is the leader, even if no node reports it. */
  readonly firstLeads?: true;
  /** There is never a leader, so faults that target the leader target any node instead. */
  readonly leaderless?: true;
  /** The number of the first node, if not 1. Some programs identify that node by its name. */
  readonly firstNumber?: number;
  readonly describe?: Descriptions;
}

export interface NodeModel<P extends Protocol = Protocol> extends System {
  readonly invariants: readonly Invariant<P>[];
  readonly routes: readonly Route<P>[];
  servedRoutes?(options: OptionValues): readonly Route<P>[];
  /** Schemas of batched peer messages. Hosts reject anything else, so a core sees only well-formed messages. */
  readonly messageSchemas: MessageSchemas<P['message']>;
  /**
   * Maps a message to a standalone HTTP request that external programs understand, or to null if it is batched
   * through `/peer`. The receiver handles such a carried message through its client routes.
   */
  carried?(message: P['message']): WireRequest | null;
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
  toWireResponse(response: P['response']): WireResponse;
  /** The leader according to this status, or null for leaderless models. Served as `GET /leader`. */
  leader(status: P['status']): { readonly leader: NodeId | null; readonly term: number } | null;
  /** Loads the dependencies that these options need. Completes before the process creates its first core. */
  prepare?(options: OptionValues): Promise<void>;
  create(init: CoreInit<P>): ProtocolCore<P>;
}

/** A request after routing: the route, and its decoded parameters. */
export interface Routed<R extends Address> {
  readonly route: R;
  readonly params: Readonly<Record<string, string>>;
}

/** The matching route, or the reason why there is none. */
export type Routing<R extends Address> = Routed<R> | 'not-found' | 'wrong-method' | 'malformed';

/** Routes a request. Segments match literally, except that `:name` captures one non-empty, decoded segment. */
export function routeOf<R extends Address>(
  routes: readonly R[],
  request: Pick<WireRequest, 'method' | 'path'>,
): Routing<R> {
  const { path } = request;
  const queryAt = path.indexOf('?');
  const pathname = queryAt < 0 ? path : path.slice(0, queryAt);
  const query = queryAt < 0 ? '' : path.slice(queryAt + 1);
  let found: Routing<R> = 'not-found';
  for (const route of routes) {
    const params = matchPath(route.path, pathname);
    if (params === null) continue;
    if (params === 'malformed') return 'malformed';
    if (route.method !== request.method) {
      found = 'wrong-method';
      continue;
    }
    return {
      route,
      params: query === '' ? params : { ...Object.fromEntries(new URLSearchParams(query)), ...params },
    };
  }
  return found;
}

/**
 * Returns the parameters if the path matches. Scans between parameters, which is faster than splitting both paths.
 */
function matchPath(pattern: string, pathname: string): Record<string, string> | 'malformed' | null {
  const params: Record<string, string> = {};
  let [from, at] = [0, 0];
  for (;;) {
    const nameAt = pattern.indexOf(':', from);
    if (nameAt < 0) return pattern.slice(from) === pathname.slice(at) ? decoded(params) : null;
    const literal = pattern.slice(from, nameAt);
    if (!pathname.startsWith(literal, at)) return null;
    const segmentAt = at + literal.length;
    [from, at] = [endOfSegment(pattern, nameAt), endOfSegment(pathname, segmentAt)];
    if (at === segmentAt) return null;
    params[pattern.slice(nameAt + 1, from)] = pathname.slice(segmentAt, at);
  }
}

function endOfSegment(path: string, from: number): number {
  const end = path.indexOf('/', from);
  return end < 0 ? path.length : end;
}

function decoded(params: Record<string, string>): Record<string, string> | 'malformed' {
  try {
    for (const name in params) {
      const value = params[name] ?? '';
      // Fast path: most values have no escapes.
      if (value.includes('%')) params[name] = decodeURIComponent(value);
    }
    return params;
  } catch {
    return 'malformed';
  }
}
