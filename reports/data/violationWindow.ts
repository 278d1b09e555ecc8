/**
 * Selects the operations to draw around a violation: the offending operations and a readable number of their nearest
 * neighbours on the same key. Failed operations had no effect and are omitted unless they are part of the proof.
 */
import type { Process } from '../../harness/contract/event.ts';
import type { Json } from '../../harness/base/json.ts';
import { isAssertion } from '../../harness/contract/functionEvents.ts';
import { sameValue } from '../../harness/specs/describe.ts';
import type { FoundAnomaly } from './anomalies.ts';
import { appendsDisplaced, disputedElementIn, type DisputedElement } from './disputedElement.ts';
import { isBefore, isRead, observationOf } from '../story/observations.ts';
import { lastWriteBefore } from '../story/registers.ts';
import { observationsOf } from '../story/witness.ts';
import type { HistoryView, TimedOperation } from './view.ts';
import type { Anomaly } from '../../harness/contract/verdict.ts';

export const shownMax = 16;
/** Keeps a client that polls a key from filling the diagram. */
const perProcessMax = 3;
const offendingMax = 12;
/** Operations that started after the violation explain little. */
const laterMax = 2;

export interface ViolationWindow {
  /** In invocation order. */
  readonly shown: readonly TimedOperation[];
  readonly offending: ReadonlySet<TimedOperation>;
  readonly culprit: TimedOperation | undefined;
  /** Number of operations on the key, or in the whole history if the anomaly has no key. */
  readonly ofKey: number;
  readonly disputed?: DisputedElement | undefined;
}

export function violationWindowOf(view: HistoryView, found: FoundAnomaly): ViolationWindow {
  const { anomaly } = found;
  // The others are repetitions, or came long before.
  if (isAssertion(anomaly)) {
    const last = found.offending.slice(-1);
    return {
      shown: found.offending,
      offending: new Set(last),
      culprit: last[0],
      ofKey: view.operations.length,
    };
  }
  const candidates = view.operations.filter(
    ({ operation, outcome }) =>
      outcome !== 'fail' && (anomaly.key === undefined || operation.invocation.key === anomaly.key),
  );
  const mentioned = mentionedIn(found);
  const [culprit] = mentioned;
  const offending = new Set(nearest(found.offending, culprit, offendingMax));
  const disputed = disputedIn(found);
  for (const operation of [...mentioned, ...disagreeing(found, disputed)]) offending.add(operation);
  const others = candidates.filter((operation) => !offending.has(operation));
  const isLater = ({ startNs }: TimedOperation): boolean => culprit !== undefined && startNs > culprit.endNs;
  const later = nearest(others.filter(isLater), culprit, laterMax);
  const slots = Math.max(4, shownMax - offending.size - later.length);
  const earlier = nearest(
    lastFewPerProcess(others.filter((operation) => !isLater(operation))),
    culprit,
    slots,
  );
  const shown = [...offending, ...earlier, ...later].sort((a, b) => a.index - b.index);
  const { key } = anomaly;
  const ofKey = candidates.length > 0 || key === undefined ? candidates.length : transactionsOn(key, view);
  return { shown, offending, culprit: isMutual(anomaly) ? undefined : culprit, ofKey, disputed };
}

function disputedIn({ offending, minimal }: FoundAnomaly): DisputedElement | undefined {
  return disputedElementIn(
    offending.map(({ operation }) => operation),
    minimal.map(({ operation }) => operation),
  );
}

/** The two operations that disagree on the element. */
function disagreeing(
  { offending }: FoundAnomaly,
  disputed: DisputedElement | undefined,
): readonly TimedOperation[] {
  return offending.filter(({ operation }) => operation === disputed?.read || operation === disputed?.other);
}

