/**
 * Consistency levels, as Cassandra defines them. The local region is the coordinator's. A level decides only which
 * responses are awaited: every write is still sent to all replicas.
 *
 *     ONE, QUORUM, ALL   1, r or w, or n replicas, wherever they are
 *     LOCAL_ONE          one replica in the local region
 *     LOCAL_QUORUM       a majority of the replicas in the local region
 *     EACH_QUORUM        a majority of the replicas in every region that has any
 */
import { nodeNumber, type NodeId } from '../../harness/base/ids.ts';
import type { Needs } from '../../harness/contract/redundancy.ts';
import { majority } from '../kernel/quorum.ts';
import type { Level } from './messages.ts';

/** The options that decide the quorums. */
export interface Levels {
  readonly n: number;
  readonly r: number;
  readonly w: number;
  readonly readLevel: Level;
  readonly writeLevel: Level;
  /** The regions of n1, n2 and so on. The list repeats. */
  readonly regions: readonly string[];
}

/** The responses that the query phase and the store phase need. */
export interface Quorums {
  readonly read: Needs;
  readonly write: Needs;
}

/** The nodes that take part in an operation. */
interface Participants {
  readonly replicas: readonly NodeId[];
  readonly coordinator: NodeId;
}

export function regionOf(regions: readonly string[], node: NodeId): string {
  return regions.at((nodeNumber(node) - 1) % regions.length) ?? '';
}

export function byRegion(
  regions: readonly string[],
  nodes: readonly NodeId[],
): readonly (readonly NodeId[])[] {
  const names = new Set(nodes.map((node) => regionOf(regions, node)));
  return [...names].map((name) => nodes.filter((node) => regionOf(regions, node) === name));
}

export function isLocal(level: Level): boolean {
  return level === 'LOCAL_ONE' || level === 'LOCAL_QUORUM';
}

/** Whether it matters which replicas respond, and not only how many. */
export function isRegional({ readLevel, writeLevel, regions }: Levels): boolean {
  const countsByRegion = [readLevel, writeLevel].some((level) => isLocal(level) || level === 'EACH_QUORUM');
  return countsByRegion && new Set(regions).size > 1;
}

/** How many of a group of replicas must respond. `quorum` is r or w. */
export function countOf(level: Level, quorum: number, replicas: number): number {
  switch (level) {
    case 'ONE':
    case 'LOCAL_ONE':
      return 1;
    case 'QUORUM':
      return quorum;
    case 'LOCAL_QUORUM':
    case 'EACH_QUORUM':
      return majority(replicas);
    case 'ALL':
      return replicas;
  }
}

/** `requested` is the level of one request, which replaces both of the node's. */
export function quorumsOf(levels: Levels, participants: Participants, requested?: Level): Quorums {
  const needsOf = (level: Level, quorum: number): Needs =>
    groupsOf(level, levels.regions, participants).map((of) => ({
      count: countOf(level, quorum, of.length),
      of,
    }));
  return {
    read: needsOf(requested ?? levels.readLevel, levels.r),
    write: needsOf(requested ?? levels.writeLevel, levels.w),
  };
}

function groupsOf(
  level: Level,
  regions: readonly string[],
  { replicas, coordinator }: Participants,
): readonly (readonly NodeId[])[] {
  if (level === 'EACH_QUORUM') return byRegion(regions, replicas);
  if (!isLocal(level)) return [replicas];
  return [replicas.filter((node) => regionOf(regions, node) === regionOf(regions, coordinator))];
}

/**
 * Whether every set of replicas that meets `one` shares a replica with every set that meets `other`. By Hall's theorem,
 * they can avoid each other unless some group is too small for all that both need from within it. The groups of each
 * must be disjoint.
 */
export function alwaysIntersect(one: Needs, other: Needs): boolean {
  const groups = [...one, ...other];
  return groups.some(({ of }) => {
    const within = groups.filter((group) => group.of.every((node) => of.includes(node)));
    return within.reduce((sum, { count }) => sum + count, 0) > of.length;
  });
}
