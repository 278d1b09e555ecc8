/**
 * Chooses the operations and messages that concern a violation. A short run, such as a shrunk one, shows the violation's
 * causal past. A long run may have hundreds of thousands of messages, so it is searched by value, key and time.
 */
import type { Json } from '../../harness/base/json.ts';
import { probeKeyPattern } from '../../harness/contract/action.ts';
import type { MessageRecord } from '../../harness/contract/messageRecord.ts';
import type { FoundAnomaly } from '../data/anomalies.ts';
import { isShortRun, type HistoryView, type TimedOperation } from '../data/view.ts';
import { isRead, observationOf } from '../story/observations.ts';
import { observationsOf } from '../story/witness.ts';
import { deliveriesOf, foldRepeats, horizonsOf, type Delivery } from './causalPast.ts';
import { partAbout, requestsOf } from './contents.ts';
import type { Trace } from './trace.ts';
import { carries, mayCarry, transitsOf, type FindMessages, type TracedValue } from './transit.ts';

export type Run = Pick<HistoryView, 'operations' | 'bands'> & {
  readonly results: Pick<HistoryView['results'], 'internalFailure'>;
  readonly find: FindMessages;
};

export interface Selection {
  /** Each operation, with the number of identical reads that were folded into it. */
  readonly operations: ReadonlyMap<TimedOperation, number>;
  readonly deliveries: readonly Delivery[];
  /** The number of earlier messages that did not fit. */
  readonly omitted: number;
  readonly key: string | undefined;
  /** When the violation was observed. */
  readonly endNs: number;
}

const pastMessagesMax = 100;
const searchedMessagesMax = 40;
const operationsMax = 8;
/** How far to look back from a violation that involves no operation. */
const lookBackNs = 1e9;

export function select(run: Run, found: FoundAnomaly | undefined, trace: Trace | undefined): Selection {
  const failure = run.results.internalFailure;
  const proof = found === undefined || failure !== undefined ? [] : proofOf(run, found, trace);
  // An invariant may compare several nodes, so their names are taken from its explanation.
  const ends = failure
    ? [failure.node, ...(failure.explanation.match(/\bn\d+\b/g) ?? [])].map(
        (node) => [node, failure.timeNs] as const,
      )
    : proof.map((one) => [observationOf(one).node ?? '', seenAtNs(one)] as const);
  const endNs = Math.max(0, ...ends.map(([, timeNs]) => timeNs));
  const key = failure ? undefined : found?.anomaly.key;
  const focus = { proof, ends, endNs, key };
  return { key, endNs, ...(isShortRun(run) ? causalPast(run, focus) : searched(run, focus, trace)) };
}

/** Exactly the operations and messages of a trace. */
export function selectTraced(trace: Trace, find: FindMessages): Selection {
  const deliveries = tracedDeliveries(trace, find);
  return {
    operations: new Map(trace.operations.map((one) => [one, 0])),
    ...{ deliveries, omitted: 0, key: trace.subject?.key },
    endNs: Math.max(0, ...trace.operations.map(seenAtNs), ...deliveries.map(({ timeNs }) => timeNs)),
  };
}

interface Focus extends Pick<Selection, 'endNs' | 'key'> {
  /** The witness comes first, and begins with the culprit. */
  readonly proof: readonly TimedOperation[];
  /** The nodes and times at which the violation was observed. */
  readonly ends: readonly (readonly [string, number])[];
}

type Chosen = Omit<Selection, 'endNs' | 'key'>;

function seenAtNs({ outcome, startNs, endNs }: TimedOperation): number {
  return outcome === 'open' ? startNs : endNs;
}

/** The witness, the writes of the values that it read, and the minimal counterexample if it is small. */
function proofOf(
  { operations }: Run,
  found: FoundAnomaly,
  trace: Trace | undefined,
): readonly TimedOperation[] {
  const witness = observationsOf(found.diagnosis.witness).map(({ operation }) => operation);
  const writers = witness.filter(isRead).flatMap((read) => {
    const wrote = (one: TimedOperation): boolean =>
      one.operation.invocation.key === read.operation.invocation.key &&
      one.startNs < read.endNs &&
      one.outcome !== 'fail' &&
      !isRead(one) &&
      valueOf(one) === valueOf(read);
    return valueOf(read) === null ? [] : (operations.findLast(wrote) ?? []);
  });
  const minimal = found.minimal.length <= operationsMax ? found.minimal : [];
  const all = new Set([...witness, ...(trace?.operations ?? []), ...writers, ...minimal]);
  return all.size > 0 ? [...all].slice(0, operationsMax) : found.offending.slice(-operationsMax);
}

