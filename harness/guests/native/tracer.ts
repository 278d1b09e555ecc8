/** The functions of tracer.c. Like a system call, each returns a negated error number if it fails. */
import { callNumbers, type CallName } from './x64/callNumbers.ts';

interface Tracer {
  /** A Buffer stands for its address. */
  systemCall(number: number, ...args: readonly (number | Buffer)[]): number;
  read(tid: number, address: number, into: Buffer, length: number): number;
  write(tid: number, address: number, from: Buffer, length: number): number;
  /** Resumes a thread with a ptrace request, unless that is 0. Waits, fetches its registers, and returns its wait status. */
  resume(
    pid: number,
    tid: number,
    request: number,
    signal: number,
    registers: Buffer,
    areChanged: number,
  ): number;
  /**
   * Starts a process that stops before its first instruction. `strings` holds the folder, the program, the arguments and the
   * variables, each ended by a zero. It inherits the descriptor `page` as `pageTarget`, which is also its limit of descriptors.
   */
  spawn(
    strings: Buffer,
    argumentCount: number,
    variableCount: number,
    page: number,
    pageTarget: number,
  ): number;
  /** From now on, a thread that uses this much CPU time in one `resume` gets SIGSTOP. */
  limitTurns(ms: number): number;
  /** Maps a file, for as long as this process lives. */
  map(descriptor: number, length: number): ArrayBuffer | undefined;
}

export const turnCpuMs = 50;

/** Empty until `loadTracer`. */
export const tracer = {} as Tracer;

export function loadTracer(path: string): void {
  process.dlopen({ exports: tracer }, path);
  if (tracer.limitTurns(turnCpuMs) < 0) throw new Error('cannot start a thread');
}

/** A system call of this process, not of a guest. */
export function hostCall(name: CallName, ...args: readonly (number | Buffer)[]): number {
  return tracer.systemCall(callNumbers[name], ...args);
}
