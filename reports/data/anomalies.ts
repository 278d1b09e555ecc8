/** Collects the violations that determine a run's verdict, each with its diagnosis, most informative first. */
import type { RunConfig } from '../../harness/contract/config.ts';
import { isAssertion } from '../../harness/contract/functionEvents.ts';
import { guarantees } from '../../harness/contract/guarantee.ts';
import type { Anomaly } from '../../harness/contract/verdict.ts';
import { traceEntriesMax, type NodeState, type SimTrace } from '../../harness/contract/trace.ts';
import { implies } from '../../harness/verdict/levels.ts';
import { findingOf, type Finding } from '../messages/finding.ts';
import { finderOf, type FindMessages } from '../messages/transit.ts';
import { contextOf, type RunContext, type Checked } from '../story/context.ts';
import { diagnose, isLostWithoutFault, rankOf, undiagnosed, type Diagnosis } from '../story/diagnosis.ts';
import type { Printed } from '../story/exception.ts';
import type { Proof } from '../story/findWitness.ts';
import { observationsOf, type Witness } from '../story/witness.ts';
import type { HistoryData, HistoryResults, TimedOperation } from './view.ts';

export interface FoundAnomaly {
  /** 1-based, as in the page's `#violation-1`. */
  readonly number: number;
  /** Every checker that found it. */
  readonly checkers: readonly string[];
  readonly anomaly: Anomaly;
  /** The operations that prove it, in invocation order. */
  readonly offending: readonly TimedOperation[];
  /**
   * A minimal sub-history that fails the same check and contains the witness, in invocation order. Empty if there is
   * none.
   */
  readonly minimal: readonly TimedOperation[];
  /** When the last offending operation completed; null if its events are not in the history. */
  readonly timeNs: number | null;
  readonly diagnosis: Diagnosis;
  /** Only for the first violation, if that is a stale read: a write that the run also lost for good. */
  readonly lostWrite?: Pick<FoundAnomaly, 'anomaly' | 'diagnosis'>;
}

export interface CheckedHistory extends Pick<HistoryData, 'operations' | 'bands'>, Printed {
  readonly results: Checked & Pick<HistoryResults, 'isRecorded'>;
  readonly config?: RunConfig | undefined;
  readonly messages?: FindMessages | undefined;
  readonly trace?:
    | (Pick<SimTrace, 'messages' | 'requests'> & Partial<Pick<SimTrace, 'states' | 'logs'>>)
    | undefined;
  /** The sampled states of a real run. */
  readonly states?: readonly NodeState[] | undefined;
}

/**
 * Guarantees imply each other, so several checkers often report the same anomaly; it is listed once. Violations of
 * guarantees that the run did not require are omitted.
 */
export function anomaliesOf(view: CheckedHistory): FoundAnomaly[] {
  const { judged } = view.results.guarantee;
  const isOptional = (name: string): boolean =>
    guarantees.some((level) => level === name) && !judged.some((level) => level === name);
  const byIdentity = new Map<string, { anomaly: Anomaly; checkers: string[] }>();
  for (const [checker, verdict] of Object.entries(view.results.checkers)) {
    if (isOptional(checker)) continue;
    for (const anomaly of verdict.anomalies) {
      const identity = JSON.stringify([anomaly.key ?? null, anomaly.ops, anomaly.explanation]);
      const known = byIdentity.get(identity);
      if (known) known.checkers.push(checker);
      else byIdentity.set(identity, { anomaly, checkers: [checker] });
    }
  }
  const found = [...byIdentity.values()];
  if (found.length === 0) return [];
  const anomalies = found.map(({ anomaly }) => anomaly);
  const byEvent = operationsByEvent(view, anomalies);
  const byKey = operationsByKey(view, new Set(anomalies.map(({ key }) => key)));
  const proofs = found.map(({ anomaly, checkers }) => ({
    anomaly,
    checkers,
    ...locate(anomaly, byEvent),
    ofKey: byKey.get(anomaly.key) ?? [],
  }));
  // The context takes several passes over the history.
  const isDiagnosed = view.results.isRecorded !== true && !anomalies.some(isAssertion);
  const context = isDiagnosed ? contextFor(proofs, view) : undefined;
  return proofs
    .map((proof) => {
      const diagnosis = context ? diagnose(proof, context) : undiagnosed(proof);
      return { ...proof, minimal: containsWitness(proof.minimal, diagnosis) ? proof.minimal : [], diagnosis };
    })
    .sort(
      (a, b) =>
        rankOf(a.diagnosis) - rankOf(b.diagnosis) ||
        // Checkers minimise only a few of many similar anomalies.
        Number(a.minimal.length === 0) - Number(b.minimal.length === 0) ||
        (a.timeNs ?? Infinity) - (b.timeNs ?? Infinity),
    )
    .map(({ ofKey, ...item }, at) => {
      // The order depends on the history alone, so that all accounts of a run begin with the same violation.
      if (at > 0 || !context) return { number: at + 1, ...item };
      const diagnosis = diagnoseInFull({ ...item, ofKey }, context, view);
      const lostWrite = lostWriteBeside(diagnosis.witness, context, view);
      return { number: 1, ...item, diagnosis, ...(lostWrite && { lostWrite }) };
    });
}

