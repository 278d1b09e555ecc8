/** A real thread under ptrace: its registers, and the ways to resume it. Between two methods it is always stopped. */
import { constants } from 'node:os';
import { message } from '../../../contract/messages/index.ts';
import { noteLoss } from '../../losses.ts';
import { Unsupported } from '../../machine.ts';
import { Memory } from '../memory.ts';
import { hostCall, tracer } from '../tracer.ts';
import { callNumbers, type CallName } from './callNumbers.ts';
import { breakpointsMax, DebugRegisters, type HardwareBreakpoint } from './debugRegisters.ts';

const PTRACE = {
  CONT: 7,
  SINGLESTEP: 9,
  GETFPREGS: 14,
  SYSCALL: 24,
  SETOPTIONS: 0x4200,
  GETSIGINFO: 0x4202,
  SETSIGINFO: 0x4203,
  GETSIGMASK: 0x420a,
} as const;
/** TRACESYSGOOD, TRACEFORK, TRACEVFORK, TRACECLONE, TRACEEXEC, TRACEEXIT, TRACESECCOMP and EXITKILL. */
const options = 0x1000df;

/** Why a thread has stopped, if not for a signal: its wait status without the low byte. */
export const stops = { callBoundary: 0x85, exec: 0x405, exit: 0x605, call: 0x705 } as const;

/** Positions in `struct user_regs_struct`. */
const register = { rax: 10, rcx: 11, rdx: 12, call: 15, rip: 16, cs: 17, rsp: 19, count: 27 } as const;
/** rdi, rsi, rdx, r10, r8 and r9. */
const argumentRegisters = [14, 13, 12, 7, 9, 8] as const;
const codeSegment64 = 0x33;

export const syscallInstruction = Buffer.from([0x0f, 0x05]);
export const trapInstruction = Buffer.from([0xcc]);
const rdtsc = Buffer.from([0x0f, 0x31]);
const rdtscp = Buffer.from([0x0f, 0x01, 0xf9]);

/** Linux asks for the call to be made again, because a signal came first. */
const ERESTARTNOINTR = 513;
const { SIGSTOP, SIGTRAP } = constants.signals;

/** By position. Those that are undefined keep the program's value. */
export type Arguments = readonly (number | undefined)[];

/** How a thread is to run its own code. */
export interface Motion {
  /** What it gets first, or 0. */
  readonly signal: number;
  /** It stops after one instruction. */
  readonly isStep: boolean;
}

export class Tracee {
  readonly pid: number;
  readonly tid: number;
  readonly memory: Memory;
  /** A debugger's replacement for `move`. */
  supervisor: ((motion: Motion) => number) | undefined;
  /** Breakpoints that a thread must not miss, so `step` does not pass them. */
  barriers: readonly HardwareBreakpoint[] = [];
  /** Each register as two halves. */
  private readonly words = new Int32Array(2 * register.count);
  private readonly savedWords = new Int32Array(2 * register.count);
  private readonly registers = Buffer.from(this.words.buffer);
  private areChanged = false;
  private stop = 0;
  private debugRegisters: DebugRegisters;
  private breakpoints: readonly HardwareBreakpoint[] = [];
  private knownMask: bigint | undefined;

  /** Waits for the first stop of a new thread. */
  constructor(pid: number, tid: number) {
    this.pid = pid;
    this.tid = tid;
    this.memory = new Memory(pid);
    this.debugRegisters = new DebugRegisters(tid);
    this.resume(0);
  }

  /** Also makes the thread and its descendants die with this process. */
  traceDescendants(): void {
    this.ptrace(PTRACE.SETOPTIONS, 0, options);
  }

  get callNumber(): number {
    return this.get(register.call);
  }

  get instructionAddress(): number {
    return this.get(register.rip);
  }

  get stackAddress(): number {
    return this.get(register.rsp);
  }

