/** The verdict of a run: results.json. */
import type { Crash } from './crash.ts';
import type { Disturbance } from './disturbance.ts';
import type { Need } from './evidence.ts';
import type { FailoverReport } from './failover.ts';
import type { TestEnding } from './functionEvents.ts';
import type { SituationReports } from './situation.ts';
import type { Guarantee } from './guarantee.ts';
import type { Coded } from './messages/message.ts';
import type { Problem } from './problem.ts';
import type { ProcessFailure } from './processFailure.ts';
import type { Validity, Verdict } from './verdict.ts';

export type { Exchange, Problem } from './problem.ts';

/** How a fault was injected during a run, and whether it had an effect. */
export interface FaultReport {
  /** Schedule entries that started. */
  readonly injected: number;
  /** Entries whose target did not exist, or whose actions all failed. */
  readonly unavailable: number;
  readonly activeMs: number;
  /** Entries that hit a node that was known to lead. */
  readonly leaderHit: number;
  /** Entries that started while the leader was unknown. Absent if there were none. */
  readonly leaderUnknown?: number;
  readonly effective: boolean;
  /** The unsynced bytes that power losses took from a real program. */
  readonly undoneBytes?: number;
  /** Its writes to files: those that a power loss could undo, those of them that it synced, and the others. */
  readonly writes?: { readonly watched: number; readonly synced: number; readonly unfollowed: number };
}

/** How one kind of operation, such as `read`, was served. Each operation is in one of the four counts. */
export interface KindReport {
  readonly kind: string;
  readonly ok: number;
  /** The system answered that the condition was false, as when a cas finds another value or a lock is taken. */
  readonly refused: number;
  readonly fail: number;
  readonly info: number;
  /** The commonest errors of `fail` and `info`, in order. `…` stands for a word that varied, such as a key. */
  readonly errors: readonly { readonly error: string; readonly count: number }[];
  /** Of the operations that succeeded or were refused. Null if there are none. */
  readonly medianMs: number | null;
  readonly p99Ms: number | null;
  /** The longest time in which clients tried this kind and none succeeded or was refused. Null if none stands out. */
  readonly longestOutage: { readonly atMs: number; readonly ms: number } | null;
}

/** A part of the system's claim that a run did not test. */
export interface Untested extends Coded {
  readonly code: 'failover' | 'syncs' | 'clocks' | 'faults' | 'situations' | 'levels' | 'sizes';
  /** A noun phrase, such as `clock skew`. */
  readonly what: string;
  /** The flag or field that would test it. */
  readonly how: string;
}

/** Headline metrics, independent of the claimed guarantee. A metric is null if the run cannot measure it. */
export interface RunMetrics extends Coded {
  /** Time until all nodes were observed to agree, from the moment that `convergedSince` names. */
  readonly convergedMs: number | null;
  /** When they agreed, since the start of the run. */
  readonly convergedAtMs?: number;
  /** Whichever came later. Without it, the time counts from the end of the workload. */
  readonly convergedSince?: 'last-fault' | 'last-write';
  /** Acknowledged writes that are known to be lost. */
  readonly lost: number | null;
  /**
   * With `lost`, for registers, lists and sets: how many writes were acknowledged, and how many of them are known to have
   * survived. Those that are neither kept nor lost could not be checked, mostly because they were overwritten.
   */
  readonly writes?: { readonly acknowledged: number; readonly kept: number };
  /** Set if `lost` counts wrong totals of counters. A total cannot tell a lost update from one that counted twice. */
  readonly isLostOrRepeated?: true;
  /** The number of reads that missed the latest value, and the total number of reads. */
  readonly staleReads: { readonly stale: number; readonly reads: number } | null;
  /** For each null metric, why it could not be measured. */
  readonly whyNot?: Readonly<Partial<Record<MetricName, string>>>;
}

/** Traffic metrics of a Maelstrom run. A metric is null if the run cannot measure it. */
export interface Traffic extends Coded {
  /** Counts messages between nodes, and to and from services. */
  readonly messagesPerOperation: number | null;
  /** Time from a value's acknowledgement until it was visible on every node that was read. */
  readonly spreadMs: { readonly median: number; readonly max: number } | null;
  /** The share of operations that succeeded. */
  readonly availability: number | null;
  /** A description of each threshold that was missed. */
  readonly missed?: readonly string[];
  /** The selected Fly.io challenge, and whether it is solved. */
  readonly challenge?: {
    readonly name: string;
    readonly title: string;
    readonly isSolved: boolean;
    /**
     * Challenge settings that the run did not meet, such as `--time-limit 20`. If there are any, it is not solved.
     */
    readonly unmet?: readonly string[];
  };
}

