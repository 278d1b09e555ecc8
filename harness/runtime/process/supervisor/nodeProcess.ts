/**
 * One incarnation of a node. The process leads its own process group and session. Signals go to all of its descendants. They are
 * killed when the leader exits, unless the node is being stopped.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { closeSync } from 'node:fs';
import { constants } from 'node:os';
import { dirname } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ProcessState } from '../../platform.ts';
import type { Exit, Launch } from './control.ts';
import type { LimitWatch } from './limits.ts';
import { MarkedProcesses, markVariable, nodeVariable } from './marked.ts';
import { openPipes } from './openedPipes.ts';
import { OutputFile } from './outputFile.ts';
import {
  isAlive,
  isGroupGone,
  isGroupStopped,
  isStopped,
  liveProcessesOf,
  signalEach,
  signalGroup,
  within,
} from './processGroup.ts';

/** SIGKILL takes effect within milliseconds. A process that survives this long is stuck in the kernel. */
const killTimeoutMs = 5_000;
const pauseTimeoutMs = 2_000;
/** How long to wait for remaining output after the process exits. */
const lastOutputMs = 500;

export class NodeProcess {
  /** The leader's process id, which is also the process group id. */
  readonly group: number;
  private readonly launch: Launch;
  private readonly child: ChildProcess;
  private readonly stdout: OutputFile | undefined;
  private readonly stderr: OutputFile | undefined;
  /**
   * Finds processes that left the group, which could keep serving or hold the port after a kill. Null for
   * unmarked nodes.
   */
  private readonly strays: MarkedProcesses | null;
  private isExitExpected = false;
  private hasLeaderExited = false;
  private hasEnded = false;
  /** False once the group was found empty, since its id may then be reused. */
  private hasGroup = true;
  /** Set by `stop`. Resolves when the node has had its time. */
  private shutdown: Promise<void> | undefined;
  /** The processes that were told to end. Each is dropped as soon as it has, since its id may then be reused. */
  private ending: readonly number[] = [];
  private broken: string | null = null;

  readonly pipes: Pick<ChildProcess, 'stdin' | 'stdout' | 'stderr'>;

  /**
   * Calls `onSpawnError` or throws if the program cannot be started. `onExit` is called once, after the last output
   * has been read.
   */
  constructor(
    launch: Launch,
    watch: LimitWatch,
    onExit: (exit: Exit) => void,
    onSpawnError: (why: string) => void,
  ) {
    this.launch = launch;
    const { [markVariable]: mark, [nodeVariable]: node } = launch.env;
    this.strays = mark === undefined || node === undefined ? null : new MarkedProcesses(mark, launch.node);
    const [program = '', ...args] = launch.command;
    const opened = launch.speaksLines === true ? openPipes(dirname(launch.stdout)) : undefined;
    const start = (): ChildProcess =>
      spawn(program, args, {
        cwd: launch.workingDirectory,
        env: { ...launch.env },
        detached: true,
        stdio: opened === undefined ? ['pipe', 'pipe', 'pipe'] : [...opened.ends],
      });
    this.child = this.strays?.mark(start) ?? start();
    opened?.ends.forEach((end) => closeSync(end));
    this.pipes = opened ?? this.child;
    this.child.on('error', (error) => onSpawnError(error.message));
    this.group = this.child.pid ?? 0;
    if (this.group === 0) return;
    const { stdin, stdout, stderr } = this.pipes;
    stdin?.on('error', () => undefined);
    if (launch.speaksLines !== true) stdin?.end(launch.stdin);
    if (stdout) this.stdout = new OutputFile(stdout, launch.stdout);
    if (stderr) this.stderr = new OutputFile(stderr, launch.stderr);
    const unwatch = this.watchLimits(watch);
    // The child's 'close' event does not cover named pipes.
    const closed = new Promise((resolve) => (opened?.stderr ?? this.child).once('close', resolve));
    this.child.once('exit', (code, signal) => {
      this.hasLeaderExited = true;
      const end = (): void => {
        unwatch();
        stdin?.destroy();
        void this.onEnd(exitStatusOf(code, signal, launch), closed).then(onExit);
      };
      if (this.shutdown === undefined) end();
      else void this.shutdown.then(end, end);
    });
  }

  /** Whether the leader is alive, or the node is still shutting down. */
  get isRunning(): boolean {
    return this.group !== 0 && !this.hasEnded;
  }

  async kill(): Promise<void> {
    this.sweep();
    await this.waitUntilGone();
  }

  async stop(graceMs: number): Promise<void> {
    this.isExitExpected = true;
    if (this.isRunning) await (this.shutdown = this.shutDown(graceMs));
    await this.waitUntilGone();
  }

