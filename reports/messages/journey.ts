/**
 * Follows a value through the message log: which nodes it was sent to, which received it, what happened to them, and whom
 * the read asked. What the log shows is always reported; what it lacks, only if the log is complete and decoded.
 */
import { activeIn, type Band } from '../data/bands.ts';
import type { TimedOperation } from '../data/view.ts';
import { isRead, observationOf } from '../story/observations.ts';
import { hits, isCrash } from '../story/relevantFault.ts';
import type { Observation } from '../story/witness.ts';
import { isPausedBy, receiptsIn } from './receipt.ts';
import { carrying, writtenBy, type LostValue, type Sources } from './trace.ts';
import {
  hasAny,
  isBetweenNodes,
  isQuery,
  isResponse,
  isUndecoded,
  mayBeUndecoded,
  mayCarry,
  mayCarryUndetected,
  mentions,
  resultsMax,
  spellsOut,
  transitsOf,
  type FindMessages,
  type Transit,
} from './transit.ts';

export interface Crash {
  readonly node: string;
  readonly band: Band;
  /** Whether the node had sent a message back to a node from which it got the value. */
  readonly hadReplied: boolean;
}

export interface Journey {
  readonly write: Observation;
  readonly read: Observation;
  /** The nodes and services, apart from the write's own node, that received the value before the read started. */
  readonly reached: readonly string[];
  /** When each of those first received it. */
  readonly receipts: readonly { readonly node: string; readonly timeNs: number }[];
  /** Those that got it from the write's node during the write, rather than in a reply that they need not store. */
  readonly copiedTo: readonly string[];
  /** Whether the reader received the key and the value together, in a format that is not understood. */
  readonly isSpelledToReader: boolean;
  /** Whether all messages until the read ended are logged as text, and those that reached the reader lack the value. */
  readonly isUnseenByReader: boolean;
  /** How many nodes at most had it when the write ended, its own included. Undefined if the log cannot tell. */
  readonly copiesMax: number | undefined;
  /** How often the reader received it since it last started, before the read. */
  readonly deliveries: number;
  /** Whether the reader first received it while the read was in progress. */
  readonly isLate: boolean;
  /** The nodes that crashed after they had the value, and neither received nor sent it again before the read. */
  readonly crashed: readonly Crash[];
  /** The nodes that it was sent to in vain. Undefined if the log cannot show that a node never received it. */
  readonly missed: readonly string[] | undefined;
  /** Those of the missed nodes that were paused when it arrived, and so did not handle it. */
  readonly paused: readonly string[];
  /** Whether no fault can have kept a node from connecting to the reader, an attempt that the log would not show. */
  readonly wasReachable: boolean;
  /** The latest time at which it was, or may have been, sent to the reader. */
  readonly lastSentNs: number | undefined;
  /** Whether it can be seen in messages to other nodes, and cannot be in any that was sent to the reader. */
  readonly isNeverSent: boolean;
  /** The nodes that the reader asked for the key during the read, and those whose answer arrived in time. */
  readonly asked: readonly string[];
  readonly answered: readonly string[];
  /** The messages that show `reached`, `missed`, `isLate`, `asked`, and two of the `deliveries`. An account quotes them. */
  readonly proof: readonly Transit[];
  /** A service that had the value when the reader consulted it, and that may return an earlier state. */
  readonly laggingService: string | undefined;
}

const laggingServices: readonly string[] = ['seq-kv', 'lww-kv'];
/** How far before a write to look for messages that only seem to carry its value. */
const lookBackNs = 1e9;
/** How many other writes are tried to learn whether the format of the messages is understood. */
const samplesMax = 3;

