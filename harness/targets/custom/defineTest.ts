/** `defineTest` and the types of a user-defined test. The library exports this file, so it imports only types. */
import type { WriteOrder } from '../../contract/claim.ts';
import type { Guarantee } from '../../contract/guarantee.ts';
import type { Json } from '../../base/json.ts';
import type { UserChecker } from '../../checkers/checker.ts';
import type { Connector, NodeAddress, Operations } from '../../contract/clientDefinition.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import type { CommandOutput, MemberControl, NodeControl, ServerProgram } from '../database/database.ts';

/**
 * A node, as passed to a test's functions. Nodes of an already running cluster have no `folder`, `run` or `program`.
 */
export interface TestNode<Role extends string = string, Option extends string = string> extends NodeAddress {
  /** The node's name in the history and the report. Nodes are named n1, n2 … across all roles, in order. */
  readonly name: string;
  readonly role: Role;
  /** The node's position within its role, starting at 1. */
  readonly number: number;
  /** `http://address:port`, or the connection URL of a built-in database. Empty for a worker. */
  readonly url: string;
  /** The addresses of all nodes in this role, including this node. */
  readonly addresses: readonly string[];
  /**
   * The node's data folder. It starts empty, is kept across restarts and is deleted after a run that passes.
   */
  readonly folder: string;
  /** The values of the test's `options` in this run. A built-in database's node also has the database's options. */
  readonly options: Readonly<Record<Option, string>>;
  /** The URL of the first node of a role. */
  urlOf(role: Role): string;
  nodesOf(role: Role): readonly TestNode<Role, Option>[];
  /** The path of one of the role's `programs`. */
  readonly program: (name: string) => string;
  /** Runs a command in the node's network and data folder, and resolves to its stdout. Rejects with its output if it fails. */
  run(command: readonly string[]): Promise<CommandOutput>;
}

/** A group of nodes that run your command. Each node has its own address, so all use the same port. */
export interface ServerRole<Node = TestNode> {
  /** The number of nodes. Default: 1. */
  readonly count?: number;
  /** The node is up once it listens on `node.address` and this port. A role without one is a worker, which is up once it runs. */
  readonly port?: number;
  /** The server's command line. It runs in the test file's folder until it is killed. */
  command(node: Node): readonly string[];
  /** Environment variables, in addition to PATH and HOME. */
  env?(node: Node): Readonly<Record<string, string>>;
  /** For a server that refuses to run as root, which everyone is inside namespaces. Also applies to `node.run`. */
  readonly dropRoot?: boolean;
  /** Required executables. A missing executable is reported with the package that provides it. */
  readonly programs?: readonly ServerProgram[];
  /** Runs before each start of a node, for example to write its configuration. */
  prepare?(node: Node): unknown;
  /** Runs after each start of a node, once the node is listening. */
  started?(node: Node): unknown;
  /** For the `membership` fault: removes the node from its cluster. It is repeated if it throws. */
  leave?(node: Node & MemberControl): unknown;
  /** Adds the node again, unless it is a member. It is repeated if it throws. A node that is still down is then started. */
  join?(node: Node & MemberControl): unknown;
}

export type DatabaseName = 'postgresql' | 'mariadb' | 'redis' | 'etcd';

/** A built-in database with a custom size or options. */
export interface DatabaseRole {
  readonly system: DatabaseName;
  readonly count?: number;
  readonly set?: Readonly<Record<string, string | number>>;
}

/**
 * How to reach the host of each node of a running cluster, for partitions, kills and pauses. They also need
 * `--host-faults`. Every word of `pid`, `start` and `log` is quoted: for a pipe or a variable, use `['sh', '-c', …]`.
 */
export interface Hosts<Node = TestNode> {
  /** A command on this machine that opens a root shell on the host, such as `['ssh', node.address, 'sudo', 'bash']`. */
  shell(node: Node): readonly string[];
  /** A command on the host that prints the server's process id. Pauses and kills need it, and include its children. */
  pid?(node: Node): readonly string[];
  /** A command on the host that starts the server in the background. Kills need it. */
  start?(node: Node): readonly string[];
  /** A command on the host that prints the server's log as it grows, for the run folder. */
  log?(node: Node): readonly string[];
  /** The names or addresses from which the node talks to its peers. Default: the one in its URL. */
  addresses?(node: Node): readonly string[];
  /** A process is signalled only if it, or one of its children, listens on this TCP port. Default: the one in the URL. */
  readonly port?: number;
}

