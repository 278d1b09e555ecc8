/**
 * Measures what a process and its descendants use, by sampling Linux's /proc. The kernel's own account of a process's
 * children is not enough: it omits those that die with their sandbox.
 */
import { readFileSync } from 'node:fs';

export interface Usage {
  readonly cpuSeconds: number;
  /** The cores that it used or waited for. Unlike CPU time over elapsed time, this does not fall on a busy machine. */
  readonly cores: number;
  readonly hadChildren: boolean;
}

interface Reading {
  /** CPU time, with that of the children that have been waited for. */
  readonly ticks: number;
  /** The page faults of those children. Even one that lives for less than a tick has some. */
  readonly childFaults: number;
  /** Whether any process runs, or waits for a core. */
  readonly isRunnable: boolean;
}

const sampleMs = 200;
/** USER_HZ. */
const ticksPerSecond = 100;
/** The fields of /proc/PID/stat, as proc(5) numbers them. */
const field = { state: 3, cminflt: 11, utime: 14, stime: 15, cutime: 16, cstime: 17 };

/** Returns the function that ends the measurement. */
export function startMeter(pid: number): () => Usage {
  const startedMs = performance.now();
  const first = readTree(pid);
  let last = first;
  let ticks = 0;
  let runnableSeconds = 0;

  function sample(): void {
    const now = readTree(pid);
    // The sum falls when a process ends that nobody in the tree waits for. Its time has been counted already.
    ticks += Math.max(0, now.ticks - last.ticks);
    last = now;
  }

  const timer = setInterval(() => {
    sample();
    if (last.isRunnable) runnableSeconds += sampleMs / 1000;
  }, sampleMs);
  return () => {
    clearInterval(timer);
    sample();
    const seconds = (performance.now() - startedMs) / 1000;
    const cpuSeconds = ticks / ticksPerSecond;
    const hasSamples = seconds * 1000 > 2 * sampleMs;
    const cores = hasSamples ? Math.max(cpuSeconds, runnableSeconds) / seconds : 1;
    return { cpuSeconds, cores, hadChildren: last.childFaults > first.childFaults };
  };
}

function readTree(pid: number): Reading {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    // The name before the state is in parentheses, and may contain anything.
    const words = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    const number = (index: number): number => Number(words[index - field.state]);
    let ticks = number(field.utime) + number(field.stime) + number(field.cutime) + number(field.cstime);
    let isRunnable = words[0] === 'R';
    for (const child of childrenOf(pid).map(readTree)) {
      ticks += child.ticks;
      isRunnable ||= child.isRunnable;
    }
    return { ticks, isRunnable, childFaults: number(field.cminflt) };
  } catch {
    // It has just ended.
    return { ticks: 0, isRunnable: false, childFaults: 0 };
  }
}

/** Those of the main thread, which in Node starts all of them. */
function childrenOf(pid: number): readonly number[] {
  const listed = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8');
  return listed.split(' ').filter(Boolean).map(Number);
}
