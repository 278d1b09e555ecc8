/** Which writes of a key every correct program has to order. It may order any others as it likes. */
import { clockFault } from '../clockOrder.ts';
import type { FaultTimeline } from './faultTimeline.ts';
import type { Request } from './record.ts';

/** For each write, those that it replaces. */
export type WriteOrder = ReadonlyMap<Request, ReadonlySet<Request>>;

/** Writes that are closer than this may get the same timestamp. */
export const tickMs = 5;

/** An acknowledged write replaces those that were acknowledged before it was sent. `requests` are those of one key. */
export function orderInTime(requests: readonly Request[], faults: FaultTimeline): WriteOrder {
  const writes = requests.filter(({ kind }) => kind === 'update');
  // A proxy may repeat a write, and a fault may hold up its first attempt until after a later write.
  const final = writes.filter(
    (write) =>
      write.isOk &&
      (faults.members.includes(write.node) || faults.areConnected([write.node, ...faults.members], write)),
  );
  const precedes = (earlier: Request, later: Request): boolean => {
    // A program may take its timestamps from a quorum, which a write at level ONE neither asks nor tells. A write
    // that was refused may not have reached one either.
    const mustMeet = earlier.node === later.node || (earlier.level !== 'ONE' && later.level !== 'ONE');
    return later.isOk && mustMeet && earlier.end + tickMs < later.start;
  };
  return new Map(writes.map((later) => [later, new Set(final.filter((each) => precedes(each, later)))]));
}

/** A write replaces the version that its node had, the one whose clock its client sent, and all that those replace. */
export function causalOrder(requests: readonly Request[]): WriteOrder {
  const writes = requests.filter(({ kind }) => kind === 'update');
  const order = new Map<Request, ReadonlySet<Request>>();
  for (const later of writes) {
    const seen = requests.filter((each) => each.isOk && each.end <= later.start && each !== later);
    const { process } = later.operation.invocation;
    const sent = seen.findLast(({ operation }) => operation.invocation.process === process);
    const rivals = writes.filter((each) => each !== later && each.start <= later.end);
    const wasHeld = (earlier: Request): boolean => {
      if (!seen.some(({ node, value }) => node === later.node && value === earlier.value)) return false;
      // A concurrent version may have displaced it since. Then only the program's clocks can say that it was still known.
      const hasRival = rivals.some((each) => each !== earlier && order.get(earlier)?.has(each) !== true);
      return !hasRival || clockFault('later', [later.clock ?? null, earlier.clock ?? null]) === undefined;
    };
    const replaced = new Set<Request>();
    // The latest usually replaces most others, which then need no test.
    for (const earlier of rivals.toReversed()) {
      if (replaced.has(earlier) || !earlier.isOk) continue;
      if (earlier.value !== sent?.value && !wasHeld(earlier)) continue;
      for (const each of [earlier, ...(order.get(earlier) ?? [])]) replaced.add(each);
    }
    order.set(later, replaced);
  }
  return order;
}
