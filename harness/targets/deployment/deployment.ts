/**
 * The description of a cluster: its roles, their commands and addresses, and their start order. Submissions, Maelstrom
 * programs, databases and users' tests each produce one.
 * start.ts runs it on real processes, and the simulator in virtual time. Pure.
 */
import { nodeId, type NodeId } from '../../base/ids.ts';
import type { Connector } from '../../contract/clientDefinition.ts';
import type { MemberHooks } from '../../contract/memberHooks.ts';
import type { OptionValues } from '../../contract/system.ts';
import type { ClusterOptions } from '../../runtime/process/processCluster.ts';
import type { NodePlace, NodeProgram } from '../../runtime/process/program.ts';
import type { Database, DatabaseNode, MemberControl, ServerProgram } from '../database/database.ts';

export interface Deployment {
  /** Their nodes are numbered in this order: from n1, or for Maelstrom from n0. */
  readonly roles: readonly Role[];
  /** Groups of nodes. Each group starts once the previous one is ready. */
  readonly startOrder: readonly (readonly NodeId[])[];
  /** The wait after each of those groups. */
  readonly startPauseMs?: number;
  /** Those that the others need in order to start, such as a registry. They also go first when several restart together. */
  readonly prerequisites?: readonly NodeId[];
  /** The name of the role that clients connect to. */
  readonly clientRole: string;
  /** Runs the workload against `clientRole`. Default: that role's own client, if it has one. */
  readonly client?: RoleClient | undefined;
  /**
   * How nodes reach each other: through `links`, whose addresses they are given, or `direct`, with an address each that
   * they may advertise, or over their standard streams.
   */
  readonly peering: 'links' | 'direct' | StreamPeering;
  /** A program's own client dials the members' fixed ports. In namespaces, the harness then uses others. */
  readonly hasOwnClient?: boolean;
  /** The options of the run. */
  readonly options: OptionValues;
  /** Whether the nodes' data outlasts a run in which they all started. */
  readonly keepsData: boolean;
}

/** Nodes without sockets. `wiring` routes their lines, and `handshake` tells when one is ready. */
export type StreamPeering = Required<Pick<ClusterOptions, 'wiring' | 'handshake'>>;

/** A group of nodes that run the same server. */
export interface Role {
  /** Its nodes' commands must not run as root. */
  readonly dropRoot?: boolean | undefined;
  /** For the simulator, which has no `node.run`: the command that creates a node's first data, before any `prepare`. */
  readonly initialize?: ((node: RoleNode) => readonly string[]) | undefined;
  readonly name: string;
  readonly members: readonly Member[];
  /** The limit for each hook. A node may take the longest limit of all roles to listen, since it may wait for them. */
  readonly readyMs: number;
  /**
   * A node is ready when its port `accepts` a connection, or when it `listens` according to the socket table. A worker
   * is ready when it `runs`; its port is 0. So is that of a node with `StreamPeering`, which `responds` to a handshake.
   */
  readonly readyWhen: 'accepts' | 'listens' | 'runs' | 'responds';
  /** If set, the role's own functions get these instead of the run's options. Other functions get both. */
  readonly options?: OptionValues | undefined;
  /** The executables that `RoleNode.program` finds. */
  readonly programs?: readonly ServerProgram[];
  /** Formats a node's `url`. Default: an HTTP URL. */
  readonly url?: ((host: string) => string) | undefined;
  /** `place` has the addresses as the process sees them, and `node` as clients do. */
  program(
    place: NodePlace,
    node: RoleNode,
  ): Pick<NodeProgram, 'command' | 'env' | 'stdin' | 'workingDirectory' | 'syncsInstantly' | 'knowsPort'>;
  /** `prepare` runs before every start of a node, and `started` once it is ready. */
  readonly hooks?: Hooks;
  /** Sets up the role once all its nodes have started, and tells when it has formed. Later nodes wait for that. */
  readonly client?: RoleClient | undefined;
}

export interface Hooks {
  prepare?(node: RoleNode): unknown;
  started?(node: RoleNode): unknown;
  leave?(node: RoleNode & MemberControl): unknown;
  join?(node: RoleNode & MemberControl): unknown;
}

/** The runtime chooses whatever part of a node's address the program does not fix. */
export interface Member {
  readonly node: NodeId;
  /** A host name or IPv4 address. */
  readonly host?: string | undefined;
  readonly port?: number | undefined;
}

/**
 * A node, as passed to the functions of a role or a client. `number` and `addresses` are relative to the node's role,
 * so that a definition is independent of other roles.
 */
export interface RoleNode extends DatabaseNode {
  readonly name: NodeId;
  readonly role: string;
  readonly url: string;
  urlOf(role: string): string;
  nodesOf(role: string): readonly RoleNode[];
}

/** A method, so that an operation may declare its own types: it only ever receives its own client's connections. */
interface Operation {
  call(connection: unknown, action: object, node: DatabaseNode): Promise<unknown>;
}

export interface RoleClient
  extends Connector<unknown, RoleNode>, Pick<Database, 'name' | 'readySeconds' | 'timeoutMs'> {
  /** Its `setup` may run at any node. By default it runs at the first. */
  readonly setsUpAnywhere?: boolean;
  readonly operate?: Database['operate'] | undefined;
  readonly operations: Readonly<Record<string, Operation['call']>>;
}

const readySecondsDefault = 20;

export function readyMsOf({
  readySeconds = readySecondsDefault,
}: {
  readonly readySeconds?: number | undefined;
}): number {
  return readySeconds * 1000;
}

/** How long a node may take to listen. */
export function listenMsOf({ roles }: Deployment): number {
  return Math.max(...roles.map(({ readyMs }) => readyMs));
}

/** The names of `count` nodes that follow `before` others. */
export function nodesAfter(before: number, count: number): readonly NodeId[] {
  return Array.from({ length: count }, (_, at) => nodeId(before + at + 1));
}

/** The members of all roles, in order. */
export function membersOf({ roles }: Pick<Deployment, 'roles'>): readonly Member[] {
  return roles.flatMap(({ members }) => members);
}

/** The nodes of the roles that have both hooks, and of which a majority stays while one node is away. */
export function memberHooksOf(deploymentAt: (nodes: number) => Deployment, limitMs: number): MemberHooks {
  const changesMembers = ({ hooks, members }: Role): boolean =>
    typeof hooks?.join === 'function' && typeof hooks.leave === 'function' && members.length > 2;
  return {
    limitMs,
    nodesAt: (nodes) =>
      membersOf({ roles: deploymentAt(nodes).roles.filter(changesMembers) }).map(({ node }) => node),
  };
}

/** The nodes of the role with this name. */
export function nodesIn({ roles }: Deployment, role: string): readonly NodeId[] {
  return membersOf({ roles: roles.filter(({ name }) => name === role) }).map(({ node }) => node);
}