/** Undefined if the value cannot be told from other numbers in the messages. */
export function journeyOf(subject: LostValue, sources: Sources): Journey | undefined {
  const { writer, reader } = subject;
  const [write, read] = [{ ...observationOf(writer), value: subject.value }, observationOf(reader)];
  if (write.node === undefined || read.node === undefined || !isDistinctive(subject, sources))
    return undefined;
  const sent = carrying(subject, sources.find, writer.startNs, reader.endNs);
  const crashes = sources.bands.filter((band) => isCrash(band) && band.fromNs < reader.endNs);
  const arrivals = new Map([[write.node, [writer.startNs]]]);
  const receiptNs = receiptsIn(sources.bands, sources.find);
  const paused = new Set<string>();
  for (const { to, arrivalsNs } of sent)
    for (const arrivedNs of arrivalsNs) {
      const isPaused = sources.bands.some((band) => isPausedBy(band, to, arrivedNs));
      const atNs = receiptNs(to, arrivedNs);
      if (atNs < reader.endNs) arrivals.set(to, [...(arrivals.get(to) ?? []), atNs]);
      else if (isPaused) paused.add(to);
    }
  const before = (node: string): readonly number[] =>
    (arrivals.get(node) ?? []).filter((atNs) => atNs < reader.startNs);
  const holders = [...arrivals.keys()].filter((node) => before(node).length > 0).sort();
  const earlier = sent.filter(({ sentNs }) => sentNs < reader.startNs);
  const startedNs = crashes.findLast((band) => hits(band, read.node))?.fromNs ?? -1;
  const missed = sent.map(({ to }) => to).filter((node) => !arrivals.has(node));
  const isCovered = covers(writer.startNs, reader, sources.find);
  const hiding = hidingPlaces(subject, sources.find);
  const isComplete =
    hiding?.every(({ to }) => holders.includes(to)) === true &&
    isCovered &&
    isUnderstood(subject, sent, sources);
  const toReader = [...sent, ...(hiding ?? [])]
    .filter(({ to }) => to === read.node)
    .map(({ sentNs }) => sentNs);
  const reached = holders.filter((node) => node !== write.node);
  const isLegible = hiding !== undefined && [...sent, ...hiding].some((each) => spellsOut(each, subject));
  const hiddenAtReader = hiding?.filter(({ to, arrivalsNs }) => to === read.node && arrivalsNs.length > 0);
  const { queries, ...heard } = queriesOf(read, sources);
  return {
    write,
    read,
    reached,
    receipts: reached.map((node) => ({ node, timeNs: Math.min(...before(node)) })),
    copiedTo: reached.filter((node) => sent.some((each) => each.to === node && isCopyOf(write, each))),
    isSpelledToReader: hiddenAtReader?.some((each) => spellsOut(each, subject)) === true,
    isUnseenByReader:
      isCovered &&
      hiding?.some(isUndecoded) === false &&
      hiddenAtReader?.length === 0 &&
      !arrivals.has(read.node),
    copiesMax: isComplete ? receiversDuring(write, [...sent, ...hiding]) + 1 : undefined,
    isNeverSent: isCovered && isLegible && toReader.length === 0,
    deliveries: before(read.node).filter((atNs) => atNs > startedNs && atNs !== writer.startNs).length,
    isLate: isComplete && arrivals.has(read.node) && !holders.includes(read.node),
    crashed: holders.flatMap((node) => crashesOf(node, before(node), earlier, crashes, sources.find)),
    missed: isComplete ? [...new Set(missed)].sort() : undefined,
    paused: isComplete ? [...paused].filter((node) => !arrivals.has(node)).sort() : [],
    wasReachable: !activeIn(sources.bands, writer.startNs, reader.endNs).some(
      (band) => band.fault !== 'clock' && [read.node, ...holders].some((node) => hits(band, node)),
    ),
    lastSentNs:
      hiding === undefined || !isCovered ? reader.startNs : toReader.toSorted((a, b) => a - b).at(-1),
    laggingService: arrivals.has(read.node)
      ? undefined
      : holders.find((node) => lags(node, read, sources.find)),
    ...heard,
    proof: [...firstsOf(sent, [...arrivals.keys()].slice(1), isComplete ? missed : [], read), ...queries],
  };
}

/** The first message that arrived at each receiver, the second at the reader too, and the first that was sent to each missed node. */
function firstsOf(
  sent: readonly Transit[],
  receivers: readonly string[],
  missed: readonly string[],
  read: Observation,
): readonly Transit[] {
  const delivered = sent
    .filter(({ arrivalsNs }) => arrivalsNs.length > 0)
    .sort((one, other) => one.arrivalsNs[0]! - other.arrivalsNs[0]!);
  return [
    ...receivers.flatMap((node) =>
      delivered.filter(({ to }) => to === node).slice(0, node === read.node ? 2 : 1),
    ),
    ...[...new Set(missed)].map((node) => sent.find(({ to }) => to === node)!),
  ];
}

function isCopyOf({ node, operation }: Observation, transit: Transit): boolean {
  const { from, sentNs, arrivalsNs } = transit;
  return from === node && sentNs <= operation.endNs && arrivalsNs.length > 0 && !isResponse(transit);
}

/** How many other nodes received one of these messages before the write ended. */
function receiversDuring({ node, operation }: Observation, transits: readonly Transit[]): number {
  const inTime = transits.filter(
    ({ to, arrivalsNs }) => to !== node && arrivalsNs.some((atNs) => atNs <= operation.endNs),
  );
  return new Set(inTime.map(({ to }) => to)).size;
}

function crashesOf(
  node: string,
  arrivalsNs: readonly number[],
  sent: readonly Transit[],
  crashes: readonly Band[],
  find: FindMessages,
): readonly Crash[] {
  const lastNs = Math.max(...arrivalsNs, sent.findLast(({ from }) => from === node)?.sentNs ?? 0);
  const links = [...new Set(sent.filter(({ to }) => to === node).map(({ from }) => linkOf(node, from)))];
  const isReply = (line: string): boolean => links.some((link) => line.includes(link));
  const firstNs = Math.min(...arrivalsNs);
  return crashes
    .filter((band) => hits(band, node) && band.fromNs >= lastNs)
    .map((band) => ({
      node,
      band,
      hadReplied: find(firstNs, band.fromNs, isReply).some(({ sentNs }) => sentNs >= firstNs),
    }));
}

/** The text by which the raw lines of a link are found. */
function linkOf(from: string, to: string | undefined): string {
  return `"from":${JSON.stringify(from)},"to":${JSON.stringify(to)},`;
}

