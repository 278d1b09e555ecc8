/**
 * The data that all panels share: the run, and values derived from its history. A malformed history still gets a
 * page, with the verdict and the error.
 */
import { expectedIn, type Expected } from '../../harness/checkers/expectations.ts';
import { fieldsOf } from '../../harness/base/json.ts';
import { breakpointEvent, type BreakpointHit } from '../../harness/contract/breakpoint.ts';
import { roundEvents } from '../../harness/contract/round.ts';
import type { RunConfig } from '../../harness/contract/config.ts';
import {
  MalformedHistory,
  operationsOf,
  type Op,
  type OpList,
  type Operation,
} from '../../harness/contract/event.ts';
import type { ByLanguage, Language } from '../../harness/contract/language.ts';
import type { Linearization } from '../../harness/contract/linearization.ts';
import { errorIn, localized, type Phrase } from '../../harness/contract/messages/index.ts';
import type { InternalFailure, Results } from '../../harness/contract/results.ts';
import type { Descriptions } from '../../harness/contract/system.ts';
import type { NodeState, SimTrace } from '../../harness/contract/trace.ts';
import type { SequentialSpec } from '../../harness/specs/spec.ts';
import type { FindMessages } from '../messages/transit.ts';
import { rolesOf, withOwnNames, withRoleNames, type OwnNames } from '../story/names.ts';
import { bandsOf, type Band } from './bands.ts';
import { allTurnsOf, type Turn } from './turns.ts';
import { describerOf, outcomeOf, type DescribedOperation, type OperationEnding } from './describe.ts';

/** Machine and version details, keyed by label, in display order. */
export type Environment = Readonly<Record<string, string | number>>;

/** The subset of results that is available for a history without a run. */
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
  readonly history: OpList;
  readonly results: HistoryResults;
  /** Default: English. */
  readonly language?: Language | undefined;
  /** A user's spec may describe operations in its own way. */
  readonly spec?: SequentialSpec | undefined;
  readonly linearizations?: readonly Linearization[];
  /** An invariant that the nodes broke, if `results` leave it out to show what clients saw. */
  readonly brokenInvariant?: InternalFailure | undefined;
  /** A one-sentence description of each checker, keyed by name. */
  readonly meanings?: Readonly<Record<string, Phrase>>;
  /** A node's output up to a given time in the run, if available. */
  readonly printedBy?: (node: string, timeNs: number) => PrintedLines | undefined;
  /** The end of everything that a node printed. */
  readonly outputOf?: (node: string) => string;
  /** The message log, if the harness relayed the messages. */
  readonly messages?: FindMessages;
  /** How a reference model labels its messages. The log has the labels only in English. */
  readonly describe?: Descriptions | undefined;
  /** The trace of a simulated run. Replaces the message log. */
  readonly trace?: SimTrace;
  /** The sampled states of a real run, sorted by time. A simulated run has them in its trace. */
  readonly states?: readonly NodeState[];
}

export interface ReportInput extends HistoryInput {
  readonly history: readonly Op[];
  readonly config: RunConfig;
  readonly results: Results;
  readonly environment: Environment;
  /** The options that were set, as `name=value`. Default: those that the repro command names. */
  readonly changedOptions?: readonly string[];
  /** The mistake that the run's directed test looks for. */
  readonly mistake?: Phrase | undefined;
  /** What the nodes left in the run folder. */
  readonly nodeFiles?: readonly NodeFiles[];
}

/** The names of the logs in a node's folder that are not empty. */
export interface NodeFiles {
  readonly node: string;
  readonly files: readonly string[];
}

/** The last lines of a node's output, verbatim. */
export interface PrintedLines {
  readonly stdout: readonly string[];
  readonly stderr: readonly string[];
}

/** An operation with its start and end times. */
export interface TimedOperation {
  readonly operation: DescribedOperation;
  /** Index of its invocation. */
  readonly index: number;
  readonly startNs: number;
  /** Completion time, or the end of the history for an open operation. */
  readonly endNs: number;
  readonly outcome: OperationEnding;
  /** What a directed test recorded about it. */
  readonly expected?: Omit<Expected, 'op' | 'outcome'>;
}

