/**
 * The ways to read a program's state. Programs count entries from 0 or 1, and may name nobody with 0.
 *
 * Two signs tell where a number starts: its value before the first entry, and how close a leader's commit index comes to
 * the end of its log. Either sign can mislead, so every reading between the two fits.
 */
import type { NodeId } from '../../base/ids.ts';
import type { RaftState } from '../../contract/trace.ts';
import type { Terms } from './terms.ts';

/** Turns a program's numbers into those of the Raft paper, whose first entry has index 1. */
export interface Reading {
  /** 1 if `commit` counts from 0. -1 if it counts a placeholder, or names the next entry. */
  readonly commitOffset: number;
  /** 1 if `logFrom` counts from 0 or names the snapshot's last entry, and 2 if both. -1 if `log` repeats that entry. */
  readonly logOffset: number;
  /** Whether a vote for 0 is a vote for a node. */
  readonly isZeroANode: boolean;
}

export interface Readings {
  /** Never empty. The first is the most cautious. */
  readonly fitting: readonly Reading[];
  /** No sign confirms these. They can clear a program, but a violation under them proves nothing. */
  readonly possible: readonly Reading[];
}

interface Sample {
  readonly node: NodeId;
  readonly life: number;
  readonly askedNs: number;
  readonly timeNs: number;
  readonly isAtomic: boolean;
  readonly role: RaftState['role'];
  readonly term: number | undefined;
  readonly commit: number | undefined;
  readonly terms: Terms | undefined;
}

/** A sample in the program's own numbers. Its `terms` are numbered from 1, and omit a placeholder. */
export interface Shown extends Sample {
  readonly votedFor: RaftState['votedFor'];
  /** The program's index for the first of `terms`, if it gives one. */
  readonly logFrom: number | undefined;
  readonly hasPlaceholder: boolean;
}

/** A sample in the paper's numbers. */
export interface Read extends Sample {
  readonly vote: string | null | undefined;
}

/** For a program that is known to count as the paper does. */
export const paperReadings: Readings = {
  fitting: [{ commitOffset: 0, logOffset: 0, isZeroANode: true }],
  possible: [],
};

const offsetMin = -1;
const commitOffsetMax = 1;
const logOffsetMax = 2;

export function read(sample: Shown, { commitOffset, logOffset, isZeroANode }: Reading): Read {
  const { node, life, askedNs, timeNs, isAtomic, role, term, votedFor, commit, terms, logFrom } = sample;
  const vote = typeof votedFor === 'number' ? String(votedFor) : votedFor;
  const first = logFrom === undefined || followsPlaceholder(sample) ? 1 : Math.max(1, logFrom + logOffset);
  return {
    node,
    life,
    askedNs,
    timeNs,
    isAtomic,
    role,
    term,
    vote: vote === '0' && !isZeroANode ? null : vote,
    commit: commit === undefined ? undefined : Math.max(0, commit + commitOffset),
    terms: terms?.startingAt(first),
  };
}

/** `samples` are in order of time. */
export function readingsOf(samples: readonly Shown[]): Readings {
  const logged = samples.filter(({ terms }) => terms !== undefined);
  const origin = logOriginOf(logged);
  const isWhole = (sample: Shown): boolean =>
    sample.logFrom === undefined || sample.logFrom === origin || followsPlaceholder(sample);
  const whole = logged.filter(isWhole);
  const trusted = levelSamples(logged);
  const compactedGap = smallestGap(
    trusted.filter((sample) => !isWhole(sample)),
    ({ logFrom = 1 }) => logFrom,
  );
  // Atomic samples follow each message, so they do not miss the moments at which a log is wholly committed.
  const isLevelSeen = compactedGap !== undefined && samples.every(({ isAtomic }) => isAtomic);
  const byStart = origin === undefined ? undefined : 1 - origin;
  const logOffsets = (commitOffset: number): readonly number[] => {
    if (whole.length === logged.length) return [byStart ?? 0];
    const byLevel = clamped(commitOffset - (compactedGap ?? Infinity), offsetMin, byStart ?? logOffsetMax);
    if (byStart !== undefined) return range(byLevel, byStart);
    if (!isLevelSeen) return range(byLevel, logOffsetMax);
    // A cluster that stops committing may have no such moment. So `logFrom` may also count as the paper does, or as `commit` does.
    return [...new Set([...range(byLevel, 0), Math.max(0, commitOffset)])];
  };
  const zeroes = meaningsOfZero(samples);
  const readingsWith = (commitOffset: number): readonly Reading[] =>
    logOffsets(commitOffset).flatMap((logOffset) =>
      zeroes.map((isZeroANode) => ({ commitOffset, logOffset, isZeroANode })),
    );
  const { fitting, possible } = commitOffsets(logged, whole, trusted.filter(isWhole));
  return { fitting: fitting.flatMap(readingsWith), possible: possible.flatMap(readingsWith) };
}

