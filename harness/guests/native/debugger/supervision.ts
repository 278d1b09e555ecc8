/** Runs a thread on the simulator's behalf, stops it wherever gdb wants, and hides those stops from the simulator. */
import { SI, signals } from '../kernel/signals.ts';
import type { Thread } from '../kernel/tasks.ts';
import { stops, trapInstruction, type Motion } from '../x64/tracee.ts';
import type { Inferior } from './inferior.ts';
import type { Stub } from './stub.ts';

const { SIGINT, SIGSTOP, SIGTRAP } = signals;
/** A handler for one of these usually reports a crash, so gdb stops before it. */
const faults = [signals.SIGSEGV, signals.SIGBUS, signals.SIGFPE, signals.SIGILL, signals.SIGABRT];
/** The `si_code` of a debug register's trap. */
const TRAP_HWBKPT = 4;
/** A thread that keeps stopping never uses up its CPU time, so after this many stops it is checked for a busy loop. */
const stopsPerSpinCheck = 1000;

/** Why a thread has stopped, if it has for gdb. */
interface Trap {
  readonly kind: 'breakpoint' | 'watchpoint' | 'step';
  /** As in `Stop`. */
  readonly reason?: string;
}

/** Does the same as `Tracee.move`, as far as the program and the simulator can tell. */
export function supervise(stub: Stub, inferior: Inferior, thread: Thread, motion: Motion): number {
  const { breakpoints, connection } = stub;
  const { tracee } = thread;
  const isHeard = (): boolean => connection.isOpen && (stub.resumption.only ?? thread) === thread;
  const report = (signal: number, reason?: string): void => stub.report({ inferior, thread, signal, reason });
  let { signal } = motion;
  // gdb steps over a handler only if it knows of the signal.
  const isOfInterest = faults.includes(signal) || (signal !== 0 && stub.resumption.stepping === thread);
  if (isOfInterest && isHeard()) report(signal);
  else if (isHeard() && connection.takeInterrupt()) report(SIGINT);
  for (let count = 0; motion.isStep || count < stopsPerSpinCheck; count++) {
    if (!isHeard()) return tracee.move({ ...motion, signal });
    const isStepping = stub.resumption.stepping === thread;
    const isStep = motion.isStep || isStepping;
    const stop = breakpoints.whileInserted(tracee, () =>
      tracee.move({ signal, isStep }, breakpoints.watchpoints),
    );
    signal = 0;
    // The call may block. Its step ends here, so that gdb listens to the other threads in the meantime.
    if (stop === stops.call && isStepping && stub.resumption.only === thread) report(SIGTRAP);
    const trap = stop === SIGTRAP ? trapOf(stub, thread, isStep) : undefined;
    if (trap === undefined) return stop;
    if (trap.kind === 'breakpoint') tracee.undoTrap();
    if (trap.kind !== 'step' || isStepping) report(SIGTRAP, trap.reason);
    if (trap.kind !== 'breakpoint' && motion.isStep) return stop;
    if (isHeard() && connection.takeInterrupt()) report(SIGINT);
  }
  return SIGSTOP;
}

/** Undefined for a SIGTRAP of the program's own, and for the simulator's breakpoint in a busy loop. */
function trapOf({ breakpoints }: Stub, { tracee }: Thread, isStep: boolean): Trap | undefined {
  const code = tracee.signalInfo.readInt32LE(8);
  if (code <= SI.USER) return undefined;
  if (code === SI.KERNEL) {
    const isInserted = breakpoints.addresses.has(tracee.instructionAddress - trapInstruction.length);
    return isInserted ? { kind: 'breakpoint', reason: 'swbreak:' } : undefined;
  }
  const hits = tracee.hardwareHits;
  const written = breakpoints.watchpoints.find(({ address }) => hits.includes(address));
  if (written !== undefined) return { kind: 'watchpoint', reason: `watch:${written.address.toString(16)}` };
  return isStep && code !== TRAP_HWBKPT ? { kind: 'step' } : undefined;
}
