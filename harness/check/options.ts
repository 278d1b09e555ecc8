/** The options of `checkFile`, and their resolved forms. */
import type { Guarantee } from '../contract/guarantee.ts';
import type { Json } from '../base/json.ts';
import type { Budget } from '../checkers/checker.ts';
import type { RunConfig } from '../contract/config.ts';
import { guaranteeNamed } from '../verdict/guaranteeNamed.ts';
import type { Reading } from '../history/columns/events.ts';
import { overridden, validMapping, type Mapping } from '../history/tables/mapping.ts';
import type { Columns } from '../history/tables/roles.ts';
import type { SequentialSpec } from '../specs/spec.ts';
import type { CheckPlan } from '../verdict/checkPlan.ts';
import type { Effort as CheckEffort } from '../verdict/runChecks.ts';
import type { Subject } from '../verdict/levels.ts';

export const defaultBudgetSeconds = 60;

export type CheckProgress =
  | { readonly phase: 'reading'; readonly bytes: number }
  | { readonly phase: 'checking'; readonly operations: number };

/** A user's own spec and checkers (specFile.ts), applied to one history. */
export type CustomChecks = (
  config: RunConfig | undefined,
  guarantee: Guarantee | undefined,
) => { readonly spec: SequentialSpec | undefined; readonly plan: CheckPlan };

/** The flags of `check` in camel case. `nilRead`, `failedCas` and `ownWrites` default to the format's conventions. */
export interface CheckFileOptions extends Partial<Reading> {
  /** Default: inferred from the operations. */
  readonly spec?: string;
  /** Replaces `spec`. */
  readonly ownChecks?: CustomChecks;
  /** A guarantee, or `strongest`. Default: what the run claimed, or else the strongest guarantee of the spec. */
  readonly guarantee?: string;
  /** Default: `auto`, which detects the format. */
  readonly format?: string;
  /** How to read the file. `spec`, `columns` and `initial` take precedence over it. */
  readonly mapping?: Mapping;
  readonly columns?: Columns;
  readonly sort?: 'file' | 'time';
  readonly initial?: Json;
  /** Time limit for reading and searching, in seconds. The verdict is unknown if it runs out. */
  readonly budget?: number;
  /** Compute only the verdict: no minimal counterexamples and no other guarantees. */
  readonly brief?: boolean;
  /** Return as soon as the verdict is known. Reading the anomalies then explains them, within a time that starts at once (checkClock.ts). */
  readonly explainsLater?: boolean;
  /** Also measure how stale the reads of an invalid history were. `summary`: only what the terminal shows. */
  readonly measure?: boolean | 'summary';
  /** Also write the history to this file, as Jepsen's EDN. */
  readonly exportEdn?: string;
  /**
   * Polled at every progress point. The check never yields, so once it has started only `onProgress` can abort it.
   */
  readonly signal?: AbortSignal;
  /** Called synchronously and often; throttle anything expensive. */
  readonly onProgress?: (progress: CheckProgress) => void;
}

/** The options that determine how a file is read and what is checked. */
export interface InputOptions extends Pick<CheckFileOptions, 'sort' | 'ownChecks'> {
  readonly guarantee?: Guarantee | 'strongest';
  /** Contains only the user's explicit choices. */
  readonly mapping: Mapping;
  readonly reading: Partial<Reading>;
  /** Overrides the default plan. */
  readonly plan?: (subject: Subject) => CheckPlan;
}

export interface Effort extends Omit<CheckEffort, 'budget'> {
  /** Starts the budget for one pass over a history with this many operations. */
  readonly startBudget: (operations: number) => Budget;
}

/** Throws UsageError for an invalid mapping or guarantee. */
export function inputOptionsOf(options: CheckFileOptions): InputOptions {
  const { guarantee, sort, mapping, columns, spec, initial, nilRead, failedCas, ownWrites } = options;
  return {
    ...(sort && { sort }),
    ...(options.ownChecks && { ownChecks: options.ownChecks }),
    mapping: overridden(mapping === undefined ? {} : validMapping(mapping), {
      ...(columns && { columns }),
      ...(spec !== undefined && { spec }),
      ...(initial !== undefined && { initial }),
    }),
    reading: {
      ...(nilRead && { nilRead }),
      ...(failedCas && { failedCas }),
      ...(ownWrites && { ownWrites }),
    },
    ...(guarantee !== undefined && { guarantee: guaranteeNamed(guarantee, 'strongest') }),
  };
}