  get isAtBarrier(): boolean {
    return this.barriers.some(({ address }) => address === this.instructionAddress);
  }

  get is64Bit(): boolean {
    return this.get(register.cs) === codeSegment64;
  }

  /** The upper half of the register may hold garbage. */
  intArgument(position: number): number {
    return this.words[2 * argumentRegisters[position]!]!;
  }

  longArgument(position: number): number {
    return this.get(argumentRegisters[position]!);
  }

  /** A new thread starts with the arguments that `perform` substituted, but expects those of its parent. */
  inheritArguments(parent: Tracee): void {
    for (const at of argumentRegisters) this.words.set(parent.words.subarray(2 * at, 2 * at + 2), 2 * at);
    this.areChanged = true;
  }

  /** Ends the current system call. If Linux has not performed it yet, it never will. */
  setResult(result: number): void {
    this.set(register.rax, result);
    this.set(register.call, -1);
  }

  /** Makes the thread repeat the current system call, after any signal handler. */
  rewind(): void {
    this.set(register.rip, this.instructionAddress - syscallInstruction.length);
    this.setResult(this.callNumber);
  }

  /** Returns one of `stops`, or the signal that the thread is about to get. */
  run(signal = 0): number {
    return this.moveSupervised({ signal, isStep: false });
  }

  /** Returns the same as `run`. The `watchpoints` get the debug registers that `setBreakpoints` has left. */
  move({ signal, isStep }: Motion, watchpoints?: readonly HardwareBreakpoint[]): number {
    const { breakpoints } = this;
    this.debugRegisters.set(
      watchpoints ? [...breakpoints, ...watchpoints].slice(0, breakpointsMax) : breakpoints,
    );
    return this.resume(isStep ? PTRACE.SINGLESTEP : PTRACE.CONT, signal);
  }

  /** After a `trapInstruction`: goes back to the instruction that it stood for. */
  undoTrap(): void {
    this.set(register.rip, this.instructionAddress - trapInstruction.length);
  }

  /** Lets Linux perform the current call, and keeps whatever that does to the registers. */
  finishCall(): void {
    this.resume(PTRACE.SYSCALL);
  }

  /**
   * Makes the thread perform a real system call, by default the current one, and returns its result. The registers stay as
   * they were, unless it is a successful `execve`. Outside a call, `site` must be the address of a `syscall` instruction.
   */
  perform(
    args: Arguments = [],
    name?: CallName,
    site = this.instructionAddress - syscallInstruction.length,
  ): number {
    const number = name === undefined ? this.callNumber : callNumbers[name];
    this.savedWords.set(this.words);
    args.forEach((value, at) => value !== undefined && this.set(argumentRegisters[at]!, value));
    if (this.stop === stops.call) this.set(register.call, number);
    else {
      this.set(register.rip, site);
      this.setResult(number);
      this.runToBoundary();
    }
    if (this.runToBoundary() === stops.exec) {
      this.runToBoundary();
      this.breakpoints = [];
      this.debugRegisters = new DebugRegisters(this.tid);
      return 0;
    }
    const result = this.get(register.rax);
    this.words.set(this.savedWords);
    this.areChanged = true;
    return result === -ERESTARTNOINTR ? this.perform(args, name, site) : result;
  }

  /** Waits for the end of a thread that has been killed, or that is in `exit`. */
  reap(): void {
    while (isStopped(tracer.resume(this.pid, this.tid, PTRACE.CONT, 0, this.registers, 0)));
  }

  get blockedSignals(): bigint {
    return (this.knownMask ??= this.fetch(PTRACE.GETSIGMASK, 8).readBigUInt64LE());
  }

  /** The `siginfo_t` of the signal at which it has stopped. */
  get signalInfo(): Buffer {
    return this.fetch(PTRACE.GETSIGINFO, 128);
  }

  set signalInfo(info: Buffer) {
    this.ptrace(PTRACE.SETSIGINFO, 0, info);
  }

