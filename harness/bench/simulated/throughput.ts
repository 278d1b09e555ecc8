/** Measures the throughput of a closed loop with 16 clients. */
import type { Capacity, LoadResults } from '../../contract/bench.ts';
import { OperationTimes } from '../load/operationTimes.ts';
import { longEffort } from '../plan/effort.ts';
import { percentilesAt } from '../statistics/percentiles.ts';
import { loadOf, simulateLoad, type Mix } from './simulateLoad.ts';
import type { VirtualSystem } from './virtualSystem.ts';
import { forClients } from '../load/geography.ts';

const clients = 16;

/** `openLoop` holds the open-loop latencies, from which the length of the run is estimated. Null if it has none. */
export async function throughputOf(
  system: VirtualSystem,
  mix: Mix,
  openLoop: LoadResults,
  effort = longEffort,
): Promise<Capacity | null> {
  const { operations, warmUpMs } = effort.sim.throughput;
  const { meanMs } = openLoop.all.service;
  if (meanMs === null) return null;
  const lastsMs = Math.ceil((operations * meanMs) / clients);
  const times = new OperationTimes();
  const durationNs = lastsMs * 1e6;
  let startNs = Infinity;
  const plan = loadOf(mix, { kind: 'closed', clients }, lastsMs, Math.max(warmUpMs, Math.ceil(meanMs)));
  await simulateLoad(system, { ...plan, ...forClients(system.network) }, 'throughput', {
    onMeasured: (what, nowNs) => {
      if (what === 'begin') startNs = nowNs;
    },
    onOperation: (operation) => {
      // Operations in flight at the start make up for those still in flight at the end.
      if (operation.endNs >= startNs && operation.endNs < startNs + durationNs) times.add(operation);
    },
  });
  const { count, errors } = times.times();
  const perSecond = (count * 1000) / lastsMs;
  const { p50, p99 } = percentilesAt(times.response, ['p50', 'p99']);
  return { perSecond, clients, steps: [{ clients, perSecond, p50, p99, count, errors }], isSaturated: false };
}