/** The window without the operations that only give context. */
export function decidingPart(window: ViolationWindow, found: FoundAnomaly): ViolationWindow {
  if (isAssertion(found.anomaly)) return { ...window, shown: window.shown.slice(-1) };
  const { witness } = found.diagnosis;
  const deciding = new Set(witness.kind === 'other' ? found.offending : mentionedIn(found));
  if (witness.kind === 'stale' && witness.overwritten) deciding.add(witness.overwritten.operation);
  return { ...window, shown: window.shown.filter((one) => deciding.has(one)) };
}

/** Whether the operations contradict each other, so that none of them is marked as the incorrect one. */
export function isMutual({ dependencies }: Anomaly): boolean {
  return dependencies !== undefined;
}

/** `T2`, if the explanation has such a name for the operation invoked at this index. */
export function tagOf({ transactions = [], dependencies = [] }: Anomaly, index: number): string {
  if (transactions.includes(index)) return `T${transactions.indexOf(index) + 1}`;
  // A Kafka transaction is split, so a cycle can enter it at one operation and leave it at another.
  const entering = dependencies.find(({ to }) => to === index);
  const previous = entering ? transactions.indexOf(entering.from) : -1;
  return previous < 0 ? '' : `T${((previous + 1) % transactions.length) + 1}`;
}

/** The operation at which a violation is shown, even if it is mutual. */
export function culpritIn(found: FoundAnomaly): TimedOperation | undefined {
  return mentionedIn(found)[0];
}

/** The operations mentioned in the explanation, culprit first. */
function mentionedIn({ diagnosis: { witness } }: FoundAnomaly): readonly TimedOperation[] {
  const mentioned = observationsOf(witness).map(({ operation }) => operation);
  if (witness.kind === 'diverged' && witness.write) return [...mentioned, witness.write.operation];
  return witness.kind === 'other' ? mentioned.slice(0, 1) : mentioned;
}

/** Counts the transactions that access the key, since transactions have no key of their own. */
function transactionsOn(key: string, { operations }: HistoryView): number {
  return operations.filter(({ operation: { invocation }, outcome }) => {
    const { value } = invocation;
    if (outcome === 'fail' || !Array.isArray(value)) return false;
    return (value as readonly Json[]).some((micro) => {
      const accessedKey = Array.isArray(micro) ? (micro as readonly Json[])[1] : undefined;
      return accessedKey === key || JSON.stringify(accessedKey) === key;
    });
  }).length;
}

/** Maximum number of operations drawn from a minimal sub-history. */
const minimalMax = 24;

/**
 * A window with only the minimal sub-history; `ofKey` counts all of its operations. For a counter or a set, that
 * sub-history is a long list of additions, so a missing element is illustrated by the checker's proof instead, and a
 * wrong sum gets no diagram.
 */
export function minimalWindowOf(found: FoundAnomaly): ViolationWindow | undefined {
  const { witness } = found.diagnosis;
  const minimal = witness.kind === 'stale' && witness.isElement ? found.offending : withFailedReleases(found);
  if (minimal.length === 0 || (witness.kind !== 'other' && minimal.length > offendingMax)) return undefined;
  const [culprit] = mentionedIn(found);
  // Minimising can end with another cycle than the one that is explained.
  if (isMutual(found.anomaly) && !found.offending.every((one) => minimal.includes(one))) return undefined;
  const disputed = disputedIn(found);
  const drawn = minimal.length > offendingMax ? decidingAmong(minimal, found, disputed) : minimal;
  const shown = [...nearest(drawn, culprit, minimalMax)].sort((a, b) => a.index - b.index);
  if (isMutual(found.anomaly))
    return { shown, offending: new Set(found.offending), culprit: undefined, ofKey: minimal.length };
  return { shown, offending: new Set(culprit ? [culprit] : []), culprit, ofKey: minimal.length, disputed };
}

