/** Clocks, sleeps and timers. A deadline on the wall clock is converted once, so a later jump of that clock does not move it. */
import { encodeDuration, has, ints, longAt, longs, timespec, timeval, type TimeFormat } from '../bytes.ts';
import { TimerFile } from '../descriptors/devices.ts';
import { errno, fail, refuseCall, requireFlags } from '../errors.ts';
import { Timer } from '../kernel/clock.ts';
import { SI, signals } from '../kernel/signals.ts';
import type { Outcome } from '../kernel/tasks.ts';
import {
  answer,
  call,
  fileOfKind,
  install,
  int,
  pointer,
  unsigned,
  type Caller,
  type Calls,
} from './call.ts';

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
const TIMER_ABSTIME = 1;
const ITIMER_REAL = 0;
/** Linux ends a wait this much later than asked. */
export const slackNs = 50_000;
const timeBytes = 16;

const timerFile = fileOfKind(TimerFile, errno.EINVAL);

function kindOf(clockId: number): 'wall' | 'monotonic' | 'cpu' {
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

function alarmOf({ kernel, process }: Caller): Timer {
  process.alarm ??= new Timer(kernel.clock, () =>
    kernel.signal(process, { number: signals.SIGALRM, code: SI.KERNEL, sender: 0 }),
  );
  return process.alarm;
}

function encodeTimer(timer: Timer | undefined, format: TimeFormat): Buffer {
  return Buffer.concat([
    encodeDuration(timer?.intervalNs ?? 0, format),
    encodeDuration(timer?.remainingNs ?? 0, format),
  ]);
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
  clock_getres: call([int, pointer], ({ memory }, _clockId, address) => {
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
  nanosleep: call([pointer, pointer], (caller, time, remainder) =>
    sleep(caller, deadlineNs(caller, time), remainder),
  ),
  clock_nanosleep: call([int, int, pointer, pointer], (caller, clockId, flags, time, remainder) => {
    if (kindOf(clockId) === 'cpu') refuseCall('clock_nanosleep', 'CLOCK_PROCESS_CPUTIME_ID');
    if (has(flags, TIMER_ABSTIME)) return sleep(caller, deadlineNs(caller, time, clockId), 0);
    return sleep(caller, deadlineNs(caller, time), remainder);
  }),

  alarm: call([unsigned], (caller, seconds) => {
    const alarm = alarmOf(caller);
    const { remainingNs } = alarm;
    alarm.set(seconds === 0 ? Infinity : caller.kernel.clock.nowNs + seconds * 1e9);
    return remainingNs === 0 ? 0 : Math.max(1, Math.round(remainingNs / 1e9));
  }),
  getitimer: call([int, pointer], (caller, which, address) =>
    answer(caller, address, encodeTimer(which === ITIMER_REAL ? alarmOf(caller) : undefined, timeval)),
  ),
  setitimer: call([int, pointer, pointer], (caller, which, setting, previous) => {
    const { kernel, memory } = caller;
    const alarm = which === ITIMER_REAL ? alarmOf(caller) : undefined;
    const intervalNs = memory.timeNs(setting, timeval);
    const delayNs = setting === 0 ? 0 : memory.timeNs(setting + timeBytes, timeval);
    memory.writeOptional(previous, encodeTimer(alarm, timeval));
    if (delayNs === 0) alarm?.set(Infinity);
    else if (alarm === undefined) refuseCall('setitimer', 'ITIMER_PROF, ITIMER_VIRTUAL');
    else alarm.set(kernel.clock.nowNs + delayNs, intervalNs);
    return 0;
  }),

  timerfd_create: call([int, int], (caller, clockId, flags) =>
    kindOf(clockId) === 'cpu'
      ? -errno.EINVAL
      : install(caller, new TimerFile(caller.kernel.clock, clockId), flags),
  ),
  timerfd_gettime: call([timerFile, pointer], (caller, { timer }, address) =>
    answer(caller, address, encodeTimer(timer, timespec)),
  ),
  timerfd_settime: call([timerFile, int, pointer, pointer], (caller, file, flags, setting, previous) => {
    const { memory } = caller;
    requireFlags('timerfd_settime', flags, TIMER_ABSTIME);
    const before = encodeTimer(file.timer, timespec);
    const isOff = memory.timeNs(setting + timeBytes, timespec) === 0;
    const dueNs = deadlineNs(
      caller,
      setting + timeBytes,
      has(flags, TIMER_ABSTIME) ? file.clockId : undefined,
    );
    file.expiries = 0;
    file.timer.set(isOff ? Infinity : dueNs, memory.timeNs(setting, timespec));
    file.timer.expireIfDue();
    memory.writeOptional(previous, before);
    return 0;
  }),
};
