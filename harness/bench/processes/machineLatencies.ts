/**
 * Measures this machine's latencies outside the simulated network: disk syncs, and the path from a client to a node.
 */
import { open } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import type { Distribution } from '../../contract/latency.ts';
import type { NodeClient } from '../../runtime/process/nodeClient.ts';
import type { MachineLatencies } from '../staleness/predictSystem.ts';
import type { FreshCluster } from './freshCluster.ts';

/** The pause between samples, long enough not to disturb the workload. */
const pauseMs = 50;
const timeoutMs = 1000;

/** Samples while `work` runs, because a disk is slower when other processes write to it too. */
export async function sampleLatenciesDuring(
  work: Promise<unknown>,
  { running: { cluster }, entrances: [node], folder }: FreshCluster,
  client: NodeClient,
): Promise<MachineLatencies> {
  const disk: number[] = [];
  const oneWay: number[] = [];
  let isDone = false;
  const end = (): void => void (isDone = true);
  work.then(end, end);
  const file = await open(join(folder, 'sync-times'), 'w');
  try {
    do {
      const syncs = file.write('a record of a journal').then(() => file.datasync());
      disk.push(await timeOf(syncs));
      // Every host responds to this immediately.
      const request = { method: 'GET', path: '/leader' } as const;
      if (node !== undefined)
        oneWay.push((await timeOf(client.send(cluster.endpoint(node), request, timeoutMs))) / 2);
      await pause(pauseMs);
    } while (!isDone);
  } finally {
    await file.close();
  }
  return { disk: fitExponential(disk), client: { kind: 'constant', ms: Math.min(...oneWay) } };
}

async function timeOf(work: Promise<unknown>): Promise<number> {
  const startMs = performance.now();
  await work;
  return performance.now() - startMs;
}

/**
 * Fits a shifted exponential distribution to the minimum and the median. The mean is not used: the longest samples
 * were waiting for the CPU, which delays messages between nodes too.
 */
function fitExponential(times: readonly number[]): Distribution {
  const sorted = [...times].sort((a, b) => a - b);
  const [minMs = 0, medianMs = 0] = [sorted[0], sorted[sorted.length >> 1]];
  return { kind: 'exponential', minMs, meanMs: (medianMs - minMs) / Math.LN2 };
}
