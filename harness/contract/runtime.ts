/**
 * The interface between a run and its runtime. A run (harness/run/runner.ts) is a state machine without I/O, like a
 * protocol core: it consumes reports from the runtime and emits commands. Real processes (harness/runtime/process)
 * and the simulator (harness/simulator) execute the same commands.
 */
import type { NodeId } from '../base/ids.ts';
import type { RunObservations } from './evidence.ts';
import type { FromFunction, ToFunction } from './functionCalls.ts';
import type { Variables } from './variables.ts';
import type { WireResponse, WireRequest } from './wire.ts';
import type { Breakpoint, ObservedMessage } from './breakpoint.ts';
import type { Op, Refusal } from './event.ts';
import type { Phrase } from './messages/index.ts';
import type { ProcessFailure } from './processFailure.ts';
import type { Trap, TrapReport } from './trap.ts';
import type { InternalFailure } from './results.ts';
import type { SampledStates } from './state.ts';
import type { ThreadPause } from './threadPauses.ts';
import type { Watcher } from './watcher.ts';
import type { BrokenFile } from './brokenFile.ts';
import type { DiskFailure, DiskTrouble } from './diskTrouble.ts';

/** How a link treats messages from one node to another. The default delivers everything immediately. */
export interface LinkRule {
  /**
   * - `pass`: deliver after the delay;
   * - `hold`: buffer messages, and deliver them when the link passes again;
   * - `silent`: discard messages, but reset the connections that carried them only when the rule ends;
   * - `drop`: discard whole messages, reset the connection that carried them, and refuse new ones;
   * - `reset`: reset existing connections immediately, and refuse new ones;
   * - `refuse`: the same.
   */
  readonly mode: 'pass' | 'hold' | 'silent' | 'drop' | 'reset' | 'refuse';
  /** Added to every message. Order is preserved. */
  readonly delayMs: number;
  /** A uniform extra delay in [0, jitterMs). */
  readonly jitterMs: number;
  /** Probability that a message resets its connection instead of passing. */
  readonly resetRatio: number;
  /** Probability that a request is delivered twice. */
  readonly duplicateRatio: number;
  /** Bandwidth limit, or null for none. */
  readonly bytesPerSecond: number | null;
  /** Messages that are sent after this rule has ended may arrive first, as they do on a new connection. */
  readonly isOvertaken?: true;
}

/** Whether a link's rule, or the partition that an event starts, makes a new connection fail at once. */
export function refusesConnections({ mode }: { readonly mode?: unknown }): boolean {
  return mode === 'drop' || mode === 'reset' || mode === 'refuse';
}

export const openLink: LinkRule = {
  mode: 'pass',
  delayMs: 0,
  jitterMs: 0,
  resetRatio: 0,
  duplicateRatio: 0,
  bytesPerSecond: null,
};

/**
 * Damage to unsynced bytes. `cut` truncates them, `tear` loses some but keeps later ones, and `flip` corrupts some.
 */
export type Damage = 'cut' | 'tear' | 'flip';

/** What a power loss did to a node. */
export interface PowerLoss {
  readonly what: string;
  /** How many unsynced bytes a black-box program lost, which may be 0. Other nodes report only actual damage. */
  readonly bytes?: number | undefined;
  /** The first, if there are several. */
  readonly broken?: BrokenFile | undefined;
}

/** What became of the writes that a real node made to files while it was ready. The counts cover all its lives so far. */
export interface DiskWrites {
  /** Those that a power loss could undo. */
  readonly watched: number;
  /** Those of the watched that the node synced. */
  readonly synced: number;
  /** Those that no power loss could undo: outside its folder, through a mapping, or with `O_DIRECT`. */
  readonly unfollowed: number;
  /** The busiest files with such writes, at its last power loss. */
  readonly spared: readonly string[];
  /** The busiest spared files that kept unsynced writes, and have been read since. */
  readonly readBack: readonly string[];
  /** The busiest spared files that may hold unsynced data, since they were mapped, or written directly and not synced. */
  readonly unseen: readonly string[];
}

/** How long a node's processes have from SIGTERM to SIGKILL, in both runtimes. */
export const shutdownMs = 2_000;

