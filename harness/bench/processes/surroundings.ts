/** What takes time beside the network, on this machine: its disk, and the way from a client to a node. */
import { open } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import type { Distribution } from '../../contract/latency.ts';
import type { NodeClient } from '../../runtime/process/nodeClient.ts';
import type { Surroundings } from '../staleness/predictSystem.ts';
import type { FreshCluster } from './freshCluster.ts';

/** Between two samples: few enough to leave alone what is going on. */
const pauseMs = 50;
const timeoutMs = 1000;

/** While this work goes on, since a disk that others write to, too, takes longer. */
export async function surroundingsDuring(
  work: Promise<unknown>,
  { running: { cluster }, entrances: [node], folder }: FreshCluster,
  client: NodeClient,
): Promise<Surroundings> {
  const disk: number[] = [];
  const oneWay: number[] = [];
  let isOver = false;
  const end = (): void => void (isOver = true);
  work.then(end, end);
  const file = await open(join(folder, 'sync-times'), 'w');
  try {
    do {
      const syncs = file.write('a record of a journal').then(() => file.datasync());
      disk.push(await timeOf(syncs));
      // Every host answers this at once.
      const request = { method: 'GET', path: '/leader' } as const;
      if (node !== undefined)
        oneWay.push((await timeOf(client.send(cluster.endpoint(node), request, timeoutMs))) / 2);
      await pause(pauseMs);
    } while (!isOver);
  } finally {
    await file.close();
  }
  return { disk: fitted(disk), client: { kind: 'constant', ms: Math.min(...oneWay) } };
}

async function timeOf(work: Promise<unknown>): Promise<number> {
  const startMs = performance.now();
  await work;
  return performance.now() - startMs;
}

/**
 * The shortest one, and an exponential part with their median. Not with their mean: what waits very long waits for a
 * processor, and so do the messages between nodes.
 */
function fitted(times: readonly number[]): Distribution {
  const sorted = [...times].sort((a, b) => a - b);
  const [minMs = 0, medianMs = 0] = [sorted[0], sorted[sorted.length >> 1]];
  return { kind: 'exponential', minMs, meanMs: (medianMs - minMs) / Math.LN2 };
}
