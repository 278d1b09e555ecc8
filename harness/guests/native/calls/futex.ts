/** `futex`, on which every lock, condition variable and parked thread rests. */
import { has } from '../bytes.ts';
import { errno, refuseCall } from '../errors.ts';
import { anyBits, type Futex } from '../kernel/futexes.ts';
import { restartable, type Outcome } from '../kernel/tasks.ts';
import { absent, call, int, pointer, type Caller, type Calls } from './call.ts';
import { CLOCK, deadlineNs, slackNs } from './time.ts';

const FUTEX = {
  WAIT: 0,
  WAKE: 1,
  REQUEUE: 3,
  CMP_REQUEUE: 4,
  WAIT_BITSET: 9,
  WAKE_BITSET: 10,
  PRIVATE_FLAG: 128,
  CLOCK_REALTIME: 256,
} as const;

function wait(
  { kernel, thread, memory }: Caller,
  futex: Futex,
  expected: number,
  bits: number,
  untilNs: number,
  isIdle = false,
): Outcome {
  const { futexes, clock } = kernel;
  if (bits === 0) return -errno.EINVAL;
  if (memory.int(futex.address) !== expected) return -errno.EAGAIN;
  futexes.add(thread, futex, bits);
  thread.progressed();
  const leave = (outcome: Outcome): Outcome => {
    futexes.remove(thread);
    return outcome;
  };
  return {
    untilNs: Math.max(clock.nowNs, untilNs) + slackNs,
    isIdle,
    isReady: () => !futexes.isWaiting(thread),
    finish: (isWoken) => (isWoken ? 0 : leave(-errno.ETIMEDOUT)),
    interrupt: (restarts) => leave(restartable(restarts && untilNs === Infinity)),
  };
}

function wake({ kernel }: Caller, futex: Futex, countMax: number, bits: number): Outcome {
  if (bits === 0) return -errno.EINVAL;
  const count = kernel.futexes.wake(futex, Math.max(1, countMax), bits);
  // The thread that was woken may run first.
  return count > 0 && kernel.machine.preempts ? kernel.after(0, () => count) : count;
}

export const futexCalls: Calls = {
  futex: call(
    [pointer, int, int, pointer, pointer, int],
    (caller, address, operation, value, timeout, target, extra) => {
      if (address % 4 !== 0) return -errno.EINVAL;
      const futex = { process: caller.process, address, isPrivate: has(operation, FUTEX.PRIVATE_FLAG) };
      const clockId = has(operation, FUTEX.CLOCK_REALTIME) ? CLOCK.REALTIME : CLOCK.MONOTONIC;
      const command = operation & ~(FUTEX.PRIVATE_FLAG | FUTEX.CLOCK_REALTIME);
      switch (command) {
        case FUTEX.WAIT:
          // The locks of C libraries wait on other values, or with bits.
          return wait(caller, futex, value, anyBits, deadlineNs(caller, timeout), value === 0);
        case FUTEX.WAIT_BITSET:
          return wait(caller, futex, value, extra, deadlineNs(caller, timeout, clockId));
        case FUTEX.WAKE:
          return wake(caller, futex, value, anyBits);
        case FUTEX.WAKE_BITSET:
          return wake(caller, futex, value, extra);
        case FUTEX.REQUEUE:
        case FUTEX.CMP_REQUEUE: {
          if (command === FUTEX.CMP_REQUEUE && caller.memory.int(address) !== extra) return -errno.EAGAIN;
          const { futexes } = caller.kernel;
          // Here, the argument for the timeout is a count.
          return (
            futexes.wake(futex, value) + futexes.requeue(futex, { ...futex, address: target }, int(caller, 3))
          );
        }
        default:
          return refuseCall('futex', command);
      }
    },
  ),
  set_robust_list: call([pointer], ({ thread }, address) => {
    thread.robustList = address;
    return 0;
  }),
  futex_waitv: absent,
};
