/** The verdict of a run: results.json. */
import type { Guarantee } from '../../nodes/kernel/model.ts';
import type { JsonObject } from '../../nodes/kernel/wire.ts';
import type { Validity, Verdict } from './verdict.ts';

/** What a fault did in a run, and whether it bit. */
export interface FaultReport {
  /** Entries that started. */
  readonly injected: number;
  /** Entries whose target did not exist, or whose actions all failed. */
  readonly unavailable: number;
  readonly activeMs: number;
  /** Entries that hit the node which led at that moment. */
  readonly leaderHit: number;
  readonly effective: boolean;
}

/** What a person asks first, whatever was claimed. Null: the run does not show it. */
export interface Figures {
  /** How long after the last fault was healed all nodes agreed, as soon as they were asked. */
  readonly convergedMs: number | null;
  /** Acknowledged writes that are missing in the end. */
  readonly lost: number | null;
  /** Reads that did not show the newest value, of so many. */
  readonly staleReads: { readonly stale: number; readonly reads: number } | null;
  /** Of each figure that is null: why the run does not show it. */
  readonly whyNot?: Readonly<Partial<Record<FigureName, string>>>;
}

/** What a run of a program for Maelstrom took. Null: the run does not show it. */
export interface Traffic {
  /** Between nodes, and to services and back. */
  readonly messagesPerOperation: number | null;
  /** From the moment that a value was acknowledged until every node that was read had it. */
  readonly spreadMs: { readonly median: number; readonly max: number } | null;
  /** The share of operations that succeeded. */
  readonly availability: number | null;
  /** Thresholds that were missed, in words. */
  readonly missed?: readonly string[];
  /** Which of Fly.io's challenges was set, and whether it is solved. */
  readonly challenge?: {
    readonly name: string;
    readonly title: string;
    readonly isSolved: boolean;
    /** Its settings that the run did not meet, such as `--time-limit 20`. Then it is not solved. */
    readonly unmet?: readonly string[];
  };
}

export type FigureName = 'convergedMs' | 'lost' | 'staleReads';

/** A request of a client, and how a node took it, for people. */
export interface Exchange {
  /** What the client wanted: `read`, `write` … */
  readonly operation: string;
  readonly node: string;
  /** `GET /get/k1`, with its body behind it. */
  readonly request: string;
  /** The same for a shell, where the request travels over HTTP. */
  readonly curl?: string;
  /** Status and beginning of the answer, or what came instead of one. */
  readonly answer: string;
  /** What is wrong with that. */
  readonly why: string;
}

/** Why there is nothing to judge: the program under test was not built, did not start, or is spoken to wrongly. */
export interface Problem {
  readonly kind: 'build' | 'start' | 'no-answer' | 'api';
  /** All of it in words, with the last lines that the program printed where these may help. */
  readonly explanation: string;
  /** One for each kind of operation that was not understood. */
  readonly exchanges?: readonly Exchange[];
  /** Members of submission.json that would mend it, as far as the answers tell. */
  readonly suggestion?: JsonObject;
}

/** A crash or a broken invariant in a simulated run. It ends the run, and the history need not show it. */
export interface InternalFailure {
  /** `crash`, or the name of the invariant. */
  readonly kind: string;
  readonly node: string;
  readonly timeNs: number;
  readonly explanation: string;
}

export interface Results {
  /** Did the system hold what it claims (or what --guarantee asked)? */
  readonly valid: Validity;
  /** Why it is not `true`, a sentence each. */
  readonly reasons: readonly string[];
  /** Only where the program under test could not be judged. */
  readonly problem?: Problem;
  readonly internalFailure?: InternalFailure;
  readonly model: string;
  /** The name of the program, if it is not the model itself. */
  readonly submission?: string;
  /** Of programs written for Maelstrom. */
  readonly traffic?: Traffic;
  /** The database that was run, if it was one: what its makers promise with these options. */
  readonly system?: { readonly version: string | null; readonly promise: string };
  readonly workload: string;
  readonly seed: number;
  readonly guarantee: {
    readonly claimed: readonly Guarantee[];
    /** Whether the whole claim held; null where nothing is claimed, or the run judges something else. */
    readonly claimHeld?: Validity | null;
    readonly judged: readonly Guarantee[];
    /** Of claimed levels that the workload has no checker for: the names of the checkers that stand for them. */
    readonly instead?: Readonly<Partial<Record<Guarantee, readonly string[]>>>;
    readonly held: readonly Guarantee[];
    readonly violated: readonly Guarantee[];
    readonly undecided: readonly Guarantee[];
    /** The maximal ones of `held`. */
    readonly strongestHeld: readonly Guarantee[];
    /** Of the levels that no checker of their own decided: the level whose verdict decides them. */
    readonly impliedBy?: Readonly<Partial<Record<Guarantee, Guarantee>>>;
  };
  readonly checkers: Readonly<Record<string, Verdict>>;
  readonly operations: { readonly ok: number; readonly fail: number; readonly info: number };
  readonly figures?: Figures;
  readonly faults: Readonly<Record<string, FaultReport>>;
  /** Things that the run reached, counted: leader changes, retries … */
  readonly probes: Readonly<Record<string, number>>;
  /** What deserves a look but decides nothing: a fault without effect, a node that exited by itself … */
  readonly warnings: readonly string[];
  readonly repro: string;
}
