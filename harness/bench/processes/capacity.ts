/**
 * Finds the maximum throughput with a closed loop of 1, 2, 4 … clients, up to the knee where more clients add no
 * throughput. The result sets the rate of the open loops (loadOnce.ts). The latencies measured here suffer from
 * coordinated omission: blocked clients send fewer requests while the system stalls. The best of many steps is partly luck, so
 * that step is then repeated, and the repetitions give the figure (../statistics/throughput.ts).
 */
import { performance } from 'node:perf_hooks';
import { createPrng } from '../../base/prng.ts';
import { transportOf } from '../../contract/transport.ts';
import type { Action } from '../../contract/action.ts';
import type { Capacity } from '../../contract/bench.ts';
import { testsReferenceModel } from '../../contract/config.ts';
import { HarnessError } from '../../contract/exit.ts';
import { message } from '../../contract/messages/index.ts';
import { usualTimeoutMs, type LoadPlan } from '../load/loadPlan.ts';
import { longEffort, type Effort } from '../plan/effort.ts';
import { runClosedLoop, type ClosedLoopResult } from './closedLoop.ts';
import { runLoad } from './runLoad.ts';
import { ownClientsMax, type FreshCluster } from './freshCluster.ts';
import { withCluster, type Clusters } from './warmClusters.ts';
import { hasOwnClient, type BenchSystem } from '../system.ts';
import { clientTimeoutMs, roundTripOf } from '../../latency/timeouts.ts';
import { watchProcessors } from '../../runtime/process/machineWatch.ts';
import type { Repetition } from '../statistics/throughput.ts';

export interface CapacitySettings extends Clusters {
  readonly seed: number;
  /** Share of reads. */
  readonly readShare: number;
  readonly effort?: Effort;
}

/** Runs a closed loop on a running cluster, ignoring the first `unmeasuredMs`. */
export type Step = (clients: number, unmeasuredMs: number, measuredMs: number) => Promise<ClosedLoopResult>;
type StepTiming = Pick<Effort['real']['capacity'], 'settleMs' | 'stepMs'>;

const warmUpClients = 16;
const clientsMax = 1024;
const keyCount = 64;
/** A step counts as a gain if it exceeds the best throughput so far by this factor. */
const gainMin = 1.05;
/** This many consecutive steps without a gain mark the knee. A single one could be noise. */
const flatSteps = 2;
/** A step that served nothing is tried once more, this many times as long. */
const retryFactor = 4;

/** The clusters that a closed loop has already run on. */
const warmedUp = new WeakSet<FreshCluster>();

export function capacityOf(system: BenchSystem, settings: CapacitySettings): Promise<Capacity> {
  const clientLimit = hasOwnClient(system) ? ownClientsMax : clientsMax;
  return withSteps(system, settings, (run) => searchKnee(run, timingIn(settings), clientLimit));
}

export async function searchKnee(run: Step, timing: StepTiming, clientLimit: number): Promise<Capacity> {
  const steps: ClosedLoopResult[] = [];
  let failedSteps = 0;
  for (let clients = 1; clients <= clientLimit; clients *= 2) {
    const step = await servingStep(run, timing, clients, bestOf(steps).perSecond);
    if (step === null) failedSteps++;
    else steps.push(step);
    // With few clients, noise alone can look like the knee.
    if (clients >= warmUpClients && (step === null || isPastKnee(steps))) break;
  }
  const { perSecond, clients } = bestOf(steps);
  const isSaturated = isPastKnee(steps);
  return { perSecond, clients, steps, isSaturated, repetitions: [], ...(failedSteps > 0 && { failedSteps }) };
}

/** Runs the best step of a search once more. Null if it served nothing. */
export function repetitionOf(
  system: BenchSystem,
  { clients, perSecond }: Capacity,
  settings: CapacitySettings,
): Promise<Repetition | null> {
  return withSteps(system, settings, async (run) => {
    const busyShareOfCores = watchProcessors();
    const before = performance.eventLoopUtilization();
    const step = await servingStep(run, timingIn(settings), clients, perSecond);
    // This process generates the load, and can use only one core.
    const busyShare = Math.max(busyShareOfCores() ?? 0, performance.eventLoopUtilization(before).utilization);
    return step && { perSecond: step.perSecond, busyShare };
  });
}