  /** After a fault: if the instruction reads the cycle counter, completes it with this count. */
  completeCounterRead(cycles: number): boolean {
    const instruction = [rdtsc, rdtscp].find((one) => this.isAt(one));
    if (instruction === undefined) return false;
    this.set(register.rax, cycles % 2 ** 32);
    this.set(register.rdx, Math.floor(cycles / 2 ** 32));
    if (instruction === rdtscp) this.set(register.rcx, 0);
    this.set(register.rip, this.instructionAddress + instruction.length);
    return true;
  }

  /** Runs one instruction, unless it is a system call, is at a barrier or faults. A fault happens again when the thread goes on. */
  step(): boolean {
    if (this.isAt(syscallInstruction) || this.isAtBarrier) return false;
    this.setBreakpoints([]);
    while (this.moveSupervised({ signal: 0, isStep: true }) === SIGSTOP);
    return this.stop === SIGTRAP;
  }

  /** Hardware breakpoints, which raise SIGTRAP. */
  setBreakpoints(places: readonly HardwareBreakpoint[]): void {
    this.breakpoints = places;
  }

  /** After SIGTRAP: the addresses of the hardware breakpoints and watchpoints that raised it. */
  get hardwareHits(): readonly number[] {
    return this.debugRegisters.hits();
  }

  /** A `struct user_regs_struct`. */
  get generalRegisters(): Buffer {
    return Buffer.from(this.registers);
  }

  /** A `struct user_fpregs_struct`. */
  get floatRegisters(): Buffer {
    return this.fetch(PTRACE.GETFPREGS, 512);
  }

  /** The registers and the top of the stack. States sort by the depth of the stack, and then by instruction. */
  state(): string {
    const general = this.registers.subarray(0, 8 * register.call);
    const vectors = this.floatRegisters.subarray(160, 416);
    const rest = Buffer.concat([general, vectors, this.memory.readUpTo(this.stackAddress, 64)]);
    const place = [2 ** 47 - this.stackAddress, this.instructionAddress];
    return place.map((value) => value.toString(16).padStart(12, '0')).join('') + rest.toString('latin1');
  }

  private moveSupervised(motion: Motion): number {
    return this.supervisor === undefined ? this.move(motion) : this.supervisor(motion);
  }

  private isAt(instruction: Buffer): boolean {
    return this.memory.readUpTo(this.instructionAddress, instruction.length).equals(instruction);
  }

  private runToBoundary(): number {
    do this.resume(PTRACE.SYSCALL);
    while (this.stop !== stops.callBoundary && this.stop !== stops.exec);
    return this.stop;
  }

  private resume(request: number, signal = 0): number {
    const status = tracer.resume(
      this.pid,
      this.tid,
      request,
      signal,
      this.registers,
      Number(this.areChanged),
    );
    this.areChanged = false;
    this.knownMask = undefined;
    this.stop = status >> 8;
    if (isStopped(status) && this.stop !== stops.exit) return this.stop;
    // The simulator carries out every exit and fatal signal itself, so it does not know the cause of this one.
    noteLoss();
    throw new Unsupported(message('ended-from-outside'));
  }

  private get(index: number): number {
    return (this.words[2 * index]! >>> 0) + this.words[2 * index + 1]! * 2 ** 32;
  }

  private set(index: number, value: number): void {
    this.words[2 * index] = value;
    this.words[2 * index + 1] = Math.floor(value / 2 ** 32);
    this.areChanged = true;
  }

  private fetch(request: number, length: number): Buffer {
    const bytes = Buffer.alloc(length);
    this.ptrace(request, length, bytes);
    return bytes;
  }

  private ptrace(request: number, address: number, data: number | Buffer): void {
    hostCall('ptrace', request, this.tid, address, data);
  }
}

function isStopped(status: number): boolean {
  return status > 0 && (status & 0xff) === 0x7f;
}
