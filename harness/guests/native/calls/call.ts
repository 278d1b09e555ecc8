/**
 * An entry of the table of system calls. It declares the type of each argument, because a register holds more than an `int`:
 * callers may leave garbage in the upper half.
 */
import { has, ints } from '../bytes.ts';
import type { OpenFile } from '../descriptors/openFile.ts';
import { errno, fail } from '../errors.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { Excuse } from '../kernel/omissions.ts';
import type { Outcome, Process, Thread } from '../kernel/tasks.ts';
import type { Memory } from '../memory.ts';
import { nameOfCall, type CallName } from '../x64/callNumbers.ts';
import { O } from '../x64/layouts.ts';
import type { Tracee } from '../x64/tracee.ts';

/** The thread that makes a call, and its surroundings. */
export interface Caller {
  readonly kernel: Kernel;
  readonly thread: Thread;
  readonly process: Process;
  readonly tracee: Tracee;
  readonly memory: Memory;
}

export type Call = (caller: Caller) => Outcome;
/** An `unobserved` call goes straight to Linux. It must affect only its process, and give the same result in every run. */
export type Calls = Readonly<Partial<Record<CallName, Call | 'unobserved'>>>;

export type Parameter<Value> = (caller: Caller, position: number) => Value;

export const int: Parameter<number> = ({ tracee }, at) => tracee.intArgument(at);
export const unsigned: Parameter<number> = ({ tracee }, at) => tracee.intArgument(at) >>> 0;
export const long: Parameter<number> = ({ tracee }, at) => tracee.longArgument(at);
export const pointer = long;
export const text: Parameter<string> = ({ tracee, memory }, at) => memory.path(tracee.longArgument(at));
export const anyFile: Parameter<OpenFile> = ({ tracee, process }, at) =>
  process.descriptors.get(tracee.intArgument(at));

/** For a call of which Linux knows no other flags. */
export function flagsAmong(known: number): Parameter<number> {
  return (caller, at) => (has(int(caller, at), ~known) ? fail(errno.EINVAL) : int(caller, at));
}

/** A descriptor of one kind. For others, the call fails with `code`. */
export function fileOfKind<File>(
  kind: abstract new (...args: never[]) => File,
  code: number,
): Parameter<File> {
  return (caller, at) => {
    const file = anyFile(caller, at);
    return file instanceof kind ? file : fail(code);
  };
}

type ValuesOf<List> = {
  -readonly [At in keyof List]: List[At] extends Parameter<infer Value> ? Value : never;
};

export function call<const List extends readonly Parameter<unknown>[]>(
  parameters: List,
  handle: (caller: Caller, ...values: ValuesOf<List>) => Outcome,
): Call {
  return (caller) =>
    handle(caller, ...(parameters.map((decode, at) => decode(caller, at)) as ValuesOf<List>));
}

/** A call that always fails. Only for those that programs are prepared to miss. */
export function declined(excuse: Excuse): Call {
  return ({ kernel, tracee }) => kernel.omissions.decline(nameOfCall(tracee.callNumber), excuse);
}

/** The simulated Linux is one without this call. */
export const absent = declined('ENOSYS');

/** Ends a call by storing its answer. */
export function answer({ memory }: Caller, address: number, bytes: Buffer, result = 0): number {
  memory.write(address, bytes);
  return result;
}

/** Gives a simulated file a descriptor, with a real placeholder. `flags` may have O_NONBLOCK and O_CLOEXEC. */
export function install({ tracee, process }: Caller, file: OpenFile, flags = 0): number {
  file.isNonBlocking ||= has(flags, O.NONBLOCK);
  const fd = tracee.perform([0, (flags & O.CLOEXEC) | O.NONBLOCK], 'eventfd2');
  return fd < 0 ? fail(-fd) : process.descriptors.set(fd, file);
}

/** Installs both files or neither, and stores their descriptors. */
export function installPair(
  caller: Caller,
  files: readonly [OpenFile, OpenFile],
  flags: number,
  address: number,
): number {
  const fds: number[] = [];
  try {
    for (const file of files) fds.push(install(caller, file, flags));
    return answer(caller, address, ints(...fds));
  } catch (error) {
    for (const fd of fds) {
      caller.process.descriptors.close(fd);
      caller.tracee.perform([fd], 'close');
    }
    throw error;
  }
}
