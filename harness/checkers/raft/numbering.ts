/**
 * Turns a program's numbers into those of the Raft paper, whose first entry has index 1. Programs count from 0 or 1, and a
 * number's value before the first entry tells which.
 */
import type { NodeId } from '../../base/ids.ts';
import type { Sample } from './facts.ts';

/** A sample in the program's own numbers. Its `terms` start at 1, and omit a placeholder. */
export interface Shown extends Sample {
  /** The program's index for the first of `terms`, if it gives one. */
  readonly from: number | undefined;
  /** The index that this entry carries itself. */
  readonly firstIndex: number | undefined;
  readonly hasPlaceholder: boolean;
}

/** What to add to the program's numbers. */
export interface Numbering {
  /** 1 if `commit` counts from 0. -1 if it counts a placeholder, or names the next entry. */
  readonly commitOffset: number;
  /** 1 if `logFrom` counts from 0 or names the snapshot's last entry, and 2 if both. -1 if `log` repeats that entry. */
  readonly logOffset: number;
}

export const paperNumbering: Numbering = { commitOffset: 0, logOffset: 0 };

/**
 * If all entries carry their indexes, those replace `logFrom`. A log without entries then does not say where it is. But a log's start
 * never moves back while its node runs, so it ends before the first entry that the node shows next.
 */
export function withOwnIndexes(samples: readonly Shown[]): readonly Shown[] {
  const filled = samples.filter(({ terms }) => terms !== undefined && terms.last > 0);
  if (filled.length === 0 || filled.some(({ firstIndex }) => firstIndex === undefined)) return samples;
  const nextFilled = new Map<NodeId, Shown>();
  const placed = samples.toReversed().map((sample): Shown => {
    if (sample.firstIndex !== undefined) nextFilled.set(sample.node, sample);
    const next = nextFilled.get(sample.node);
    if (next?.life !== sample.life) return { ...sample, terms: undefined };
    const { firstIndex, hasPlaceholder } = next;
    return { ...sample, from: firstIndex, firstIndex, hasPlaceholder };
  });
  return placed.reverse();
}

/**
 * A program that gives `logFrom` may leave it out before its first snapshot, but also where a log has no first entry, or in some
 * roles. So a log without it starts at 1 only if it has entries, its node has not given the field yet, and no such log of the node
 * ends well before its commit index. The last one alone cannot tell, since a restart resets that index. The others are left out.
 */
export function withKnownStarts(samples: readonly Shown[]): readonly Shown[] {
  if (samples.every(({ from }) => from === undefined)) return samples;
  // A commit index may name the next entry.
  const isShort = ({ from, terms, commit = 0 }: Shown): boolean =>
    from === undefined && terms !== undefined && terms.last > 0 && terms.last + 1 < commit;
  const mayBeCompacted = new Set(samples.filter(isShort).map(({ node }) => node));
  return samples.map((sample) => {
    if (sample.from !== undefined) mayBeCompacted.add(sample.node);
    const isWhole = !mayBeCompacted.has(sample.node) && sample.terms?.last !== 0;
    return sample.from !== undefined || isWhole ? sample : { ...sample, terms: undefined };
  });
}

/** One of these is the program's. There are several only if the samples leave open what `logFrom` names. */
export function numberingsOf(samples: readonly Shown[]): readonly Numbering[] {
  const logged = samples.filter(({ terms, commit }) => terms !== undefined && commit !== undefined);
  const lowestCommit = lowestOf(logged.map(({ commit }) => commit!));
  return logOffsetsOf(logged, lowestCommit).map((logOffset) => ({
    commitOffset: commitOffsetOf(logged, lowestCommit, logOffset),
    logOffset,
  }));
}

export function renumbered(samples: readonly Shown[], { commitOffset, logOffset }: Numbering): Sample[] {
  const isZeroANode =
    samples.some(({ vote, role }) => vote === '0' && role === 'candidate') &&
    samples.some(({ vote }) => vote === null);
  return samples.map((sample) => ({
    ...sample,
    vote: sample.vote === '0' && !isZeroANode ? null : sample.vote,
    commit: sample.commit === undefined ? undefined : Math.max(0, sample.commit + commitOffset),
    terms: sample.terms?.startingAt(firstIndexOf(sample, logOffset)),
  }));
}

function firstIndexOf({ from, hasPlaceholder }: Shown, logOffset: number): number {
  // A placeholder at index 0 or 1 has no snapshot before it.
  return from === undefined || (hasPlaceholder && from <= 2) ? 1 : Math.max(1, from + logOffset);
}

function logOffsetsOf(logged: readonly Shown[], lowestCommit: number): readonly number[] {
  const numbered = logged.filter(({ from }) => from !== undefined);
  if (numbered.length === 0) return [0];
  // A torn sample may pair the first `logFrom` with a later log, which has no placeholder.
  const padded = lowestOf(numbered.flatMap(({ from, hasPlaceholder }) => (hasPlaceholder ? [from!] : [])));
  const origin = padded <= 2 ? padded : lowestOf(numbered.map(({ from }) => from!));
  if (padded === 2) return [-1];
  if (numbered.every(({ from, firstIndex }) => from === firstIndex))
    return [origin === 0 || (origin > 1 && lowestCommit < 0) ? 1 : 0];
  // A program that omits `logFrom` at first may give 1 after a snapshot.
  if (origin > 1 || (origin === 1 && numbered.length < logged.length))
    return lowestCommit < 0 ? [1, 2, 0] : [0, 1, -1];
  // 0 may only stand for "no snapshot yet".
  return origin === 0 && lowestCommit >= 0 ? [1, 0] : [1 - origin];
}

/** In doubt it is the lower one, which only makes the checks skip an entry. */
function commitOffsetOf(logged: readonly Shown[], lowestCommit: number, logOffset: number): number {
  const byStart = lowestCommit < 0 ? 1 : 0;
  const isPadded = logged.some(({ hasPlaceholder }) => hasPlaceholder);
  if (lowestCommit === 0 && !isPadded) return 0;
  // The placeholder has index 1.
  if (lowestCommit > 0 && isPadded && logOffset < 0) return -1;
  // Even with a bug, neither a leader nor a new node commits beyond its log.
  const isAhead = logged.some((sample) => {
    const { role = 'leader', commit, terms } = sample;
    const beyond = commit! + byStart - (firstIndexOf(sample, logOffset) - 1 + terms!.last);
    return role === 'leader' ? beyond > 0 : commit === lowestCommit && beyond === 1;
  });
  return isAhead ? byStart - 1 : byStart;
}

function lowestOf(values: readonly number[]): number {
  return values.reduce((lowest, value) => Math.min(lowest, value), Infinity);
}
