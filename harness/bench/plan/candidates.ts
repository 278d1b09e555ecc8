/**
 * Which quorum sizes of a large cluster could be recommended. The whole grid grows with the square of the replicas, and most of
 * it is slower and less available than one of these, without being more consistent.
 */
import type { OptionValues } from '../../contract/system.ts';
import type { BenchConfig } from '../config.ts';

/** With more replicas, the default grid is pruned. */
const wholeGridMax = 7;

export function isLarge({ n, nodes }: OptionValues): boolean {
  return (Number(n) || Number(nodes)) > wholeGridMax;
}

/** What a grid's protocol can be chosen for: the guarantees of quorums that intersect, its speed, or either. */
export type Merit = 'consistency' | 'speed' | 'both';

/**
 * For consistency, the smallest quorums that intersect: r + w = n + 1. For speed, r = w = 1 as the fastest of all, and the smallest w
 * that survives enough lost disks, with each r up to the one that intersects.
 */
export function isCandidate(values: OptionValues, config: BenchConfig, merit: Merit): boolean {
  const [n, r, w] = [
    Number(values['n']) || Number(values['nodes']),
    Number(values['r']),
    Number(values['w']),
  ];
  const isSmallestIntersecting = r + w === n + 1;
  const isFast = (r === 1 && w === 1) || (w === writeQuorumMin(n, config) && r + w <= n + 1);
  return (merit !== 'speed' && isSmallestIntersecting) || (merit !== 'consistency' && isFast);
}

/** If no size meets the requirement, the one that comes closest. */
function writeQuorumMin(n: number, { surviveDisks, surviveNodes = n }: BenchConfig): number {
  return Math.min(n, 1 + (surviveDisks ?? Math.min(surviveNodes, Math.floor((n - 1) / 2))));
}
