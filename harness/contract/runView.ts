/** A snapshot of a run for the live view. It is plain data and can be taken at any time. */
import type { NodeId } from '../base/ids.ts';
import type { Coded } from './messages/message.ts';

/**
 * `warm-up`: clients run without faults. `faults`: clients and the nemesis run. `heal`: all faults are undone.
 * `recovery`: waiting for every node to respond. Then `final-reads` and `done`.
 */
export type Phase = 'warm-up' | 'faults' | 'heal' | 'recovery' | 'final-reads' | 'done';

/** A fault that is active now. */
export interface ActiveFault {
  readonly entry: number;
  readonly fault: string;
  /** Such as `partition isolate-leader n3`. */
  readonly description: string;
  readonly sinceMs: number;
}

export interface RunView extends Coded {
  readonly phase: Phase;
  /** Time since the start of the run, and time left until the limit (0 once it has passed). */
  readonly elapsedMs: number;
  readonly remainingMs: number;
  /** Set once the healed cluster has accepted no write. If it accepts none for this much longer, it has stalled. */
  readonly stallLimitMs?: number;
  /** Client operations so far, by outcome; `open` are in flight. */
  readonly operations: {
    readonly ok: number;
    readonly fail: number;
    readonly info: number;
    readonly open: number;
  };
  /** How many of the `fail` operations are a cas that found another value. */
  readonly mismatches?: number;
  /** Latency of `ok` operations in the last one to two seconds, or null if there were none. */
  readonly latencyMs: { readonly p50: number; readonly p99: number } | null;
  readonly activeFaults: readonly ActiveFault[];
  readonly leader: NodeId | null;
  readonly term: number | null;
  /** Counts of notable events, such as `leader-changes`, `retries`, `redirects` and `duplicates`. */
  readonly probes: Readonly<Record<string, number>>;
  /** Such as an unexpected node exit, or an action that was not performed. */
  readonly warnings: readonly string[];
}