export type MetricName = 'convergedMs' | 'lost' | 'staleReads';

/** The kind of failure of a connected group that makes no progress. */
export const stallKind = 'stall';

/** A broken invariant, a reference node's failed assertion, a crash or stall in a simulated run, or a program's exit on its own files. The history need not show it. */
export interface InternalFailure extends Coded {
  /** `crash`, `stall`, or the name of the invariant. */
  readonly kind: string;
  readonly node: string;
  readonly timeNs: number;
  readonly explanation: string;
  /** Set for a stall in which writes succeed, but `node` does not catch up. */
  readonly isLeftBehind?: true;
  /** For a crash in a real run: the nodes that exit whenever they restart on their own files. `node` is the first. */
  readonly failedOnFiles?: readonly string[];
  /** Set for the crash of an executable. */
  readonly crash?: Crash;
  /** For a crash: the invariants that were broken by then, the earliest first. */
  readonly earlier?: readonly InternalFailure[];
}

/**
 * The kinds of evidence that a pass can lack.
 * - `no-fault`: faults were requested, and none was injected, one did nothing, or a host ended them early.
 * - `no-success`: a kind of operation never succeeded, or next to no read or write did before the run's last steps.
 * - `no-final`: the final operations did not succeed.
 * - `no-read`: a node gave no usable answer to reads, or a replica none to the final ones.
 * - `no-write`: no write succeeded after the faults were healed.
 * - `no-response`: a node never responded, or exited by itself.
 * - `no-situation`: the situation of a directed test did not arise, or no fault lasted until a failover, through no
 *   fault of the program.
 * - `no-failover`: it did not arise, because the program never replaced its leader.
 * - `no-restart`: a node could not be started again, or could not join again.
 * - `unread-replies`: replies that could not be read resemble served ones, and as such would show a violation.
 * - `unsettled`: a check gave up on what may be a violation, such as a node that stayed behind.
 * - `assumed`: the history shows a violation, but only under an assumption that nothing states. It is then the first gap.
 * - `no-end`: the simulator gave the run up, or no seed of a campaign ended.
 * - `disturbed`: a disturbance may explain what the run showed. It is then the only gap.
 */
export type GapCode =
  | 'no-fault'
  | 'no-success'
  | 'no-final'
  | 'no-read'
  | 'no-write'
  | 'no-response'
  | 'no-situation'
  | 'no-failover'
  | 'no-restart'
  | 'unread-replies'
  | 'unsettled'
  | 'assumed'
  | 'no-end'
  | 'disturbed';

/** Whose doing a gap is: the program's, or that of the test, its settings or the machine. Only the first costs points. */
export type GapOwner = 'program' | 'setup';

/** Evidence that a pass requires, and that the history lacks. */
export interface Gap extends Coded {
  readonly code: GapCode;
  /** By default, the code decides. Read it through `ownerOf`. */
  readonly owner?: GapOwner;
  /** What is missing and why, in one English sentence. */
  readonly text: string;
  /** The kinds of operation concerned. */
  readonly operations?: readonly string[];
  /** Set if only some keys are concerned. */
  readonly keys?: readonly string[];
  readonly faults?: readonly string[];
  readonly nodes?: readonly string[];
  /** The files that a power loss could not reach. */
  readonly files?: readonly string[];
  /** The error that the node or the fault reported. */
  readonly error?: string;
  /** How that node exited or failed to start. */
  readonly failure?: ProcessFailure;
  /** What to add to the manifest if the assumption is right. */
  readonly toState?: readonly Addition[];
}

/** Whether the run would be a violation if an assumption were stated (results/assumptions.ts). */
export function isAssumed({ gaps }: Pick<Results, 'gaps'>): boolean {
  return gaps.some(({ code }) => code === 'assumed');
}

/** A line to paste into submission.json. */
export interface Addition {
  /** The path of the object that gets it, such as `api.operations.cas`. Empty for the top level. */
  readonly place: string;
  readonly line: string;
}

