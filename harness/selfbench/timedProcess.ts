/** Runs a process to completion, and measures its wall and CPU time. */
import { execFile } from 'node:child_process';
import { HarnessError, UsageError } from '../contract/exit.ts';

/** The times of a process, including its start-up. */
export interface Times {
  readonly wallMs: number;
  /** User plus system time of the process and its children. */
  readonly cpuMs: number;
}

export interface TimedResult extends Times {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

/**
 * Node does not report a child's CPU time, but the second line of bash's `times` does. Other shells round to 10 ms.
 */
const timed = '"$@"; code=$?; times >&2; exit $code';

const timesOutput = /(\d+m[\d.]+s\s+){4}$/;

/** `command` is a program and its arguments. Throws UsageError without bash. */
export function timedProcess(command: readonly string[], signal: AbortSignal): Promise<TimedResult> {
  const options = { signal, maxBuffer: 1 << 28, env: { ...process.env, LC_ALL: 'C' } };
  const startedMs = performance.now();
  return new Promise((resolve, reject) => {
    execFile('bash', ['-c', timed, 'bash', ...command], options, (error, stdout, stderr) => {
      const wallMs = performance.now() - startedMs;
      const code = error === null ? 0 : error.code;
      if (typeof code === 'number')
        resolve({ wallMs, cpuMs: cpuMsIn(stderr), code, stdout, stderr: stderr.replace(timesOutput, '') });
      else if (code === 'ENOENT')
        reject(new UsageError('bash is needed to measure CPU time, but it is not on the PATH'));
      else reject(error instanceof Error ? error : new HarnessError('bash exited without an exit code'));
    });
  });
}

/** User and system time of the children, `0m0.350s 0m0.040s`. */
export function cpuMsIn(stderr: string): number {
  const last = stderr.trim().split('\n').at(-1) ?? '';
  const parts = [...last.matchAll(/(\d+)m([\d.]+)s/g)];
  return parts.reduce(
    (sum, [, minutes, seconds]) => sum + (Number(minutes) * 60 + Number(seconds)) * 1000,
    0,
  );
}
