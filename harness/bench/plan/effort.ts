/** How much a benchmark measures. The default quorum grids, plans across regions and `--system` use the short form, unless `--full` is given. */
import type { BenchResults } from '../../contract/bench.ts';
import type { LoadPlan } from '../load/loadPlan.ts';
import type { NetworkLatency } from '../../contract/latency.ts';
import type { ProbeSettings } from '../simulated/freshness.ts';
import { lightRate, roundTripOf } from '../../latency/timeouts.ts';

export interface Effort {
  readonly name: NonNullable<BenchResults['effort']>;
  /** The highest rate of latency runs, in operations per second. */
  readonly latencyRate: number;
  readonly sim: {
    /** The lowest rate of latency runs. A slower run is longer, and the nodes' timers cost CPU time throughout. */
    readonly rateMin: number;
    readonly latencyRuns: number;
    /** The minimum length of a latency run. */
    readonly runMs: number;
    /** Reads, and writes, across all latency runs. A p99 needs 2,000, and the actual count is random. */
    readonly samplesPerKind: number;
    /** Every run first writes all of its keys. */
    readonly keys: number;
    readonly throughput: { readonly operations: number; readonly warmUpMs: number };
    /** Probes per delay and run. Runs are added until the standard error is below `errorMax`. */
    readonly probes: Omit<ProbeSettings, 'afterMs'>;
    /** Operations per second during a failure. */
    readonly failureRate: number;
    /** Runs with faults that check the claimed guarantee. */
    readonly seeds: number;
    /** Runs that look for a violation of linearizability, if that is not claimed. The first one ends the search. */
    readonly searchSeeds: number;
  };
  readonly real: {
    /** Timing of the closed loop that finds the maximum throughput. */
    readonly capacity: { readonly warmUpMs: number; readonly settleMs: number; readonly stepMs: number };
    /** The highest rate of open loops, in operations per second. */
    readonly rateMax: number;
    readonly rounds: number;
    readonly run: Pick<LoadPlan, 'keys' | 'warmUp' | 'lastsMs'>;
    /** Whether clusters of reference nodes, or in namespaces, stay up between latency runs, and the runs with faults overlap. */
    readonly allowsSeveralClusters: boolean;
    /** The rounds, from 0, that also measure the overhead. */
    readonly overheadRounds: readonly number[];
    /** Staleness probes. Their rate is `rateFactor` times that of the latency runs. */
    readonly probes: { readonly rateFactor: number; readonly lastsMs: number; readonly errorMax?: number };
    readonly faultSeconds: number;
  };
  /** The estimated duration of each kind of step on two cores. */
  readonly seconds: Readonly<
    Record<
      | 'sim'
      | 'capacity'
      | 'repetition'
      | 'run'
      | 'overhead'
      | 'freshness'
      | 'failures'
      | 'lostWrites'
      | 'verdict',
      number
    >
  >;
}

export const longEffort: Effort = {
  name: 'long',
  latencyRate: 1000,
  sim: {
    rateMin: 1,
    latencyRuns: 4,
    runMs: 2500,
    samplesPerKind: 2200,
    keys: 200,
    throughput: { operations: 4000, warmUpMs: 300 },
    // 4,000 fresh reads in a row show 99.9 % with a confidence of 95 %.
    probes: { readsPerRun: 4000, errorMax: 0.006 },
    failureRate: 500,
    seeds: 20,
    searchSeeds: 20,
  },
  real: {
    capacity: { warmUpMs: 1500, settleMs: 200, stepMs: 700 },
    // Each waiting operation needs a connection. At a higher rate, a stall of 400 ms overflows Node's accept queue of 511.
    rateMax: 1000,
    // The fewest rounds with which six comparisons can all be significant.
    rounds: 8,
    run: { keys: 200, warmUp: { atLeastMs: 1500, atMostMs: 3500 }, lastsMs: 3500 },
    allowsSeveralClusters: false,
    overheadRounds: [4],
    probes: { rateFactor: 1, lastsMs: 5000 },
    faultSeconds: 8,
  },
  seconds: {
    sim: 5,
    capacity: 12,
    repetition: 4,
    run: 7,
    overhead: 7,
    freshness: 6,
    failures: 10,
    lostWrites: 8,
    verdict: 11,
  },
};

export const shortEffort: Effort = {
  name: 'short',
  latencyRate: 1000,
  sim: {
    rateMin: 1,
    latencyRuns: 1,
    runMs: 4400,
    samplesPerKind: 2200,
    keys: 200,
    throughput: { operations: 1000, warmUpMs: 20 },
    probes: { readsPerRun: 1200, errorMax: 0.015, readsMax: 6000 },
    failureRate: 200,
    seeds: 6,
    searchSeeds: 20,
  },
  real: {
    capacity: { warmUpMs: 600, settleMs: 100, stepMs: 250 },
    // Low enough that requests do not queue for two cores, so the network dominates.
    rateMax: 120,
    // The fewest rounds with which three comparisons can all be significant.
    rounds: 7,
    // Every run first writes all of its keys.
    run: { keys: 64, warmUp: { atLeastMs: 500, atMostMs: 500 }, lastsMs: 1200 },
    allowsSeveralClusters: true,
    overheadRounds: [1, 3, 5],
    probes: { rateFactor: 2, lastsMs: 2500, errorMax: 0.022 },
    faultSeconds: 4,
  },
  seconds: {
    sim: 2,
    capacity: 7,
    repetition: 1,
    run: 2,
    overhead: 3,
    freshness: 6,
    failures: 9,
    lostWrites: 4,
    verdict: 4,
  },
};

