/** The description of a system under test, which every kind of target provides. */
import type { NodeId } from '../base/ids.ts';
import type { Json } from '../base/json.ts';
import type { Claim } from './claim.ts';
import type { Language } from './language.ts';
import type { Redundancy } from './redundancy.ts';
import type { DeclaredFault } from './schedule.ts';
import type { RaftState } from './trace.ts';
import type { MemberHooks } from './memberHooks.ts';
import type { WireRequest } from './wire.ts';

/** An option of a model (`--set name=value`). Values are strings on the command line and typed after parsing. */
export type OptionSpec = {
  readonly name: string;
  readonly meaning: string;
  /** Alternative values that a simulation may try, for more coverage. None of them changes the claim. */
  readonly vary?: readonly (string | number)[];
  /** The options that some of its values render ineffective. */
  readonly overrides?: readonly string[];
  /** Persisted data depends on this option, so a node refuses to restart with a different value. */
  readonly isKept?: true;
  /**
   * Describes one deployment of a reference model, so simulations keep the cluster size. It is absent from the values
   * unless it is set. Users' programs and the playground do not have it.
   */
  readonly isDeployment?: true;
  /** The option whose place it takes. If that one is given a value of this one, the error suggests this one. */
  readonly replaces?: string;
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
  | {
      readonly type: 'text';
      /** A regular expression for the whole value. */
      readonly pattern: string;
      /** How help and errors describe the value, such as `REGION,REGION,...`. */
      readonly form: string;
      readonly default: string;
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
  readonly needs?: BugNeeds;
  /** Options under which clients are likely to observe the bug, if the defaults are not. `jepsen --bug` applies them. */
  readonly options?: OptionValues;
  /** The cluster size needed to trigger the bug, if it is harmless in larger clusters. */
  readonly nodes?: number;
}

/** Without these, a planted bug changes nothing that any check could notice. */
export interface BugNeeds {
  /** The values of each option under which it acts. The first is set if the default is not among them. */
  readonly options?: Readonly<Record<string, readonly string[]>>;
  readonly workload?: string;
  readonly fault?: 'crashes' | 'members' | 'disk-error' | 'corrupt';
  /** A request that only a person sends. */
  readonly request?: string;
  /** Replace defaults under which a run would hardly show the bug, unless the user or a seed chooses one of them. */
  readonly defaults?: OptionValues;
  readonly nodesDefault?: number;
  readonly workloadDefault?: string;
}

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
export type FaultKind =
  | 'partitions'
  | 'poor-links'
  | 'crashes'
  | 'pauses'
  | 'clocks'
  | 'disks'
  | 'bad-disks'
  | 'members';

/** Processes in front of the nodes, such as proxies. Clients connect only to these, unless they bypass them. */
export interface Front<Model extends System = System> {
  readonly model: Model;
  /** Set if clients connect to the nodes, because the processes only coordinate them. */
  readonly isBypassed?: boolean;
  /** The number of front processes and their options, given the backing model's options. Null if there are none. */
  of(options: OptionValues): { readonly count: number; readonly options: OptionValues } | null;
}

/** The fields used for routing. */
export interface RouteAddress {
  readonly method: 'GET' | 'POST';
  readonly path: string;
}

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
  /** Set for a user's program that claims it. Its default runs and all profiles then have power losses. */
  readonly survivesPowerLoss?: boolean;
  /** The names of the faults that a user's test defines. It must survive them too. */
  readonly customFaults?: readonly string[];
  /** The faults to inject when none are named, if it chooses them itself. */
  readonly faultsDefault?: readonly string[];
  /** The number of clients when none is given, if it chooses that itself. */
  readonly concurrencyDefault?: number | undefined;
  /** Operations a second in a real run without `--rate`. */
  readonly rateDefault?: number | undefined;
  /** The built-in faults that a user's test lists. */
  readonly declaredFaults?: readonly DeclaredFault[];
  /** The nodes of each role in a cluster of this size, if the system names its roles. Each role then gets brief faults. */
  readonly rolesAt?: (nodes: number) => Readonly<Record<string, readonly NodeId[]>>;
  /** Whether a request with a `Request-Id` may be sent again without taking effect twice. */
  readonly deduplicates: boolean | ((options: OptionValues) => boolean);
  /** Whether a campaign may deliver a UDP datagram between its nodes twice. */
  readonly toleratesDuplicateDatagrams?: boolean;
  readonly options: readonly OptionSpec[];
  readonly bugs: readonly BugSpec[];
  readonly routes: readonly RouteAddress[];
  /** The routes that apply under these options; the others reject requests. Absent if all routes apply. */
  servedRoutes?(options: OptionValues): readonly RouteAddress[];
  /** The client API under these options. Default: `api`. */
  servedApi?(options: OptionValues): ApiName;
  /** Option defaults for a workload that needs its own (a set, a counter). Explicit options take precedence. */
  defaultsFor?(workload: string): OptionValues;
  /** Option defaults of a reference model without which some situation would not arise. The simulator does not use them. */
  readonly situationDefaults?: OptionValues;
  /** Resolves options that depend on the cluster size. Throws `OptionsError` if they are invalid for that size. */
  sized?(options: OptionValues, nodes: number): OptionValues;
  claim(options: OptionValues): Claim;
  /**
   * The nodes that operations need, for each set of nodes on which keys are placed. Empty if success also depends on
   * timing, or on which node happens to lead.
   */
  redundancy?(options: OptionValues, nodes: readonly NodeId[]): readonly Redundancy[];
  /** Whether its quorums are of a kind that directed tests do not expect, so that they would fail it wrongly. */
  hasSpecialQuorums?(options: OptionValues): boolean;
  /** Set by the registry, because models do not depend on each other. */
  readonly front?: Front;
  /** Requests that change the membership of a running cluster. Absent if unsupported. */
  readonly membership?: MembershipRequests;
  /** Takes the place of `membership` in a database or a user's test. */
  readonly memberHooks?: MemberHooks;
  /** In external programs that follow this model, the first node is the leader, even if no node reports it. */
  readonly firstLeads?: true;
  /** Only the first node serves clients. */
  readonly servesAtFirst?: true;
  /** There is never a leader, so faults that target the leader target any node instead. */
  readonly leaderless?: true;
  /**
   * The protocol that the nodes of a test or a database run, in place of `redundancy` and `failoverTimeoutMs`. What follows
   * from any of them is decided in replication.ts.
   */
  readonly protocol?: 'raft' | undefined;
  /** How long nodes wait for a silent leader before they replace it. Null if they never do, and absent if unknown. */
  failoverTimeoutMs?(options: OptionValues): number | null;
  /** The number of the first node, if not 1. Some programs identify that node by its name. */
  readonly firstNumber?: number;
  readonly describe?: Descriptions;
}

/** Whether the nodes of a model, or of a program that names it, have a Raft's state, and must keep its invariants. */
export function implementsRaft(model: Pick<System, 'describe'> | undefined): boolean {
  return model?.describe?.raft !== undefined;
}

/**
 * Short labels for diagrams. These functions also receive proxy messages and statuses, and return undefined for them.
 */
export interface Descriptions {
  message?(message: unknown, language?: Language): string | undefined;
  status(status: unknown): string | undefined;
  /** Set if the model implements Raft. Takes a status as JSON. */
  raft?(status: Json): RaftState | undefined;
}