/** Also consults the messages, the states and the nodes' output, which is too slow to do for every violation. */
function diagnoseInFull(proof: Proof, context: RunContext, view: CheckedHistory): Diagnosis {
  const find = finderOf(view);
  const lookUp = (witness: Witness): Finding => ({
    ...(find && findingOf(witness, proof.anomaly.key, { ...view, find })),
  });
  const states = view.trace?.states ?? view.states;
  // A full trace has dropped the later changes of leader.
  const isCutShort = view.trace?.states?.length === traceEntriesMax;
  return diagnose(proof, context, lookUp, isCutShort ? undefined : states);
}

/** A stale read must not hide a lost write, which is worse and may have another cause. */
function lostWriteBeside(
  first: Witness,
  context: RunContext,
  view: CheckedHistory,
): FoundAnomaly['lostWrite'] {
  const { guarantee, checkers } = view.results;
  if (first.kind !== 'stale' || first.order === 'final') return undefined;
  if (!guarantee.judged.some((level) => implies(level, 'no-lost-writes'))) return undefined;
  const anomalies = checkers['no-lost-writes']?.anomalies ?? [];
  const byEvent = operationsByEvent(view, anomalies);
  const byKey = operationsByKey(view, new Set(anomalies.map(({ key }) => key)));
  const proof = anomalies
    .map((anomaly) => ({ anomaly, ...locate(anomaly, byEvent), ofKey: byKey.get(anomaly.key) ?? [] }))
    .find(({ offending }) => !offending.includes(first.newer.operation));
  return proof && { anomaly: proof.anomaly, diagnosis: diagnoseInFull(proof, context, view) };
}

function contextFor(proofs: readonly Proof[], view: CheckedHistory): RunContext {
  const context = contextOf(view, view.results, view.config);
  const losesWithoutFault = proofs.some((proof) => isLostWithoutFault(diagnose(proof, context), view.bands));
  return { ...context, losesWithoutFault };
}

/**
 * Whether the minimal sub-history contains the witness. Minimisation can keep different operations from those in the
 * explanation, and the diagram would then contradict the text.
 */
function containsWitness(minimal: readonly TimedOperation[], { witness }: Diagnosis): boolean {
  const named = observationsOf(witness).slice(0, witness.kind === 'other' ? 1 : undefined);
  return named.every(({ operation }) => minimal.includes(operation));
}

function locate(
  anomaly: Anomaly,
  byEvent: ReadonlyMap<number, TimedOperation>,
): Pick<FoundAnomaly, 'offending' | 'minimal' | 'timeNs'> {
  const operationsOf = (events: readonly number[]): TimedOperation[] =>
    [...new Set(events.flatMap((event) => byEvent.get(event) ?? []))].sort((a, b) => a.index - b.index);
  const offending = operationsOf(anomaly.ops);
  const timeNs = offending.length === 0 ? null : Math.max(...offending.map((operation) => operation.endNs));
  return { offending, minimal: operationsOf(anomaly.minimal ?? []), timeNs };
}

/** The operations on each of these keys, in invocation order. */
function operationsByKey(
  { operations }: CheckedHistory,
  keys: ReadonlySet<string | undefined>,
): ReadonlyMap<string | undefined, readonly TimedOperation[]> {
  const byKey = new Map([...keys].map((key) => [key, [] as TimedOperation[]]));
  for (const operation of operations) byKey.get(operation.operation.invocation.key)?.push(operation);
  return byKey;
}

/** Maps each event that the anomalies refer to onto its operation. */
function operationsByEvent(view: CheckedHistory, anomalies: readonly Anomaly[]): Map<number, TimedOperation> {
  const wanted = new Set(anomalies.flatMap(({ ops, minimal = [] }) => [...ops, ...minimal]));
  const byEvent = new Map<number, TimedOperation>();
  for (const operation of view.operations) {
    const completion = operation.operation.completion?.index;
    if (wanted.has(operation.index)) byEvent.set(operation.index, operation);
    if (completion !== undefined && wanted.has(completion)) byEvent.set(completion, operation);
  }
  return byEvent;
}