/** The number or string that an operation read or wrote; otherwise null. */
function valueOf(timed: TimedOperation): Json {
  const { invocation, completion } = timed.operation;
  const whole = (isRead(timed) ? completion?.value : invocation.value) ?? null;
  const value = invocation.f === 'cas' && Array.isArray(whole) ? (whole as readonly Json[]).at(-1) : whole;
  return typeof value === 'number' || typeof value === 'string' ? value : null;
}

function causalPast(run: Run, { proof, ends, endNs, key }: Focus): Chosen {
  const all = deliveriesOf(run.find(-Infinity, endNs, () => true));
  const horizons = horizonsOf(all, ends);
  const isPast = (node: string | undefined, timeNs: number): boolean =>
    timeNs <= (horizons.get(node ?? '') ?? -1);
  const requests = run.operations.filter((one) => isPast(observationOf(one).node, one.startNs));
  const faultsNs = run.bands.flatMap(({ fromNs, toNs }) => [fromNs, toNs]);
  const witness = proof.slice(0, 2);
  const operations = foldReads(requests, witness, faultsNs);
  const breaks = requests.filter((one) => !isRead(one) || witness.includes(one));
  const breaksNs = [...breaks.map(({ startNs }) => startNs), ...faultsNs];
  // Messages before the first request or fault are relevant only to an internal failure, such as a violated invariant.
  const startNs =
    run.results.internalFailure === undefined
      ? Math.min(requests[0]?.startNs ?? Infinity, ...faultsNs)
      : -Infinity;
  const past = withoutProbes(all).filter(({ from, sentNs }) => sentNs >= startNs && isPast(from, sentNs));
  const folded = foldRepeats(past, breaksNs);
  const isOnKey = ({ content }: Delivery): boolean =>
    key !== undefined && partAbout(content, key) !== undefined;
  // If not all fit, those about the key stay, however early.
  const deliveries = [...folded.filter((one) => !isOnKey(one)), ...folded.filter(isOnKey)].slice(
    -pastMessagesMax,
  );
  return { operations, deliveries, omitted: folded.length - deliveries.length };
}

/** Folds reads that got the same response from the same node, with no write or fault between them. */
function foldReads(
  operations: readonly TimedOperation[],
  proof: readonly TimedOperation[],
  faultsNs: readonly number[],
): ReadonlyMap<TimedOperation, number> {
  const groups = new Map<string, TimedOperation[]>();
  let writes = 0;
  for (const one of operations) {
    const { invocation, completion } = one.operation;
    const epoch = faultsNs.filter((timeNs) => timeNs <= one.startNs).length;
    const name = isRead(one)
      ? JSON.stringify([
          writes,
          epoch,
          observationOf(one).node,
          invocation.key,
          one.outcome,
          completion?.value,
        ])
      : String(writes++);
    groups.set(name, [...(groups.get(name) ?? []), one]);
  }
  return new Map(
    [...groups.values()].flatMap((group) => {
      const needed = group.filter((one) => proof.includes(one));
      const kept = needed.length > 0 ? needed : group.slice(0, 1);
      return kept.map((one, at) => [one, at === 0 ? group.length - kept.length : 0] as const);
    }),
  );
}

/** Leaves out the messages that nodes sent to serve Ordeal's own probes, and the replies to them. */
function withoutProbes(deliveries: readonly Delivery[]): readonly Delivery[] {
  const requests = requestsOf(deliveries);
  const isProbe = (delivery: Delivery | undefined): boolean => {
    const text = JSON.stringify(delivery?.content ?? null);
    // A batch or a whole store may contain the probe's key beside those of the workload, which are like `k1`.
    return probeKeyPattern.test(text) && !/\bk\d+\b/.test(text);
  };
  return deliveries.filter((one) => !isProbe(one) && !isProbe(requests.get(one)));
}

