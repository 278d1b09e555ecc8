/**
 * Finds the nodes of a user's program that took no part before the first fault, usually because they failed to join. The run then
 * tested a smaller cluster than it meant to, and its violations say nothing about the protocol.
 *
 * A wrong claim would hide a real cause. So any sign of life among the peers clears a node, and the lack of such signs is not enough:
 * the record must show that the node was missed.
 */
import type { Json } from '../../harness/base/json.ts';
import type { CheckedHistory } from '../data/anomalies.ts';
import { forNode } from '../../harness/faults/intervals.ts';
import { activeIn } from '../data/bands.ts';
import { finderOf, isBetweenNodes, isResponse, transitsOf } from '../messages/transit.ts';
import { syncDueNs } from './context.ts';
import { isRead, observationOf, readNames, undisturbedWrites } from './observations.ts';
import { hits, isCrash } from './relevantFault.ts';
import type { Observation } from './witness.ts';

type Run = Pick<CheckedHistory, 'operations' | 'bands' | 'config' | 'messages' | 'trace'>;

/** Time for a Raft leader to reach a member that started after the election. */
const firstContactNs = 1e9;

/** `endNs` is when the run ended. O(nodes × (operations × faults + messages)). */
export function absentNodes(run: Run, endNs: number): readonly string[] {
  const { config, operations, bands } = run;
  if (config?.submission === undefined) return [];
  const firstFaultNs = Math.min(endNs, ...bands.map(({ fromNs }) => fromNs));
  const all = operations.map(observationOf);
  const early = all.filter(({ operation }) => operation.outcome === 'ok' && operation.endNs <= firstFaultNs);
  const nodes = Array.from({ length: config.nodes }, (_, at) => `n${at + 1}`);
  return nodes.filter((node) => {
    if (!early.some((each) => each.node !== node && !isRead(each.operation))) return false;
    // A node may join later, as when a restart repeats its request.
    const joinedNs = Math.min(endNs, firstSharedValueNs(node, all), firstMessageNs(node, run));
    if (joinedNs < firstFaultNs) return false;
    if (config.model === 'raft' && wasIgnored(node, run, joinedNs)) return true;
    // Other protocols may exchange state only rarely, so a node that turns up without a restart may have been a member all along.
    const hasTurnedUp = joinedNs < endNs && activeIn(crashesOf(node, run), 0, joinedNs).length === 0;
    if (config.model !== 'raft' && hasTurnedUp) return false;
    const misses = missesAt(node, run).filter(({ readNs }) => readNs < joinedNs);
    if (!misses.some(({ readNs }) => readNs < firstFaultNs)) return false;
    return misses.some(({ isLasting }) => isLasting) || hasMissedInSilence(misses, run);
  });
}

/** When the node first returned a value that no client gave it, or another node one that only this node was given. */
function firstSharedValueNs(node: string, all: readonly Observation[]): number {
  const givenHere = new Set<string>();
  const givenElsewhere = new Set<string>();
  for (const each of all) {
    const { f } = each.operation.operation.invocation;
    if (readNames.includes(f) || each.operation.outcome === 'fail') continue;
    for (const name of valueNames(each)) (each.node === node ? givenHere : givenElsewhere).add(name);
  }
  const isShared = (read: Observation, name: string): boolean =>
    read.node === node ? !givenHere.has(name) : givenHere.has(name) && !givenElsewhere.has(name);
  const first = all.find(
    (each) => isRead(each.operation) && valueNames(each).some((name) => isShared(each, name)),
  );
  return first?.operation.startNs ?? Infinity;
}

/** The value or its elements, each with the key. */
function valueNames({ value, operation }: Observation): readonly string[] {
  const values: readonly Json[] = Array.isArray(value) ? value : [value];
  const { key } = operation.operation.invocation;
  return values.filter((each) => each !== null).map((each) => JSON.stringify([key, each]));
}