export type FaultName =
  | 'partition'
  | 'kill'
  | 'pause'
  | 'stop'
  | 'restart-all'
  | 'slow'
  | 'flaky'
  | 'clock'
  | 'disk'
  | 'disk-error'
  | 'disk-full'
  | 'corrupt'
  | 'membership';

/**
 * A built-in fault with the parameters of a schedule entry. It occurs briefly and often, and the parameters that it
 * omits vary.
 */
export interface BuiltInFault<Role extends string = string> {
  readonly kind: FaultName;
  /** Limits `target` to this role. A link fault hits all links of those nodes. */
  readonly role?: Role;
  /** Default: `one`. With `from`, `to` or `between`, it is `one` pair of nodes or `all` pairs. */
  readonly target?: 'one' | 'minority' | 'majority' | 'all' | 'leader';
  /** For link faults: only what `from` sends to `to`, which includes its replies to the requests of `to`. */
  readonly from?: Role;
  readonly to?: Role;
  /** For link faults: both directions. */
  readonly between?: readonly [Role, Role];
  /** Default: a fraction of a second. One pause in three lasts up to 3 s. */
  readonly durationMs?: number;
  /** For `partition`. A shape divides the nodes of `role`, if there is one. */
  readonly mode?: 'hold' | 'silent' | 'drop' | 'reset';
  readonly shape?:
    | 'halves'
    | 'one'
    | 'minority-third'
    | 'majorities-ring'
    | 'bridge'
    | 'isolate-leader'
    | 'one-way';
  /** For `slow`. */
  readonly delayMs?: number;
  readonly jitterMs?: number;
  readonly bytesPerSecond?: number;
  /** For `flaky`. */
  readonly resetRatio?: number;
  /** For `clock`. */
  readonly offsetMs?: number;
  readonly driftMs?: number;
  /** For `disk`. */
  readonly damage?: 'cut' | 'tear' | 'flip';
  /** For `disk-error`. */
  readonly call?: 'sync' | 'write' | 'read';
  /** For `corrupt`. `files` is a pattern for base names. */
  readonly how?: 'flip' | 'zero' | 'truncate';
  readonly files?: string;
  /** For `restart-all`. */
  readonly by?: 'kill' | 'stop';
}

export type { MemberControl, NodeControl };

/** A user-defined fault. Each occurrence targets one random node. */
export interface CustomFault<Role extends string = string, Node = TestNode> {
  readonly name: string;
  /** The role to target. Default: any node. */
  readonly role?: Role;
  start(node: Node & NodeControl): unknown;
  /** Undoes `start`. Called about a second later. */
  stop?(node: Node & NodeControl): unknown;
}

/** A seeded random generator: the same seed produces the same choices. */
export interface Random {
  /** An integer from `min` to `max`, inclusive. */
  int(min: number, max: number): number;
  chance(probability: number): boolean;
  pick<T>(items: readonly T[]): T;
}

/**
 * Declared as a method so that its parameters are bivariant, which lets each operation declare its own value type.
 */
interface CustomOperation<Connection, Node> {
  call(connection: Connection, value: unknown, key: string, node: Node): unknown;
}

/** Each call makes one attempt. Values and results must be JSON. */
export type CustomOperations<Connection, Node = TestNode> = Readonly<
  Record<string, CustomOperation<Connection, Node>['call']>
>;

type NullIfVoid<T> = T extends void ? null : T;
type ValueOf<F> = F extends (connection: never, value: infer V, ...rest: never[]) => unknown ? V : never;
type ResultOf<F> = F extends (...args: never[]) => infer R ? NullIfVoid<Awaited<R>> : never;
type RecordedValue<F> = unknown extends ValueOf<F> ? Json : NullIfVoid<ValueOf<F>>;

/** An operation to invoke. `value` may be omitted if the operation takes none. */
export type Call<Ops> = string extends keyof Ops ? AnyCall : CallOf<Ops>;

/** Applies while `operations` is still being inferred. The literal in `f` keeps TypeScript from widening names to `string`. */
interface AnyCall {
  readonly f: '' | (string & Record<never, never>);
  readonly value?: unknown;
}

type CallOf<Ops> = {
  [F in keyof Ops]: null extends RecordedValue<Ops[F]>
    ? { readonly f: F; readonly value?: RecordedValue<Ops[F]> }
    : { readonly f: F; readonly value: RecordedValue<Ops[F]> };
}[keyof Ops];