/** A primitive action on a cluster. Faults are translated into these; to add a primitive, add a variant. */
export type ClusterAction =
  /**
   * Sends SIGKILL to all of the node's processes. `damage` simulates power loss by damaging unsynced data. With `erases`, the
   * node next starts with the files that it had at first.
   */
  | { readonly kind: 'kill'; readonly node: NodeId; readonly damage?: Damage; readonly erases?: true }
  /** Sends them SIGTERM, and SIGKILL to those that remain after `shutdownMs`. */
  | { readonly kind: 'stop'; readonly node: NodeId }
  /** Restarts a node on its existing data, and completes when it is ready. Does nothing if the node is up. `env` changes its variables until it ends. */
  | { readonly kind: 'start'; readonly node: NodeId; readonly env?: Variables }
  /** Starts a new node with an empty disk and links to and from all others. It is not yet a cluster member. */
  | { readonly kind: 'create'; readonly node: NodeId }
  /** Permanently removes the node and its disk. */
  | { readonly kind: 'discard'; readonly node: NodeId }
  | { readonly kind: 'pause'; readonly node: NodeId }
  | { readonly kind: 'resume'; readonly node: NodeId }
  /** Offsets the node's wall clock. Also works while the node is down or paused, and persists across restarts. */
  | { readonly kind: 'clock'; readonly node: NodeId; readonly offsetMs: number }
  /** Sets what is wrong with the node's disk. The node is down for a trouble that needs a restart, and for null, which ends any. */
  | { readonly kind: 'disk'; readonly node: NodeId; readonly trouble: DiskTrouble | null }
  /** Starts or stops a fault of a user's test. Its target performs this, not the runtime. */
  | {
      readonly kind: 'custom';
      readonly fault: string;
      readonly node: NodeId;
      readonly step: 'start' | 'stop';
    }
  /** Sets the rule for the directed link `from` → `to`, which carries both requests and responses. */
  | { readonly kind: 'link'; readonly from: NodeId; readonly to: NodeId; readonly rule: LinkRule };

/** Details of a response other than its status. */
export interface RawResponse {
  /** The start of the body. */
  readonly text: string;
  /** The methods that the route allows. */
  readonly allow?: string;
  /** The redirect target. */
  readonly location?: string;
}

/** The outcome of one attempt to send a request to a node. */
export type WireOutcome =
  /**
   * A complete response. `body` is undefined if it was not JSON, and `isEmpty` is set if there was no body at all.
   */
  | {
      readonly kind: 'answer';
      readonly status: number;
      readonly body: WireResponse['body'] | undefined;
      readonly isEmpty?: true;
      /** Diagnostic details, for any HTTP response other than a 200 with JSON. */
      readonly raw?: RawResponse;
      /** Set if a user's code has reported a refusal. */
      readonly refusal?: Refusal;
      /** Set if a missing key is a guess: from what the program's own client printed, or by `probablyMissing`. */
      readonly isPrinted?: true;
      /** Reads a node's log file. Set for a storage node's read of a key that has an acknowledged write (client/logReads.ts). */
      readonly logOf?: (node: NodeId) => string;
    }
  /** A new connection was refused, so the request was never sent. */
  | { readonly kind: 'refused'; readonly why?: string }
  /** The connection broke, or the response was truncated or malformed. The request may have been delivered. */
  | {
      readonly kind: 'broken';
      readonly why: string;
      /** The call succeeded, and it is its result that is broken. */
      readonly isSuccess?: true;
    }
  /** No response arrived in time. */
  | { readonly kind: 'timeout' };

/** A command from a run to its runtime. An operation's `record` precedes its `send`. */
export type Command =
  | { readonly kind: 'record'; readonly op: Op }
  | {
      readonly kind: 'send';
      readonly id: number;
      readonly node: NodeId;
      readonly request: WireRequest;
      readonly timeoutMs: number;
      /** The sender, if it is a process of the history. */
      readonly process?: number;
    }
  /** Performs the actions. A `performed` report with this id follows once they have taken effect. */
  | { readonly kind: 'perform'; readonly id: number; readonly actions: readonly ClusterAction[] }
  /**
   * Replaces the breakpoint and releases the messages that it held; null just clears it. A new breakpoint is
   * confirmed by `breakpoint-set`.
   */
  | { readonly kind: 'breakpoint'; readonly breakpoint: Breakpoint | null }
  /** Replaces the traps, and delivers the messages that they held. Only the simulator has traps. */
  | { readonly kind: 'traps'; readonly traps: readonly Trap[] }
  /** Stops or continues the clock against which restarted nodes must become ready. */
  | { readonly kind: 'ready-clock'; readonly isStopped: boolean }
  | { readonly kind: 'to-function'; readonly message: ToFunction }
  /** Schedules a `wake` report, replacing any earlier one. */
  | { readonly kind: 'wake'; readonly atNs: number }
  /** The run is over: all events are recorded and all faults are healed. */
  | { readonly kind: 'finish' };

/** A network that cannot observe messages confirms a breakpoint and reports none. */
export type BreakpointReport =
  | { readonly kind: 'breakpoint-set' }
  | { readonly kind: 'message'; readonly message: ObservedMessage };

export interface StateSample {
  readonly node: NodeId;
  /** Changes with each restart of the node. */
  readonly life: number;
  /** The state is from a moment between this time and the report's. */
  readonly askedNs: number;
  /** The report's time on the simulator's own clock, which also runs during the start-up. */
  readonly simulatedUs?: number;
  readonly outcome: WireOutcome;
}

