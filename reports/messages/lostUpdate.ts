/**
 * Finds a lost update in a storage service: one node reads the sum, another writes a larger one, and the first overwrites it
 * with a value computed from the old sum.
 */
import type { Json } from '../../harness/base/json.ts';
import type { TimedOperation } from '../data/view.ts';
import { observationOf, isRead } from '../story/observations.ts';
import { requestAndReply, exchangesDuring, locationOf, type Exchange } from './exchanges.ts';
import { bodyOf, isClient, transitsOf, type FindMessages, type Transit } from './transit.ts';

export interface LostUpdate {
  readonly key: Json;
  /** The lost addition, and the addition that overwrote it. */
  readonly lost: TimedOperation;
  readonly by: TimedOperation;
  /** The read, the lost write and the overwriting write. */
  readonly requests: readonly Transit[];
}

/** Finds the first lost update. Returns undefined if none can be proven. */
export function findLostUpdate(
  operations: readonly TimedOperation[],
  find: FindMessages,
): LostUpdate | undefined {
  const isRequest = (line: string): boolean =>
    /"type": ?"(read|write)"/.test(line) && !/"to":"[cn]\d+"/.test(line);
  const requests = transitsOf(find(0, Infinity, isRequest))
    .filter(({ from, to, arrivalsNs }) => !isClient(from) && !isClient(to) && arrivalsNs.length > 0)
    .sort((a, b) => servedNs(a) - servedNs(b));
  const reads = new Map<string, Transit>();
  const writes = new Map<string, Transit>();
  for (const request of requests) {
    const { type, key = null } = bodyOf(request);
    const location = locationOf(request) ?? '';
    const readerKey = `${request.from} ${location}`;
    if (type === 'read') reads.set(readerKey, request);
    if (type !== 'write') continue;
    const [read, before] = [reads.get(readerKey), writes.get(location)];
    writes.set(location, request);
    if (read === undefined || before === undefined || before.from === request.from) continue;
    // If the read came after the other node's write, it would have seen that write.
    if (servedNs(before) < servedNs(read)) continue;
    const [lost, by] = [additionOf(before, operations), additionOf(request, operations)];
    if (lost && by && !includesEarlierSum(request, before, by))
      return { key, lost, by, requests: [read, before, request] };
  }
  return undefined;
}

/** The requests of the lost update with their replies, and the reader's last exchange on the same storage key. */
export function lostUpdateMessages(
  { lost, by, requests }: LostUpdate,
  reader: TimedOperation,
  find: FindMessages,
): readonly Transit[] {
  const [first] = requests;
  const isInvolved = ({ request }: Exchange): boolean =>
    requests.some(({ from, sentNs }) => from === request.from && sentNs === request.sentNs);
  const isOnSameKey = ({ request }: Exchange): boolean =>
    first !== undefined && locationOf(request) === locationOf(first);
  return [
    ...[lost, by].flatMap((operation) => exchangesDuring(operation, find).filter(isInvolved)),
    ...exchangesDuring(reader, find).filter(isOnSameKey).slice(-1),
  ].flatMap(requestAndReply);
}

function servedNs({ arrivalsNs: [atNs = 0] }: Transit): number {
  return atNs;
}

/**
 * The addition that caused a write: the only one in progress at the node. With several, the write cannot be
 * attributed.
 */
function additionOf(write: Transit, operations: readonly TimedOperation[]): TimedOperation | undefined {
  const [only, another] = operations.filter(
    (one) =>
      !isRead(one) &&
      observationOf(one).node === write.from &&
      one.startNs <= write.sentNs &&
      one.endNs >= servedNs(write),
  );
  return another === undefined && only?.outcome === 'ok' ? only : undefined;
}

/** Whether the second sum includes the first. */
function includesEarlierSum(second: Transit, first: Transit, by: TimedOperation): boolean {
  const [{ value: larger }, { value: sum }] = [bodyOf(second), bodyOf(first)];
  const { value: added } = by.operation.invocation;
  if (typeof larger !== 'number' || typeof sum !== 'number' || typeof added !== 'number') return true;
  return larger - added >= sum;
}