/** The placeholder is at index 0 or 1, so nothing has been compacted. */
function followsPlaceholder({ hasPlaceholder, logFrom = 1 }: Shown): boolean {
  return hasPlaceholder && logFrom <= 2;
}

/** The `logFrom` of a log that has not been compacted, if the samples show one. */
function logOriginOf(logged: readonly Shown[]): number | undefined {
  const lowest = lowestOf(logged, ({ logFrom }) => logFrom);
  if (lowest === undefined || lowest > 1) return undefined;
  // A program that omits `logFrom` at first may give 1 after a snapshot.
  return lowest === 1 && logged.some(({ logFrom }) => logFrom === undefined) ? undefined : lowest;
}

/** The offsets are in ascending order. `level` is a part of `whole`, the samples whose logs have not been compacted. */
function commitOffsets(
  logged: readonly Shown[],
  whole: readonly Shown[],
  level: readonly Shown[],
): Record<keyof Readings, readonly number[]> {
  const lowest = lowestOf(logged, ({ commit }) => commit) ?? 0;
  const startsAtOne = lowest === 1 && whole.some(({ commit, terms }) => commit === 1 && terms?.last === 0);
  const byStart = lowest === -1 ? 1 : startsAtOne ? -1 : 0;
  const mayCountPlaceholder =
    whole.some(({ hasPlaceholder }) => hasPlaceholder) &&
    whole.every(({ hasPlaceholder, terms }) => hasPlaceholder || terms?.last === 0);
  // Without either, a commit index just beyond the log may also mean that the log hides an entry.
  const least = startsAtOne || mayCountPlaceholder ? offsetMin : 0;
  const byLevel = clamped(smallestGap(level, () => 1) ?? least, least, commitOffsetMax);
  const fitting = range(Math.min(byStart, byLevel), Math.max(byStart, byLevel));
  // Under load, no sample may show a log that is wholly committed.
  const mayStartAtPlaceholder =
    lowest > 0 && whole.some(({ hasPlaceholder, logFrom }) => hasPlaceholder && logFrom === 2);
  const mayBeAhead =
    mayStartAtPlaceholder || ((lowest > 0 || mayCountPlaceholder) && (smallestGap(whole, () => 1) ?? -1) < 0);
  // Samples that begin late have missed the -1 of a commit index that counts from 0.
  const mayBeBehind = lowest > 0 && level.length === 0 && (smallestGap(whole, () => 1) ?? 0) > 0;
  const possible = [...(mayBeAhead ? [offsetMin] : []), ...(mayBeBehind ? [commitOffsetMax] : [])];
  return { fitting, possible: possible.filter((offset) => !fitting.includes(offset)) };
}

/** Samples whose commit index is within the log even if the program has a bug: a leader's, and each node's last. */
function levelSamples(samples: readonly Shown[]): readonly Shown[] {
  const last = new Map(samples.map((sample) => [sample.node, sample]));
  return [...samples.filter(({ role = 'leader' }) => role === 'leader'), ...last.values()];
}

/** The fewest entries by which a log went beyond its commit index. A log that never had an entry tells nothing. */
function smallestGap(samples: readonly Shown[], firstOf: (sample: Shown) => number): number | undefined {
  return lowestOf(samples, (sample) => {
    const { commit, terms } = sample;
    if (commit === undefined || terms === undefined || terms.last + firstOf(sample) <= 1) return undefined;
    return firstOf(sample) - 1 + terms.last - commit;
  });
}

/** The values of `isZeroANode` that fit. */
function meaningsOfZero(samples: readonly Shown[]): readonly boolean[] {
  const zeroes = samples.filter(({ votedFor }) => votedFor === 0 || votedFor === '0');
  if (zeroes.length === 0) return [true];
  const seemsNode = zeroes.some(({ role }) => role === 'candidate');
  const seemsNobody =
    zeroes.some(({ term }) => term === 0) || !samples.some(({ votedFor }) => votedFor === null);
  return seemsNode === seemsNobody ? [true, false] : [seemsNode];
}

function lowestOf(
  samples: readonly Shown[],
  valueOf: (sample: Shown) => number | undefined,
): number | undefined {
  const lowest = samples.reduce((least, sample) => Math.min(least, valueOf(sample) ?? Infinity), Infinity);
  return lowest === Infinity ? undefined : lowest;
}

function clamped(value: number, least: number, most: number): number {
  return Math.min(most, Math.max(least, value));
}

/** Both ends are included, and `to` may be below `from`. */
function range(from: number, to: number): readonly number[] {
  return Array.from({ length: Math.abs(to - from) + 1 }, (_, at) => from + at * Math.sign(to - from));
}
