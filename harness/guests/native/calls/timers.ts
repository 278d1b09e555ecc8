/** Timers that send a signal or make a descriptor readable. */
import { encodeDuration, has, ints, longs, timespec, timeval, type TimeFormat } from '../bytes.ts';
import { TimerFile } from '../descriptors/devices.ts';
import { errno, fail, refuseCall, requireFlags } from '../errors.ts';
import { Timer } from '../kernel/clock.ts';
import { SI, signalMax, signals } from '../kernel/signals.ts';
import type { Outcome, Signal, SignalTimer } from '../kernel/tasks.ts';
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
  type Parameter,
} from './call.ts';
import { deadlineNs, kindOf, TIMER_ABSTIME } from './time.ts';

const ITIMER_REAL = 0;
const SIGEV = { SIGNAL: 0, NONE: 1, THREAD_ID: 4 } as const;
/** Offsets in `struct sigevent`. */
const eventField = { number: 8, kind: 12, thread: 16, end: 20 } as const;
const timeBytes = 16;

const timerFile = fileOfKind(TimerFile, errno.EINVAL);
const signalTimer: Parameter<SignalTimer> = (caller, at) =>
  caller.process.timers.get(int(caller, at)) ?? fail(errno.EINVAL);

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

function createTimer(caller: Caller, clockId: number, eventAt: number, idAt: number): Outcome {
  const { kernel, process, memory } = caller;
  if (kindOf(clockId) === 'cpu') refuseCall('timer_create', 'CLOCK_PROCESS_CPUTIME_ID');
  const id = Math.max(-1, ...process.timers.keys()) + 1;
  const event =
    eventAt === 0
      ? Buffer.concat([longs(id), ints(signals.SIGALRM, SIGEV.SIGNAL)])
      : memory.read(eventAt, eventField.end);
  const kind = event.readInt32LE(eventField.kind);
  const number = kind === SIGEV.NONE ? 0 : event.readUInt32LE(eventField.number);
  if (number > signalMax || (number === 0 && kind !== SIGEV.NONE)) return -errno.EINVAL;
  const thread =
    kind === SIGEV.THREAD_ID
      ? (process.threads.find((one) => one.id === event.readInt32LE(eventField.thread)) ?? fail(errno.EINVAL))
      : undefined;

  // At most one signal of a timer is pending.
  let latest: Signal['expiry'];
  let previous: Signal['expiry'];
  const isPending = (): boolean =>
    (thread ?? process).pending.some(({ expiry }) => expiry !== undefined && expiry === latest);
  const timer = new Timer(kernel.clock, (count) => {
    if (isPending()) latest!.overruns += count;
    else if (thread?.hasEnded !== true) {
      previous = latest;
      latest = { value: event.subarray(0, eventField.number), overruns: count - 1 };
      kernel.signal(process, { number, code: SI.TIMER, sender: id, expiry: latest }, thread);
    }
  });
  process.timers.set(id, {
    timer,
    clockId,
    overruns: () => (isPending() ? previous : latest)?.overruns ?? 0,
  });
  return answer(caller, idAt, ints(id));
}

function getTimer(caller: Caller, { timer }: SignalTimer | TimerFile, address: number): Outcome {
  return answer(caller, address, encodeTimer(timer, timespec));
}

function setTimer(
  caller: Caller,
  owner: SignalTimer | TimerFile,
  flags: number,
  setting: number,
  previous: number,
): Outcome {
  const { memory } = caller;
  const { timer, clockId } = owner;
  const before = encodeTimer(timer, timespec);
  const isOff = memory.timeNs(setting + timeBytes, timespec) === 0;
  const dueNs = deadlineNs(caller, setting + timeBytes, has(flags, TIMER_ABSTIME) ? clockId : undefined);
  if (owner instanceof TimerFile) {
    requireFlags('timerfd_settime', flags, TIMER_ABSTIME);
    owner.expiries = 0;
  }
  timer.set(isOff ? Infinity : dueNs, memory.timeNs(setting, timespec));
  timer.expireIfDue();
  memory.writeOptional(previous, before);
  return 0;
}

export const timerCalls: Calls = {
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
  timerfd_gettime: call([timerFile, pointer], getTimer),
  timerfd_settime: call([timerFile, int, pointer, pointer], setTimer),

  timer_create: call([int, pointer, pointer], createTimer),
  timer_gettime: call([signalTimer, pointer], getTimer),
  timer_settime: call([signalTimer, int, pointer, pointer], setTimer),
  timer_getoverrun: call([signalTimer], (_, owner) => owner.overruns()),
  timer_delete: call([signalTimer], (caller, { timer }) => {
    timer.set(Infinity);
    caller.process.timers.delete(int(caller, 0));
    return 0;
  }),
};
