/** What a directed test did on the way to a violation, taken from the history, so that it names the actual nodes. */
import { groupedBy } from '../../harness/base/groups.ts';
import { visibleJson } from '../data/text.ts';
import { activeIn, type Band } from '../data/bands.ts';
import type { HistoryData, TimedOperation } from '../data/view.ts';
import { isRead, observationOf } from './observations.ts';
import { bodiesOf, type Bodies, type Traffic } from './stepBodies.ts';
import { observationsOf, type Observation, type Witness } from './witness.ts';

interface OperationStep extends Bodies {
  readonly kind: 'operation';
  readonly observation: Observation;
  readonly otherKey?: string;
  /** Set if it stands for so many equal steps. */
  readonly times?: number;
}

export type TestStep =
  | OperationStep
  | { readonly kind: 'start' | 'stop'; readonly band: Band }
  | { readonly kind: 'wait'; readonly ms: number }
  | { readonly kind: 'omitted'; readonly count: number }
  | { readonly kind: 'other-keys'; readonly count: number };

type TimedStep = readonly [timeNs: number, step: TestStep];

/** Besides the witness's own operations, so many of the first and of the last are listed. Faults always are. */
const listed = { first: 2, last: 4 };
/** A longer series of updates may fill a log or a queue. */
const seriesMax = 12;
/** A pause of this length may let a program's timers fire. */
const waitMsMin = 3000;

/**
 * The operations on the witness's key, the faults up to the witness, and the operations on other keys that may matter. A simulated
 * run has `traffic`.
 */
export function stepsTo(
  witness: Witness,
  { operations, bands, breakpoints = [] }: Pick<HistoryData, 'operations' | 'bands' | 'breakpoints'>,
  traffic?: Traffic,
): readonly TestStep[] {
  const observed = observationsOf(witness).map(({ operation }) => operation);
  const keys = new Set(observed.map(({ operation }) => operation.invocation.key));
  const endNs = Math.max(...observed.map((each) => each.endNs));
  const onKey = operations.filter((each) => keys.has(each.operation.invocation.key) && each.startNs <= endNs);
  const isUnserved = witness.kind === 'outcome' && witness.expected === 'success';
  const isRepeated = isUnserved ? failsAgain : isRetried;
  const shown = onKey.filter(
    (each, at) =>
      observed.includes(each) ||
      !isRepeated(each, onKey[at + 1]) ||
      isLastInFault(each, onKey[at + 1], bands),
  );
  const earlier = bands.filter(({ fromNs }) => fromNs < endNs);
  const overlapping = earlier.filter(({ toNs }) => toNs > (onKey[0]?.startNs ?? Infinity));
  // Each round of a sweep has a key and faults of its own. In other tests, any earlier fault may have done the damage.
  const faults = breakpoints.length > 0 && overlapping.length > 0 ? overlapping : earlier;
  const hidden =
    traffic === undefined || breakpoints.length > 0
      ? faults.flatMap((band) => otherUpdatesDuring(band, witness, onKey, operations, endNs))
      : otherUpdates(operations, onKey, earlier, endNs);
  const links =
    witness.kind === 'stale' && witness.order === 'causal' ? otherKeysSince(onKey, operations, endNs) : [];
  const timed: TimedStep[] = [
    ...faults.map((band) => [band.fromNs, { kind: 'start', band }] as const),
    ...faults.filter(({ toNs }) => toNs < endNs).map((band) => [band.toNs, { kind: 'stop', band }] as const),
    ...[...new Set([...hidden, ...links])].map((each) => [each.startNs, stepOnOtherKey(each)] as const),
    ...shown.map((each) => [each.startNs, stepOnKey(each, traffic)] as const),
  ];
  const kept = new Set(withoutPolls(timed.sort(byTime).map(([, step]) => step)));
  const steps = withWaits(timed.filter(([, step]) => kept.has(step)));
  return withFewOperations(withEqualsFolded(withOtherKeysCounted(steps)), witness);
}

function byTime([one]: TimedStep, [other]: TimedStep): number {
  return one - other;
}

function stepOnKey(operation: TimedOperation, traffic: Traffic | undefined): TestStep {
  return {
    kind: 'operation',
    observation: observationOf(operation),
    ...(traffic && bodiesOf(operation, traffic)),
  };
}

/** Those during a fault, whatever their outcome, but without the attempts that were repeated. Others count only if they are many. */
function otherUpdates(
  operations: readonly TimedOperation[],
  onKey: readonly TimedOperation[],
  faults: readonly Band[],
  endNs: number,
): readonly TimedOperation[] {
  const own = new Set(onKey);
  const updates = operations.filter((each) => each.startNs < endNs && !isRead(each) && !own.has(each));
  const keyAt = (at: number): unknown => updates[at]?.operation.invocation.key;
  const last = updates.filter(
    (each, at) => keyAt(at) !== keyAt(at + 1) || !failsAgain(each, updates[at + 1]),
  );
  return last.length > seriesMax
    ? last
    : last.filter(({ startNs }) => activeIn(faults, startNs, startNs).length > 0);
}

function withWaits(timed: readonly TimedStep[]): readonly TestStep[] {
  const steps: TestStep[] = [];
  let idleSinceNs = timed[0]?.[0] ?? 0;
  for (const [timeNs, step] of timed) {
    const ms = (timeNs - idleSinceNs) / 1e6;
    if (ms >= waitMsMin) steps.push({ kind: 'wait', ms });
    steps.push(step);
    idleSinceNs = Math.max(
      idleSinceNs,
      step.kind === 'operation' ? step.observation.operation.endNs : timeNs,
    );
  }
  return steps;
}

/**
 * The acknowledged updates of other keys during a fault. If the witness's key was updated meanwhile, any of them may have displaced
 * that update or held it up. If the key was not used, they may have left damage that outlasted the fault.
 */
