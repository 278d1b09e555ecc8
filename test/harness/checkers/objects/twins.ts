/**
 * Reference implementations of the object checkers, which follow the definitions literally and compare all pairs.
 * They return anomaly counts by kind, or the invalid keys. Their result is arbitrary if there is nothing to check, so
 * only decided verdicts are compared.
 */
import type { SequentialSpec } from '../../../../harness/specs/spec.ts';
import type { Json } from '../../../../nodes/kernel/wire.ts';
import { elementsOf, isSiblings, same, valuesOf, type Deed } from './deeds.ts';
import { isSomeoneSilentTwin, lastPerNodeTwin } from './finalTwins.ts';

export interface Counts {
  [kind: string]: number;
}

const count = (counts: Counts, kind: string): void => {
  counts[kind] = (counts[kind] ?? 0) + 1;
};

/** Jepsen's set-full, element by element, on one key. */
export function setFullTwin(
  deeds: readonly Deed[],
  failed: readonly Deed[],
  counts: Counts,
  spec: SequentialSpec,
  isLinearizable: boolean,
): void {
  const named = [...deeds, ...failed].flatMap(({ f, asked, answer }) =>
    f === 'read' ? elementsOf(answer) : [asked],
  );
  const elements = [...new Set(named.map((element) => JSON.stringify(element)))].map(
    (text) => JSON.parse(text) as Json,
  );
  const reads = deeds.filter(({ f, isOk }) => f === 'read' && isOk);
  for (const element of elements) {
    const isNamed = [...deeds, ...failed].some(({ f, asked }) => f !== 'read' && same(asked, element));
    const times = reads.map(
      ({ answer }) => elementsOf(answer).filter((other) => same(other, element)).length,
    );
    if (isNamed && times.some((listed) => listed > 1)) count(counts, 'duplicate');
  }
  for (const element of elements) elementTwin(deeds, failed, element, counts, spec, isLinearizable);
}

function elementTwin(
  deeds: readonly Deed[],
  failed: readonly Deed[],
  element: Json,
  counts: Counts,
  spec: SequentialSpec,
  isLinearizable: boolean,
): void {
  const on = (f: string, among = deeds): Deed[] =>
    among.filter((deed) => deed.f === f && same(deed.asked, element));
  const looks = deeds.filter(
    ({ f, isOk, asked }) => isOk && (f === 'read' || (f === 'contains' && same(asked, element))),
  );
  const shows = ({ f, answer }: Deed): boolean =>
    f === 'contains' ? answer === true : elementsOf(answer).some((other) => same(other, element));
  const shown = looks.filter(shows);
  const missed = looks.filter((look) => !shows(look));
  const adds = on('add');
  if (shown.some((look) => !adds.some((add) => add.start < look.end))) {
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
    ...deeds.filter(({ f }) => f === 'add' || f === 'remove').map(({ last }) => last),
  );
  const isAllHeard = !isSomeoneSilentTwin(deeds, failed, spec);
  const final = lastPerNodeTwin(
    deeds.filter(({ f, isOk, start }) => f === 'read' && isOk && start > lastChange && isAllHeard),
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
export function matchingTwin(dequeues: readonly Deed[], enqueues: readonly Deed[]): number {
  const partner = new Map<Deed, Deed>();
  const augment = (dequeue: Deed, tried: Set<Deed>): boolean =>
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

export function queueTwin(deeds: readonly Deed[]): QueueFaults {
  const enqueues = deeds.filter(({ f }) => f === 'enqueue');
  const taken = deeds.filter(({ f, isOk, answer }) => f === 'dequeue' && isOk && answer !== null);
  const empties = deeds.filter(({ f, isOk, answer }) => f === 'dequeue' && isOk && answer === null);
  const open = deeds.filter(({ f, isOk }) => f === 'dequeue' && !isOk);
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
  const once = (deed: Deed): Deed | undefined => {
    const puts = enqueues.filter(({ asked }) => same(asked, deed.asked));
    const takes = taken.filter(({ answer }) => same(answer, deed.asked));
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
    unmatched: taken.length - matchingTwin(taken, enqueues),
    lost: Math.max(0, ...lost),
    overtakes,
    undecided: missingBefore(Infinity) > missingBefore(Math.max(-1, ...empties.map(({ start }) => start))),
  };
}

/** The lower and upper bounds on a read, given the updates and their amounts. */
export function boundsTwin(
  moves: readonly (readonly [Deed, number])[],
  read: Deed,
  binds: (move: Deed) => boolean,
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
export function overlapsTwin(deeds: readonly Deed[]): boolean {
  const holds = deeds
    .filter(({ f, isOk, answer }) => f === 'acquire' && isOk && answer !== false)
    .map((acquire) => {
      const releases = deeds.filter(
        ({ f, asked, process, end }) =>
          f === 'release' &&
          (same(asked, acquire.asked) || process === acquire.process) &&
          end > acquire.start,
      );
      return { acquire, from: acquire.end, to: Math.min(Infinity, ...releases.map(({ start }) => start)) };
    })
    .filter(({ from, to }) => from < to);
  const holder = ({ asked, process }: Deed): string =>
    asked === null ? `process ${process}` : JSON.stringify(asked);
  return holds.some((a) =>
    holds.some(
      (b) => holder(a.acquire) !== holder(b.acquire) && Math.max(a.from, b.from) < Math.min(a.to, b.to),
    ),
  );
}

/** The number of sibling pairs in which the writer of one value had already seen the other at the same node. */
export function replacedSiblingsTwin(deeds: readonly Deed[]): number {
  const shownBy = (deed: Deed): readonly Json[] => {
    const { saw, left } = valuesOf(deed);
    return isSiblings(saw) ? saw.values : [left ?? saw ?? null];
  };
  const soleWriter = (value: Json, key: string): Deed | undefined => {
    const writers = deeds.filter((deed) => deed.key === key && same(valuesOf(deed).left, value));
    return writers.length === 1 ? writers[0] : undefined;
  };
  const pairs = deeds
    .filter(({ f, isOk }) => f === 'read' && isOk)
    .flatMap((read) =>
      shownBy(read).flatMap((newer) =>
        shownBy(read).flatMap((older) => {
          const write = soleWriter(newer, read.key);
          if (!write?.isOk || write.f !== 'write' || same(newer, older)) return [];
          if (!soleWriter(older, read.key)) return [];
          const earlier = deeds.filter(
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
