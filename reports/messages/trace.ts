/**
 * Selects the few messages that show how a value was lost, or why an operation was slow: those that first delivered the
 * value to each node, those that were dropped on the way, and the requests that nodes made while clients waited.
 */
import type { Json } from '../../harness/base/json.ts';
import type { Band } from '../data/bands.ts';
import type { Blamed } from '../data/culprit.ts';
import type { TimedOperation } from '../data/view.ts';
import { observationOf, isRead } from '../story/observations.ts';
import { hits, isCrash } from '../story/relevantFault.ts';
import { observationsOf, type Observation, type Witness } from '../story/witness.ts';
import { acceptedByNs } from './attempts.ts';
import { keyTransitsOf, exchangesDuring, messageChainBefore } from './exchanges.ts';
import { findLostUpdate, lostUpdateMessages, type LostUpdate } from './lostUpdate.ts';
import { receiptsIn } from './receipt.ts';
import {
  isClient,
  mayCarry,
  carries,
  transitsOf,
  type FindMessages,
  type TracedValue,
  type Transit,
} from './transit.ts';

export interface Trace {
  /** In invocation order. */
  readonly operations: readonly TimedOperation[];
  /** The operation to highlight: the culprit if `isViolation`, otherwise the slowest operation. */
  readonly blamed: TimedOperation | undefined;
  readonly isViolation: boolean;
  readonly subject: TracedValue | undefined;
  readonly transits: readonly Transit[];
  /** All messages that carried the value but never reached a node that lacked it. */
  readonly lost: readonly Transit[];
  readonly possessions: readonly Possession[];
  readonly lostUpdate?: LostUpdate;
}

/** The interval in which a node had the value: from its arrival until the process ended. */
export interface Possession {
  readonly node: string;
  readonly fromNs: number;
  readonly toNs: number;
}

export interface Sources {
  readonly operations: readonly TimedOperation[];
  readonly bands: readonly Band[];
  readonly find: FindMessages;
}

/** Above this many deliveries, only the chain that leads to the reader is shown. */
const deliveriesMax = 8;
const toReaderMax = 1;
const proofOperationsMax = 3;
/** How long to keep tracing the value after the slowest operation completes. */
const followedNs = 1e9;

export function traceOf(
  {
    diagnosis: { witness },
    anomaly,
    offending,
  }: Blamed & { readonly diagnosis: { readonly witness: Witness } },
  sources: Sources,
): Trace {
  const { operations } = sources;
  const observed = observationsOf(witness);
  const lost = lostValueIn(witness, anomaly.key, operations);
  const blamed = lost?.reader ?? observed[0]?.operation ?? offending.at(-1);
  const proof = observed.map(({ operation }) => operation);
  const lostUpdate =
    witness.kind === 'sum' && witness.side === 'less' ? findLostUpdate(operations, sources.find) : undefined;
  if (lostUpdate !== undefined && blamed !== undefined) {
    const transits = lostUpdateMessages(lostUpdate, blamed, sources.find);
    const shown = inOrder([lostUpdate.lost, lostUpdate.by, blamed]);
    const none = { subject: undefined, lost: [], possessions: [] };
    return { ...none, operations: shown, blamed, transits, lostUpdate, isViolation: true };
  }
  const shown = lost === undefined ? proof.slice(0, proofOperationsMax) : [lost.writer, lost.reader];
  return { ...buildTrace(shown, blamed, lost, sources, lost?.reader.endNs), isViolation: true };
}

/** The trace of the slowest successful operation, for runs without a violation. */
export function traceOfSlowest(sources: Sources): Trace | undefined {
  const { operations } = sources;
  const done = operations.filter(({ outcome }) => outcome === 'ok');
  if (done.length === 0) return undefined;
  const slowest = done.reduce((one, other) =>
    other.endNs - other.startNs > one.endNs - one.startNs ? other : one,
  );
  const { value: requested, key } = slowest.operation.invocation;
  const value = writtenBy(requested);
  const isWrite = !isRead(slowest) && isScalar(value);
  const subject = isWrite
    ? { value, key: hasKeys(operations) ? key : undefined, writer: slowest }
    : undefined;
  return {
    ...buildTrace([slowest], slowest, subject, sources, slowest.endNs + followedNs),
    isViolation: false,
  };
}

export interface LostValue extends TracedValue {
  readonly writer: TimedOperation;
  readonly reader: TimedOperation;
}

/** The value that the culprit read missed, and the operation that wrote it. */
export function lostValueIn(
  witness: Witness,
  key: string | undefined,
  operations: readonly TimedOperation[],
): LostValue | undefined {
  if (witness.kind !== 'stale' && witness.kind !== 'diverged') return undefined;
  const source = witness.kind === 'stale' ? witness.newer : (witness.write ?? witness.other);
  const value = (witness.kind === 'diverged' ? witness.missing[0] : undefined) ?? source.value;
  const writer = isScalar(value) ? writerOf(value, key, source, operations) : undefined;
  const isElement = witness.kind === 'stale' ? witness.isElement : witness.missing.length > 0;
  const named = isElement && !hasKeys(operations) ? undefined : key;
  return writer && { value, key: named, isElement, writer, reader: witness.read.operation };
}

/** The last write of the value before it was observed. */
function writerOf(
  value: Json,
  key: string | undefined,
  { operation }: Observation,
  operations: readonly TimedOperation[],
): TimedOperation | undefined {
  if (!isRead(operation)) return operation;
  return operations.findLast((each) => {
    const { invocation } = each.operation;
    return (
      writtenBy(invocation.value) === value &&
      !isRead(each) &&
      each.outcome !== 'fail' &&
      invocation.key === key &&
      each.index < operation.index
    );
  });
}

