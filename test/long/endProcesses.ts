/** Ends what a unit has started. Commands run in process groups of their own, so they are found by a mark in their environment. */
import { setTimeout as sleep } from 'node:timers/promises';
import { orElse } from '../../harness/base/orElse.ts';
import { processesWith } from '../e2e/processes.ts';

/** After SIGTERM, a run has this long to stop its nodes and remove its namespaces. */
const graceMs = 10_000;
const pollMs = 100;

/** Resolves when no process but the caller has the mark. One that is stuck in the kernel is not awaited for ever. */
export async function endProcesses(mark: string): Promise<void> {
  const killAtMs = performance.now() + graceMs;
  const asked = new Set<number>();
  while (performance.now() < killAtMs + graceMs) {
    const pids = processesWith(mark)
      .map(({ pid }) => pid)
      .filter((pid) => pid !== process.pid);
    if (pids.length === 0) return;
    for (const pid of pids) {
      // The process may have ended in the meantime.
      if (performance.now() > killAtMs) orElse(() => process.kill(pid, 'SIGKILL'), false);
      else if (!asked.has(pid)) orElse(() => process.kill(pid, 'SIGTERM'), false);
      asked.add(pid);
    }
    await sleep(pollMs);
  }
}