/** The argument of `defineSpec`, typed by the test's operations. Each key has its own state. */
export interface TestSpec<State, Ops> {
  readonly name?: string;
  readonly meaning?: string;
  /** The initial state. All states must be JSON. */
  readonly init: State | (() => State);
  /**
   * The state after the operation, or `inconsistent` if it cannot return this output in this state. The output is `unknown`
   * if there was no response: return the state that follows if the operation took effect.
   */
  step(
    state: State,
    input: { [F in keyof Ops]: { readonly f: F; readonly value: RecordedValue<Ops[F]> } }[keyof Ops],
    output: { readonly value: ResultOf<Ops[keyof Ops]> } | 'unknown',
  ): NoInfer<State> | 'inconsistent';
  /** The read-only operations. Listing them makes the check much faster. */
  readonly observers?: readonly (keyof Ops)[];
  /** Set to false if the system is a single object. All operations then use the same key. */
  readonly byKey?: boolean;
  nameOf?(state: State): string;
}

type Outcome<Result> =
  | { readonly type: 'ok'; readonly result: Result }
  /** `fail` did not take effect; `info` may have. */
  | { readonly type: 'fail' | 'info'; readonly result?: undefined };

interface Recorded<F, Value> {
  readonly f: F;
  readonly value: Value;
  readonly key: string | undefined;
  readonly process: number;
  readonly node: string | undefined;
  /** Positions in the history: `a.end < b.start` means that a completed before b was invoked. `end` is Infinity for `info`. */
  readonly start: number;
  readonly end: number;
}

/** An operation of the history, with its outcome. */
export type RecordedOperation<Ops = undefined> = Ops extends undefined
  ? Recorded<string, Json> & Outcome<Json>
  : { [F in keyof Ops]: Recorded<F, RecordedValue<Ops[F]>> & Outcome<ResultOf<Ops[F]>> }[keyof Ops];

/** A recorded operation with its times, in milliseconds since the start of the run. `endMs` is Infinity for `info`. */
export type TimedOperation<Ops = undefined> = RecordedOperation<Ops> & {
  readonly startMs: number;
  readonly endMs: number;
  /** Why it did not succeed. */
  readonly error?: string;
};

/** A fault that was injected. It starts once it has taken effect, and ends once it has been undone. */
export interface RecordedFault extends Pick<TimedOperation, 'start' | 'end' | 'startMs' | 'endMs'> {
  readonly fault: string;
  /** The nodes that it was aimed at. For a partition, one of its sides. */
  readonly nodes: readonly string[];
  /** The value of its `start-` event in the history. */
  readonly details: { readonly [name: string]: Json };
}

/** The client that will invoke the operation being generated. It has no other operation in flight. */
export interface TestClient<Ops = undefined> {
  /** From 0. Unlike the `process` of the history, it stays the same after an operation with an unknown outcome. */
  readonly id: number;
  readonly key: string;
  /** Its own earlier operations on this key, with their outcomes. */
  readonly history: readonly TimedOperation<Ops>[];
  /** Its last operation, on this key or the one before. */
  readonly previous: TimedOperation<Ops> | undefined;
  /** Starts empty, and keeps what you store in it for the whole run. */
  readonly state: Record<string, unknown>;
}

export interface Violation {
  readonly message: string;
  /** The operations that demonstrate the violation. They are shown in the report. */
  readonly operations?: readonly Pick<RecordedOperation, 'start'>[];
}

/** Receives all operations in invocation order and returns the violations that it finds. */
export type HistoryCheck<Ops = undefined> = (
  history: readonly RecordedOperation<Ops>[],
) => readonly Violation[];

/** Like `HistoryCheck`, with times and faults. */
export type RunCheck<Ops = undefined> = (
  history: readonly TimedOperation<Ops>[],
  run: { readonly faults: readonly RecordedFault[] },
) => readonly Violation[];

/** Chooses the next final operation on a key from those that have succeeded. Returns null when the key is finished. */
export type Drain<Ops> = (
  done: readonly (TimedOperation<Ops> & { readonly type: 'ok' })[],
) => Call<Ops> | null;

interface CommonFields<Connection, Role extends string, Option extends string, Node> extends Connector<
  Connection,
  Node & NodeAddress
