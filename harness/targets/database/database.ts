/**
 * The definition of a database under test: how to start its servers, when the cluster is ready, how clients
 * talk to it and what it guarantees. It is a plain object, so a user's definition needs no imports.
 */
import type { Claim } from '../../contract/claim.ts';
import type { FaultKind, OptionSpec, OptionValues } from '../../contract/system.ts';
import type { Guarantee } from '../../contract/guarantee.ts';
import type { Operations as ClientOperations, Status } from '../../contract/clientDefinition.ts';

export interface Database<Connection = unknown> {
  readonly name: string;
  readonly summary: string;
  /** The required executables, with the server first. */
  readonly programs: readonly ServerProgram[];
  /** The port of every node. Each node has its own address. */
  readonly port: number;
  readonly nodesDefault: number;
  /** The cluster size, if the options determine it. */
  nodesWith?(options: OptionValues): number;
  /** Options for `--set name=value`. */
  readonly options?: readonly Exclude<OptionSpec, { type: 'text' }>[];
  /** The values of options that `bench` compares by default, in every combination. */
  readonly compare?: (nodes: number) => Readonly<Record<string, readonly (string | number)[]>>;
  /** Why these options are invalid for this cluster size; null if they are valid. */
  refuses?(options: OptionValues, nodes: number): string | null;
  /** The main workloads; the first is the default. Any other workload that `operations` covers can also be run. */
  readonly workloads: readonly string[];
  /** The guarantees stated in the database's documentation. They may be empty, and may depend on the workload. */
  claim(options: OptionValues, workload?: string): Claim;
  /** The guarantee to check when users commonly rely on more than is documented. Default: the claim. */
  judged?(workload: string, options: OptionValues): Guarantee | null;
  /** Kinds of faults that cannot be injected, each with the reason. */
  readonly immune?: Readonly<Partial<Record<FaultKind, string>>>;
  /** The timeout for nodes to start accepting connections, and separately for each start-up hook. Default: 20. */
  readonly readySeconds?: number;
  /** The timeout for one operation, including `connect`. Default: 1000. */
  readonly timeoutMs?: number;
  /** How many nodes start before the rest. Default: all start together. */
  readonly first?: number;
  /** Runs before every start of a node, for example to write configuration files. */
  prepare?(node: DatabaseNode): Promise<void> | void;
  /** The command that runs the server, and any companion processes, until it is killed. */
  command(node: DatabaseNode): readonly string[];
  /** The server's environment variables, in addition to PATH and HOME. */
  env?(node: DatabaseNode): Readonly<Record<string, string>>;
  /** The working directory of `command`. Default: the node's folder. */
  readonly workingDirectory?: string;
  /** In runs with `disk` faults, the server's syncs count without waiting for the real disk. */
  readonly syncsInstantly?: boolean;
  /** Runs after every start of a node, once the node is listening. */
  started?(node: DatabaseNode): unknown;
  /** For the `membership` fault: removes the node from its cluster. It is repeated if it throws. */
  leave?(node: DatabaseNode & MemberControl): unknown;
  /** Adds the node again, unless it is a member. It is repeated if it throws. A node that is still down is then started. */
  join?(node: DatabaseNode & MemberControl): unknown;
  /** Runs once, when all nodes listen, and is retried until it succeeds. */
  setup?(connection: Connection, node: DatabaseNode): unknown;
  /** The connection URL for `address:port`, as given to the other roles of a test. Default: an HTTP URL. */
  url?(host: string): string;
  /** Starts background administration, such as failover. Returns a function that stops it. */
  operate?(nodes: readonly DatabaseNode[]): () => void;
  connect(node: DatabaseNode): Promise<Connection>;
  close(connection: Connection): void;
  /** Whether a connection is still usable. By default, a connection is usable until a request on it fails. */
  readonly isOpen?: (connection: Connection) => boolean;
  /**
   * Queries a node's view of the cluster. If absent, a node is ready once it accepts connections, and the cluster is
   * treated as leaderless.
   */
  readonly status?: (connection: Connection, node: DatabaseNode) => Promise<Status>;
  /**
   * With `raft`, all nodes vote in one Raft group: a connected majority must accept writes, and every node must catch up. It
   * needs a `status` that names the leader.
   */
  readonly protocol?: string;
  /**
   * Each call makes one attempt and returns the action's result. An error with `applied: false` guarantees
   * that the operation did not and will not take effect (definiteErrors.ts). After any other error the
   * outcome is unknown.
   */
  readonly operations: Operations<Connection>;
}

export type Operations<Connection> = ClientOperations<Connection, DatabaseNode>;

export interface ServerProgram {
  readonly name: string;
  /** The Debian package that provides the program. */
  readonly package?: string;
  /** The install command, if there is no such package. */
  readonly install?: string;
  /** The oldest version that works, compared with the output of `--version`. */
  readonly minVersion?: string;
  /** Folders to search after the PATH. `*` matches the rest of a folder name, highest version first. */
  readonly folder?: string | readonly string[];
}

/** A node, as passed to a definition's functions. */
export interface DatabaseNode {
  /** Starts at 1. */
  readonly number: number;
  readonly address: string;
  readonly port: number;
  /** The node's data folder: an absolute path, kept across restarts. */
  readonly folder: string;
  /** The addresses of all nodes, in node order. */
  readonly addresses: readonly string[];
  readonly options: OptionValues;
  /** The number of concurrent clients. */
  readonly clients: number;
  /** Whether the run has `disk` faults. Without them a server need not sync, since a kill keeps what was written. */
  readonly losesPower?: boolean;
  /** The path of one of the definition's `programs`. */
  program(name: string): string;
  /** Runs a command in the node's network and folder, and resolves to its stdout. Rejects with its output if it fails. */
  run(command: readonly string[]): Promise<CommandOutput>;
}

/**
 * Lets a fault take its node down, for example to damage its files. The node stays down until `start`, until the fault
 * has ended, or until the fault's function throws.
 */
export interface NodeControl {
  /** Sends SIGKILL, and resolves once the process is gone. */
  kill(): Promise<void>;
  /** The same with SIGTERM. */
  stop(): Promise<void>;
  /** Resolves once the node is up, or at once if another fault keeps it down. Rejects if it fails to start. */
  start(): Promise<void>;
}

/** What `join` and `leave` can do with their node. It stays down until `start`, or until `join` has succeeded. */
export interface MemberControl extends NodeControl {
  /** Kills the node, and empties its folder. */
  erase(): Promise<void>;
}

export type { Status };

/** A string. It is not declared as one, so that code which passes the result on as a `Promise<void>` still compiles. */
export type CommandOutput = any;
