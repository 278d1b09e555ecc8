/**
 * What gdb takes for its one process: a process that has loaded an executable, and those forked from it since. They have
 * the same addresses, so one set of symbols and breakpoints fits the threads of all.
 */
import type { Kernel } from '../kernel/kernel.ts';
import type { Process, Thread } from '../kernel/tasks.ts';

/** gdb keeps this thread when it is told of a new executable, and forgets the others. */
const firstThreadId = 1;

export class Inferior {
  readonly kernel: Kernel;
  /** A real path. */
  readonly executable: string;
  readonly processes = new Set<Process>();
  readonly first: Thread;

  constructor(kernel: Kernel, first: Thread, executable: string) {
    this.kernel = kernel;
    this.first = first;
    this.executable = executable;
    this.processes.add(first.process);
  }

  /** Those that are alive, oldest first. */
  get threads(): readonly Thread[] {
    return this.kernel.threads.filter(({ process }) => this.processes.has(process));
  }

  /** As in packets. */
  idOf(thread: Thread): string {
    return (thread === this.first ? firstThreadId : thread.id).toString(16);
  }

  threadWith(id: string): Thread | undefined {
    return this.threads.find((thread) => this.idOf(thread) === id);
  }
}