/**
 * For a user's program in virtual time, where an operation costs milliseconds of CPU time. The rates are low enough that requests
 * do not queue at a server that handles one at a time.
 */
export const programEffort: Effort = {
  ...shortEffort,
  latencyRate: 20,
  sim: {
    ...shortEffort.sim,
    rateMin: 10,
    runMs: 0,
    samplesPerKind: 150,
    keys: 16,
    probes: { readsPerRun: 30, errorMax: 0.06, perSecond: 20, doubtingReads: 180 },
    failureRate: 25,
    seeds: 2,
    searchSeeds: 1,
  },
  seconds: { ...shortEffort.seconds, sim: 12 },
};

/** For `--full`: the same rates, and enough samples for a p99. */
export const longProgramEffort: Effort = {
  ...programEffort,
  name: 'long',
  sim: {
    ...programEffort.sim,
    samplesPerKind: 2200,
    probes: { readsPerRun: 300, errorMax: 0.02, perSecond: 20, doubtingReads: 1200 },
    seeds: 20,
    searchSeeds: 20,
  },
  seconds: { ...programEffort.seconds, sim: 1000 },
};

/** Below this rate, runs on real processes would take too long. */
const realRateMin = 10;
/** Enough for a median of each run's reads, and of its writes. */
const operationsPerRunMin = 100;
/** From this round trip on, elections take longer than by default. */
const slowElectionsFromMs = 35;

/** The highest rate of latency runs on real processes. */
export function realLatencyRate({ latencyRate, real }: Pick<Effort, 'latencyRate' | 'real'>): number {
  return Math.min(real.rateMax, Math.max(realRateMin, latencyRate));
}

/** About a tenth of what three reference nodes serve on two cores. */
const gridRateMax = 300;
/** Seven such runs have the 400 reads and 400 writes that a p95 needs, with room for chance. */
const gridOperationsPerRun = 144;

/** The runs of a whole grid have as many samples as others, in less time. */
export function gridLatencyRate({ latencyRate, real }: Effort): number {
  return realLatencyRate({ latencyRate, real: { ...real, rateMax: gridRateMax } });
}

export function gridRunMs({ real }: Effort, perSecond: number): number {
  return Math.min(real.run.lastsMs, Math.ceil((1000 * gridOperationsPerRun) / perSecond));
}

/** The estimates for shorter runs, on clusters that are shared and overlap. */
export function onGrid(effort: Effort): Effort {
  const { seconds } = effort;
  // A run also writes its keys, and checks its history.
  const run = 0.2 + gridRunMs(effort, gridLatencyRate(effort)) / 1000;
  const { failures, lostWrites, verdict } = seconds;
  return {
    ...effort,
    seconds: {
      ...seconds,
      run,
      overhead: 2 * run,
      failures: failures / 2,
      lostWrites: lostWrites / 2,
      verdict: verdict / 2,
    },
  };
}

/** Lowers the rate to a light one for this network, and lengthens the runs so that they keep their samples. */
export function onNetwork(effort: Effort, network: NetworkLatency): Effort {
  const { sim, real, seconds } = effort;
  const roundTrip = roundTripOf(network);
  const latencyRate = Math.min(effort.latencyRate, Math.max(sim.rateMin, lightRate(roundTrip)));
  const neededMs = Math.ceil((1000 * operationsPerRunMin) / realLatencyRate({ latencyRate, real }));
  const lastsMs = Math.max(real.run.lastsMs, neededMs);
  const added = (lastsMs - real.run.lastsMs) / 1000;
  // Each client of a closed loop must complete several operations in a step.
  const stepMs = Math.max(real.capacity.stepMs, Math.ceil(6 * roundTrip.usualMs));
  const settleMs = Math.max(real.capacity.settleMs, Math.ceil(2 * roundTrip.usualMs));
  const faultFactor = roundTrip.usualMs < slowElectionsFromMs ? 1 : 3;
  return {
    ...effort,
    latencyRate,
    sim: { ...sim, runMs: Math.ceil((sim.runMs * effort.latencyRate) / latencyRate) },
    real: {
      ...real,
      capacity: { ...real.capacity, stepMs, settleMs },
      run: { ...real.run, lastsMs },
      faultSeconds: faultFactor * real.faultSeconds,
    },
    seconds: {
      ...seconds,
      capacity: (seconds.capacity * stepMs) / real.capacity.stepMs,
      repetition: (seconds.repetition * stepMs) / real.capacity.stepMs,
      run: seconds.run + added,
      overhead: seconds.overhead + added,
      failures: faultFactor * seconds.failures,
      lostWrites: faultFactor * seconds.lostWrites,
      verdict: faultFactor * seconds.verdict,
    },
  };
}
