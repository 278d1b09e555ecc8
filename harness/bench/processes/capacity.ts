/**
 * Finds the maximum throughput with a closed loop of 1, 2, 4 … clients, up to the knee where more clients add no
 * throughput. The result sets the rate of the open loops (loadOnce.ts). The latencies measured here suffer from
 * coordinated omission: blocked clients send fewer requests while the system stalls.
 */
import { createPrng } from '../../base/prng.ts';
import { transportOf } from '../../contract/transport.ts';
import type { Action } from '../../contract/action.ts';
import type { Capacity } from '../../contract/bench.ts';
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

export interface CapacitySettings extends Clusters {
  readonly seed: number;
  /** Share of reads. */
  readonly readShare: number;
  readonly effort?: Effort;
}

/** Runs a closed loop on a running cluster, ignoring the first `unmeasuredMs`. */
type Step = (clients: number, unmeasuredMs: number) => Promise<ClosedLoopResult>;

const warmUpClients = 16;
const clientsMax = 1024;
const keyCount = 64;
/** A step counts as a gain if it exceeds the best throughput so far by this factor. */
const gainMin = 1.05;
/** This many consecutive steps without a gain mark the knee. A single one could be noise. */
const flatSteps = 2;

export async function capacityOf(system: BenchSystem, settings: CapacitySettings): Promise<Capacity> {
  const { warmUpMs, settleMs, stepMs } = (settings.effort ?? longEffort).real.capacity;
  const isHttp = !hasOwnClient(system) && transportOf(system.config.options) === 'http';
  const clientLimit = hasOwnClient(system) ? ownClientsMax : clientsMax;
  return withCluster(system, settings, settings.seed, async (fresh) => {
    const run = isHttp
      ? await withAutocannon(system, fresh, settings, stepMs)
      : withOwnClients(system, fresh, settings, stepMs);
    await run(warmUpClients, warmUpMs);
    const steps: ClosedLoopResult[] = [];
    // With few clients, noise alone can look like the knee.
    const isDone = (clients: number): boolean => clients > warmUpClients && isPastKnee(steps);
    for (let clients = 1; clients <= clientLimit && !isDone(clients); clients *= 2)
      steps.push(await run(clients, settleMs));
    const { perSecond, clients } = bestOf(steps);
    return { perSecond, clients, steps, isSaturated: perSecond > 0 && isPastKnee(steps) };
  });
}

async function withAutocannon(
  system: BenchSystem,
  { running, entrances }: FreshCluster,
  { seed, signal, readShare }: CapacitySettings,
  stepMs: number,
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
  return async (clients, unmeasuredMs) => {
    const result = await runClosedLoop({
      urls,
      profile,
      clients,
      sample,
      signal,
      timeoutMs,
      warmUpMs: unmeasuredMs,
      measuredMs: stepMs,
    });
    if (exited !== undefined) throw exited;
    return result;
  };
}

/** For other protocols: autocannon supports only HTTP/1.1. */
function withOwnClients(
  system: BenchSystem,
  { running }: FreshCluster,
  { seed, signal, readShare }: CapacitySettings,
  stepMs: number,
): Step {
  return async (clients, unmeasuredMs) => {
    const warmUp = { atLeastMs: unmeasuredMs, atMostMs: unmeasuredMs };
    const pace = { kind: 'closed', clients } as const;
    const plan = { ...planOf(readShare), pace, warmUp, lastsMs: stepMs };
    const { times } = await runLoad({ system, running, plan, seed, signal });
    const { count, errors, response } = times.all.times();
    const { p50, p99 } = response.at;
    return { clients, perSecond: (count * 1000) / stepMs, p50, p99, count, errors };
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
