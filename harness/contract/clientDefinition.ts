/** A client written as code: by a user, in a test or an adapter, or for a built-in database. */
import type { Action, ActionKind } from './action.ts';

export type Awaitable<T> = T | PromiseLike<T>;

/** The minimum that a client knows about a node. */
export interface NodeAddress {
  /** Its name in the history. Default: `n` and its number. */
  readonly name?: string;
  /** Starts at 1. */
  readonly number: number;
  readonly address: string;
  readonly port: number;
}

/** How connections are opened and closed. A connection carries one operation at a time. */
export interface Connector<Connection, Node extends NodeAddress = NodeAddress> {
  /** Opens a connection to one node. It may be any value, such as a base URL. */
  connect(node: Node): Awaitable<Connection>;
  /** Called after a timeout or an indeterminate error, and when the run ends. */
  close?(connection: Connection): unknown;
  /** Whether an idle connection is still usable. By default it is until an operation on it fails. */
  isOpen?(connection: Connection): boolean;
  /** Runs once, when all nodes accept connections: creates tables, initiates a replica set. Retried until it succeeds. */
  setup?(connection: Connection, node: Node): unknown;
  /** A node's view of the cluster. Without it, a node is ready once `connect` succeeds, and there is no leader. */
  status?(connection: Connection, node: Node): Awaitable<Status>;
  /** A node's state, as any JSON object. It is sampled a few times a second, and shown in the report. */
  state?(connection: Connection, node: Node): Awaitable<object>;
  /** Set it if a connection may ask other nodes than its own, as a cluster's driver does. Data may then get across a partition. */
  readonly routesRequests?: boolean;
}

export interface ClientDefinition<
  Connection = unknown,
  Node extends NodeAddress = NodeAddress,
> extends Connector<Connection, Node> {
  readonly operations: Operations<Connection, Node>;
}

/**
 * The operations of the built-in workloads. Each call makes one attempt and returns the result that `Action` describes.
 * Throwing `NotApplied`, `Rejected` or `Refused` guarantees that it did not and will not take effect. Returning `false` from
 * `cas`, `txn`, `transfer`, `acquire` or `release` guarantees that too, and is assumed to mean `Refused`: a violation that rests on
 * this is unknown. After any other error the outcome is unknown.
 */
export type Operations<Connection, Node extends NodeAddress = NodeAddress> = {
  readonly [Kind in Exclude<ActionKind, 'call'>]?: (
    connection: Connection,
    action: ActionOf<Kind>,
    node: Node,
  ) => Promise<unknown>;
};

/** Some kinds share one type, such as `acquire` and `release`. */
export type ActionOf<Kind extends ActionKind, Form = Action> = Form extends { readonly kind: unknown }
  ? Kind extends Form['kind']
    ? Form
    : never
  : never;

export interface Status {
  /** True when this node has joined and the cluster is fully formed. */
  readonly isReady: boolean;
  /** The leader's name (`n2`), address or `address:port`, according to this node. */
  readonly leader?: string | null | undefined;
  /** Increases with every change of leader. */
  readonly term?: number | undefined;
}