/** Adds groups of messages, the most specific first. A group that does not fit is left out as a whole. */
function searched(run: Run, { proof, ends, endNs, key }: Focus, trace: Trace | undefined): Chosen {
  const fromNs = Math.min(endNs, ...proof.map(({ startNs }) => startNs));
  const during = (startNs: number, toNs: number, nodes: readonly string[]): readonly Delivery[] => {
    const lines = run.find(startNs, toNs, (line) => nodes.some((node) => line.includes(`:"${node}",`)));
    const own = deliveriesOf(lines).filter(({ from, to }) => nodes.includes(from) || nodes.includes(to));
    return foldRepeats(withoutProbes(own), []);
  };
  // The run has more identical reads than the proof, so the counts would mislead.
  const distinct = foldReads(
    proof.toSorted((a, b) => a.index - b.index),
    proof.slice(0, 2),
    [],
  );
  const operations = new Map([...distinct.keys()].map((one) => [one, 0]));
  if (proof.length === 0) {
    const latest = during(
      endNs - lookBackNs,
      endNs,
      ends.map(([node]) => node),
    );
    const deliveries = latest.slice(-searchedMessagesMax);
    return { operations, deliveries, omitted: latest.length - deliveries.length };
  }
  const hasKeys = run.operations.some(({ operation }) => operation.invocation.key !== key);
  const subjects = [...new Set(proof.map(valueOf))]
    .filter((value) => value !== null)
    .map((value) => ({ value, key: hasKeys ? key : undefined }));
  const onKey = (lines: readonly MessageRecord[]): readonly Delivery[] =>
    foldRepeats(deliveriesOf(lines), [], (content) =>
      hasKeys && key ? (partAbout(content, key) ?? content) : content,
    );
  const groups = [
    () => onKey(carrying(run.find, fromNs, endNs, subjects)),
    () =>
      key === undefined || !hasKeys
        ? []
        : onKey(run.find(fromNs, endNs, (line) => line.includes(key))).filter(
            ({ content }) => partAbout(content, key) !== undefined,
          ),
    () => proof.slice(0, 1).flatMap((one) => during(one.startNs, one.endNs, [observationOf(one).node ?? ''])),
  ];
  const nameOf = ({ from, to, sentNs, timeNs, content }: Delivery): string =>
    JSON.stringify([from, to, sentNs, timeNs, content]);
  let chosen = new Map(
    (trace === undefined ? [] : tracedDeliveries(trace, run.find)).map((one) => [nameOf(one), one]),
  );
  for (const group of groups) {
    const larger = new Map([...chosen, ...group().map((one) => [nameOf(one), one] as const)]);
    if (larger.size <= searchedMessagesMax) chosen = larger;
  }
  if (chosen.size > 0) return { operations, deliveries: [...chosen.values()], omitted: 0 };
  // No message mentions the key. One that replaces a whole store without it may still have destroyed the value.
  const others = during(
    fromNs,
    endNs,
    ends.map(([node]) => node),
  );
  return { operations, deliveries: others.length <= searchedMessagesMax ? others : [], omitted: 0 };
}

function carrying(
  find: FindMessages,
  fromNs: number,
  toNs: number,
  subjects: readonly TracedValue[],
): readonly MessageRecord[] {
  const filters = subjects.map((subject) => mayCarry(subject));
  return find(fromNs, toNs, (line) => filters.some((mayContain) => mayContain(line))).filter((line) =>
    transitsOf([line]).some((transit) => subjects.some((subject) => carries(transit, subject))),
  );
}

/** Reads the trace's messages from the log again, because only the log has their labels. */
function tracedDeliveries({ transits }: Trace, find: FindMessages): readonly Delivery[] {
  return deliveriesOf(
    transits.flatMap(({ from, to, sentNs, message, arrivalsNs, stoppedNs = sentNs }) =>
      (arrivalsNs.length === 0 ? [stoppedNs] : arrivalsNs.slice(0, 2)).flatMap((timeNs) =>
        find(timeNs, timeNs, () => true)
          .filter((one) => one.from === from && one.to === to && one.sentNs === sentNs)
          .filter((one) => JSON.stringify(one.message) === JSON.stringify(message))
          .slice(-1),
      ),
    ),
  );
}
