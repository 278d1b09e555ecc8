/**
 * Reference implementations of the object checkers, which follow the definitions literally and compare all pairs.
 * They return anomaly counts by kind, or the invalid keys. Their result is arbitrary if there is nothing to check, so
 * only decided verdicts are compared.
 */
import type { SequentialSpec } from '../../../../harness/specs/spec.ts';
import type { Json } from '../../../../harness/base/json.ts';
import { elementsOf, isSiblings, same, valuesOf, type OpRecord } from './opRecords.ts';
import { hasSilentNodeRef, lastPerNodeRef } from './finalReference.ts';

export interface Counts {
  [kind: string]: number;
}

const count = (counts: Counts, kind: string): void => {
  counts[kind] = (counts[kind] ?? 0) + 1;
};

/** Jepsen's set-full, element by element, on one key. */
export function setFullRef(
  records: readonly OpRecord[],
  failed: readonly OpRecord[],
  counts: Counts,
  spec: SequentialSpec,
  isLinearizable: boolean,
): void {
  const named = [...records, ...failed].flatMap(({ f, asked, answer }) =>
    f === 'read' ? elementsOf(answer) : [asked],
  );
  const elements = [...new Set(named.map((element) => JSON.stringify(element)))].map(
    (text) => JSON.parse(text) as Json,
  );
  const reads = records.filter(({ f, isOk }) => f === 'read' && isOk);
  for (const element of elements) {
    const isNamed = [...records, ...failed].some(({ f, asked }) => f !== 'read' && same(asked, element));
    const times = reads.map(
      ({ answer }) => elementsOf(answer).filter((other) => same(other, element)).length,
    );
    if (isNamed && times.some((listed) => listed > 1)) count(counts, 'duplicate');
  }
  for (const element of elements) elementRef(records, failed, element, counts, spec, isLinearizable);
}

function elementRef(
  records: readonly OpRecord[],
  failed: readonly OpRecord[],
  element: Json,
  counts: Counts,
  spec: SequentialSpec,
  isLinearizable: boolean,
): void {
  const on = (f: string, among = records): OpRecord[] =>
    among.filter((record) => record.f === f && same(record.asked, element));
  const reads = records.filter(
    ({ f, isOk, asked }) => isOk && (f === 'read' || (f === 'contains' && same(asked, element))),
  );
  const shows = ({ f, answer }: OpRecord): boolean =>
    f === 'contains' ? answer === true : elementsOf(answer).some((other) => same(other, element));
  const shown = reads.filter(shows);
  const missed = reads.filter((read) => !shows(read));
  const adds = on('add');
  if (shown.some((read) => !adds.some((add) => add.start < read.end))) {
    const firstEnd = Math.min(...shown.map(({ end }) => end));
    const isAborted = on('add', failed).some((add) => add.start < firstEnd);
    return count(counts, isAborted ? 'abortedReads' : 'phantom');
  }
  if (adds.length === 0) return;
  const lastShown = Math.max(-1, ...shown.map(({ start }) => start));
  const lastMissed = Math.max(-1, ...missed.map(({ start }) => start));
  const removes = on('remove');
  const lastChange = Math.max(
    -1,
    ...records.filter(({ f }) => f === 'add' || f === 'remove').map(({ last }) => last),
  );
  const allResponded = !hasSilentNodeRef(records, failed, spec);
  const final = lastPerNodeRef(
    records.filter(({ f, isOk, start }) => f === 'read' && isOk && start > lastChange && allResponded),
  );
  if (removes.length > 0) {
    count(counts, 'removed');
    const found = removes.filter(
      (remove) =>
        remove.isOk &&
        [...shown, ...adds].some(({ node, end }) => node === remove.node && end < remove.start),
    );
    const isThere = isLinearizable || (final.length > 0 && final.every(shows));
    if (adds.length === 1 && isThere && lastShown > lastMissed && found.some(({ end }) => end < lastShown))
      count(counts, 'resurrected');
    return;
  }
  const known = Math.min(...[...adds, ...shown].map(({ end }) => end));
  if (lastShown > lastMissed) {
    count(counts, 'stable');
    if (lastMissed > known) count(counts, 'stale');
  } else if (lastMissed <= known) count(counts, 'neverRead');
  else count(counts, isLinearizable || (final.length > 0 && !final.some(shows)) ? 'lost' : 'missing');
}

/** The size of a maximum matching of dequeues to enqueues of the same element that started before they ended. */
export function matchingRef(dequeues: readonly OpRecord[], enqueues: readonly OpRecord[]): number {
  const partner = new Map<OpRecord, OpRecord>();
  const augment = (dequeue: OpRecord, tried: Set<OpRecord>): boolean =>
    enqueues.some((enqueue) => {
      if (tried.has(enqueue) || !same(enqueue.asked, dequeue.answer) || enqueue.start >= dequeue.end)
        return false;
      tried.add(enqueue);
      const other = partner.get(enqueue);
      if (other && !augment(other, tried)) return false;
      partner.set(enqueue, dequeue);
      return true;
    });
  return dequeues.filter((dequeue) => augment(dequeue, new Set())).length;
}

