/** Kills a host that stays silent or exceeds the sandbox's limits. A thread watches (wardenMain.ts), since the worker is blocked. */
import type { ChildProcess } from 'node:child_process';
import { Worker } from 'node:worker_threads';
import { guestProgram } from '../../build/processes.ts';
import type { Limits } from '../../runtime/process/supervisor/limits.ts';
import { nodeLimits } from '../../runtime/sandbox/bubblewrap.ts';
import { guestLimits } from '../watchdog.ts';

export const hostLimits = {
  /** Between Python's limit on a step, which names the line, and the worker's, which would blame the program. */
  callMs: 0.85 * guestLimits.stepWallMs,
  loadMs: 120_000,
};

/**
 * A sandbox also holds the host, and the guest's own limit on memory should come first, because it names the cause. It serves any
 * number of runs, so its CPU time is limited for each step instead.
 */
const sandboxLimits: Limits = { ...nodeLimits, memoryMiB: nodeLimits.memoryMiB + 768, cpuSeconds: Infinity };

export interface WardenOrder {
  readonly processId: number;
  /** Absent once the process has ended. */
  readonly watched?: {
    readonly limits: Limits | null;
    /** The number of the current wait, and the milliseconds that it may take; 0 between waits. */
    readonly wait: Int32Array;
    /** Why the process was killed, in UTF-8 padded with zeros. */
    readonly reason: Uint8Array;
  };
}

export interface Watch {
  /** Kills the process if `wait` has not returned in time. A wait inside another is part of that one. */
  during<T>(limitMs: number, wait: () => T): T;
  /** Why it was killed, as in "using more than …"; null if it was not. */
  readonly exceeded: string | null;
}

let thread: Promise<Worker> | undefined;

export async function watch(child: ChildProcess, isSandboxed: boolean): Promise<Watch> {
  const warden = await (thread ??= startThread());
  const wait = new Int32Array(new SharedArrayBuffer(8));
  const reason = new Uint8Array(new SharedArrayBuffer(200));
  const { pid: processId } = child;
  if (processId !== undefined && child.exitCode === null && child.signalCode === null) {
    const watched = { limits: isSandboxed ? sandboxLimits : null, wait, reason };
    warden.postMessage({ processId, watched } satisfies WardenOrder);
    // Its id may now be given to another process.
    child.once('exit', () => warden.postMessage({ processId } satisfies WardenOrder));
  }
  return {
    during(limitMs, run) {
      if (wait[1] !== 0) return run();
      Atomics.add(wait, 0, 1);
      Atomics.store(wait, 1, limitMs);
      try {
        return run();
      } finally {
        Atomics.store(wait, 1, 0);
      }
    },
    get exceeded() {
      return reason[0] === 0 ? null : Buffer.from(reason.slice(0, reason.indexOf(0))).toString();
    },
  };
}

async function startThread(): Promise<Worker> {
  const warden = new Worker(await guestProgram('wardenMain'), { execArgv: [] });
  warden.unref();
  return warden;
}
