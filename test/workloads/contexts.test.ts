/** A write is not checked against a context that may have been evicted, so by default no workload returns to such a key. */
import assert from 'node:assert/strict';
import { contextKeysMax } from '../../harness/contract/apiProfile.ts';
import type { Op } from '../../harness/contract/event.ts';
import { workloads } from '../../workloads/index.ts';
import { runWorkload } from './atomicStore.ts';

const operationsLeast = 5_000;

/** The maximum number of other keys that a process uses before it returns to a key. */
function othersMax(history: readonly Op[]): number {
  const used = new Map<Op['process'], string[]>();
  let most = 0;
  for (const { type, process, key } of history) {
    if (type !== 'invoke' || key === undefined) continue;
    const keys = used.get(process) ?? [];
    const at = keys.indexOf(key);
    if (at >= 0) most = Math.max(most, at);
    used.set(process, [key, ...keys.filter((other) => other !== key)]);
  }
  return most;
}

describe('clients that send causal contexts', () => {
  for (const workload of workloads.filter(({ entails }) => entails?.siblings))
    it(`never return to a key whose context may have been evicted (${workload.name})`, () => {
      for (const concurrency of [5, 20]) {
        const options = { durationMs: 4_000, concurrency, crashRatio: 0 };
        const { history } = runWorkload(workload, options);
        assert(history.length > 2 * operationsLeast, `${history.length} events`);
        const most = othersMax(history);
        assert(most < contextKeysMax / 2, `after ${most} others, with ${concurrency} clients`);
      }
    });
});
