/**
 * The latency for clients in each region. An operation counts for every region whose clients would have sent it to the
 * same node, with their round trip added, so all regions are measured in one run.
 */
import type { NodeId } from '../../base/ids.ts';
import type { LoadResults, RegionTimes as Figures } from '../../contract/bench.ts';
import { nsPerMs } from '../../contract/event.ts';
import type { NetworkLatency } from '../../contract/latency.ts';
import { placeOf } from '../../latency/networks.ts';
import { LatencyHistogram } from '../statistics/latencyHistogram.ts';
import { percentilesAt } from '../statistics/percentiles.ts';
import { clientRegionsOf, type ClientRegion } from './geography.ts';
import type { TimedOperation } from './loadPlan.ts';
import { meanOf } from '../statistics/samples.ts';

/** One run's measurements in one region, as plain data that can be stored in the journal. */
export interface RegionRun {
  readonly region: string;
  readonly nodes: readonly NodeId[];
  readonly proxies: readonly NodeId[];
  readonly hasLeader: boolean;
  /** Encoded histograms. */
  readonly read: string;
  readonly write: string;
}

export class RegionTimes {
  private readonly network: NetworkLatency;
  private readonly nodes: readonly NodeId[];
  private readonly proxies: readonly NodeId[];
  private readonly regions: readonly (ClientRegion & Record<TimedOperation['kind'], LatencyHistogram>)[];
  private readonly leaders = new Set<NodeId>();

  constructor(
    network: NetworkLatency,
    { nodes, entrances }: { readonly nodes: readonly NodeId[]; readonly entrances: readonly NodeId[] },
  ) {
    this.network = network;
    this.nodes = nodes;
    this.proxies = entrances.filter((node) => !nodes.includes(node));
    this.regions = clientRegionsOf(network, entrances).map((region) =>
      Object.assign(region, { read: new LatencyHistogram(), write: new LatencyHistogram() }),
    );
  }

  /** Ignores warm-up operations and failed ones. */
  add({ kind, phase, outcome, intendedNs, endNs, node, isAtLeader = false }: TimedOperation): void {
    if (phase !== 'measured' || outcome !== 'ok' || node === undefined) return;
    if (isAtLeader) this.leaders.add(node);
    for (const region of this.regions)
      if (isAtLeader || region.nearest.includes(node))
        region[kind].record((endNs - intendedNs) / nsPerMs + (region.travelMs.get(node) ?? 0));
  }

  /** Empty for a network without regions. */
  runs(): readonly RegionRun[] {
    return this.regions.map(({ region, read, write }) => {
      const isHere = (node: NodeId): boolean => placeOf(this.network, node) === region;
      const hasLeader = [...this.leaders].some(isHere);
      return {
        region,
        nodes: this.nodes.filter(isHere),
        proxies: this.proxies.filter(isHere),
        hasLeader,
        read: read.encode(),
        write: write.encode(),
      };
    });
  }
}

/** Merges the histograms of several runs. */
export function regionResultsOf(runs: readonly (readonly RegionRun[])[]): Pick<LoadResults, 'regions'> {
  const [first = []] = runs;
  if (first.length === 0) return {};
  const regions = first.map(({ region, nodes, proxies }, at) => {
    const all = runs.flatMap((run) => run[at] ?? []);
    return {
      region,
      nodes,
      ...(proxies.length > 0 && { proxies }),
      ...(all.some(({ hasLeader }) => hasLeader) && { hasLeader: true as const }),
      read: figuresOf(all.map(({ read }) => read)),
      write: figuresOf(all.map(({ write }) => write)),
    };
  });
  return { regions };
}

function figuresOf(encoded: readonly string[]): Figures {
  const merged = new LatencyHistogram();
  for (const histogram of encoded) merged.add(LatencyHistogram.decode(histogram));
  return { count: merged.count, meanMs: meanOf(merged), at: percentilesAt(merged, ['p50', 'p90', 'p99']) };
}
