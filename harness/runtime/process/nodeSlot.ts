/**
 * The life cycle of one node: down, up, paused, restarted. A restart keeps the port, data and links. Actions
 * on a node run one at a time.
 */
import { mkdirSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { NodeId } from '../../base/ids.ts';
import type { Prng } from '../../base/prng.ts';
import { HarnessError } from '../../contract/exit.ts';
import { joined, message } from '../../contract/messages/index.ts';
import type { ProcessFailure } from '../../contract/processFailure.ts';
import type { Damage, PowerLoss } from '../../contract/runtime.ts';
import { withVariables, type Variables } from '../../contract/variables.ts';
import { errorLineIn, lastComplaintIn, mentionsError } from '../../text/errorLine.ts';
import { shownCommand } from '../../text/hiddenValues.ts';
import type { Disks } from '../power/disks.ts';
import { coveredFolder, NodeDisk } from '../sandbox/nodeDisk.ts';
import { removeKept } from '../sandbox/temporaryFolders.ts';
import { damageJournal, unsyncedBytes } from './damage.ts';
import { whyClockIgnored } from './faketime.ts';
import { freePort, releasePort } from './freePort.ts';
import { KeptFiles } from './keptFiles.ts';
import { NodeClock } from './nodeClock.ts';
import type { NodeNetwork, Sandbox } from './nodeIsolation.ts';
import type { TestedNode } from './ownFiles.ts';
import type { NodePlace, NodeProgram, ProgramOf } from './program.ts';
import {
  isServedByOthers,
  reportsPortInUse,
  listeningPorts,
  portProblem,
  WrongPortDetector,
} from './portProblem.ts';
import { localeFor } from './pathLocale.ts';
import {
  accepts,
  describeNeverReady,
  endingOf,
  hasListener,
  keepsRunning,
  listensWithin,
  NotStarted,
} from './readiness.ts';
import type { ReadyClock } from './readyClock.ts';
import { spawnHint } from './spawnHint.ts';
import type { Exit, Launch } from './supervisor/control.ts';
import { MarkedProcesses, markVariable, nodeMarkOf, nodeVariable } from './supervisor/marked.ts';
import { within } from './supervisor/processGroup.ts';
import type { SupervisorClient } from './supervisorClient.ts';
import { tailOf } from './tailOf.ts';

export interface SlotOptions {
  readonly program: ProgramOf;
  /** The run's nodes/<id>/ folder. */
  readonly folder: string;
  /** Environment variables shared by all nodes. */
  readonly env: Readonly<Record<string, string>>;
  readonly readyMs: number;
  readonly readyClock: ReadyClock;
  readonly stopGraceMs: number;
  /** If false, the port may change until the node has been ready once. */
  readonly isPortFixed: boolean;
  readonly network: Pick<NodeNetwork, 'enter' | 'tablesOf'> | undefined;
  readonly prepare: ((place: NodePlace) => Promise<void>) | undefined;
  /** The readiness check for nodes without a port. */
  readonly handshake: Handshake | undefined;
  readonly sandbox: Sandbox | undefined;
  /** Set if black-box programs can lose power. All of `folder` is on the node's disk. */
  readonly disks: Disks | undefined;
}

/** How many ports a new node tries. */
const portsMax = 5;
const portRetryMs = 250;
/** How many times a node is paused to check for unsynced data, and how long it runs between checks. */
const pollsMax = 40;
const pollIntervalMs = 3;
/** A worker that exits this soon after its first start counts as never started. */
const workerTrialMs = 500;
/** How long to wait for the exit event of a killed process. */
const exitEventTimeoutMs = 2_000;

/** Resolves to whether the node responded in time. */
export type Handshake = (place: NodePlace, readyMs: number, isOver: () => boolean) => Promise<boolean>;

export type NodeState = 'up' | 'paused' | 'down';

export class NodeSlot implements TestedNode {
  private readonly supervisor: SupervisorClient;
  private readonly options: SlotOptions;
  private readonly clock: NodeClock;
  private readonly disk: NodeDisk;
  private readonly kept = new KeptFiles();
  private currentPlace: NodePlace;
  /** How the last start changed the program's own variables. */
  private changedEnv: Variables = {};
  private wasReady = false;
  private isUp = false;
  private isPaused = false;
  private isClosed = false;
  private launches = 0;
  /** The process id of the last incarnation. */
  private group = 0;
  /** Keyed by process id, because an exit event may arrive after the next incarnation has started. */
  private readonly exits = new Map<number, Exit>();
  /** The most recently queued action. The next action waits for it. */
  private tail: Promise<unknown> = Promise.resolve();

  constructor(supervisor: SupervisorClient, place: NodePlace, options: SlotOptions) {
    this.supervisor = supervisor;
    this.currentPlace = place;
    this.options = options;
    this.clock = new NodeClock(options.folder);
    this.disk = new NodeDisk(options.folder, join(this.temporary, 'disk'));
    mkdirSync(place.dataDirectory, { recursive: true });
  }

  get place(): NodePlace {
    return this.currentPlace;
  }

  get node(): NodeId {
    return this.place.node;
  }

  get failure(): ProcessFailure | undefined {
    return this.isUp ? undefined : this.failureOf(this.exit());
  }

  /** The first process of the last incarnation. */
  get processId(): number {
    return this.group;
  }

  get state(): NodeState {
    return !this.isUp ? 'down' : this.isPaused ? 'paused' : 'up';
  }

  /**
   * Resolves when the node is ready. Rejects with a HarnessError that quotes its output. Aborting `signal`
   * acts like a timeout.
   */
  start(signal?: AbortSignal, env: Variables = {}): Promise<void> {
    return this.enqueue(async () => {
      if (this.isUp) return;
      this.changedEnv = env;
      if (this.options.handshake === undefined) return this.startOnFreePort(signal);
      const failure = await this.launchOnce(signal);
      if (failure !== null) throw failure;
    });
  }

  kill(): Promise<void> {
    return this.enqueue(async () => {
      this.isUp = false;
      await this.supervisor.order({ kind: 'kill', node: this.place.node });
      await this.options.disks?.onDown(this.place.number);
    });
  }

  /** Kills the node and damages its unsynced data. Returns null if a reference node had synced everything. */
  losePower(damage: Damage, prng: Prng): Promise<PowerLoss | null> {
    return this.enqueue(async () => {
      const { disks } = this.options;
      const hasJournal = this.options.program(this.place).hasJournal === true;
      if (hasJournal) await this.awaitUnsynced();
      this.isUp = false;
      await this.supervisor.order({ kind: 'kill', node: this.place.node });
      // A reference node's `journal.synced` has no checksum, so it may only fall behind.
      if (disks !== undefined)
        return disks.losePower(this.place.number, hasJournal ? 'cut' : damage, prng.int(0, 2 ** 31));
      if (!hasJournal) throw new Error(message('disk-unchanged').text);
      const what = damageJournal(this.place.dataDirectory, damage, prng);
      return what === null ? null : { what };
    });
  }

  /**
   * Tries to pause the node between a write and its sync. That window is about a millisecond, so a kill at a
   * random moment would usually miss it.
   */
  private async awaitUnsynced(): Promise<void> {
    const { node, dataDirectory } = this.place;
    for (let poll = 0; poll < pollsMax && this.state === 'up'; poll++) {
      await this.supervisor.order({ kind: 'pause', node });
      if (unsyncedBytes(dataDirectory) > 0) return;
      await this.supervisor.order({ kind: 'resume', node });
      await sleep(pollIntervalMs);
    }
  }

  stop(): Promise<void> {
    return this.enqueue(async () => {
      this.isUp = false;
      const { stopGraceMs: graceMs } = this.options;
      await this.supervisor.order({ kind: 'stop', node: this.place.node, graceMs });
      await this.options.disks?.onDown(this.place.number);
    });
  }

  /** Kills the node and deletes its data. */
  async discard(): Promise<void> {
    await this.kill();
    this.disk.release();
    await rm(this.place.dataDirectory, { recursive: true, force: true });
    removeKept(this.temporary);
  }

  /** Kills the node, and leaves it the files that it had at first. */
  async erase(): Promise<void> {
    await this.discard();
    mkdirSync(this.place.dataDirectory, { recursive: true });
    this.options.program(this.place).restoreFiles?.();
  }

  async useFiles(which: 'own' | 'first'): Promise<void> {
    await this.kill();
    this.disk.release();
    if (which === 'own') return this.kept.putBack();
    const { workingDirectory = '', restoreFiles } = this.options.program(this.place);
    const hasCopy = restoreFiles !== undefined && dirname(workingDirectory) === this.options.folder;
    this.kept.setAside([this.place.dataDirectory, this.temporary, ...(hasCopy ? [workingDirectory] : [])]);
    mkdirSync(this.place.dataDirectory);
    if (hasCopy) restoreFiles();
  }

  pause(): Promise<void> {
    return this.enqueue(async () => {
      await this.supervisor.order({ kind: 'pause', node: this.place.node });
      this.isPaused = true;
    });
  }

  resume(): Promise<void> {
    return this.enqueue(async () => {
      await this.supervisor.order({ kind: 'resume', node: this.place.node });
      this.isPaused = false;
      if (this.isUp) await this.clock.settle(this.place);
    });
  }

  /** Sets the wall-clock offset, now or when the node next starts or resumes. */
  setClock(offsetMs: number): Promise<void> {
    return this.enqueue(async () => {
      const program = this.options.program(this.place);
      this.clock.setTarget(offsetMs, program);
      if (this.state === 'up') await this.clock.settle(this.place);
      if (!this.isUp || offsetMs === 0 || typeof program.clock !== 'object') return;
      const why = whyClockIgnored(this.processes(), this.place.node);
      if (why !== null) throw new Error(why);
    });
  }

  /** Records an exit. Returns whether it was unexpected. */
  onExit(exit: Exit): boolean {
    this.exits.set(exit.processId, exit);
    this.clock.clear(exit.processId);
    if (!exit.isUnexpected || !this.isUp || exit.processId !== this.group) return false;
    this.isUp = false;
    return true;
  }

  /** The line of output that explains an exit, or an empty string. */
  errorLineOf({ code, stderrTail }: Exit): string {
    // Redis, for one, listens before it loads its data, and reports on stdout that it cannot.
    return ((code ?? 0) !== 0 && this.complaintBesides(stderrTail)) || errorLineIn(stderrTail);
  }

  /** How the last incarnation failed. The stream that says more comes last. */
  failureOf(exit: Exit | null): ProcessFailure {
    const { stderrTail, options } = this;
    const stdoutTail = options.handshake === undefined ? tailOf(join(options.folder, 'stdout.log')) : '';
    const tails = this.complaintBesides(stderrTail) ? [stderrTail, stdoutTail] : [stdoutTail, stderrTail];
    return { ending: endingOf(exit), output: tails.filter((tail) => tail !== '').join('\n') };
  }

  /** Some servers log to stdout, and only warn on stderr. With a handshake, stdout carries messages instead. */
  private complaintBesides(stderrTail: string): string | undefined {
    if (mentionsError(stderrTail) || this.options.handshake !== undefined) return undefined;
    return lastComplaintIn(tailOf(join(this.options.folder, 'stdout.log')));
  }

  /** Called once the cluster has closed and no more exit events will come. */
  onClosed(): void {
    this.isClosed = true;
    this.clock.clear(this.group);
    this.disk.release();
    removeKept(this.temporary);
    // A removed node keeps its port until now, so that a stale request cannot reach a different node.
    if (!this.options.isPortFixed) releasePort(this.place.port);
  }

  /** Throws if signals would miss the node's server: a daemon that has shed its environment, where it has no other mark. */
  requireReach(): void {
    if (!this.isUp || nodeMarkOf(this.group) !== undefined) return;
    if (this.options.program(this.place).hasJournal === true) return;
    if (isServedByOthers(this.place.port, this.processes(), this.options.network?.tablesOf(this.node)))
      throw new Error(
        `the server of ${this.node} is a daemon that Ordeal cannot follow on this machine, and will outlive the run; keep it in the foreground, or install prlimit (util-linux) and leave ulimit -x unlimited`,
      );
  }

  private processes(): readonly number[] {
    const marked = new MarkedProcesses(this.options.env[markVariable] ?? '', this.node);
    return marked.find(this.group === 0 ? null : this.group).map(({ id }) => id);
  }

  /** How the last incarnation exited; null while it is running. */
  private exit(): Exit | null {
    return this.exits.get(this.group) ?? null;
  }

  /** Holds the temporary folders of a sandboxed node. */
  private get temporary(): string {
    return join(this.options.folder, 'temporary');
  }

  private get stderrTail(): string {
    return this.exit()?.stderrTail ?? '';
  }

  private enqueue<T>(action: () => Promise<T>): Promise<T> {
    const done = this.tail.then(action);
    this.tail = done.catch(() => undefined);
    return done;
  }

  /**
   * The program binds its port itself, so another program can get there first. If the port is in use, a new node gets a different
   * port. A restarted node waits for its old port, because peers and clients already use it.
   */
  private async startOnFreePort(signal: AbortSignal | undefined): Promise<void> {
    const end = performance.now() + this.options.readyMs;
    for (let attempt = 1; ; attempt++) {
      // Another listener on this port would be mistaken for the node.
      const isTaken = this.place.port !== 0 && (await accepts(this.place));
      const failure = isTaken ? this.portTaken() : await this.launchOnce(signal);
      if (failure === null) return;
      const mayRetry = this.wasReady
        ? performance.now() < end
        : attempt < portsMax && this.mayMove && signal?.aborted !== true;
      if (!(isTaken || reportsPortInUse(this.stderrTail)) || !mayRetry) throw failure;
      if (this.wasReady) await sleep(portRetryMs);
      else {
        releasePort(this.place.port);
        this.currentPlace = { ...this.place, port: await freePort() };
      }
    }
  }

  /** In a network of its own, no other program can have the port, and peers already know it. */
  private get mayMove(): boolean {
    return !this.options.isPortFixed && this.options.network === undefined;
  }

  private portTaken(): HarnessError {
    const { node, port } = this.place;
    const description = message('node-port-taken', { port, node });
    if (!this.wasReady) return new HarnessError(description);
    return new NotStarted(description, { ending: { kind: 'not-spawned' }, output: '', takenPort: port });
  }

  private async launchOnce(signal: AbortSignal | undefined): Promise<HarnessError | null> {
    // The node may have exited on its own.
    await this.options.disks?.onDown(this.place.number);
    this.disk.release();
    await this.options.prepare?.(this.place);
    const program = this.options.program({ ...this.place, clockOffsetMs: this.clock.offsetMs });
    this.exits.clear();
    const { node, port } = this.place;
    try {
      const networkPrefix = (await this.options.network?.enter(node)) ?? [];
      const launch = this.launchOf(program, networkPrefix);
      this.group = await this.supervisor.order({ kind: 'launch', launch });
    } catch (error) {
      if (error instanceof HarnessError) throw error;
      return this.cannotSpawn(program, error as Error);
    }
    const { readyMs, readyClock } = this.options;
    const isOver = (): boolean => this.exit() !== null || this.isClosed || signal?.aborted === true;
    const wrongPort = new WrongPortDetector(program.listens?.port ?? port, readyMs);
    const isOnWrongPort = (): boolean =>
      !program.knowsPort && wrongPort.isCertain(readyClock.nowMs, () => this.listensOn());
    const { handshake } = this.options;
    const isReady = handshake
      ? handshake(this.place, readyMs, isOver)
      : program.isWorker
        ? keepsRunning(this.wasReady ? 0 : workerTrialMs, isOver)
        : listensWithin(readyMs, readyClock, () => this.isListening(program), isOver, isOnWrongPort);
    if (await isReady) {
      await this.supervisor.order({ kind: 'listening', node });
      this.wasReady = true;
      this.isUp = true;
      this.isPaused = false;
      return null;
    }
    return this.neverReady(program);
  }

  private isListening({ watchedAddress: host, listens = this.place }: NodeProgram): Promise<boolean> {
    const { place, options } = this;
    if (host === undefined) return accepts(place);
    return hasListener(place, { host, port: listens.port }, options.network?.tablesOf(place.node));
  }

  private async neverReady(program: NodeProgram): Promise<HarnessError> {
    const exit = this.exit();
    const place = { ...this.place, ...program.listens };
    const { node, port } = place;
    const listensOn = exit === null ? this.listensOn() : [];
    if (exit === null) {
      await this.supervisor.order({ kind: 'kill', node });
      await within(exitEventTimeoutMs, () => this.exit() !== null);
    }
    const errors = join(this.options.folder, 'stderr.log');
    const output = join(this.options.folder, 'stdout.log');
    const printed =
      this.stderrTail === '' || this.complaintBesides(this.stderrTail) !== undefined
        ? { text: tailOf(output), file: output }
        : { text: this.stderrTail, file: errors };
    const complaints = exit === null ? this.stderrTail : `${this.stderrTail}\n${printed.text}`;
    const problem = portProblem(complaints, port, this.options.network?.tablesOf(node));
    // Closing the cluster kills the nodes that are still starting, as when another one has failed.
    const failure = this.failureOf(exit?.isUnexpected === true ? exit : null);
    return new NotStarted(
      describeNeverReady({
        place,
        program,
        readyMs: this.options.readyMs,
        exit,
        printed,
        portProblem: problem,
        listensOn,
        isUnderFaketime: typeof program.clock === 'object',
      }),
      { ...failure, ...(problem === 'taken' && { takenPort: port }) },
    );
  }

  /** The TCP ports that the node listens on. Linux only. */
  listensOn(): readonly number[] {
    return listeningPorts(this.processes(), this.options.network?.tablesOf(this.place.node));
  }

  private cannotSpawn(program: NodeProgram, error: Error): HarnessError {
    const [name = ''] = program.command;
    const lines = [
      message('cannot-spawn', { node: this.place.node, error: error.message }),
      message('command', { command: shownCommand(program.command) }),
      message('hint', {
        hint: spawnHint(name, error.message, program.workingDirectory ?? this.place.dataDirectory),
      }),
    ];
    return new NotStarted(joined(lines, '\n  '), { ending: { kind: 'not-spawned' }, output: error.message });
  }

  private launchOf(program: NodeProgram, networkPrefix: readonly string[]): Launch {
    const { node, number, port, dataDirectory } = this.place;
    const { sandbox, folder, disks } = this.options;
    const { command, workingDirectory = dataDirectory, reads = [] } = program;
    const env = withVariables(program.env ?? {}, this.changedEnv);
    const { temporary, disk } = this;
    const writable = sandbox === undefined ? [] : disk.gather([dataDirectory, workingDirectory]);
    const clockEnv = this.clock.environment(program);
    const folders = { workingDirectory, writable, readable: reads, temporary, disk };
    const innerEnv = { ...this.clock.seenIn(coveredFolder), ...env };
    const earlierStarts = this.launches++;
    const sandboxPrefix = sandbox?.enter({ command, env: innerEnv, earlierStarts, ...folders }) ?? [];
    return {
      node,
      port,
      model: program.model ?? null,
      command: [
        ...(disks?.enter(number, folder, program.syncsInstantly) ?? []),
        ...networkPrefix,
        ...sandboxPrefix,
        ...command,
      ],
      sandbox: sandbox === undefined ? null : { limits: sandbox.limits, writable: [...writable, temporary] },
      env: {
        HOME: dataDirectory,
        ...localeFor(workingDirectory),
        ...this.options.env,
        // Reference nodes have no children, so skip the slow search for escaped processes.
        ...(program.hasJournal === true ? {} : { [nodeVariable]: node }),
        ...clockEnv,
        // The commands that enter a sandbox run outside it, so the program must not choose their PATH or LD_PRELOAD.
        ...(sandbox === undefined && env),
      },
      workingDirectory,
      stdout: join(folder, 'stdout.log'),
      stderr: join(folder, 'stderr.log'),
      stdin: program.stdin ?? '',
      ...(this.options.handshake !== undefined && { speaksLines: true as const }),
    };
  }
}
