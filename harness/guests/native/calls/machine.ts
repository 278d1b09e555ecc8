/** What a program can learn about its machine, which has no other load. */
import { encodeDuration, ints, longs, padded, timeval } from '../bytes.ts';
import { randomBytesMax } from '../descriptors/devices.ts';
import { cpuCount, machineBytes } from '../disk/systemFiles.ts';
import { errno, refuseCall } from '../errors.ts';
import type { Outcome } from '../kernel/tasks.ts';
import { sharedLayout } from '../sharedPage.ts';
import { processor } from '../x64/layouts.ts';
import { absent, answer, call, int, long, pointer, unsigned, type Caller, type Calls } from './call.ts';

const RLIMIT = { STACK: 3, CORE: 4, NOFILE: 7, MEMLOCK: 8 } as const;
const SCHED = { OTHER: 0, FIFO: 1, RR: 2 } as const;
/** Linux's default for fs.nr_open. */
const filesMax = 2 ** 20;
const tickNs = 1e7;
/** How `getpriority` reports a nice value of 0. */
const usualPriority = 20;

const isRealTime = (policy: number): boolean => policy === SCHED.FIFO || policy === SCHED.RR;

/** Either address may be null. */
function limit(caller: Caller, resource: number, wanted: number, previous: number): Outcome {
  if (resource === RLIMIT.NOFILE) return limitFiles(caller, wanted, previous);
  // Other limits would have Linux send signals, or depend on the rest of the machine.
  if (wanted !== 0 && !Object.values<number>(RLIMIT).includes(resource)) refuseCall('setrlimit', resource);
  return caller.tracee.perform([0, resource, wanted, previous], 'prlimit64');
}

/** Servers ask for far more than they use. The real limit stays low, and a program that reaches it is refused. */
function limitFiles({ kernel, process, tracee, memory }: Caller, wanted: number, previous: number): Outcome {
  const realMax = sharedLayout.descriptor;
  const before = process.fileLimit ?? longs(realMax, filesMax);
  if (wanted !== 0) {
    const [soft, hard] = [memory.long(wanted), memory.long(wanted + 8)];
    if (hard < 0 || hard > filesMax) return -errno.EPERM;
    if (soft < 0 || soft > hard) return -errno.EINVAL;
    tracee.perform([RLIMIT.NOFILE, kernel.page.pass(longs(Math.min(soft, realMax), realMax))], 'setrlimit');
    process.fileLimit = longs(soft, hard);
  }
  memory.writeOptional(previous, before);
  return 0;
}

export const machineCalls: Calls = {
  uname: call([pointer], (caller, address) => {
    const fields = ['Linux', caller.kernel.machine.hostname, '6.1.0', '#1', processor.uname, '(none)'];
    return answer(caller, address, Buffer.concat(fields.map((field) => padded(Buffer.from(field), 65))));
  }),
  sysinfo: call([pointer], (caller, address) => {
    const uptimeAndLoad = [Math.floor(caller.kernel.clock.nowNs / 1e9), 0, 0, 0];
    const memoryAndSwap = [machineBytes, machineBytes, 0, 0, 0, 0];
    const [processes, unitBytes] = [1, 1];
    return answer(caller, address, longs(...uptimeAndLoad, ...memoryAndSwap, processes, 0, 0, unitBytes));
  }),
  getrandom: call([pointer, long], (caller, address, length) => {
    const bytes = caller.kernel.randomBytes(length < 0 ? randomBytesMax : Math.min(length, randomBytesMax));
    return answer(caller, address, bytes, bytes.length);
  }),
  getrusage: call([int, pointer], (caller, _who, address) =>
    answer(caller, address, padded(encodeDuration(caller.process.cpuNs, timeval), 144)),
  ),
  times: call([pointer], ({ kernel, process, memory }, address) => {
    memory.writeOptional(address, longs(Math.floor(process.cpuNs / tickNs), 0, 0, 0));
    return Math.floor(kernel.clock.nowNs / tickNs);
  }),

  getcpu: call([pointer, pointer], ({ memory }, cpu, node) => {
    memory.writeOptional(cpu, ints(0));
    memory.writeOptional(node, ints(0));
    return 0;
  }),
  sched_getaffinity: call([int, unsigned, pointer], (caller, _id, size, address) =>
    size < 8 ? -errno.EINVAL : answer(caller, address, longs(2 ** cpuCount - 1), 8),
  ),
  // Affinities and priorities promise nothing about the order of threads, which the seed picks.
  sched_setaffinity: () => 0,
  setpriority: () => 0,
  getpriority: () => usualPriority,
  sched_getscheduler: () => SCHED.OTHER,
  sched_setscheduler: call([int, int], (_, _id, policy) => (isRealTime(policy) ? -errno.EPERM : 0)),
  sched_getparam: call([int, pointer], (caller, _id, address) => answer(caller, address, ints(0))),
  sched_get_priority_min: 'unobserved',
  sched_get_priority_max: 'unobserved',
  rseq: absent,

  getrlimit: call([int, pointer], (caller, resource, previous) => limit(caller, resource, 0, previous)),
  setrlimit: call([int, pointer], (caller, resource, wanted) => limit(caller, resource, wanted, 0)),
  prlimit64: call([int, int, pointer, pointer], (caller, id, resource, wanted, previous) => {
    if (id !== 0 && id !== caller.process.id) refuseCall('prlimit64', `pid ${id}`);
    return limit(caller, resource, wanted, previous);
  }),
};
