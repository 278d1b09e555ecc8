/** Derives the failures that a reference model tolerates from the nodes that it says it needs. Nothing is measured. */
import type { NodeModel } from '../../nodes/kernel/model.ts';
import { anyOf, type Needs, type Redundancy } from '../contract/redundancy.ts';
import type { NodeId } from '../base/ids.ts';
import type { Survival, Tolerance } from '../contract/bench.ts';
import type { RunConfig } from '../contract/config.ts';
import type { NetworkLatency } from '../contract/latency.ts';
import { rosterOf } from '../contract/roster.ts';
import { placeOf, regionsOf } from '../latency/networks.ts';

export interface Deployment {
  readonly model: NodeModel;
  readonly config: Pick<RunConfig, 'options' | 'nodes'>;
  readonly network: NetworkLatency;
}

/** Followers wait for between one and two timeouts. */
const timeoutsPerFailover = 2;

/** Undefined if the figures would not be exact, or if an operation fails even with all nodes up. */
export function toleranceOf({ model, config, network }: Deployment): Tolerance | undefined {
  const { nodes, all, entrances, isProxied } = rosterOf(model, config.options, config.nodes);
  const entrance = isProxied ? anyOf(1, entrances) : [];
  const placements = (model.redundancy?.(config.options, nodes) ?? []).map(({ read, write, ...rest }) => ({
    read: [...read, ...entrance],
    write: [...write, ...entrance],
    ...rest,
  }));
  const [first] = placements;
  if (first === undefined || !isMet(first.read, all) || !isMet(first.write, all)) return undefined;
  const regions = [...new Set(all.map((node) => placeOf(network, node)))].map((region) => {
    const lost = all.filter((node) => placeOf(network, node) === region);
    return { region, ...afterLosing(lost, all, placements) };
  });
  const timeoutMs = model.failoverTimeoutMs?.(config.options) ?? null;
  const survival = (kind: 'read' | 'write'): Survival => {
    const worst = worstOf(placements.map((placement) => survivalOf(placement[kind], all.length)));
    // What succeeds at any single node needs no leader.
    const needsLeader = kind === 'write' || worst.failures < nodes.length - 1;
    const failsOver = timeoutMs !== null && needsLeader && worst.failures > 0;
    return { ...worst, ...(failsOver && { failoverMs: timeoutsPerFailover * timeoutMs }) };
  };
  return {
    read: survival('read'),
    write: survival('write'),
    lostDisks: Math.min(...placements.map(spareCopies)),
    ...(first.copies === null && { crashLosesWrites: true }),
    ...(regionsOf(network).length > 0 && { regions, lostRegions: regionsSurvived(network, all, placements) }),
  };
}

function spareCopies({ copies }: Redundancy): number {
  return copies === null ? 0 : copies.reduce((sum, { count }) => sum + count, 0) - 1;
}

/** Keys and regions may differ. The worst is the one that the most sets of the fewest failures stop. */
function worstOf(survivals: readonly Survival[]): Survival {
  return survivals.reduce((worst, other) => {
    const excess = other.stoppingSets.map((sets, down) => sets - (worst.stoppingSets[down] ?? 0));
    return (excess.find((sets) => sets !== 0) ?? 0) > 0 ? other : worst;
  });
}

/** Counting tries every set of regions, so it stops here. */
export const lostRegionsMax = 3;

function regionsSurvived(
  network: NetworkLatency,
  all: readonly NodeId[],
  placements: readonly Redundancy[],
): number {
  const regions = new Set(all.map((node) => placeOf(network, node)));
  const groups = [...regions].map((region) => all.filter((node) => placeOf(network, node) === region));
  const survives = (lost: readonly NodeId[], more: number, from: number): boolean => {
    if (more === 0) return Object.values(afterLosing(lost, all, placements)).every(Boolean);
    return groups.every((group, at) => at < from || survives([...lost, ...group], more - 1, at + 1));
  };
  let count = 0;
  while (count < lostRegionsMax && survives([], count + 1, 0)) count++;
  return count;
}

/** What holds for every key, at every node that is left. */
function afterLosing(
  lost: readonly NodeId[],
  all: readonly NodeId[],
  placements: readonly Redundancy[],
): Record<'read' | 'write' | 'keepsWrites', boolean> {
  const left = all.filter((node) => !lost.includes(node));
  const served = placements.filter(({ coordinators = all }) => isMet(anyOf(1, coordinators), left));
  return {
    read: served.length > 0 && served.every(({ read }) => isMet(read, left)),
    write: served.length > 0 && served.every(({ write }) => isMet(write, left)),
    keepsWrites: placements.every(({ copies }) => copies !== null && !isMet(copies, lost)),
  };
}

function isMet(needs: Needs, nodes: readonly NodeId[]): boolean {
  return needs.every(({ count, of }) => of.filter((node) => nodes.includes(node)).length >= count);
}

/**
 * At index k: how many sets of k failures leave the needs met. The sets are not listed: the counts of disjoint groups
 * combine as polynomials, and a group limits the failures of those within it.
 */
function harmlessSets(needs: Needs, nodes: number): readonly number[] {
  const [largest, ...others] = needs.toSorted((a, b) => b.of.length - a.of.length);
  if (largest === undefined) return binomials(nodes);
  const size = largest.of.length;
  const within = others.filter(({ of }) => of.some((node) => largest.of.includes(node)));
  const outside = others.filter((group) => !within.includes(group));
  return product(
    harmlessSets(within, size).slice(0, size - largest.count + 1),
    harmlessSets(outside, nodes - size),
  );
}

function survivalOf(needs: Needs, nodes: number): Survival {
  const harmless = harmlessSets(needs, nodes);
  const stoppingSets = binomials(nodes).map((sets, down) => sets - (harmless[down] ?? 0));
  return { failures: stoppingSets.findIndex((sets) => sets > 0) - 1, stoppingSets };
}

/** At index k: the number of ways to choose k of n. */
function binomials(n: number): readonly number[] {
  return Array.from({ length: n }, (): readonly number[] => [1, 1]).reduce(product, [1]);
}

function product(a: readonly number[], b: readonly number[]): readonly number[] {
  return Array.from({ length: a.length + b.length - 1 }, (_, power) =>
    a.reduce((sum, factor, at) => sum + factor * (b[power - at] ?? 0), 0),
  );
}