  /** Waits for the last process, since a start script ends at once, long before its server. */
  private async shutDown(graceMs: number): Promise<void> {
    const isSandboxed = this.launch.sandbox !== null;
    // The sandbox's leader would end the sandbox together with its first process.
    if (isSandboxed) signalEach([this.group], 'SIGSTOP');
    const findOthers = (): readonly ProcessState[] => this.processes().filter(({ id }) => id !== this.group);
    const others = findOthers();
    const singles = others.filter(({ group }) => isSandboxed || group !== this.group).map(({ id }) => id);
    // A paused process handles the signal only once it continues.
    for (const signal of ['SIGTERM', 'SIGCONT'] as const) {
      if (!isSandboxed) this.signalGroup(signal);
      signalEach(singles, signal);
    }
    this.ending = others.map(({ id }) => id);
    await within(graceMs, () => {
      this.signalGroup(0);
      if (!this.haveEnded() || !(isSandboxed || this.hasLeaderExited)) return false;
      // They may have started further processes meanwhile.
      this.ending = findOthers().map(({ id }) => id);
      return this.ending.length === 0;
    });
    this.sweep();
  }

  async pause(): Promise<void> {
    this.signalGroup('SIGSTOP');
    const hasStopped = (): boolean => {
      const running = this.escapees().filter((process) => !isStopped(process));
      signalEach(running, 'SIGSTOP');
      return running.length === 0 && isGroupStopped(this.group);
    };
    if (!(await within(pauseTimeoutMs, () => this.hasEnded || hasStopped())))
      throw new Error(`${this.launch.node} did not stop within ${pauseTimeoutMs} ms of SIGSTOP`);
  }

  resume(): void {
    if (!this.isRunning) return;
    this.signalGroup('SIGCONT');
    signalEach(this.escapees(), 'SIGCONT');
  }

  /** Kills the group and its escaped descendants without waiting. */
  sweep(): void {
    this.isExitExpected = true;
    if (!this.isRunning) return;
    this.ending = [...this.ending, ...this.escapees()];
    this.signalGroup('SIGKILL');
    signalEach(this.ending, 'SIGKILL');
  }

  private signalGroup(signal: NodeJS.Signals | 0): void {
    this.hasGroup &&= signalGroup(this.group, signal);
  }

  private processes(): readonly ProcessState[] {
    const group = this.hasGroup ? this.group : null;
    return this.strays?.find(group) ?? liveProcessesOf(group, []);
  }

  /** The node's processes outside its group. */
  private escapees(): readonly number[] {
    if (this.strays === null) return [];
    return this.processes().flatMap(({ id, group }) => (group === this.group ? [] : [id]));
  }

  /** Whether the processes that were told to end have done so. */
  private haveEnded(): boolean {
    this.ending = this.ending.filter(isAlive);
    return this.ending.length === 0;
  }

  isGone(): boolean {
    return this.group === 0 || (this.haveEnded() && this.hasEnded && isGroupGone(this.group));
  }

  private async waitUntilGone(): Promise<void> {
    // Group first: once it is gone, only strays can spawn more strays.
    if (await within(killTimeoutMs, () => this.isGone() && this.strays?.kill() !== false)) return;
    throw new Error(
      `${this.launch.node} (process group ${this.group}) is still running ${killTimeoutMs} ms after SIGKILL`,
    );
  }

  private watchLimits(watch: LimitWatch): () => void {
    const { sandbox } = this.launch;
    if (sandbox === null) return () => undefined;
    const { limits, writable: folders } = sandbox;
    const onExceeded = (why: string): void => {
      this.broken = why;
      if (this.isRunning) this.signalGroup('SIGKILL');
    };
    return watch.add({ processId: this.group, limits, folders, onExceeded });
  }

  private async onEnd(end: Pick<Exit, 'code' | 'signal'>, closed: Promise<unknown>): Promise<Exit> {
    this.hasEnded = true;
    const isUnexpected = !this.isExitExpected;
    this.signalGroup('SIGKILL');
    this.strays?.kill();
    const isClosed = await Promise.race([closed.then(() => true), sleep(lastOutputMs, false)]);
    if (isClosed && this.launch.awaitsOutput === true)
      await Promise.all([this.stdout?.closed, this.stderr?.closed]);
    const stderrTail = this.stderr?.tail() ?? '';
    const fileMiB = this.launch.sandbox?.limits.fileMiB;
    const isFileTooLarge = end.signal === 'SIGXFSZ' && fileMiB !== undefined;
    const broken = isFileTooLarge ? `writing a file of more than ${fileMiB} MiB` : this.broken;
    return { node: this.launch.node, processId: this.group, ...end, broken, isUnexpected, stderrTail };
  }
}

/** Like a shell, the sandbox reports death by signal N as exit code 128 + N. */
function exitStatusOf(
  code: number | null,
  signal: string | null,
  { sandbox }: Launch,
): Pick<Exit, 'code' | 'signal'> {
  const [name] = Object.entries(constants.signals).find(([, number]) => code === 128 + number) ?? [];
  return sandbox === null || name === undefined ? { code, signal } : { code: null, signal: name };
}