/** The counts of one witness. */
export interface Sighting {
  /** The node or fault, if each must have the witness. */
  readonly subject?: string;
  readonly seen: number;
  /** The occasions on which it should have been seen. 0 if it does not apply. */
  readonly due: number;
  /** What to report if it was seen too rarely. */
  readonly otherwise?: Gap;
}

/** A witness that is absent was not looked for, and meets no need. */
export type Ledger = Readonly<Partial<Record<Need['witness'], readonly Sighting[]>>>;

export interface Results extends Coded {
  /** Whether the system met its claim, or the level given with --guarantee. */
  readonly valid: Validity;
  /** Why `valid` is not true, one sentence each. */
  readonly reasons: readonly string[];
  /** The evidence that is missing for a pass. With any gap, `valid` is not true. */
  readonly gaps: readonly Gap[];
  /** What happened to the run from outside. `valid` is unknown unless they cannot explain the verdict. */
  readonly disturbances?: readonly Disturbance[];
  /** What one seed adds to the evidence of its campaign. */
  readonly ledger?: Ledger;
  /** Absent for leaderless systems and directed tests. */
  readonly failover?: FailoverReport;
  /** Absent if the faults were timed. */
  readonly situations?: SituationReports;
  /** Set only if the program under test could not be checked. */
  readonly problem?: Problem;
  readonly internalFailure?: InternalFailure;
  /** Whether any node returned its state. Absent if none was asked for it. */
  readonly hasState?: boolean;
  /** The invariants that were checked on samples of the nodes' state. */
  readonly invariants?: readonly string[];
  readonly model: string;
  /** The name of the submission under test, if any. */
  readonly submission?: string;
  /** Only for Maelstrom programs. */
  readonly traffic?: Traffic;
  /** The database under test, if any, and its vendor's guarantee for these options. */
  readonly system?: Coded & {
    readonly version: string | null;
    readonly promise: string;
    /** The nodes of each role, if it has several roles. */
    readonly roles?: Readonly<Record<string, readonly string[]>>;
  };
  readonly workload: string;
  readonly seed: number;
  readonly guarantee: {
    readonly claimed: readonly Guarantee[];
    /** Whether the whole claim held. Null if nothing is claimed, or if the run checks something else. Absent for a checked file. */
    readonly claimHeld?: Validity | null;
    readonly judged: readonly Guarantee[];
    /** For each claimed level that the workload cannot check directly, the checkers used instead. */
    readonly instead?: Readonly<Partial<Record<Guarantee, readonly string[]>>>;
    readonly held: readonly Guarantee[];
    readonly violated: readonly Guarantee[];
    readonly undecided: readonly Guarantee[];
    /** The maximal elements of `held`. */
    readonly strongestHeld: readonly Guarantee[];
    /** For each level that was not decided by its own checker, the level that implies its verdict. */
    readonly impliedBy?: Readonly<Partial<Record<Guarantee, Guarantee>>>;
  };
  readonly checkers: Readonly<Record<string, Verdict>>;
  /** The names of the checkers that decide `valid`. */
  readonly deciding: readonly string[];
  /** How a test function ended, unless the run ended first. */
  readonly testEnding?: TestEnding;
  readonly operations: { readonly ok: number; readonly fail: number; readonly info: number };
  /** The successes that count as service: none in overtime or final reads. Absent for a directed test. */
  readonly served?: number;
  /** How many of the `fail` operations are a cas that found another value. Absent if none is. */
  readonly mismatches?: number;
  /** The most frequent kind comes first. Absent for the seeds of a search. */
  readonly byKind?: readonly KindReport[];
  /** Absent where `byKind` is, and for a test function. */
  readonly untested?: readonly Untested[];
  readonly figures?: RunMetrics;
  readonly faults: Readonly<Record<string, FaultReport>>;
  /** For a database or a user's test that passed: the faults that it could have had, and did not. */
  readonly untriedFaults?: readonly string[];
  /** Counts of notable events, such as leader changes and retries. */
  readonly probes: Readonly<Record<string, number>>;
  /** Findings that do not affect the verdict, such as a fault with no effect or an unexpected node exit. */
  readonly warnings: readonly string[];
  readonly repro: string;
  /** From `jepsen`, if the simulator takes the system: the command that searches for this failure, or further after a pass. */
  readonly simCommand?: string;
}