/** When the node first exchanged a message with a peer, once clients had begun. An attempt to join comes before that. */
function firstMessageNs(node: string, run: Run): number {
  const involvesNode = new RegExp(`"(from|to)":"${node}"`);
  let isFound = false;
  const isFirst = (line: string): boolean => {
    if (isFound) return false;
    isFound = isBetweenNodes(line) && involvesNode.test(line.slice(0, line.indexOf('"message":')));
    return isFound;
  };
  return finderOf(run)?.(run.operations[0]!.startNs, Infinity, isFirst)[0]?.sentNs ?? Infinity;
}

/**
 * Whether a Raft's leader sent the node nothing, as it would to a member even without writes. Only the simulator is sure to record
 * every message.
 */
function wasIgnored(node: string, run: Run, joinedNs: number): boolean {
  const find = finderOf(run);
  // A connection that a fault refuses leaves no message.
  const untilNs = Math.min(joinedNs, ...run.bands.map(({ fromNs }) => fromNs));
  // The stored log of a real run lists its gaps, and that of a simulated one does not.
  const isSimulated = run.trace !== undefined || find?.isComplete === undefined;
  if (!isSimulated || find === undefined || find.isComplete?.(0, untilNs) === false) return false;
  const earlier = find(0, untilNs, (line) => isBetweenNodes(line) && line.includes(`"to":"${node}"`));
  const inbound = transitsOf(earlier.filter(({ to }) => to === node));
  const silenceNs = untilNs - (inbound.at(-1)?.sentNs ?? 0);
  return silenceNs >= (inbound.every(isResponse) ? firstContactNs : syncDueNs);
}

/** A read that found nothing, although another node had acknowledged a write to its key. */
interface Miss {
  readonly readNs: number;
  /** Neither slow replication nor a crash of the reader explains it. */
  readonly isLasting: boolean;
}

/** Keys soon go out of use, so a node may never be asked for an old one. But one that only lags would be getting messages. */
function hasMissedInSilence(misses: readonly Miss[], run: Run): boolean {
  const [fromNs, toNs] = [misses[0]!.readNs, misses.at(-1)!.readNs];
  return isOverdue(run, fromNs, toNs) && finderOf(run)?.isComplete?.(fromNs, toNs) === true;
}

/** A Raft replicates at once. Another protocol may wait for its next exchange, which any fault may prevent. */
function isOverdue({ config, bands }: Run, fromNs: number, toNs: number): boolean {
  const obstacles = config?.model === 'raft' ? [] : activeIn(bands, fromNs, toNs);
  let [freeNs, freeFromNs] = [0, fromNs];
  for (const band of obstacles.toSorted((one, other) => one.fromNs - other.fromNs)) {
    freeNs += Math.max(0, band.fromNs - freeFromNs);
    freeFromNs = Math.max(freeFromNs, band.toNs);
  }
  return freeNs + Math.max(0, toNs - freeFromNs) >= syncDueNs;
}

function crashesOf(node: string, { bands }: Run): Run['bands'] {
  return bands.filter((band) => isCrash(band) && hits(band, node)).map((band) => forNode(band, node));
}

function missesAt(node: string, run: Run): readonly Miss[] {
  const { operations, bands } = run;
  const keyOf = ({ operation }: Observation): string | undefined => operation.operation.invocation.key;
  const all = operations.map(observationOf);
  const isDeletion = ({ value, operation }: Observation): boolean =>
    value === null && !readNames.includes(operation.operation.invocation.f);
  const deleted = new Set(all.filter(isDeletion).map(keyOf));
  const writes = undisturbedWrites(operations, bands)
    .map(observationOf)
    .filter((write) => write.node !== node && !deleted.has(keyOf(write)));
  const firstWrittenNs = new Map(writes.toReversed().map((write) => [keyOf(write), write.operation.endNs]));
  const crashes = crashesOf(node, run);
  return all.flatMap((read) => {
    const readNs = read.operation.startNs;
    const writtenNs = firstWrittenNs.get(keyOf(read)) ?? Infinity;
    if (read.node !== node || !isRead(read.operation) || read.value !== null || readNs < writtenNs) return [];
    const isLasting = isOverdue(run, writtenNs, readNs) && activeIn(crashes, writtenNs, readNs).length === 0;
    return [{ readNs, isLasting }];
  });
}
