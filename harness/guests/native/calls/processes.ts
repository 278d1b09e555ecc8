/** Creating, replacing, ending and waiting for threads and processes. */
import { readdirSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { message } from '../../../contract/messages/index.ts';
import { Unsupported } from '../../machine.ts';
import { isBuildTool, refuseBuildTool } from '../buildTools.ts';
import { has, ints } from '../bytes.ts';
import { programDirectory } from '../disk/disk.ts';
import { errno, fail, refuseCall, requireFlags } from '../errors.ts';
import { encodeSignal, SIG_IGN, signalOfEnd, signals } from '../kernel/signals.ts';
import { restartable, supervisorId, type Outcome, type Process } from '../kernel/tasks.ts';
import { prepareImage } from '../x64/image.ts';
import { seedRandomDevice } from '../x64/randomDevice.ts';
import { childTidArgument } from '../x64/layouts.ts';
import { Tracee } from '../x64/tracee.ts';
import { absent, call, int, pointer, text, type Caller, type Calls, type Parameter } from './call.ts';
import { pauseRequest } from './pauseRequests.ts';
import { pauseOption } from '../kernel/freeCalls.ts';
import { AT, locate } from './locations.ts';
import { selects, signalNumber } from './signals.ts';

const CLONE = {
  VM: 0x100,
  FS: 0x200,
  FILES: 0x400,
  SIGHAND: 0x800,
  VFORK: 0x4000,
  PARENT: 0x8000,
  THREAD: 0x10000,
  SYSVSEM: 0x40000,
  SETTLS: 0x80000,
  PARENT_SETTID: 0x100000,
  CHILD_CLEARTID: 0x200000,
  DETACHED: 0x400000,
  CHILD_SETTID: 0x1000000,
} as const;
const optionalFlags =
  CLONE.SYSVSEM |
  CLONE.SETTLS |
  CLONE.PARENT_SETTID |
  CLONE.CHILD_CLEARTID |
  CLONE.DETACHED |
  CLONE.CHILD_SETTID;
const threadFlags = CLONE.VM | CLONE.FS | CLONE.FILES | CLONE.SIGHAND | CLONE.THREAD;
const vforkFlags = CLONE.VM | CLONE.VFORK | signals.SIGCHLD;

const W = { NOHANG: 1, UNTRACED: 2, EXITED: 4, CONTINUED: 8, NOWAIT: 0x1000000, ALL: 0x40000000 } as const;
const P = { ALL: 0, PID: 1, PGID: 2 } as const;
const rusageBytes = 144;

const PR_SET_PDEATHSIG = 1;
/** The options of `prctl` that change nothing which is simulated. */
const harmlessOptions = {
  GET_DUMPABLE: 3,
  SET_NAME: 15,
  GET_NAME: 16,
  CAPBSET_READ: 23,
  GET_SECUREBITS: 27,
  SET_TIMERSLACK: 29,
  SET_NO_NEW_PRIVS: 38,
  GET_NO_NEW_PRIVS: 39,
  SET_THP_DISABLE: 41,
  GET_THP_DISABLE: 42,
  CAP_AMBIENT: 47,
  SET_VMA: 0x53564d41,
} as const;

/** 0 stands for the caller's. */
const someProcess: Parameter<Process> = (caller, at) => {
  const id = int(caller, at) || caller.process.id;
  return caller.kernel.processes.find((process) => process.id === id) ?? fail(errno.ESRCH);
};

function clone(caller: Caller, flags: number, stack = 0, parentTid = 0): Outcome {
  const { kernel, process, tracee, memory } = caller;
  const kind = flags & ~optionalFlags;
  if (![threadFlags, vforkFlags, signals.SIGCHLD].includes(kind)) refuseCall('clone', flags);
  // For real, every process is a child of the simulator. So Linux sends no SIGCHLD to a guest, and leaves no zombie to init.
  const tid = tracee.perform([(flags & ~CLONE.VFORK) | CLONE.PARENT, stack], 'clone');
  if (tid < 0) throw new Unsupported(message('machine-exhausted', { call: 'clone' }));
  const child =
    kind === threadFlags
      ? kernel.addThread(new Tracee(process.pid, tid), process)
      : kernel.addProcess(tid, process);
  child.tracee.inheritArguments(tracee);
  const childTid = pointer(caller, childTidArgument);
  if (has(flags, CLONE.PARENT_SETTID)) memory.write(parentTid, ints(child.id));
  if (has(flags, CLONE.CHILD_SETTID)) child.tracee.memory.write(childTid, ints(child.id));
  if (has(flags, CLONE.CHILD_CLEARTID)) child.exitFutex = childTid;
  const isReady = (): boolean => kind !== vforkFlags || child.hasEnded || child.process.hasExeced;
  return { untilNs: Infinity, isReady, finish: () => child.id };
}

function execute(caller: Caller, path: string, argv: number): Outcome {
  const { kernel, thread, process, tracee } = caller;
  if (process.threads.length > 1 || tracee !== process.leader)
    throw new Unsupported(message('exec-with-threads'));
  if (isBuildTool(path)) {
    const current = locate(caller, AT.FDCWD, '.');
    const subfolder = current.origin === 'own' ? relative(programDirectory, current.path) : current.path;
    refuseBuildTool(caller.memory.strings(argv), current.real, subfolder || '.');
  }
  const result = tracee.perform([kernel.page.pass(executablePath(caller, path))]);
  if (result < 0) return result;
  prepareImage(tracee, kernel.randomBytes(16));
  seedRandomDevice(tracee, 'executable');
  const stillOpen = new Set(readdirSync(`/proc/${process.pid}/fd`).map(Number));
  for (const fd of process.descriptors.numbers()) if (!stillOpen.has(fd)) process.descriptors.close(fd);
  for (const [number, { handler }] of process.actions)
    if (handler !== SIG_IGN) process.actions.delete(number);
  process.hasExeced = true;
  process.spins = [];
  process.locks = undefined;
  process.deleteTimers();
  process.ioContexts.clear();
  thread.exitFutex = 0;
  thread.robustList = 0;
  kernel.observer?.onExec(kernel, thread);
  return 'proceed';
}

/** Linux puts this path on the new stack, so it should not have the random name of the scratch folder in it. */
function executablePath(caller: Caller, path: string): string {
  const { real, origin } = locate(caller, AT.FDCWD, path);
  const current = locate(caller, AT.FDCWD, '.');
  if (resolve(current.real, path) === real) return path;
  return origin === 'own' && current.origin === 'own' ? `./${relative(current.real, real)}` : real;
}

function exitProcess({ kernel, process }: Caller, code: number): Outcome {
  kernel.endProcess(process, (code & 0xff) << 8);
  return 'proceed';
}

/** `report` gets undefined if WNOHANG finds nothing. No process is ever stopped, so only ends are reported. */
function awaitChild(caller: Caller, id: number, flags: number, report: (child?: Process) => number): Outcome {
  const { kernel, thread, process } = caller;
  requireFlags('wait4', flags, W.NOHANG | W.UNTRACED | W.EXITED | W.CONTINUED | W.NOWAIT | W.ALL);
  const children = (): Process[] =>
    kernel.processes.filter((one) => one.parent === process && selects(id, process, one));
  const ended = (): Process | undefined => children().find(({ status }) => status !== undefined);
  const isReady = (): boolean => ended() !== undefined || children().length === 0;
  const finish = (): Outcome => {
    const child = ended();
    if (child === undefined) return -errno.ECHILD;
    if (!has(flags, W.NOWAIT)) kernel.forget(child);
    thread.progressed();
    return report(child);
  };
  if (isReady()) return finish();
  if (has(flags, W.NOHANG)) return kernel.polled(thread, report());
  return { untilNs: Infinity, isReady, finish, interrupt: restartable };
}

export const processCalls: Calls = {
  clone: call([int, pointer, pointer], clone),
  fork: (caller) => clone(caller, signals.SIGCHLD),
  vfork: (caller) => clone(caller, vforkFlags),
  clone3: absent,
  pidfd_open: absent,
  execve: call([text, pointer], execute),
  exit_group: call([int], exitProcess),
  exit: call([int], (caller, code) => {
    if (caller.process.threads.length === 1) return exitProcess(caller, code);
    caller.kernel.endThread(caller.thread);
    return 'proceed';
  }),
  set_tid_address: call([pointer], ({ thread }, address) => {
    thread.exitFutex = address;
    return thread.id;
  }),

  wait4: call([int, pointer, int, pointer], (caller, id, status, flags, usage) =>
    awaitChild(caller, id, flags, (child) => {
      if (child === undefined) return 0;
      caller.memory.writeOptional(status, ints(child.status!));
      caller.memory.writeOptional(usage, Buffer.alloc(rusageBytes));
      return child.id;
    }),
  ),
  waitid: call([int, int, pointer, int, pointer], (caller, kind, id, info, flags, usage) => {
    const selector = { [P.ALL]: -1, [P.PID]: id, [P.PGID]: -id }[kind] ?? fail(errno.EINVAL);
    if (!has(flags, W.EXITED)) refuseCall('waitid', flags);
    return awaitChild(caller, selector, flags, (child) => {
      caller.memory.writeOptional(
        info,
        encodeSignal(child ? signalOfEnd(child) : { number: 0, code: 0, sender: 0 }),
      );
      caller.memory.writeOptional(usage, Buffer.alloc(rusageBytes));
      return 0;
    });
  }),

  gettid: ({ thread }) => thread.id,
  getpid: ({ process }) => process.id,
  getppid: ({ kernel, process }) => process.parent?.id ?? (process === kernel.first ? supervisorId : 1),
  getpgrp: ({ process }) => process.group,
  getpgid: call([someProcess], (_, { group }) => group),
  getsid: call([someProcess], (_, { session }) => session),
  setpgid: call([someProcess, int], (_, target, group) => {
    if (group < 0) return -errno.EINVAL;
    target.group = group || target.id;
    return 0;
  }),
  setsid: ({ process }) => {
    if (process.group === process.id) return -errno.EPERM;
    process.group = process.id;
    process.session = process.id;
    return process.id;
  },
  prctl: call([int], (caller, option) => {
    if (Object.values<number>(harmlessOptions).includes(option)) return 'proceed';
    if (option === pauseOption) return pauseRequest(caller);
    if (option !== PR_SET_PDEATHSIG) refuseCall('prctl', option);
    caller.process.orphanSignal = signalNumber(caller, 1);
    return 0;
  }),
};
