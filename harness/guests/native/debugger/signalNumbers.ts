/** gdb numbers signals in its own way, on every system: see include/gdb/signals.def in its source. */
import { nameOfSignal } from '../kernel/signals.ts';

/** From 0. */
const names =
  `0 HUP INT QUIT ILL TRAP ABRT EMT FPE KILL BUS SEGV SYS PIPE ALRM TERM URG STOP TSTP CONT CHLD TTIN TTOU IO
  XCPU XFSZ VTALRM PROF WINCH LOST USR1 USR2 PWR`.split(/\s+/);
const GDB_SIGNAL = { REALTIME_33: 45, REALTIME_32: 77, REALTIME_64: 78, UNKNOWN: 143 } as const;

export function gdbSignalOf(number: number): number {
  if (number === 32) return GDB_SIGNAL.REALTIME_32;
  if (number === 64) return GDB_SIGNAL.REALTIME_64;
  if (number > 32) return GDB_SIGNAL.REALTIME_33 + number - 33;
  const found = names.indexOf(nameOfSignal(number).slice('SIG'.length));
  return found < 0 ? GDB_SIGNAL.UNKNOWN : found;
}
