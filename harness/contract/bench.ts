/**
 * What a benchmark of systems found: bench.json. Times are in milliseconds, shares between 0 and 1. What depends on the
 * machine and the hour stands in environment.json, so that in virtual time one seed gives one file.
 */
import type { Guarantee, OptionValues } from '../../nodes/kernel/model.ts';
import type { NetworkLatency } from './latency.ts';
import type { Problem } from './results.ts';
import type { Validity } from './verdict.ts';

export interface BenchResults {
  /** Version of this format. */
  readonly version: 1;
  readonly seed: number;
  /** The command that repeats it. */
  readonly repro: string;
  /** How much was measured. Absent in files from before the short form. */
  readonly effort?: 'short' | 'long';
  readonly network: NetworkLatency;
  /** In the order in which they were asked for. */
  readonly subjects: readonly SubjectResults[];
  /** On real processes, at most six. */
  readonly comparisons: readonly Comparison[];
  readonly answers: readonly Recommendation[];
  /** It was interrupted: not all that was asked for is there. */
  readonly isPartial?: true;
  /** Why the program of a submission could not be measured. */
  readonly problem?: Problem;
}

/** Where a subject is measured: in virtual time, or on real processes. */
export type Mode = 'sim' | 'real';

/** A system with its options: one of those that are compared. */
export interface Subject {
  /** Unique among them: `quorum r=1 w=2`. */
  readonly name: string;
  readonly model: string;
  readonly nodes: number;
  /** All that were given or swept; the others have their defaults. */
  readonly options: OptionValues;
  /** What makes it differ from the others: `n`, `r`, `w` as numbers, or whatever was swept. */
  readonly swept: OptionValues;
}

export interface SubjectResults {
  readonly subject: Subject;
  readonly claim: { readonly guarantees: readonly Guarantee[]; readonly because: string };
  /** In virtual time. */
  readonly sim?: Measured;
  /** On real processes. */
  readonly real?: Measured;
}

/** What was measured of a subject in one mode. */
export interface Measured {
  /** The first one is the headline. */
  readonly loads: readonly LoadResults[];
  readonly capacity: Capacity | null;
  /** Null where reads and writes of one key say nothing about staleness, or nothing was asked. */
  readonly staleness: Staleness | null;
  readonly failures: readonly FailureResults[];
  readonly verdict: BenchVerdict;
  /** On real processes: the median latency that remains without network delay, and that virtual time leaves out. */
  readonly overhead?: { readonly readMs: number | null; readonly writeMs: number | null };
}

/** An open loop: operations begin when a Poisson process says so, whether earlier ones have ended or not. */
export interface LoadResults {
  /** Share of reads. */
  readonly readShare: number;
  readonly keys: 'uniform' | 'zipfian';
  /** A user's test generated the operations, so `readShare` does not apply. Its spec's observers count as reads. */
  readonly isCustom?: true;
  /** Operations per second that were to begin. */
  readonly perSecond: number;
  /** What part of the lowest capacity among the subjects that is; null in virtual time. */
  readonly ofCapacity: number | null;
  /** All runs together. */
  readonly read: Times;
  readonly write: Times;
  readonly all: Times;
  readonly runs: readonly LoadRunResults[];
}

export interface Times {
  /** Operations that succeeded. */
  readonly count: number;
  /** Operations that did not, or whose outcome nobody knows. */
  readonly errors: number;
  /** Operations that never began, since too many were open. */
  readonly dropped: number;
  /** From the intended start to the end. */
  readonly response: Percentiles;
  /** From the true start to the end. */
  readonly service: Percentiles;
}

export interface Percentiles {
  readonly meanMs: number | null;
  /** By name, p50, p90, p99, p99.9 …; one that the sample cannot carry is null. */
  readonly at: Readonly<Record<'p50' | 'p90' | 'p99' | 'p99.9', number | null>>;
  /** For the picture: pairs of percentile and milliseconds, ascending, up to where the sample carries it. */
  readonly curve: readonly (readonly [percentile: number, ms: number])[];
  /** The whole histogram in microseconds, as HdrHistogram encodes it (V2, compressed, base64). */
  readonly histogram: string;
}