export interface QueueFaults {
  readonly unmatched: number;
  readonly lost: number;
  readonly overtakes: boolean;
  /** Whether some missing elements were enqueued after the queue was last found empty. */
  readonly undecided: boolean;
}

export function queueRef(records: readonly OpRecord[]): QueueFaults {
  const enqueues = records.filter(({ f }) => f === 'enqueue');
  const taken = records.filter(({ f, isOk, answer }) => f === 'dequeue' && isOk && answer !== null);
  const empties = records.filter(({ f, isOk, answer }) => f === 'dequeue' && isOk && answer === null);
  const open = records.filter(({ f, isOk }) => f === 'dequeue' && !isOk);
  const missingBefore = (index: number): number => {
    const values = [...new Set(enqueues.map(({ asked }) => JSON.stringify(asked)))];
    const missing = values.map((value) => {
      const put = enqueues.filter(({ asked, end }) => JSON.stringify(asked) === value && end < index).length;
      return Math.max(0, put - taken.filter(({ answer }) => JSON.stringify(answer) === value).length);
    });
    return missing.reduce((sum, one) => sum + one, 0);
  };
  const lost = empties.map(
    ({ start, end }) => missingBefore(start) - open.filter((dequeue) => dequeue.start < end).length,
  );
  const once = (record: OpRecord): OpRecord | undefined => {
    const puts = enqueues.filter(({ asked }) => same(asked, record.asked));
    const takes = taken.filter(({ answer }) => same(answer, record.asked));
    return puts.length === 1 && takes.length === 1 ? takes[0] : undefined;
  };
  const overtakes = enqueues.some((x) =>
    enqueues.some((y) => {
      const [outX, outY] = [once(x), once(y)];
      return (
        x.end < y.start && outX && outY && outY.end < outX.start && outX.end > x.start && outY.end > y.start
      );
    }),
  );
  return {
    unmatched: taken.length - matchingRef(taken, enqueues),
    lost: Math.max(0, ...lost),
    overtakes,
    undecided: missingBefore(Infinity) > missingBefore(Math.max(-1, ...empties.map(({ start }) => start))),
  };
}

/** The lower and upper bounds on a read, given the updates and their amounts. */
export function boundsRef(
  moves: readonly (readonly [OpRecord, number])[],
  read: OpRecord,
  binds: (move: OpRecord) => boolean,
): readonly [least: number, most: number] {
  let [least, most] = [0, 0];
  for (const [move, amount] of moves) {
    const surely = move.isOk && move.end < read.start && binds(move);
    const maybe = move.start < read.end;
    if (surely || (maybe && amount < 0)) least += amount;
    if (surely || (maybe && amount > 0)) most += amount;
  }
  return [least, most];
}

/**
 * Whether two holders overlap. A hold lasts from its acknowledgement to the first request that can have released it.
 */
export function overlapsRef(records: readonly OpRecord[]): boolean {
  const holds = records
    .filter(({ f, isOk, answer }) => f === 'acquire' && isOk && answer !== false)
    .map((acquire) => {
      const releases = records.filter(
        ({ f, asked, process, end }) =>
          f === 'release' &&
          (same(asked, acquire.asked) || process === acquire.process) &&
          end > acquire.start,
      );
      return { acquire, from: acquire.end, to: Math.min(Infinity, ...releases.map(({ start }) => start)) };
    })
    .filter(({ from, to }) => from < to);
  const holder = ({ asked, process }: OpRecord): string =>
    asked === null ? `process ${process}` : JSON.stringify(asked);
  return holds.some((a) =>
    holds.some(
      (b) => holder(a.acquire) !== holder(b.acquire) && Math.max(a.from, b.from) < Math.min(a.to, b.to),
    ),
  );
}

/** The number of sibling pairs in which the writer of one value had already seen the other at the same node. */
export function replacedSiblingsRef(records: readonly OpRecord[]): number {
  const shownBy = (record: OpRecord): readonly Json[] => {
    const { saw, left } = valuesOf(record);
    return isSiblings(saw) ? saw.values : [left ?? saw ?? null];
  };
  const soleWriter = (value: Json, key: string): OpRecord | undefined => {
    const writers = records.filter((record) => record.key === key && same(valuesOf(record).left, value));
    return writers.length === 1 ? writers[0] : undefined;
  };
  const pairs = records
    .filter(({ f, isOk }) => f === 'read' && isOk)
    .flatMap((read) =>
      shownBy(read).flatMap((newer) =>
        shownBy(read).flatMap((older) => {
          const write = soleWriter(newer, read.key);
          if (!write?.isOk || write.f !== 'write' || same(newer, older)) return [];
          if (!soleWriter(older, read.key)) return [];
          const earlier = records.filter(
            ({ process, key, isOk, start }) =>
              process === write.process && key === write.key && isOk && start < write.start,
          );
          const newest = earlier.at(-1);
          const isKnown = newest?.node === write.node && shownBy(newest).some((value) => same(value, older));
          return isKnown ? [JSON.stringify([read.key, newer, older])] : [];
        }),
      ),
    );
  return new Set(pairs).size;
}