function otherUpdatesDuring(
  { fromNs, toNs }: Band,
  witness: Witness,
  onKey: readonly TimedOperation[],
  operations: readonly TimedOperation[],
  endNs: number,
): readonly TimedOperation[] {
  const isDuring = ({ startNs }: TimedOperation): boolean =>
    startNs >= fromNs && startNs <= toNs && startNs < endNs;
  const own = onKey.filter(isDuring);
  const updates = operations.filter(
    (each) => isDuring(each) && each.outcome === 'ok' && !isRead(each) && !own.includes(each),
  );
  // A read is stale whether or not the update would have arrived later.
  if (witness.kind !== 'stale' && !own.every(isRead)) return updates;
  return own.length === 0 && toNs < endNs ? updates : [];
}

function withOtherKeysCounted(steps: readonly TestStep[]): readonly TestStep[] {
  return seriesOf(steps, isOtherUpdate).map((series) =>
    series.length > 1 ? { kind: 'other-keys', count: series.length } : series[0]!,
  );
}

/** Folds equal updates that no read, wait or fault separates. Of different values, only additions may change their order. */
function withEqualsFolded(steps: readonly TestStep[]): readonly TestStep[] {
  const isUpdate = (step: TestStep): boolean =>
    step.kind === 'operation' && !isRead(step.observation.operation);
  return seriesOf(steps, isUpdate).flatMap((series) => {
    if (series.length === 1) return series;
    const invocations = (series as OperationStep[]).map(
      (step) => step.observation.operation.operation.invocation,
    );
    const values = new Set(invocations.map(({ value }) => JSON.stringify(value)));
    if (values.size > 1 && invocations.some(({ f }) => f !== 'add')) return series;
    const equal = groupedBy(
      series as OperationStep[],
      ({ observation: { node, value, operation }, ...rest }) =>
        JSON.stringify([
          node,
          value,
          operation.operation.invocation.f,
          operation.outcome,
          operation.expected?.level,
          rest,
        ]),
    );
    return equal.map((group) => (group.length === 1 ? group[0]! : { ...group[0]!, times: group.length }));
  });
}

/** Counts the operations that are not listed. A single step is never replaced by its count. */
function withFewOperations(steps: readonly TestStep[], witness: Witness): readonly TestStep[] {
  const named = new Set(
    Object.values(witness)
      .flat()
      .map((part: Partial<Observation> | undefined) => part?.operation),
  );
  const others = steps.filter((step) => step.kind === 'operation' && !named.has(step.observation.operation));
  const omitted = new Set(others.slice(listed.first, -listed.last));
  return seriesOf(steps, (step) => omitted.has(step)).map((series) => {
    const count = (series as OperationStep[]).reduce((sum, { times = 1 }) => sum + times, 0);
    return series.length > 1 ? { kind: 'omitted', count } : series[0]!;
  });
}

/** Groups consecutive steps that belong to a series. Any other step is a group of its own. */
function seriesOf(steps: readonly TestStep[], belongs: (step: TestStep) => boolean): readonly TestStep[][] {
  const series: TestStep[][] = [];
  for (const step of steps) {
    const last = series.at(-1);
    if (last !== undefined && belongs(last[0]!) && belongs(step)) last.push(step);
    else series.push([step]);
  }
  return series;
}

function isOtherUpdate(step: TestStep): boolean {
  return step.kind === 'operation' && step.otherKey !== undefined && !isRead(step.observation.operation);
}

/** A causal chain may lead through any of these. */
function otherKeysSince(
  onKey: readonly TimedOperation[],
  operations: readonly TimedOperation[],
  endNs: number,
): readonly TimedOperation[] {
  const { startNs, operation } = onKey[0]!;
  return operations
    .filter((each) => each.outcome === 'ok' && each.startNs > startNs && each.endNs < endNs)
    .filter((each) => each.operation.invocation.key !== operation.invocation.key);
}

function stepOnOtherKey(update: TimedOperation): TestStep {
  const { key = null } = update.operation.invocation;
  return { kind: 'operation', observation: observationOf(update), otherKey: visibleJson(key, 40) };
}

function isRetried(
  { operation: { invocation }, outcome }: TimedOperation,
  next: TimedOperation | undefined,
): boolean {
  const { f, value } = next?.operation.invocation ?? {};
  return (
    outcome === 'fail' && f === invocation.f && JSON.stringify(value) === JSON.stringify(invocation.value)
  );
}

/** Whether it is the last operation before a fault ends. Its refusal shows how the node behaved under that fault. */
function isLastInFault(
  { startNs }: TimedOperation,
  next: TimedOperation | undefined,
  bands: readonly Band[],
): boolean {
  const nextNs = next?.startNs ?? Infinity;
  return bands.some(({ fromNs, toNs }) => fromNs <= startNs && startNs < toNs && toNs <= nextNs);
}

/** Where the complaint is that a request was not served, its attempts count as one, although each writes another value. */
function failsAgain(attempt: TimedOperation, next: TimedOperation | undefined): boolean {
  if (attempt.outcome === 'ok' || next === undefined) return false;
  return attempt.operation.invocation.f === next.operation.invocation.f;
}

/** Of consecutive reads, keeps the last of each key at each node. */
function withoutPolls(steps: readonly TestStep[]): readonly TestStep[] {
  const readAt = new Set<string>();
  const isKept = (step: TestStep): boolean => {
    if (step.kind === 'operation' && isRead(step.observation.operation)) {
      const place = JSON.stringify([step.observation.node, step.otherKey]);
      return !readAt.has(place) && Boolean(readAt.add(place));
    }
    readAt.clear();
    return true;
  };
  return steps.toReversed().filter(isKept).reverse();
}
