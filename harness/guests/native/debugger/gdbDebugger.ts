/**
 * One gdb for all incarnations of a node. gdb sees a single process, and each restart as an `exec`, after which it sets its
 * breakpoints again. It disables those that an executable lacks, so it is not shown the shells and tools of a wrapper.
 */
import { once } from 'node:events';
import { readlinkSync } from 'node:fs';
import { join } from 'node:path';
import { message } from '../../../contract/messages/index.ts';
import type { DebugSession, NodeDebugger } from '../../debugging.ts';
import { scratchFolder } from '../../scratch.ts';
import type { Kernel, TaskObserver } from '../kernel/kernel.ts';
import { signals } from '../kernel/signals.ts';
import type { Process, Thread } from '../kernel/tasks.ts';
import type { Motion } from '../x64/tracee.ts';
import { Connection, hexText } from './connection.ts';
import { requireGdb, startGdb } from './gdbProcess.ts';
import { Inferior } from './inferior.ts';
import { Stub } from './stub.ts';
import { supervise } from './supervision.ts';

const systemPrograms = /^(\/usr)?\/(s?bin|lib|libexec)\//;

export class GdbDebugger implements NodeDebugger, TaskObserver {
  private readonly session: DebugSession;
  private readonly inferiors = new WeakMap<Process, Inferior>();
  /** The first executable that listened on a socket. From then on, no other is shown. */
  private server: string | undefined;
  /** Those that may be shown, oldest first. gdb follows the newest that is alive. */
  private candidates: readonly Inferior[] = [];
  private shown: Inferior | undefined;
  private lastThread: Thread | undefined;
  private stub: Stub | undefined;
  private gdbExit: Promise<unknown> | undefined;
  private hasOutlivedRun = false;

  /** Throws UsageError. gdb itself starts with the program. */
  constructor(session: DebugSession) {
    requireGdb();
    this.session = session;
  }

  onThread(kernel: Kernel, thread: Thread): void {
    const { process, tracee } = thread;
    tracee.supervisor = (motion) => this.move(thread, motion);
    if (this.inferiors.has(process)) return;
    if (process.parent === undefined) return this.onExec(kernel, thread);
    const inferior = this.inferiors.get(process.parent)!;
    inferior.processes.add(process);
    this.inferiors.set(process, inferior);
  }

  onExec(kernel: Kernel, thread: Thread): void {
    const { process } = thread;
    const executable = readlinkSync(`/proc/${process.pid}/exe`);
    const inferior = new Inferior(kernel, thread, executable);
    this.inferiors.get(process)?.processes.delete(process);
    this.inferiors.set(process, inferior);
    const isWanted =
      this.server === undefined ? !systemPrograms.test(executable) : this.server === executable;
    // A second copy that the server starts would take gdb away from it.
    if (isWanted && this.followed()?.executable !== executable)
      this.candidates = [...this.candidates, inferior];
  }

  onListen(process: Process): void {
    if (this.server !== undefined) return;
    const inferior = this.inferiors.get(process)!;
    this.server = inferior.executable;
    this.candidates = [inferior];
  }

  onEnding(kernel: Kernel, process: Process, status: number): void {
    const thread = kernel.current;
    const signal = status & 0x7f;
    if (thread?.process !== process || this.inferiors.get(process) !== this.shown) return;
    if (signal === signals.SIGKILL || signal === signals.SIGTERM) return;
    if (signal === 0) {
      const isCrash = process === kernel.first || (status !== 0 && process === this.shown?.first.process);
      if (kernel.isTerminating || !isCrash || this.stub?.connection.isOpen !== true) return;
      this.session.say(message('gdb.exits', { node: this.session.node, code: status >> 8 }));
    }
    this.session.stoppedAtCrash();
    this.stop(thread, signal);
  }

  atFailure(): void {
    const threads = this.shown?.threads ?? [];
    const thread = threads.find((one) => one === this.lastThread) ?? threads[0];
    if (thread !== undefined) this.stop(thread, 0);
    else if (this.shown !== undefined) this.session.say(message('gdb.down', { node: this.session.node }));
  }

  atEnd(): void {
    this.hasOutlivedRun = (this.shown?.threads.length ?? 0) > 0;
  }

  async close(): Promise<void> {
    if (this.shown === undefined) this.session.say(message('gdb.no-program', { node: this.session.node }));
    // The signal with which Ordeal clears up after a run would look like a crash.
    this.stub?.reportExit(this.hasOutlivedRun ? 0 : (this.shown!.first.process.status ?? signals.SIGKILL));
    await this.gdbExit;
  }

  private followed(): Inferior | undefined {
    return this.candidates.findLast(({ threads }) => threads.length > 0);
  }

  private move(thread: Thread, motion: Motion): number {
    const inferior = this.inferiors.get(thread.process)!;
    if (inferior !== this.followed()) return thread.tracee.move(motion);
    if (inferior !== this.shown) this.show(inferior, thread);
    this.lastThread = thread;
    const stop = supervise(this.stub!, inferior, thread, motion);
    if (!this.stub!.connection.isOpen) {
      thread.tracee.supervisor = undefined;
      this.session.quit();
    }
    return stop;
  }

  private show(inferior: Inferior, thread: Thread): void {
    const stop = { inferior, thread, signal: signals.SIGTRAP };
    this.shown = inferior;
    if (this.stub === undefined) {
      this.stub = this.connect(inferior);
      this.stub.serve(stop);
    } else {
      this.stub.breakpoints.clear();
      this.stub.report({
        ...stop,
        thread: inferior.threads[0]!,
        reason: `exec:${hexText(inferior.executable)}`,
      });
    }
  }

  private connect(inferior: Inferior): Stub {
    const { session } = this;
    session.say(message('gdb.welcome', { node: session.node }));
    // Only this user can enter a scratch folder.
    const socket = join(scratchFolder('native'), 'gdb');
    const connection = new Connection(socket, () => {
      const gdb = startGdb(session, inferior, socket);
      this.gdbExit = once(gdb, 'exit');
      return gdb.pid;
    });
    return new Stub(connection, (command) =>
      command === 'time' ? session.time() : session.translate(message('gdb.monitor')),
    );
  }

  private stop(thread: Thread, signal: number): void {
    const stub = this.stub!;
    const { only } = stub.resumption;
    stub.report({ inferior: this.shown!, thread: only?.hasEnded === false ? only : thread, signal });
    if (!stub.connection.isOpen) this.session.quit();
  }
}
