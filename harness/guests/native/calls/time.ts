/** Clocks and sleeps. A deadline on the wall clock is converted once, so a later jump of that clock does not move it. */
import { encodeDuration, has, ints, longAt, longs, timespec, timeval } from '../bytes.ts';
import { errno, fail, refuseCall } from '../errors.ts';
import { interrupted, type Outcome, type Thread } from '../kernel/tasks.ts';
import { answer, call, int, pointer, type Caller, type Calls } from './call.ts';

export const CLOCK = {
  REALTIME: 0,
  MONOTONIC: 1,
  PROCESS_CPUTIME_ID: 2,
  THREAD_CPUTIME_ID: 3,
  MONOTONIC_RAW: 4,
  REALTIME_COARSE: 5,
  MONOTONIC_COARSE: 6,
  BOOTTIME: 7,
  TAI: 11,
} as const;
export const TIMER_ABSTIME = 1;
/** Linux ends a wait this much later than asked. */
export const slackNs = 50_000;
/** Go's monitor thread (`sysmon` in runtime/proc.go). */
const monitor = {
  sleepNs: 20_000,
  /** Its other duties, such as forcing a garbage collection, can wait this long. */
  idleNs: 1e9,
  /** It has to pre-empt a goroutine after ten times this much CPU time. */
  busyNs: 1e6,
  /** SIGURG, with which it does so. */
  signal: 23,
} as const;

export function kindOf(clockId: number): 'wall' | 'monotonic' | 'cpu' {
  if (clockId === CLOCK.REALTIME || clockId === CLOCK.REALTIME_COARSE || clockId === CLOCK.TAI) return 'wall';
  if (clockId < 0 || clockId === CLOCK.PROCESS_CPUTIME_ID || clockId === CLOCK.THREAD_CPUTIME_ID)
    return 'cpu';
  return clockId <= CLOCK.BOOTTIME ? 'monotonic' : fail(errno.EINVAL);
}

/** The `timespec` at `address` as a time on the monotonic clock. Without a `clockId`, it counts from now. */
export function deadlineNs({ kernel, memory }: Caller, address: number, clockId?: number): number {
  const { nowNs, wallOffsetUs } = kernel.clock;
  if (clockId === undefined) return nowNs + memory.timeNs(address, timespec);
  return memory.timeNs(address, timespec, kindOf(clockId) === 'wall' ? wallOffsetUs : 0);
}

function sleep({ kernel, thread, memory }: Caller, untilNs: number, remainder: number): Outcome {
  const { clock } = kernel;
  if (untilNs <= clock.nowNs) return kernel.backOff(thread, 0);
  thread.progressed();
  const interrupt = (): Outcome => {
    memory.writeOptional(remainder, encodeDuration(Math.max(0, untilNs - clock.nowNs), timespec));
    return -errno.EINTR;
  };
  return { untilNs: untilNs + slackNs, finish: () => 0, interrupt };
}

/** C libraries either ask for the remainder, or call `clock_nanosleep`. */
function isMonitorSleep({ kernel, thread, process }: Caller, untilNs: number, remainder: number): boolean {
  if (thread.id === process.id) return false;
  return (
    process.actions.has(monitor.signal) && remainder === 0 && untilNs === kernel.clock.nowNs + monitor.sleepNs
  );
}

/**
 * Go's monitor polls for threads that are held up or busy, so that other goroutines can run in their place. Linux may end any
 * sleep late, so this one begins only once there is such a thread.
 */
function sleepUntilNeeded(caller: Caller): Outcome {
  const { kernel, thread, process } = caller;
  const { clock } = kernel;
  const busyAtNs = process.cpuNs + monitor.busyNs;
  const isHeldUp = (other: Thread): boolean =>
    other !== thread && other.wait?.isIdle !== true && (other.wait?.untilNs ?? 0) > clock.nowNs;
  thread.progressed();
  return {
    untilNs: clock.nowNs + monitor.idleNs,
    isReady: () => process.cpuNs >= busyAtNs || process.threads.some(isHeldUp),
    finish: (isNeeded) => (isNeeded ? sleep(caller, clock.nowNs + monitor.sleepNs, 0) : 0),
    interrupt: interrupted,
  };
}

export const timeCalls: Calls = {
  clock_gettime: call([int, pointer], (caller, clockId, address) => {
    const { clock } = caller.kernel;
    const kind = kindOf(clockId);
    if (kind === 'wall') return answer(caller, address, clock.wallTime(timespec));
    return answer(
      caller,
      address,
      encodeDuration(kind === 'cpu' ? caller.process.cpuNs : clock.nowNs, timespec),
    );
  }),
  clock_getres: call([int, pointer], ({ memory }, clockId, address) => {
    kindOf(clockId);
    memory.writeOptional(address, encodeDuration(1, timespec));
    return 0;
  }),
  gettimeofday: call([pointer, pointer], ({ kernel, memory }, address, zone) => {
    memory.writeOptional(address, kernel.clock.wallTime(timeval));
    memory.writeOptional(zone, ints(0, 0));
    return 0;
  }),
  time: call([pointer], ({ kernel, memory }, address) => {
    const seconds = longAt(kernel.clock.wallTime(timespec));
    memory.writeOptional(address, longs(seconds));
    return seconds;
  }),

  sched_yield: ({ kernel, thread }) => kernel.backOff(thread, 0),
  nanosleep: call([pointer, pointer], (caller, time, remainder) => {
    const untilNs = deadlineNs(caller, time);
    return isMonitorSleep(caller, untilNs, remainder)
      ? sleepUntilNeeded(caller)
      : sleep(caller, untilNs, remainder);
  }),
  clock_nanosleep: call([int, int, pointer, pointer], (caller, clockId, flags, time, remainder) => {
    if (kindOf(clockId) === 'cpu') refuseCall('clock_nanosleep', 'CLOCK_PROCESS_CPUTIME_ID');
    if (has(flags, TIMER_ABSTIME)) return sleep(caller, deadlineNs(caller, time, clockId), 0);
    return sleep(caller, deadlineNs(caller, time), remainder);
  }),
};
