/** The thread of warden.ts. */
import { parentPort } from 'node:worker_threads';
import { LimitWatch } from '../../runtime/process/supervisor/limits.ts';
import { signalEach } from '../../runtime/process/supervisor/processGroup.ts';
import type { WardenOrder } from './warden.ts';

const intervalMs = 250;

const limitWatch = new LimitWatch();
/** Each stops watching a process. */
const releases = new Map<number, () => void>();

parentPort?.on('message', ({ processId, watched }: WardenOrder) => {
  release(processId);
  if (watched === undefined) return;
  const { limits, wait, reason } = watched;
  const kill = (why: string): void => {
    release(processId);
    reason.set(Buffer.from(why));
    signalEach([processId], 'SIGKILL');
  };
  // Ticks are counted, so that a machine that was suspended does not end a wait.
  let seen = { number: 0, waitedMs: 0 };
  const timer = setInterval(() => {
    const [number, limitMs] = [Atomics.load(wait, 0), Atomics.load(wait, 1)];
    if (limitMs === 0 || number !== seen.number) seen = { number, waitedMs: 0 };
    else if ((seen.waitedMs += intervalMs) >= limitMs) kill(`not responding for ${limitMs / 1000} s`);
  }, intervalMs);
  const remove = limits && limitWatch.add({ processId, limits, folders: [], onExceeded: kill });
  releases.set(processId, () => {
    clearInterval(timer);
    remove?.();
  });
});

function release(processId: number): void {
  releases.get(processId)?.();
  releases.delete(processId);
}