/** Data derived from the history alone. */
export interface HistoryData {
  readonly operations: readonly TimedOperation[];
  readonly bands: readonly Band[];
  /** The messages after which a sweep injected its faults. */
  readonly breakpoints?: readonly BreakpointHit[];
  /** When a change of the cluster's members was first requested, by a fault or in a round. */
  readonly membersChangedNs?: number | undefined;
  readonly endNs: number;
  /** Why invocations and completions could not be paired; null if they could. */
  readonly malformed: string | null;
}

/** Data for the report of any history. */
export interface HistoryView extends HistoryInput, HistoryData {
  /** If false, each event's time is its index, and no times are shown. */
  readonly isTimed: boolean;
  readonly roles?: OwnNames;
  /** Only a run has them. */
  readonly turns?: readonly Turn[];
}

/** Data for the report of a run. */
export type ReportView = ReportInput & HistoryView;

export function viewOf(input: ReportInput): ReportView {
  const { history, spec, config, language = 'en' } = input;
  const results = localized(input.results, language);
  const data = historyDataOf(history, spec && describerOf(spec), results.internalFailure?.timeNs, language);
  const roles = rolesOf(config);
  return {
    ...input,
    ...data,
    roles,
    results: withRoleNames(results, config),
    bands: data.bands.map((band) => ({ ...band, label: withOwnNames(band.label, roles) })),
    turns: allTurnsOf(history, config, language),
    isTimed: true,
  };
}

/** Adds the role of each node that the text mentions. */
export function withRoles({ roles }: Pick<HistoryView, 'roles'>, text: string): string {
  return roles === undefined ? text : withOwnNames(text, roles);
}

/** The recorded states of a real or simulated run. */
export function statesOf({ trace, states }: Pick<HistoryView, 'trace' | 'states'>): readonly NodeState[] {
  return trace?.states ?? states ?? [];
}

const shortRunOperationsMax = 40;

/** A short run, such as a shrunk one, can be drawn whole, and has too few operations for statistics. */
export function isShortRun({ operations }: Pick<HistoryData, 'operations'>): boolean {
  return operations.length <= shortRunOperationsMax;
}

/** `failedNs`: when the cluster failed inside, which can be after the last event. Open faults last at least until then. */
export function historyDataOf(
  history: readonly Op[],
  describe?: (operation: Operation) => string,
  failedNs: number = 0,
  language: Language = 'en',
): HistoryData {
  let endNs = failedNs;
  for (const op of history) endNs = Math.max(endNs, op.timeNs);
  const { operations, malformed } = paired(history, language);
  const expectations = expectedIn(history);
  return {
    operations: operations.map((operation) => {
      const each = timed(describe ? { ...operation, description: describe(operation) } : operation, endNs);
      const expected = expectations.get(each.index);
      return expected === undefined ? each : { ...each, expected };
    }),
    ...nemesisDataOf(history, endNs, language),
    endNs,
    malformed,
  };
}

/** What the nemesis events say. */
export function nemesisDataOf(
  history: OpList,
  endNs: number,
  language: Language = 'en',
): Pick<HistoryData, 'bands' | 'breakpoints' | 'membersChangedNs'> {
  const events = nemesisEventsOf(history);
  return {
    bands: bandsOf(events, endNs, language),
    breakpoints: events.filter(isBreakpoint).map(({ value }) => value as unknown as BreakpointHit),
    membersChangedNs: events.find(({ f }) => f === 'start-membership' || f === roundEvents.change)?.timeNs,
  };
}

export function nemesisEventsOf(history: OpList): readonly Op[] {
  const events: Op[] = [];
  for (const op of history) if (op.process === 'nemesis') events.push(op);
  return events;
}

function isBreakpoint({ process, f, value }: Op): boolean {
  return process === 'nemesis' && f === breakpointEvent && typeof fieldsOf(value)['name'] === 'string';
}

const eventWord: ByLanguage<string> = { en: 'event', es: 'evento' };

function paired(
  history: readonly Op[],
  language: Language,
): { operations: Operation[]; malformed: string | null } {
  try {
    return { operations: operationsOf(history), malformed: null };
  } catch (error) {
    if (!(error instanceof MalformedHistory)) throw error;
    return {
      operations: [],
      malformed: `${eventWord[language]} ${error.index}: ${errorIn(error, language)}`,
    };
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