/** One run on a fresh cluster. */
export interface LoadRunResults {
  readonly seed: number;
  /** Runs of one block came one after the other, in drawn order: they are compared as pairs. */
  readonly block: number;
  readonly all: Readonly<Record<'p50' | 'p90' | 'p99', number | null>>;
  readonly read: Readonly<Record<'p50' | 'p90' | 'p99', number | null>>;
  readonly write: Readonly<Record<'p50' | 'p90' | 'p99', number | null>>;
  readonly perSecond: number;
  /** How late operations began, 99th percentile; 0 in virtual time. */
  readonly lagMs: number;
  /** How often it was repeated since the machine was disturbed. */
  readonly repeated: number;
  /** So it was to the end: its figures say more about the machine than about the system. */
  readonly isDisturbed?: true;
}

/**
 * A closed loop: so many clients that each ask again as soon as they are answered. In virtual time there is one step, and no
 * limit: computing takes no time, so more clients would always do more.
 */
export interface Capacity {
  /** The most that was reached. */
  readonly perSecond: number;
  /** With so many clients; on real processes more did not bring more. */
  readonly clients: number;
  readonly steps: readonly {
    readonly clients: number;
    readonly perSecond: number;
    readonly p50: number | null;
    readonly p99: number | null;
    readonly errors: number;
  }[];
}

/** How fresh reads are (Bailis et al., "Probabilistically Bounded Staleness", VLDB 2012). */
export interface Staleness {
  /** By probes: a write, and a read that begins so long after its acknowledgement. */
  readonly fresh: readonly {
    readonly afterMs: number;
    readonly fresh: number;
    readonly reads: number;
    /** 95 % interval of the share (Wilson). */
    readonly low: number;
    readonly high: number;
    /** By the model of the paper, from the same latencies and topology; null where it does not apply. */
    readonly predicted: number | null;
  }[];
  /** From when on 99.9 % of reads are fresh. Measured: the first of the probed times; null when it is none of them. */
  readonly freshAfterMs: { readonly measured: number | null; readonly predicted: number | null };
  /** Over all reads of the load: how many versions behind at most, and their share. */
  readonly versions: readonly { readonly behind: number; readonly share: number; readonly reads: number }[];
  /** Reads that no version could be given to, since the outcome of a write was unclear. */
  readonly excluded: number;
}

export interface FailureResults {
  readonly failure: 'node-down' | 'minority-cut' | 'leader-killed';
  /** Succeeded operations per second while it lasted, as a share of those before. */
  readonly goodput: number;
  /** Share of operations that succeeded while it lasted. */
  readonly available: { readonly read: number; readonly write: number; readonly all: number };
  /** From the failure until operations succeed again as before; null: not while it lasted. */
  readonly recoveredMs: number | null;
}

export interface BenchVerdict {
  /** Whether the subject keeps what it claims. */
  readonly valid: Validity;
  /** Whether reads and writes were linearizable, claimed or not. */
  readonly linearizable: Validity;
  /** Runs that were judged, with faults. */
  readonly runs: number;
  /** The first violation, in a sentence; or why nothing was decided. */
  readonly why?: string;
  /** The command that shows it. */
  readonly repro?: string;
}

/** Two subjects whose runs took turns on the same machine. */
export interface Comparison {
  readonly a: string;
  readonly b: string;
  /** Of what: `p50`, `p99` of all operations. */
  readonly figure: 'p50' | 'p99';
  /** Median of the differences b − a of the pairs, with its 95 % interval. */
  readonly differenceMs: number;
  readonly low: number;
  readonly high: number;
  readonly pairs: number;
  /** Of an exact sign-flip test, corrected for the number of comparisons (Holm). */
  readonly p: number;
  readonly isSignificant: boolean;
}

/** The two sentences on top of the report. */
export interface Recommendation {
  readonly question: 'linearizable' | 'fresh';
  /** The cheapest subject that does; null when none does. */
  readonly subject: string | null;
  /** Begins with the name of the subject, if there is one. */
  readonly sentence: string;
  /** What else a person must know who follows it, a sentence each. */
  readonly details: readonly string[];
}
