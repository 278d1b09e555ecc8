/**
 * A real database under test, as its folder describes it: how its servers are started, when the cluster is whole and who
 * leads, how clients speak to it, and what it claims. A plain object, so one outside of this repository needs no import.
 */
import type { Claim, FaultKind, Guarantee, OptionSpec, OptionValues } from '../../../nodes/kernel/model.ts';
import type { Json } from '../../../nodes/kernel/wire.ts';
import type { Action, ActionKind } from '../../contract/action.ts';

export interface Database<Connection = unknown> {
  readonly name: string;
  readonly summary: string;
  /** What it runs, the server first. */
  readonly programs: readonly ServerProgram[];
  /** Where every node listens: each has an address of its own. */
  readonly port: number;
  readonly nodesDefault: number;
  /** How many nodes there are, where options decide that. */
  nodesWith?(options: OptionValues): number;
  /** `--set name=value`. */
  readonly options?: readonly OptionSpec[];
  /** Why so many nodes cannot have these options; null where they can. */
  refuses?(options: OptionValues, nodes: number): string | null;
  /** The names of those that it is made for, the default one first. It runs all others that `operations` serve, too. */
  readonly workloads: readonly string[];
  /** What its makers promise, in their words; that may be nothing, or less to those who use it for one workload. */
  claim(options: OptionValues, workload?: string): Claim;
  /** The level that is judged where people rely on more than is promised; the claim when absent, or null. */
  judged?(workload: string, options: OptionValues): Guarantee | null;
  /** Kinds of faults that cannot be injected, each with the reason. */
  readonly immune?: Readonly<Partial<Record<FaultKind, string>>>;
  /** How long nodes may take until they accept connections (default: 20 s). */
  readonly readySeconds?: number;
  /** So many nodes start before the others; all at once when absent. */
  readonly first?: number;
  /** What a node needs before each of its starts: files, a copy of another node's data. */
  prepare?(node: DatabaseNode): Promise<void> | void;
  /** Runs the server, and whatever belongs to it, until it is killed. */
  command(node: DatabaseNode): readonly string[];
  /** What an operator does while the cluster runs, such as a failover; answers how to stop. */
  operate?(nodes: readonly DatabaseNode[]): () => void;
  connect(node: DatabaseNode): Promise<Connection>;
  close(connection: Connection): void;
  /** Whether requests can still be sent on it; as long as none has failed when absent. */
  readonly isOpen?: (connection: Connection) => boolean;
  /** What a node says of the cluster. Without it a node is ready when it accepts connections, and nobody leads. */
  readonly status?: (connection: Connection, node: DatabaseNode) => Promise<Status>;
  /**
   * One call, one attempt. The answer is the result of the action (none is null). An error with `applied: false` promises
   * that nothing happened and never will (refusals.ts); after any other nobody knows.
   */
  readonly operations: Operations<Connection>;
}

export type Operations<Connection> = {
  readonly [Kind in ActionKind]?: (
    connection: Connection,
    action: ActionOf<Kind>,
    node: DatabaseNode,
  ) => Promise<Json | void>;
};

/** Some kinds share a form, as `acquire` and `release` do. */
type ActionOf<Kind extends ActionKind, Form = Action> = Form extends { readonly kind: unknown }
  ? Kind extends Form['kind']
    ? Form
    : never
  : never;

export interface ServerProgram {
  readonly name: string;
  /** Debian's package that brings it. */
  readonly package: string;
  /** Where it may be besides the PATH; `*` is any folder, the highest version first. */
  readonly folder?: string;
}

/** A place in the cluster. */
export interface DatabaseNode {
  /** From 1. */
  readonly number: number;
  readonly address: string;
  readonly port: number;
  /** Its own, absolute, and kept across its restarts. */
  readonly folder: string;
  /** The addresses of all nodes, in their order. */
  readonly addresses: readonly string[];
  readonly options: OptionValues;
  /** How many clients there are at a time. */
  readonly clients: number;
  /** Where one of the database's programs is. */
  program(name: string): string;
  /** Runs a command to its end, in the node's network and folder; rejects with what it printed if it fails. */
  run(command: readonly string[]): Promise<void>;
}

export interface Status {
  /** The node has its place in the cluster, and the cluster is whole. */
  readonly isReady: boolean;
  /** The address of the node that leads, as this one knows it. */
  readonly leader?: string | null;
  /** Grows with every change of the leader. */
  readonly term?: number;
}
