/** How long a failure is kept up, so that a slow failover is not mistaken for none. */
import type { FailureResults, Tolerance } from '../../contract/bench.ts';
import { asReference, type BenchSystem } from '../system.ts';
import { toleranceOf } from '../tolerance.ts';
import { roundTripOf } from '../../latency/timeouts.ts';

export interface Outage {
  readonly atLeastMs: number;
  /** While operations still fail, because a failover may yet come. */
  readonly atMostMs: number;
  /** How much of its end is the steady state. */
  readonly steadyMs: number;
  /** There is no point in waiting for operations that the protocol cannot serve. Counts no proxies. */
  readonly tolerance?: Tolerance | undefined;
}

/** Databases take seconds to fail over. */
const unknownWaitMs = 20_000;
/** For a protocol that is known to fail over. If round trips exceed the timeout, an election takes dozens of rounds. */
const expectedWaitMs = 180_000;

/** Enough to judge reads and writes on both sides of a partition. */
const operationsMin = 120;
/** Operations must complete before the failure, at its start and in its steady state. */
const roundTripsMin = 15;

/** How long a failure must last to be judged at this rate. */
export function sampledMs(perSecond: number): number {
  return (1000 * operationsMin) / perSecond;
}

export function outageOf(
  system: BenchSystem,
  failure: FailureResults['failure'],
  shortestMs: number,
): Outage {
  const { model, config, target } = system;
  const timeoutMs = model.leaderless === true ? null : model.failoverTimeoutMs?.(config.options);
  const networkMs = Math.ceil(roundTripsMin * roundTripOf(system.network).usualMs);
  // A leader without a majority may serve reads for up to three timeouts. The steady state begins after that.
  const atLeastMs = Math.max(shortestMs, networkMs, 6 * (timeoutMs ?? 0));
  const steadyMs = atLeastMs / 2;
  if (timeoutMs === null) return { atLeastMs, atMostMs: atLeastMs, steadyMs };
  const tolerance = target.isSimulatable ? toleranceOfNodes(system) : undefined;
  const isExpected = tolerance !== undefined && failure === 'leader-killed';
  const atMostMs = Math.max(isExpected ? expectedWaitMs : unknownWaitMs, 5 * atLeastMs);
  return { atLeastMs, atMostMs, steadyMs, tolerance };
}

function toleranceOfNodes(system: BenchSystem): Tolerance | undefined {
  const { front: _, ...model } = asReference(system).model;
  return toleranceOf({ ...system, model });
}