/** Leaves out the updates that only account for a list's other elements, if the disputed one is known. */
function decidingAmong(
  minimal: readonly TimedOperation[],
  found: FoundAnomaly,
  disputed: DisputedElement | undefined,
): readonly TimedOperation[] {
  if (disputed === undefined || isMutual(found.anomaly)) return minimal;
  const appends = minimal.filter(({ operation }) => appendsDisplaced(operation, disputed));
  if (found.offending.length <= offendingMax) return [...new Set([...found.offending, ...appends])];
  return [...new Set([...mentionedIn(found), ...disagreeing(found, disputed), ...appends])];
}

/** If the witness's read lacks an acknowledged write that the witness does not name: the last one before it. */
export function lostWriteOf(
  { operations }: HistoryView,
  { anomaly, diagnosis }: FoundAnomaly,
): TimedOperation | undefined {
  const { witness } = diagnosis;
  if (witness.kind === 'diverged')
    return witness.write?.operation.outcome === 'ok' ? witness.write.operation : undefined;
  const [read] = observationsOf(witness);
  if (anomaly.kind !== 'not-repaired' || read === undefined) return undefined;
  const write = lastWriteBefore(read, operations);
  return write === undefined || sameValue(write.value, read.value) ? undefined : write.operation;
}

/** If the text blames another node than the one that was read: its own last read before that. */
function peerReadOf(
  { operations }: HistoryView,
  { anomaly, diagnosis: { witness } }: FoundAnomaly,
): TimedOperation | undefined {
  if (witness.kind !== 'outcome' || witness.peer === undefined) return undefined;
  return operations.findLast(
    (one) =>
      isRead(one) &&
      one.operation.invocation.key === anomaly.key &&
      observationOf(one).node === witness.peer &&
      isBefore(one, witness.request.operation),
  );
}

/** Adds the operations that the text relies on, and the proof does not. */
export function withMentioned(
  view: HistoryView,
  found: FoundAnomaly,
  window: ViolationWindow,
): ViolationWindow {
  const mentioned = [lostWriteOf(view, found), peerReadOf(view, found)].filter((one) => one !== undefined);
  const shown = [...new Set([...window.shown, ...mentioned])].sort((a, b) => a.index - b.index);
  if (shown.length === window.shown.length) return window;
  return { ...window, shown, ofKey: Math.max(window.ofKey, shown.length) };
}

/** A failed release has no effect, so minimising drops it, but it shows why the lock was still held. */
function withFailedReleases({ minimal, offending }: FoundAnomaly): readonly TimedOperation[] {
  const failed = offending.filter(
    ({ operation, outcome }) => outcome === 'fail' && operation.invocation.f === 'release',
  );
  return minimal.length === 0 ? [] : [...new Set([...minimal, ...failed])];
}

/** The last few operations of each process, latest first. */
function lastFewPerProcess(operations: readonly TimedOperation[]): readonly TimedOperation[] {
  const taken = new Map<Process, number>();
  return operations.toReversed().filter(({ operation }) => {
    const { process } = operation.invocation;
    const number = (taken.get(process) ?? 0) + 1;
    taken.set(process, number);
    return number <= perProcessMax;
  });
}

/** The operations closest in time to the culprit, overlapping operations first. */
function nearest(
  operations: readonly TimedOperation[],
  culprit: TimedOperation | undefined,
  numberMax: number,
): readonly TimedOperation[] {
  if (operations.length <= numberMax) return operations;
  if (!culprit) return operations.slice(-numberMax);
  return [...operations]
    .sort((a, b) => distanceNs(a, culprit) - distanceNs(b, culprit) || b.index - a.index)
    .slice(0, numberMax);
}

/**
 * The time between two operations; 0 if they overlap. Indeterminate operations overlap everything that follows and
 * would fill the diagram, so any operation that is not ok is treated as lasting at most one second.
 */
function distanceNs(operation: TimedOperation, culprit: TimedOperation): number {
  const endNs =
    operation.outcome === 'ok' ? operation.endNs : Math.min(operation.endNs, operation.startNs + 1e9);
  return Math.max(0, culprit.startNs - endNs, operation.startNs - culprit.endNs);
}