/** Null if the step served nothing: that is a fault of the measurement, and no throughput. */
async function servingStep(
  run: Step,
  { settleMs, stepMs }: StepTiming,
  clients: number,
  expectedPerSecond: number,
): Promise<ClosedLoopResult | null> {
  // Little's law. A step that is shorter than a request's wait sees only the burst with which the clients start.
  const waitMs = expectedPerSecond > 0 ? Math.min(usualTimeoutMs, (1000 * clients) / expectedPerSecond) : 0;
  const unmeasuredMs = Math.max(settleMs, Math.ceil(1.5 * waitMs));
  const measuredMs = Math.max(stepMs, Math.ceil(2 * waitMs));
  for (const factor of [1, retryFactor]) {
    const step = await run(clients, factor * unmeasuredMs, factor * measuredMs);
    if (step.perSecond > 0) return step;
  }
  return null;
}

function timingIn({ effort = longEffort }: CapacitySettings): Effort['real']['capacity'] {
  return effort.real.capacity;
}

function withSteps<T>(
  system: BenchSystem,
  settings: CapacitySettings,
  use: (run: Step) => Promise<T>,
): Promise<T> {
  const suitsAutocannon = testsReferenceModel(system.config) && transportOf(system.config.options) === 'http';
  const { warmUpMs, stepMs } = timingIn(settings);
  return withCluster(system, settings, settings.seed, async (fresh) => {
    const run = suitsAutocannon
      ? await withAutocannon(system, fresh, settings)
      : withOwnClients(system, fresh, settings);
    if (!warmedUp.has(fresh)) await run(warmUpClients, warmUpMs, stepMs);
    warmedUp.add(fresh);
    return use(run);
  });
}

async function withAutocannon(
  system: BenchSystem,
  { running, entrances }: FreshCluster,
  { seed, signal, readShare }: CapacitySettings,
): Promise<Step> {
  const { profile } = system;
  // An empty load still preloads its keys. Reads of missing keys would be cheaper than reads of values.
  const preloadOnly = { ...planOf(readShare), pace: null, warmUp: { atLeastMs: 0, atMostMs: 0 }, lastsMs: 0 };
  await runLoad({ system, running, plan: preloadOnly, seed, signal });
  const keys = Array.from({ length: keyCount }, (_, at) => `k${at + 1}`);
  const prng = createPrng(seed).fork('capacity');
  const urls = entrances.map((node) => running.cluster.url(node));
  const timeoutMs = clientTimeoutMs(roundTripOf(system.network), usualTimeoutMs);
  let written = 0;
  const sample = (): Action => {
    const key = prng.pick(keys);
    return prng.chance(readShare) ? { kind: 'read', key } : { kind: 'write', key, value: ++written };
  };
  let exited: Error | undefined;
  running.cluster.watch({
    onExited: (node, why) => (exited ??= new HarnessError(message('bench-exited-under-load', { node, why }))),
    onFailed: (error) => (exited ??= error),
  });
  return async (clients, unmeasuredMs, measuredMs) => {
    const result = await runClosedLoop({
      urls,
      profile,
      clients,
      sample,
      signal,
      timeoutMs,
      warmUpMs: unmeasuredMs,
      measuredMs,
    });
    if (exited !== undefined) throw exited;
    return result;
  };
}

/**
 * Autocannon supports only HTTP/1.1, and counts rightly only while connections stay open, which only the reference models promise.
 * After a reconnection it times each response from an earlier request, and it never finishes a body that ends with its connection.
 */
function withOwnClients(
  system: BenchSystem,
  { running }: FreshCluster,
  { seed, signal, readShare }: CapacitySettings,
): Step {
  return async (clients, unmeasuredMs, measuredMs) => {
    const warmUp = { atLeastMs: unmeasuredMs, atMostMs: unmeasuredMs };
    const pace = { kind: 'closed', clients } as const;
    const plan = { ...planOf(readShare), pace, warmUp, lastsMs: measuredMs };
    const { times } = await runLoad({ system, running, plan, seed, signal });
    const { count, errors, response } = times.all.times();
    const { p50, p99 } = response.at;
    return { clients, perSecond: (count * 1000) / measuredMs, p50, p99, count, errors };
  };
}

function planOf(readShare: number): Pick<LoadPlan, 'keys' | 'keyChoice' | 'readShare' | 'timeoutMs'> {
  return { keys: keyCount, keyChoice: 'uniform', readShare, timeoutMs: usualTimeoutMs };
}

/** Whether the last steps failed to improve on the best earlier step. */
export function isPastKnee(steps: readonly ClosedLoopResult[]): boolean {
  if (steps.length <= flatSteps) return false;
  const best = bestOf(steps.slice(0, -flatSteps)).perSecond;
  return steps.slice(-flatSteps).every(({ perSecond }) => perSecond < best * gainMin);
}

function bestOf(steps: readonly ClosedLoopResult[]): Pick<Capacity, 'perSecond' | 'clients'> {
  const zero = { perSecond: 0, clients: 0 };
  return steps.reduce((best, step) => (step.perSecond > best.perSecond ? step : best), zero);
}
