/** The partitions in which a system's lost writes are counted, and the sum of what they showed. */
import type { LostWrites } from '../../contract/bench.ts';
import { isLeaderless } from '../../contract/systemDescription.ts';
import { clientTimeoutMs, roundTripOf } from '../../latency/timeouts.ts';
import { usualTimeoutMs } from '../load/loadPlan.ts';
import { outageOf } from '../load/outage.ts';
import type { BenchSystem } from '../system.ts';
import type { CutPlan } from './cutRun.ts';

/** Of a system that Ordeal cannot partition. */
export const notCut: LostWrites = { lost: null, acknowledged: 0, outageMs: null };

/** Every acknowledged write is read at every node, so more would only take longer. */
const perSecondMax = 50;
const shortestCutMs = 2500;
/** In the shortest cut of a slow network. */
const writesMax = 150;
/** Databases take seconds to fail over, and as long to demote a leader that returns. */
const patienceMs = 20_000;
const readersMax = 16;

/**
 * The leader alone, and with as many followers as leave the others a majority. Empty if writes cannot be counted: the system has
 * one node, has no plain writes, or hides its leader behind other nodes.
 */
export function cutsOf(system: BenchSystem, offeredPerSecond: number): readonly CutPlan[] {
  const { target, model, description, config, workload, network } = system;
  const { roster } = description;
  const nodes = target.runnerOptions?.(config).entrances ?? roster.entrances;
  const hasLeader = !isLeaderless(description);
  const isHidden = roster.isProxied || (!hasLeader && nodes.length < roster.nodes.length);
  if (nodes.length < 2 || workload.name !== 'register' || isHidden) return [];
  const { atLeastMs, atMostMs } = outageOf(system, 'minority-cut', shortestCutMs);
  const roundTrip = roundTripOf(network);
  const perSecond = Math.min(offeredPerSecond, perSecondMax, (1000 * writesMax) / atLeastMs);
  const hasFailover = !hasLeader || model.failoverTimeoutMs?.(config.options) !== null;
  const sizes = new Set([1, Math.max(1, Math.floor((nodes.length - 1) / 2))]);
  return [...sizes].map((size) => ({
    nodes,
    size,
    hasFailover,
    perSecond,
    atLeastMs,
    patienceMs: Math.max(patienceMs, atMostMs),
    readers: Math.min(readersMax, Math.ceil((perSecond * roundTrip.usualMs) / 100) || 1),
    timeoutMs: clientTimeoutMs(roundTrip, usualTimeoutMs),
  }));
}

/** Undefined without cuts. A loss in any cut counts, but it takes all of them to show that nothing is lost. */
export function totalOf(cuts: readonly LostWrites[]): LostWrites | undefined {
  if (cuts.length === 0) return undefined;
  const lost = cuts.reduce((sum, cut) => sum + (cut.lost ?? 0), 0);
  const outages = cuts.flatMap(({ outageMs }) => outageMs ?? []);
  return {
    lost: lost === 0 && cuts.some((cut) => cut.lost === null) ? null : lost,
    acknowledged: cuts.reduce((sum, { acknowledged }) => sum + acknowledged, 0),
    outageMs: outages.length === cuts.length ? Math.max(...outages) : null,
  };
}