> {
  /** Default: the name of the file. */
  readonly name?: string;
  /** The roles, which start in the order given, or the URLs of an already running cluster. */
  readonly nodes: Readonly<Record<Role, ServerRole<Node> | DatabaseName | DatabaseRole>> | readonly string[];
  readonly hosts?: Hosts<Node>;
  /** The role that clients connect to. Default: the last one that has a port. */
  readonly clients?: NoInfer<Role>;
  /** Options for `--set`, each with its allowed values. The first value is the default. */
  readonly options?: Readonly<Record<Option, readonly string[]>>;
  /** The options whose values `bench` compares by default, in every combination. */
  readonly compare?: readonly NoInfer<Option>[];
  /** Default: partition, kill and pause; none for a running cluster without `hosts`. */
  readonly faults?: readonly (FaultName | BuiltInFault<NoInfer<Role>> | CustomFault<NoInfer<Role>, Node>)[];
  /**
   * With `raft`, the results of `state` name the leader and are checked against Raft's invariants. If the test has one role, a
   * connected majority of it must accept writes, and every node must catch up.
   */
  readonly protocol?: 'raft';
  /**
   * For `no-lost-writes`: with `log`, a write replaces all that ended before it started; with `merged`, an older one may win.
   * Default: `log` with Raft or a single node. Otherwise a verdict that depends on it is unknown.
   */
  readonly writeOrder?: Exclude<WriteOrder, 'log-with-retries'>;
  /** The timeout for one operation, including `connect`. Default: 1000. */
  readonly timeoutMs?: number;
  /** The timeout for a node to start. It also applies separately to `prepare`, `started`, `setup` and `status`. Default: 20. */
  readonly readySeconds?: number;
  /**
   * For `convergence`: nodes have diverged once their results differ and stay the same for this long. Replicas get at least 2.
   * Default: 5.
   */
  readonly convergeSeconds?: number;
}

type NodeOf<Role extends string, Option extends string> = TestNode<NoInfer<Role>, NoInfer<Option>>;

/** A test with its own operations. It needs a `spec`, `checkers`, or the guarantee `convergence`. */
export interface CustomTest<
  Connection = unknown,
  Ops = CustomOperations<Connection>,
  State = unknown,
  Role extends string = string,
  Option extends string = string,
> extends CommonFields<Connection, Role, Option, NodeOf<Role, Option>> {
  readonly workload?: undefined;
  /** An operation that throws may have taken effect, unless the error is a `NotApplied`, a `Rejected` or a `Refused`. */
  readonly operations: Ops & CustomOperations<Connection, NodeOf<Role, Option>>;
  /**
   * Generates the next operation on a key. `index` counts that key's operations from 0. Several clients share each
   * key, for about 100 operations.
   */
  generate(random: Random, index: number, client: TestClient<NoInfer<Ops>>): NoInfer<Call<Ops>>;
  /** For code that wraps a `generate` which takes no client. */
  generate(random: Random, index: number, ...none: never[]): NoInfer<Call<Ops>>;
  /** Invoked on each key after all faults are healed, and retried until it succeeds. A function can invoke several. */
  readonly final?: NoInfer<Call<Ops>> | Drain<NoInfer<Ops>>;
  /** How long a `final` function may take for all keys together. Default: 60. */
  readonly finalSeconds?: number;
  /** An inline spec, the result of `defineSpec`, or the name of a built-in spec. */
  readonly spec?: TestSpec<State, NoInfer<Ops>> | Pick<SequentialSpec, 'name' | 'describe'> | string;
  /** The guarantee to check against `spec`. Default: linearizable. `convergence` needs only a `final` that reads. */
  readonly guarantee?: Guarantee;
  readonly checkers?: Readonly<Record<string, RunCheck<NoInfer<Ops>>>> | readonly UserChecker[];
}

/**
 * A test that implements the operations of a built-in workload. The workload provides the generator, spec and final
 * reads.
 */
export interface WorkloadTest<
  Connection = unknown,
  Role extends string = string,
  Option extends string = string,
> extends CommonFields<Connection, Role, Option, NodeOf<Role, Option>> {
  /** The workload's name, such as `register`, `set` or `list-append`. */
  readonly workload: string;
  readonly guarantee: Guarantee;
  readonly operations: Operations<Connection, NodeOf<Role, Option>>;
  readonly checkers?: Readonly<Record<string, RunCheck>> | readonly UserChecker[];
}

export type TestDefinition = CustomTest | WorkloadTest;

/**
 * Returns the test unchanged, with its types inferred. Make it the default export of a file, and run the file with
 * `verify` or `ordeal jepsen --system FILE`.
 */
export function defineTest<
  Connection,
  Ops extends Readonly<Record<string, unknown>>,
  State,
  Role extends string = string,
  Option extends string = never,
>(
  // A union instead of overloads, so that a type error points to the offending field.
  test: CustomTest<Connection, Ops, State, Role, Option> | WorkloadTest<Connection, Role, Option>,
): typeof test {
  return test;
}