/** A report from the runtime to a run. Each is timestamped when the run receives it. */
export type Report =
  | { readonly kind: 'start' }
  | { readonly kind: 'wake' }
  | { readonly kind: 'outcome'; readonly id: number; readonly outcome: WireOutcome }
  | {
      readonly kind: 'performed';
      readonly id: number;
      readonly problems: readonly string[];
      /** Nodes that should have started but are down. */
      readonly down?: readonly NodeId[];
    }
  /** A kill damaged unsynced data, as `what` describes. Precedes the `performed` report of its batch. */
  | ({ readonly kind: 'damaged'; readonly node: NodeId } & PowerLoss)
  /** A disk's trouble has taken effect, or its node has stopped. That is reported in no other way. */
  | { readonly kind: 'disk-failed'; readonly node: NodeId; readonly failure: DiskFailure }
  /** Follows each power loss and restart of a real program whose writes are watched. */
  | { readonly kind: 'writes'; readonly node: NodeId; readonly writes: DiskWrites }
  | ({ readonly kind: 'held' } & Held)
  /** The simulator has begun to hold up a sync of the node, for at most `ms`. */
  | { readonly kind: 'slow-sync'; readonly node: NodeId; readonly ms: number }
  | { readonly kind: 'thread-pause'; readonly pause: ThreadPause }
  /** A node exited without being killed or stopped. */
  | {
      readonly kind: 'exited';
      readonly node: NodeId;
      readonly why: string;
      readonly failure?: ProcessFailure | undefined;
    }
  /** How a start failed. Precedes the `performed` report of its batch. */
  | { readonly kind: 'not-started'; readonly node: NodeId; readonly failure: ProcessFailure }
  /** The node's host has ended its faults by itself, and takes no more. */
  | { readonly kind: 'lease-lost'; readonly node: NodeId; readonly why: string }
  /** From a runtime that samples the nodes' state by itself. */
  | { readonly kind: 'state'; readonly sample: StateSample }
  | { readonly kind: 'from-function'; readonly message: FromFunction }
  | BreakpointReport
  | TrapReport
  /** The run has failed already: it skips the rest of the schedule, and goes on as at its time limit. */
  | { readonly kind: 'violated' }
  /** Stop early: heal all faults and skip the rest of the schedule. */
  | { readonly kind: 'interrupt' };

/** A user's own fault took a node down, or no longer keeps it down. */
export interface Held {
  readonly node: NodeId;
  readonly fault: string;
  readonly hasFailedToStart?: boolean;
  readonly isDown: boolean;
}

/** The interface that a runtime drives. */
export interface Run {
  on(report: Report, nowNs: number): readonly Command[];
  /** What to wait for before `start`, if anything. */
  readonly firstWrite?: FirstWrite | undefined;
  /** How long it may go on after its final reads. Runtimes add this to their deadlines. */
  readonly followUpsMs?: number;
  /** True while it sends requests that the nodes need not understand. A node that exits then is not at fault. */
  readonly isProbing?: boolean;
  /** True once it only waits for nodes to catch up, or plays edge cases. Unless that fails, nothing that happens from then on is part of the run. */
  readonly isInEpilogue?: boolean;
  /** True while its requests are meant to race. A simulator then often holds the threads of a program. */
  readonly holdsThreads?: boolean;
  /** What it could not check, whatever the verdict. */
  readonly caveats?: readonly Phrase[];
  /** Set if it will be judged. */
  readonly observed?: RunObservations;
  /** Set if it takes samples of the nodes' state. */
  readonly states?: SampledStates | undefined;
  /** Set if it looks for stalls in virtual time. */
  readonly watcher?: Watcher | undefined;
  /** Set if it ended because the system made no progress. */
  readonly stall?: InternalFailure | undefined;
}

/** A request that is repeated until some node accepts it (harness/run/firstWrite.ts). */
export interface FirstWrite {
  readonly nodes: readonly NodeId[];
  readonly request: WireRequest;
  readonly timeoutMs: number;
  /** The run starts after this time in any case. */
  readonly limitMs: number;
  /** Between rounds of attempts. */
  readonly pauseMs: number;
  isAccepted(outcome: WireOutcome): boolean;
  mayBeStarting(node: NodeId, outcome: WireOutcome): boolean;
  /** Further requests before the run starts, once this node has accepted the write. */
  readonly afterwards?: ((node: NodeId) => Exchanges) | undefined;
}

/** Yields requests to send at once, or null for a pause, and takes their outcomes in the same order. */
export type Exchanges<Result = void> = Generator<readonly Addressed[] | null, Result, readonly WireOutcome[]>;

export interface Addressed {
  readonly node: NodeId;
  readonly request: WireRequest;
}
