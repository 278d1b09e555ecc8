/**
 * Keeps a process and its descendants on one core, where Linux's `taskset` is installed.
 *
 * Commands start a worker for each core that they may use. If the other cores are busy, the further workers only repeat the start-up
 * and the warm-up of the first. And a simulator takes turns with its guests, for which waking another core is slow.
 */
import { spawnSync } from 'node:child_process';

/** The numbers in a list such as `0-2,5`. */
export function coresIn(list: string): readonly number[] {
  return list.split(',').flatMap((range) => {
    const [first = 0, last = first] = range.split('-').map(Number);
    return Array.from({ length: last - first + 1 }, (_, at) => first + at);
  });
}

/** The cores that this process may use. Empty if `taskset` cannot tell. */
export function allowedCores(): readonly number[] {
  const { status, stdout } = spawnSync('taskset', ['-cp', String(process.pid)], { encoding: 'utf8' });
  const list = status === 0 ? /[\d,-]+$/.exec(stdout.trim())?.[0] : undefined;
  return list === undefined ? [] : coresIn(list);
}

/** Shares out cores among jobs that each stay on one. */
export class CorePool {
  /** By core, how many jobs it has. */
  private readonly jobs: Map<number, number>;

  constructor(cores: readonly number[] = allowedCores()) {
    this.jobs = new Map(cores.map((core) => [core, 0]));
  }

  /** Runs the job with the core that has the fewest, or with undefined if there is none. */
  async withCore<T>(job: (core: number | undefined) => Promise<T>): Promise<T> {
    const [least] = [...this.jobs].sort(([, one], [, other]) => one - other);
    if (least === undefined) return job(undefined);
    const [core, count] = least;
    this.jobs.set(core, count + 1);
    try {
      return await job(core);
    } finally {
      this.jobs.set(core, this.jobs.get(core)! - 1);
    }
  }
}

/** The options with which `fork` starts Node on this core. */
export function onCore(core: number | undefined): { execPath: string; execArgv: string[] } {
  if (core === undefined) return { execPath: process.execPath, execArgv: [] };
  return { execPath: 'taskset', execArgv: ['-c', String(core), process.execPath] };
}
