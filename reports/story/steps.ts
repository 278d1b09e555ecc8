/** What a directed test did on the way to a violation, taken from the history, so that it names the actual nodes. */
import { visible, visibleJson } from '../data/text.ts';
import type { Band } from '../data/bands.ts';
import type { HistoryData, TimedOperation } from '../data/view.ts';
import { isRead, observationOf } from './observations.ts';
import { bodiesOf, messageSteps, type Bodies, type MessageStep, type Traffic } from './stepBodies.ts';
import { observationsOf, type Observation, type Witness } from './witness.ts';

export type TestStep =
  | ({ readonly kind: 'operation'; readonly observation: Observation; readonly otherKey?: string } & Bodies)
  | MessageStep
  | { readonly kind: 'start' | 'stop'; readonly band: Band }
  | { readonly kind: 'wait'; readonly ms: number }
  | { readonly kind: 'omitted'; readonly count: number };

type TimedStep = readonly [timeNs: number, step: TestStep];

/** Before so many last steps, operations are only counted. Faults are always listed. */
const detailedMax = 60;
/** A longer series of updates only fills a log or a queue. */
const seriesMax = 12;
/** A pause of this length may let a program's timers fire. */
const waitMsMin = 3000;

/**
 * The operations on the witness's key, the faults up to the witness, and the operations on other keys that may matter. A simulated
 * run has `traffic`. It has been shrunk where that is possible, so every update that is left may matter.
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
      : otherUpdates(operations, onKey, endNs);
  const links =
    witness.kind === 'stale' && witness.order === 'causal' ? otherKeysSince(onKey, operations, endNs) : [];
  const timed: TimedStep[] = [
    ...faults.map((band) => [band.fromNs, { kind: 'start', band }] as const),
    ...faults.filter(({ toNs }) => toNs < endNs).map((band) => [band.toNs, { kind: 'stop', band }] as const),
    ...[...new Set([...hidden, ...links])].map((each) => [each.startNs, stepOnOtherKey(each)] as const),
    ...shown.map((each) => [each.startNs, stepOnKey(each, traffic)] as const),
  ];
  const kept = new Set(withoutPolls(timed.sort(byTime).map(([, step]) => step)));
  const messages = traffic === undefined ? [] : messageSteps(witness, traffic);
  const all = [...timed.filter(([, step]) => kept.has(step)), ...messages].sort(byTime);
  const steps = withShortSeries(withWaits(all));
  return [...withOperationsCounted(steps.slice(0, -detailedMax)), ...steps.slice(-detailedMax)];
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

/** Whatever their outcome, but without the attempts that were repeated. */
function otherUpdates(
  operations: readonly TimedOperation[],
  onKey: readonly TimedOperation[],
  endNs: number,
): readonly TimedOperation[] {
  const own = new Set(onKey);
  const updates = operations.filter((each) => each.startNs < endNs && !isRead(each) && !own.has(each));
  const keyAt = (at: number): unknown => updates[at]?.operation.invocation.key;
  return updates.filter((each, at) => keyAt(at) !== keyAt(at + 1) || !failsAgain(each, updates[at + 1]));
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

/** Of a long series of updates of other keys, keeps the first and the last, and counts the rest. */
function withShortSeries(steps: readonly TestStep[]): readonly TestStep[] {
  return seriesOf(steps, isOtherUpdate).flatMap((series) =>
    series.length > seriesMax ? [series[0]!, counted(series.slice(1, -1)), series.at(-1)!] : series,
  );
}

/** Counts the steps between two changes of the faults. A single step is never replaced by its count. */
function withOperationsCounted(steps: readonly TestStep[]): readonly TestStep[] {
  return seriesOf(steps, (step) => !('band' in step)).flatMap((series) =>
    series.length > 1 ? [counted(series)] : series,
  );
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

function counted(steps: readonly TestStep[]): TestStep {
  const count = steps.reduce((sum, step) => sum + (step.kind === 'omitted' ? step.count : 1), 0);
  return { kind: 'omitted', count };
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
  const otherKey = typeof key === 'string' ? visible(key, 40) : visibleJson(key, 40);
  return { kind: 'operation', observation: observationOf(update), otherKey };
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
