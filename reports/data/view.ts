/**
 * The data that all panels share: the run, and what is derived from its history. A malformed history still gets a page,
 * with the verdict and the error.
 */
import { fieldsOf } from '../../nodes/kernel/wire.ts';
import { breakpointEvent, type BreakpointHit } from '../../harness/contract/breakpoint.ts';
import type { RunConfig } from '../../harness/contract/config.ts';
import { MalformedHistory, operationsOf, type Op, type Operation } from '../../harness/contract/event.ts';
import type { Linearization } from '../../harness/contract/linearization.ts';
import type { Results } from '../../harness/contract/results.ts';
import type { Traced } from '../../harness/contract/trace.ts';
import type { SequentialSpec } from '../../harness/specs/spec.ts';
import type { FindMessages } from '../messages/transit.ts';
import { bandsOf, type Band } from './bands.ts';
import { describerOf, outcomeOf, type DescribedOperation, type Outcome } from './describe.ts';

/** Facts about the machine and the versions, by the name under which they are shown, in order. */
export type Environment = Readonly<Record<string, string | number>>;

/** The results that a history has even without a run. */
export interface HistoryResults extends Omit<
  Results,
  'model' | 'workload' | 'seed' | 'faults' | 'probes' | 'repro'
> {
  readonly model?: string;
  readonly repro?: string;
  /** Set if another tool recorded the history: its faults and the meaning of its operations are then unknown. */
  readonly isRecorded?: boolean;
}

interface HistoryInput {
  readonly history: readonly Op[];
  readonly results: HistoryResults;
  readonly linearizations?: readonly Linearization[];
  /** What each checker decides, in a sentence, by its name. */
  readonly meanings?: Readonly<Record<string, string>>;
  /** What a node had printed by a time of the run, if that is known. */
  readonly printedBy?: (node: string, timeNs: number) => PrintedLines | undefined;
  /** The message log, if the harness carried the messages. */
  readonly messages?: FindMessages;
  /** Of a simulated run. It replaces the message log. */
  readonly trace?: Traced;
}

export interface ReportInput extends HistoryInput {
  readonly config: RunConfig;
  readonly results: Results;
  readonly environment: Environment;
  /** A user's spec may describe operations in its own way. */
  readonly spec?: SequentialSpec | undefined;
}

/** The last lines of a node's output, as it wrote them. */
export interface PrintedLines {
  readonly stdout: readonly string[];
  readonly stderr: readonly string[];
}

/** An operation with its times. */
export interface TimedOperation {
  readonly operation: DescribedOperation;
  /** Index of its invocation. */
  readonly index: number;
  readonly startNs: number;
  /** When it was completed; the end of the history for an open one. */
  readonly endNs: number;
  readonly outcome: Outcome;
}

/** What a history alone shows. */
export interface Happenings {
  readonly operations: readonly TimedOperation[];
  readonly bands: readonly Band[];
  /** The messages after which a sweep injected its faults. */
  readonly breakpoints?: readonly BreakpointHit[];
  readonly endNs: number;
  /** Why the operations could not be paired. */
  readonly malformed: string | null;
}

/** What the report of any history shows. */
export interface HistoryView extends HistoryInput, Happenings {
  /** If not, each event's time is its index, and no times are shown. */
  readonly isTimed: boolean;
}

/** What the report of a run shows. */
export type ReportView = ReportInput & HistoryView;

export function viewOf(input: ReportInput): ReportView {
  return { ...input, ...happeningsOf(input.history, input.spec && describerOf(input.spec)), isTimed: true };
}

export function happeningsOf(
  history: readonly Op[],
  describe?: (operation: Operation) => string,
): Happenings {
  let endNs = 0;
  for (const op of history) endNs = Math.max(endNs, op.timeNs);
  const { operations, malformed } = paired(history);
  return {
    operations: operations.map((operation) =>
      timed(describe ? { ...operation, description: describe(operation) } : operation, endNs),
    ),
    bands: bandsOf(history, endNs),
    breakpoints: history.filter(isBreakpoint).map(({ value }) => value as unknown as BreakpointHit),
    endNs,
    malformed,
  };
}

function isBreakpoint({ process, f, value }: Op): boolean {
  return process === 'nemesis' && f === breakpointEvent && typeof fieldsOf(value)['name'] === 'string';
}

function paired(history: readonly Op[]): { operations: Operation[]; malformed: string | null } {
  try {
    return { operations: operationsOf(history), malformed: null };
  } catch (error) {
    if (!(error instanceof MalformedHistory)) throw error;
    return { operations: [], malformed: `event ${error.index}: ${error.message}` };
  }
}

function timed(operation: DescribedOperation, historyEndNs: number): TimedOperation {
  const { invocation, completion } = operation;
  return {
    operation,
    index: invocation.index,
    startNs: invocation.timeNs,
    endNs: Math.max(completion?.timeNs ?? historyEndNs, invocation.timeNs),
    outcome: outcomeOf(operation),
  };
}
