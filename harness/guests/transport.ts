/**
 * The interface that a target implements so that its program can be simulated: the commands of its nodes, and their
 * transport.
 */
import type { NodeId } from '../base/ids.ts';
import type { RunConfig } from '../contract/config.ts';
import type { Phrase } from '../contract/messages/index.ts';
import type { World } from '../runtime/functions/world.ts';
import type { NodeProgram } from '../runtime/process/program.ts';
import type { RunSetup, Simulation } from '../simulator/simulation.ts';
import type { VirtualCluster } from '../simulator/virtualCluster.ts';
import type { Environment } from './javascript/environment.ts';
import type { Sockets } from './sockets/sockets.ts';
import type { WireOutcome } from '../contract/runtime.ts';
import type { WireRequest } from '../contract/wire.ts';
import type { Guest, Machine } from './machine.ts';
import type { Peek } from './nodeFolders.ts';

/**
 * Where an untrusted program runs. `process`: never in the process that records and checks its history. `sandbox`: also in
 * bubblewrap, without a network.
 */
export type Isolation = 'process' | 'sandbox';

export interface VirtualProgram {
  /** Absent for a program that the user trusts. */
  readonly isolation?: Isolation | undefined;
  /** Its commands run in the native guest, whatever their language. */
  readonly isNative?: boolean;
  /** The working directory of its nodes. */
  readonly folder: string;
  /** The program is only a command, without a manifest. */
  readonly isFolderGuessed?: boolean;
  /** Its executables get no copy of `folder`, which may be a whole repository. They can read it, but not change it. */
  readonly runsInPlace?: boolean;
  /** What its nodes write before the cluster is ready survives a power loss. Not with `isolation`. */
  readonly hasDurableSetup?: boolean;
  /** The program learns the cluster size at start-up, so seeds and shrinking may vary it. */
  readonly isResizable: boolean;
  /** How long a node may take to become ready. */
  readonly readyMs: number;
  /** The virtual seconds of a seed, unless the user sets them. */
  readonly timeLimitDefault?: number;
  /** All nodes have the same working directory. */
  readonly sharesFolder?: boolean;
  /**
   * Builds the program somewhere under `scratch`, and returns the folder to use instead of `folder`. In a sandbox, it has a network
   * only if it `mayDownload`. A program that `runsInPlace` gets the result as its `campaignFolder`. Throws ProgramError.
   */
  build?(scratch: string, signal: AbortSignal, options?: { readonly mayDownload: boolean }): Promise<string>;
  /** Groups of nodes, each of which starts when the one before it is ready. By default all start together. */
  startWaves?(config: RunConfig): readonly (readonly NodeId[])[];
  /** The wait after each of those groups. */
  startPauseMs?(config: RunConfig): number;
  programOf(
    node: NodeId,
    config: RunConfig,
  ): Pick<NodeProgram, 'command' | 'env' | 'stdin' | 'workingDirectory'>;
  /** What a server needs besides its command. `initialize` is the command of firstData.ts, and needs `campaignFolder`. */
  serverOf?(
    node: NodeId,
    config: RunConfig,
  ): { readonly dropsRoot: boolean; readonly initialize: readonly string[] | undefined };
  /** A temporary folder that all workers of the campaign share. */
  readonly campaignFolder?: string | undefined;
  /** Whether the client's `hooks` are called. It then starts before the nodes, and otherwise after them. */
  usesHooks?(config: RunConfig): boolean;
  /** Throws Unsupported for what can be told from the plan. */
  requireSupported?(config: RunConfig): void;
  /** For nodes whose server is Ordeal's own. It takes the place of their command. Throws Unsupported. */
  loadNode?(): Promise<(machine: Machine) => Guest>;
  /** For a program whose client is code. Throws Unsupported or ProgramError. */
  loadClient?(): Promise<(machine: Machine, config: RunConfig) => ClientGuest>;
  /** For a program whose clients also look at the files of its nodes. */
  askWithFiles?(
    ask: VirtualCluster['ask'],
    peekOf: (node: NodeId) => Peek,
    config: RunConfig,
  ): VirtualCluster['ask'];
  /** Absent if its nodes have no addresses. */
  reach?(config: RunConfig): Reach;
  connect(parts: TransportParts): GuestTransport;
}

/** How a test function that runs in this environment reaches the nodes. */
export type Reach = (environment: Environment) => Pick<World, 'addressOf' | 'send'>;

/** A user's client. Its methods are called in steps of its process, and their promises never reject. */
export interface ClientGuest extends Guest {
  readonly hooks?: StartHooks;
  /** Sets up the cluster once all nodes listen. Resolves to the problem, or to null. */
  prepare(): Promise<string | null>;
  /** If false after `prepare`, the transport sends the requests. */
  readonly hasOperations: boolean;
  ask(node: NodeId, request: WireRequest, timeoutMs: number): Promise<WireOutcome>;
}

/** A client's part in starting nodes. Each method resolves to the problem, or to null. */
export interface StartHooks {
  /** The client's data folder is that of the node meanwhile. */
  beforeStart(node: NodeId): Promise<string | null>;
  afterStart(node: NodeId): Promise<string | null>;
  /** `wave` is an index into `startWaves`. The next wave waits for this. */
  afterWave(wave: number): Promise<string | null>;
}

export interface TransportParts extends Pick<RunSetup, 'personality' | 'prng' | 'trace'> {
  readonly config: RunConfig;
  readonly simulation: Simulation;
}

/** A node, as its transport sees it. */
export interface GuestProcess {
  readonly node: NodeId;
  /** Writes to stdin. Returns false if the process is down. */
  input(text: string): boolean;
  /** Runs guest code in a separate step: after any pause, and never once this incarnation has ended. */
  schedule(delayUs: number, run: () => void): void;
}

export interface GuestTransport extends Pick<VirtualCluster, 'network' | 'ask'> {
  /** What a node must do to be ready. Completes "n1 did not …". */
  readonly readiness: Phrase;
  /** Calls `ready` at most once. */
  started(process: GuestProcess, ready: (problem: string | null) => void): void;
  ended(process: GuestProcess): void;
  /** Present if stdout carries messages. Otherwise it is a log. */
  stdout?(process: GuestProcess, text: string): void;
  /** The sockets of a new incarnation, which `step` runs. Absent if programs have no network. */
  sockets?(node: NodeId, step: (run: () => void) => void): Sockets;
  /** Like `ask`, but the request and its response take no time. */
  readonly inspect?: VirtualCluster['ask'];
  /** Counts that join the probes of the run. */
  probes?(): Readonly<Record<string, number>>;
  /** Protocol errors of the program. */
  problems?(): readonly Phrase[];
  /** What the user should know whatever the verdict. Equal ones of several seeds are shown once. */
  caveats?(): readonly Phrase[];
}
