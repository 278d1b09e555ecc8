/**
 * One incarnation of a node. The process leads its own process group and session. Signals go to the whole group, and
 * the group is killed when the leader exits.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { closeSync } from 'node:fs';
import { constants } from 'node:os';
import { dirname } from 'node:path';
import type { Exit, Launch } from './control.ts';
import type { LimitWatch } from './limits.ts';
import { MarkedProcesses, markVariable, nodeVariable } from './marked.ts';
import { openPipes } from './openedPipes.ts';
import { OutputFile } from './outputFile.ts';
import {
  escapeesOf,
  isAlive,
  isGroupGone,
  isGroupStopped,
  isStopped,
  killGroup,
  signalEach,
  signalNonLeaders,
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
  private hasExited = false;
  /** Escaped processes that were killed. */
  private dying: readonly number[] = [];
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
    this.strays = mark === undefined || node === undefined ? null : new MarkedProcesses(mark, node);
    const [program = '', ...args] = launch.command;
    const opened = launch.speaksLines === true ? openPipes(dirname(launch.stdout)) : undefined;
    this.child = spawn(program, args, {
      cwd: launch.workingDirectory,
      env: { ...launch.env },
      detached: true,
      stdio: opened === undefined ? ['pipe', 'pipe', 'pipe'] : [...opened.ends],
    });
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
    this.child.once('exit', (code, signal) => {
      unwatch();
      stdin?.destroy();
      this.onLeaderExit(exitStatusOf(code, signal, launch), onExit);
    });
  }

  /** Whether the leader is alive. Signals are sent only then, because afterwards the group id may be reused. */
  get isRunning(): boolean {
    return this.group !== 0 && !this.hasExited;
  }

  async kill(): Promise<void> {
    this.sweep();
    await this.waitUntilGone();
  }

  async stop(graceMs: number): Promise<void> {
    this.isExitExpected = true;
    if (!this.isRunning) return this.waitUntilGone();
    // The sandbox's leader would exit instead of forwarding the signal.
    if (this.launch.sandbox === null) signalGroup(this.group, 'SIGTERM');
    else signalNonLeaders(this.group, 'SIGTERM');
    // A stopped process cannot handle the signal.
    this.resume();
    await within(graceMs, () => !this.isRunning);
    return this.kill();
  }

  async pause(): Promise<void> {
    signalGroup(this.group, 'SIGSTOP');
    const hasStopped = (): boolean => {
      const running = this.escapees().filter((process) => !isStopped(process));
      signalEach(running, 'SIGSTOP');
      return running.length === 0 && isGroupStopped(this.group);
    };
    if (!(await within(pauseTimeoutMs, () => this.hasExited || hasStopped())))
      throw new Error(`${this.launch.node} did not stop within ${pauseTimeoutMs} ms of SIGSTOP`);
  }

  resume(): void {
    if (!this.isRunning) return;
    signalGroup(this.group, 'SIGCONT');
    signalEach(this.escapees(), 'SIGCONT');
  }

  /** Kills the group and its escaped descendants without waiting. */
  sweep(): void {
    this.isExitExpected = true;
    if (!this.isRunning) return;
    this.dying = this.escapees();
    killGroup(this.group);
    signalEach(this.dying, 'SIGKILL');
  }

  /**
   * The node's processes outside its group. A daemon, such as the PostgreSQL that Patroni starts, has lost its parent
   * and is known only by its mark. PostgreSQL's backends overwrite their mark, and are known only by their parent.
   */
  private escapees(): readonly number[] {
    return this.strays === null ? [] : escapeesOf(this.group, this.strays.find());
  }

  isGone(): boolean {
    return this.group === 0 || (this.hasExited && isGroupGone(this.group) && !this.dying.some(isAlive));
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
      if (this.isRunning) killGroup(this.group);
    };
    return watch.add({ processId: this.group, limits, folders, onExceeded });
  }

  private onLeaderExit(end: Pick<Exit, 'code' | 'signal'>, onExit: (exit: Exit) => void): void {
    this.hasExited = true;
    const isUnexpected = !this.isExitExpected;
    killGroup(this.group);
    this.strays?.kill();
    // The child's 'close' event does not cover named pipes.
    const closing = this.pipes === this.child ? this.child : (this.pipes.stderr ?? this.child);
    const report = (): void => {
      clearTimeout(deadline);
      closing.off('close', onClose);
      const stderrTail = this.stderr?.tail() ?? '';
      const { group: processId } = this;
      const fileMiB = this.launch.sandbox?.limits.fileMiB;
      const isFileTooLarge = end.signal === 'SIGXFSZ' && fileMiB !== undefined;
      const broken = isFileTooLarge ? `writing a file of more than ${fileMiB} MiB` : this.broken;
      onExit({ node: this.launch.node, processId, ...end, broken, isUnexpected, stderrTail });
    };
    const onClose = (): void => {
      if (this.launch.awaitsOutput !== true) return report();
      clearTimeout(deadline);
      void Promise.all([this.stdout?.closed, this.stderr?.closed]).then(report);
    };
    const deadline = setTimeout(report, lastOutputMs);
    closing.once('close', onClose);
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