/** Whether the reader consulted this service, and it may return an earlier state. */
function lags(service: string, { node, operation }: Observation, find: FindMessages): boolean {
  if (!laggingServices.includes(service)) return false;
  const link = linkOf(service, node);
  return find(operation.startNs, operation.endNs, (line) => line.includes(link)).length > 0;
}

/** Whether only this write has the value, and no message seemed to carry it before it was written. */
function isDistinctive(subject: LostValue, { operations, find }: Sources): boolean {
  const { value, writer, reader } = subject;
  const isTwin = (each: TimedOperation): boolean =>
    each !== writer &&
    each.startNs < reader.endNs &&
    each.operation.invocation.key === writer.operation.invocation.key &&
    writtenBy(each.operation.invocation.value) === value;
  const twins = operations.filter(isTwin);
  // An earlier attempt that was rejected outright left no copy.
  if (twins.some(({ outcome, endNs }) => outcome !== 'fail' || endNs > writer.startNs)) return false;
  const fromNs = Math.min(writer.startNs - lookBackNs, twins[0]?.startNs ?? Infinity);
  return carrying(subject, find, fromNs, writer.startNs - 1).length === 0;
}

/** Whether this value or another was recognised in some message, or there was no message that could hide it. */
function isUnderstood(subject: LostValue, sent: readonly Transit[], { operations, find }: Sources): boolean {
  const { writer, reader, key } = subject;
  const samples = operations.filter(
    (each) => each.outcome === 'ok' && !isRead(each) && each.endNs < writer.startNs,
  );
  const isRecognised = ({ operation: { invocation }, startNs }: TimedOperation): boolean => {
    const sample = { ...subject, value: writtenBy(invocation.value), key: key && invocation.key };
    return carrying(sample, find, startNs, reader.endNs).length > 0;
  };
  return (
    sent.length > 0 ||
    find(writer.startNs, reader.endNs, isBetweenNodes).length === 0 ||
    samples.slice(-samplesMax).some(isRecognised)
  );
}

/** The messages that may carry the value without it being recognised. Undefined if there are too many to examine. */
function hidingPlaces(subject: LostValue, find: FindMessages): readonly Transit[] | undefined {
  const { writer, reader } = subject;
  const hasValue = mayCarry(subject);
  const suspects = find(
    writer.startNs,
    reader.endNs,
    (line) => isBetweenNodes(line) && (mayBeUndecoded(line) || hasValue(line)),
  );
  return suspects.length < resultsMax
    ? transitsOf(suspects).filter((transit) => mayCarryUndetected(transit, subject))
    : undefined;
}

/** Whether the log has no gap up to the end of the read. One that does not record its gaps ends when it is full. */
export function covers(fromNs: number, read: TimedOperation, find: FindMessages): boolean {
  if (find.isComplete) return find.isComplete(fromNs, read.endNs);
  const response = `"from":${JSON.stringify(observationOf(read).node)},"to":"c`;
  return (
    find(read.startNs, read.endNs, (line) => line.includes(response)).length > 0 ||
    hasAny(find, read.endNs, () => true)
  );
}

/** Messages cannot be attributed to the read while another operation on its key is in progress. */
function queriesOf(
  { node, operation: read }: Observation,
  { operations, find }: Sources,
): Pick<Journey, 'asked' | 'answered'> & { readonly queries: readonly Transit[] } {
  const { key } = read.operation.invocation;
  const rivals = operations.filter(
    (each) =>
      each !== read &&
      each.operation.invocation.key === key &&
      each.startNs <= read.endNs &&
      each.endNs >= read.startNs,
  );
  if (
    key === undefined ||
    find.isComplete?.(read.startNs, read.endNs) === false ||
    rivals.some((each) => observationOf(each).node === node)
  )
    return { asked: [], answered: [], queries: [] };
  const during = transitsOf(find(read.startNs, read.endNs, isBetweenNodes)).filter(
    ({ sentNs }) => sentNs >= read.startNs,
  );
  const isAnswered = ({ to: peer, arrivalsNs: [askedNs = Infinity] }: Transit): boolean =>
    during.some(
      (reply) =>
        reply.from === peer &&
        reply.to === node &&
        reply.sentNs >= askedNs &&
        reply.arrivalsNs.length > 0 &&
        (isResponse(reply) || (rivals.length === 0 && mentions(reply, key))),
    );
  const queries = during.filter(
    (transit) => transit.from === node && transit.to !== node && isQuery(transit, key),
  );
  // Where responses are not marked, an acknowledgement looks like a query, but nothing answers it.
  const isMarked = during.some(isResponse);
  const peersOf = (transits: readonly Transit[]): readonly string[] =>
    [...new Set(transits.map(({ to }) => to))].sort();
  const answered = queries.filter(isAnswered);
  const asked = queries.filter(
    ({ message }) =>
      isMarked || answered.some((query) => JSON.stringify(query.message) === JSON.stringify(message)),
  );
  const firsts = peersOf(asked).map((peer) => [...answered, ...asked].find(({ to }) => to === peer)!);
  return { asked: peersOf(asked), answered: peersOf(answered), queries: firsts };
}