/** A cas writes the second of its two values. */
export function writtenBy(requested: Json): Json {
  return Array.isArray(requested) ? ((requested as readonly Json[]).at(-1) ?? null) : requested;
}

function isScalar(value: Json): boolean {
  return typeof value === 'number' || typeof value === 'string';
}

/** Whether the history uses several keys. With a single object, messages do not include a key. */
function hasKeys(operations: readonly TimedOperation[]): boolean {
  const [first] = operations;
  return operations.some(({ operation }) => operation.invocation.key !== first?.operation.invocation.key);
}

function inOrder(operations: readonly TimedOperation[]): readonly TimedOperation[] {
  return [...new Set(operations)].sort((a, b) => a.index - b.index);
}

function buildTrace(
  shown: readonly TimedOperation[],
  blamed: TimedOperation | undefined,
  subject: (TracedValue & { readonly writer: TimedOperation }) | undefined,
  sources: Sources,
  toNs = 0,
): Omit<Trace, 'isViolation'> {
  const operations = inOrder(shown);
  const spread = subject === undefined ? undefined : spreadOf(subject, blamed, sources, toNs);
  const exchanges = operations.map((operation) => exchangesDuring(operation, sources.find));
  const requested = keyTransitsOf(exchanges, blamed?.operation.invocation.key);
  const hasNoMessages = requested.length === 0 && (spread?.transits ?? []).length === 0;
  const last = hasNoMessages && blamed !== undefined ? messageChainBefore(blamed, sources.find) : [];
  const transits = new Map(
    [...(spread?.transits ?? []), ...requested, ...last].map((transit) => [
      JSON.stringify([transit.from, transit.to, transit.sentNs, transit.message]),
      transit,
    ]),
  );
  return {
    operations,
    blamed,
    subject: subject && { value: subject.value, key: subject.key, isElement: subject.isElement === true },
    transits: [...transits.values()].sort((a, b) => a.sentNs - b.sentNs),
    lost: spread?.lost ?? [],
    possessions: spread?.possessions ?? [],
  };
}

/** The messages between nodes and services that carry a value, in send order. */
export function carrying(
  subject: TracedValue,
  find: FindMessages,
  fromNs: number,
  toNs: number,
): readonly Transit[] {
  return transitsOf(find(fromNs, toNs, mayCarry(subject))).filter(
    (transit) => !isClient(transit.from) && !isClient(transit.to) && carries(transit, subject),
  );
}

/** Traces how a value propagated: its first delivery to each node, and the messages that were dropped before that. */
function spreadOf(
  subject: TracedValue & { readonly writer: TimedOperation },
  blamed: TimedOperation | undefined,
  { find, bands }: Sources,
  toNs: number,
): Pick<Trace, 'transits' | 'possessions' | 'lost'> {
  const { writer } = subject;
  const possessions: Possession[] = [];
  const recordArrival = (node: string, fromNs: number): void => {
    const end = bands.find((band) => band.fromNs > fromNs && isCrash(band) && hits(band, node));
    possessions.push({ node, fromNs, toNs: end?.fromNs ?? Infinity });
  };
  const { node: origin = '' } = observationOf(writer);
  const carriers = carrying(subject, find, writer.startNs, toNs);
  const firstSentNs = carriers.find(({ from }) => from === origin)?.sentNs ?? Infinity;
  recordArrival(origin, Math.min(acceptedByNs(writer, find), firstSentNs));
  const receiptNs = receiptsIn(bands, find);
  const endOf = ({ arrivalsNs: [atNs], stoppedNs, sentNs }: Transit): number => atNs ?? stoppedNs ?? sentNs;
  const firstDeliveries = carriers
    .toSorted((a, b) => endOf(a) - endOf(b))
    .filter((transit) => {
      const atNs = endOf(transit);
      const isFirstDelivery = !possessions.some(
        ({ node, toNs: untilNs }) => node === transit.to && atNs < untilNs,
      );
      const fromNs =
        isFirstDelivery && transit.arrivalsNs.length > 0 ? receiptNs(transit.to, atNs) : Infinity;
      if (fromNs < Infinity) recordArrival(transit.to, fromNs);
      return isFirstDelivery;
    });
  const reader = blamed === undefined || blamed === writer ? undefined : observationOf(blamed).node;
  return {
    transits: firstDeliveries.length <= deliveriesMax ? firstDeliveries : leadingTo(reader, firstDeliveries),
    possessions: possessions.filter(({ fromNs }) => fromNs < toNs),
    lost: firstDeliveries.filter(({ arrivalsNs }) => arrivalsNs.length === 0),
  };
}

/**
 * The messages to the reader, and the messages that delivered the value to their senders. If there is no reader, the
 * first few messages.
 */
function leadingTo(reader: string | undefined, firstDeliveries: readonly Transit[]): readonly Transit[] {
  if (reader === undefined) return firstDeliveries.slice(0, deliveriesMax);
  const kept = new Set(firstDeliveries.filter(({ to }) => to === reader).slice(0, toReaderMax));
  for (const { from } of kept) {
    const source = firstDeliveries.find(({ to, arrivalsNs }) => to === from && arrivalsNs.length > 0);
    if (source !== undefined) kept.add(source);
  }
  return kept.size === 0 ? firstDeliveries.slice(0, deliveriesMax) : [...kept];
}
