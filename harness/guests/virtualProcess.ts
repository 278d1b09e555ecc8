/** One node that runs a user's program: its incarnations, clocks and files, and the effects of faults. */
import type { NodeId } from '../base/ids.ts';
import { seedOf, type Prng } from '../base/prng.ts';
import type { Crash } from '../contract/crash.ts';
import { message, phrase, withCoded, type Phrase } from '../contract/messages/index.ts';
import { storedPhrase } from '../contract/messages/stored.ts';
import { shutdownMs, type Damage } from '../contract/runtime.ts';
import type { Variables } from '../contract/variables.ts';
import type { Simulation } from '../simulator/simulation.ts';
import type { Trace } from '../simulator/trace.ts';
import type { DiskLoss, VirtualNode } from '../simulator/virtualCluster.ts';
import type { NodeObserver } from './debugging.ts';
import { explainCrash } from './crashText.ts';
import { VirtualFile, VirtualFiles } from './files.ts';
import type { FolderChanges } from './folderDraft.ts';
import { placeLoss } from './losses.ts';
import type { Guest, Launch, Machine, OutputStream, Switching } from './machine.ts';
import { NodeFolders, peekInto, peekOnDisk, type MountedNodes, type Peek } from './nodeFolders.ts';
import type { PausePoints } from './pausePoints.ts';
import type { SlowDisk } from './slowDisk.ts';
import type { GuestProcess, GuestTransport } from './transport.ts';
import type { Turns } from './turns.ts';
import type { Executed } from './source/executed.ts';
import type { PowerCut } from './powerCut.ts';
import type { DataCopy, DataLimits } from '../contract/dataCopy.ts';
import { copyVirtualData } from './dataCopy.ts';
import type { DiskFailure, DiskTrouble } from '../contract/diskTrouble.ts';
import { FailingDisk } from '../simulator/failingDisk.ts';

export interface ProcessSetup
  extends
    Launch,
    Pick<
      Machine,
      | 'env'
      | 'workingDirectory'
      | 'preempts'
      | 'losesPower'
      | 'syncsFolders'
      | 'hasFreeOutput'
      | 'sharedFolder'
      | 'stepCpuMs'
    > {
  readonly node: NodeId;
  readonly create: (machine: Machine) => Guest;
  /** Whether the native guest could take over if its own refuses it. */
  readonly hasFallback?: boolean;
  /** How it starts with these changes to its variables. Throws Unsupported. */
  readonly launchWith?: (changes: Variables) => Pick<Machine, 'args' | 'env'>;
  /** Written to stdin at each start. */
  readonly stdin: string | undefined;
  readonly pausePoints?: PausePoints | undefined;
  readonly slowDisk?: SlowDisk | undefined;
  /** Whether this run has faults that make calls on files fail. */
  readonly failsCalls?: boolean;
  readonly holdsThreads?: () => boolean;
  /** Called when a sync begins on a `slowDisk`. */
  readonly onSync?: (node: NodeId) => void;
  readonly onTooManyThreads?: (node: NodeId) => void;
  readonly prng: Prng;
  readonly simulation: Simulation;
  readonly transport: Pick<GuestTransport, 'started' | 'ended' | 'stdout' | 'sockets'>;
  readonly turns: Turns;
  readonly trace: Trace | undefined;
  /** Set if this node is debugged. */
  readonly debugged?: NodeObserver | undefined;
  /** Absent for a client. */
  readonly executed?: Executed;
  /** Whether an exit now is caused by a probe, which is no part of the test. The process is then restarted. */
  readonly excusesExit: (how: Phrase) => boolean;
  /** For a client: the nodes whose folders it may read. */
  readonly mounts?: MountedNodes;
}

/** The state of one incarnation, from a start to the next exit. */
interface Instance {
  guest?: Guest;
  /** Callbacks that became due during a pause, in order; null while the process runs. */
  backlog: (() => void)[] | null;
  unread: string;
  isReady: boolean;
  isTerminating: boolean;
  gotSigterm?: true;
}

/** The `{dataDir}` of every node. */
export const dataDirectory = '/data';
/** The folders that start empty. */
export const scratchDirectories: readonly string[] = [dataDirectory, '/tmp'];

/** The wall clock at the start of every run. */
export const epochMs = 1_750_000_000_000;
/** Input that arrives within this time, or during a pause, is read as one chunk, as from a real pipe. */
const readDelayUs = 30;
const chunkBytesMax = 64 * 1024;

export class VirtualProcess implements VirtualNode, GuestProcess {
  readonly node: NodeId;
  clockOffsetMs = 0;
  /** When it last ran any code. */
  ranUs = -1;
  /** Set while a power loss waits for a file call. It returns whether this is the one. */
  fileCallTrap: (() => boolean) | undefined;
  /** The route by which its state is being sampled. */
  private observedAt: string | null = null;
  private readonly setup: ProcessSetup;
  private files: VirtualFiles;
  private readonly disk = new FailingDisk();
  private hasNewDisk = true;
  private instance: Instance | null = null;
  /** That of the latest incarnation, even if it has ended. */
  private lastGuest: Guest | undefined;
  private incarnations = 0;

  constructor(setup: ProcessSetup) {
    this.node = setup.node;
    this.setup = setup;
    this.files = this.newFiles();
  }

  private newFiles(): VirtualFiles {
    const { workingDirectory: folder, mounts } = this.setup;
    return mounts
      ? new NodeFolders(folder, scratchDirectories, mounts)
      : new VirtualFiles(folder, scratchDirectories);
  }

  readonly peek: Peek = (folder, rest) => {
    if (!this.hasNewDisk && this.lastGuest?.peek !== undefined) return this.lastGuest.peek(folder, rest);
    const { firstData } = this.setup;
    if (folder === 'data' && firstData !== undefined) return peekOnDisk(firstData + rest);
    return peekInto(this.files, (folder === 'data' ? dataDirectory : this.setup.workingDirectory) + rest);
  };

  /** The process must have ended. */
  copyData(limits: DataLimits): DataCopy {
    const guest = this.hasNewDisk ? undefined : this.lastGuest;
    return guest?.copyData?.(limits) ?? copyVirtualData(this.files, dataDirectory, limits);
  }

  /** The number of its incarnation; undefined while it is down or paused. */
  get life(): number | undefined {
    return this.instance?.backlog === null ? this.incarnations : undefined;
  }

  /** Whether it has started and has not been told to end. It may be paused. */
  get isUp(): boolean {
    return this.instance?.isTerminating === false;
  }

  get isStopping(): boolean {
    return this.instance?.gotSigterm === true;
  }

  get isRunning(): boolean {
    return this.instance?.backlog === null;
  }

  get isMidUpdate(): boolean {
    return this.instance?.guest?.isMidUpdate === true || this.setup.slowDisk?.isBehind === true;
  }

  get hasUnsyncedData(): boolean {
    return this.lastGuest?.hasUnsyncedData?.() ?? this.files.hasUnsyncedData();
  }

  get hasStalledSync(): boolean {
    return this.setup.slowDisk?.isStalled === true;
  }

  /** Marks the start of a request for its state at this path, or with null its end. */
  observe(path: string | null): void {
    this.observedAt = path;
  }

  start(ready: (problem: string | null) => void, env?: Variables, prepared?: FolderChanges): void {
    if (this.isUp) return ready(null);
    this.end();
    for (const [path, entry] of prepared ?? []) {
      if (entry instanceof VirtualFile) entry.sync();
      this.files.set(this.files.locate(dataDirectory + path), entry);
    }
    const { create, transport, stdin, trace } = this.setup;
    if (this.incarnations > 0) trace?.restart(this.node);
    const instance: Instance = { backlog: null, unread: '', isReady: false, isTerminating: false };
    this.instance = instance;
    const changed = env && this.setup.launchWith?.(env);
    instance.guest = this.lastGuest = create({ ...this.machineOf(instance), ...changed, prepared });
    this.hasNewDisk = false;
    this.setup.debugged?.onStart(this.incarnations);
    this.schedule(0, () => instance.guest?.run());
    if (stdin !== undefined) this.input(stdin);
    if (instance.guest.endInput !== undefined && transport.stdout === undefined)
      this.schedule(readDelayUs + 1, () => instance.guest?.endInput?.());
    transport.started(this, (problem) => {
      instance.isReady = true;
      ready(problem);
    });
  }

  kill(damage?: Damage): DiskLoss {
    this.end();
    return damage === undefined ? { count: 0 } : { ...this.losePower({ damage }), isInFiles: true };
  }

  private losePower(how: Omit<PowerCut, 'seed'>): DiskLoss {
    const cut = { ...how, seed: seedOf(this.setup.prng.fork(`power-${this.incarnations}`)) };
    return this.lastGuest?.losePower?.(cut) ?? this.files.losePower(cut);
  }

  get mayStop(): boolean {
    return this.disk.mayStop;
  }

  setDisk(trouble: DiskTrouble | null, report: (failure: DiskFailure) => void): void {
    this.disk.set(trouble, report);
    if (trouble !== null && trouble.kind !== 'corrupt') return;
    // The node has just lost power, so only this part of a further loss has an effect.
    const { corrupted, isDamaged = false } = this.losePower({ damage: 'cut', next: trouble ?? 'repair' });
    this.disk.isDamaged = isDamaged;
    if (corrupted !== undefined) report(corrupted);
  }

  private losesPowerAtCall(instance: Instance): boolean {
    if (this.instance !== instance || this.fileCallTrap?.() !== true) return false;
    instance.isTerminating = true;
    return true;
  }

  /** A node has a limit for its start and for its end, and a sample of its state should take no time. */
  private mayWait(instance: Instance): boolean {
    return instance.isReady && !instance.isTerminating && this.observedAt === null;
  }

  private delaysOf(instance: Instance): Pick<Machine, 'syncDelayUs' | 'pauses'> {
    const { node, slowDisk, pausePoints } = this.setup;
    const mayPause = (): boolean => this.instance === instance && this.mayWait(instance);
    return {
      syncDelayUs: slowDisk && ((isNew) => this.syncDelayUs(instance, isNew)),
      pauses: pausePoints?.requestsOf({ node, life: this.incarnations, mayPause }),
    };
  }

  private syncDelayUs(instance: Instance, isNew: boolean): number {
    const disk = this.setup.slowDisk;
    if (disk === undefined || this.instance !== instance) return 0;
    if (instance.isTerminating) disk.recover();
    if (!isNew) return disk.furtherDelayUs();
    if (!this.mayWait(instance)) return 0;
    this.setup.onSync?.(this.node);
    return disk.firstDelayUs();
  }

  syncDisk(): void {
    this.lastGuest?.syncDisk?.();
    this.files.sync();
  }

  stop(): void {
    const { instance } = this;
    if (instance === null) return;
    instance.isTerminating = true;
    instance.gotSigterm = true;
    this.schedule(0, () => instance.guest?.terminate() === true || this.end());
    this.setup.simulation.scheduler.after(shutdownMs * 1000, () => this.instance === instance && this.end());
  }

  discard(): void {
    this.end();
    this.files = this.newFiles();
    this.hasNewDisk = true;
  }

  pause(): void {
    if (this.instance !== null) this.instance.backlog ??= [];
  }

  resume(): void {
    const { instance } = this;
    if (instance === null) return;
    const { backlog } = instance;
    instance.backlog = null;
    for (const run of backlog ?? []) this.schedule(0, run);
  }

  input(text: string): boolean {
    const { instance } = this;
    if (instance === null) return false;
    const read = (): void => {
      const bytes = Buffer.from(instance.unread);
      instance.unread = '';
      for (let at = chunkBytesMax; at < bytes.length; at += chunkBytesMax)
        this.schedule(0, () => instance.guest?.input(bytes.subarray(at, at + chunkBytesMax)));
      instance.guest?.input(bytes.subarray(0, chunkBytesMax));
    };
    if (instance.unread === '') this.schedule(readDelayUs, read);
    instance.unread += text;
    return true;
  }

  schedule(delayUs: number, run: () => void): void {
    if (this.instance !== null)
      this.setup.simulation.scheduler.after(delayUs, this.enter, { life: this.instance, run });
  }

  private readonly enter = ({
    life: instance,
    run,
  }: {
    readonly life: Instance;
    readonly run: () => void;
  }): void => {
    if (this.instance !== instance || instance.guest === undefined) return;
    if (instance.backlog !== null) return void instance.backlog.push(run);
    const { simulation, turns } = this.setup;
    simulation.steps++;
    simulation.calls++;
    this.ranUs = simulation.scheduler.nowUs;
    simulation.hash.number(simulation.scheduler.nowUs);
    simulation.hash.text(this.node);
    instance.guest.setSwitching?.(this.switching);
    turns.enter(this.node, instance.guest, run);
  };

  private get switching(): Switching {
    if (this.observedAt !== null) return 'never';
    return this.setup.holdsThreads?.() === true ? 'often' : 'usual';
  }

  private end(): void {
    const { instance } = this;
    if (instance === null) return;
    this.instance = null;
    this.setup.slowDisk?.recover();
    this.setup.debugged?.onEnd();
    instance.guest?.ended?.();
    this.setup.transport.ended(this);
  }

  private onExit(instance: Instance, why: string, crash: Crash | undefined): void {
    const { scheduler } = this.setup.simulation;
    placeLoss(this.node, scheduler.nowUs);
    this.end();
    if (instance.isTerminating || this.disk.excuses(why)) return;
    if (this.setup.excusesExit(storedPhrase(why))) scheduler.after(0, () => this.start(() => undefined));
    else this.failByCrash(why, crash);
  }

  private failByCrash(why: string, crash: Crash | undefined): void {
    const { node, simulation } = this.setup;
    if (simulation.failure !== null) return;
    simulation.fail('crash', node, phrase`${node} ${storedPhrase(why)}`);
    if (crash === undefined) return;
    // A recorded run knows more than a search, and must have the same hash.
    const headline = phrase`${node} ${storedPhrase(why.split('\n', 1)[0]!)}`;
    Object.assign(simulation.failure ?? {}, withCoded({ crash, explanation: explainCrash(headline, crash) }));
  }

  private failAtLimit(kind: string, why: Phrase): void {
    const { node, simulation } = this.setup;
    this.end();
    // Retrying a call for ever is one way to refuse requests.
    if (this.disk.excuses(kind) || simulation.failure !== null) return;
    // The line at which a loop was stopped is a matter of chance, so it is kept out of the hash.
    simulation.fail(kind, node, '');
    Object.assign(simulation.failure ?? {}, withCoded({ explanation: phrase`${node} ${storedPhrase(why)}` }));
  }

  private log(stream: OutputStream, text: string): void {
    // Many servers log every request.
    if (this.observedAt !== null && text.includes(this.observedAt)) return;
    this.setup.trace?.log(this.node, stream, text);
    this.setup.debugged?.onOutput(text);
  }

  private machineOf(instance: Instance): Machine {
    const { node, script, args, env, workingDirectory, simulation, transport, turns, trace } = this.setup;
    const { scheduler } = simulation;
    const incarnation = ++this.incarnations;
    const whileAlive =
      <Arguments extends unknown[]>(action: (...callArgs: Arguments) => void) =>
      (...callArgs: Arguments): void => {
        if (this.instance === instance) action(...callArgs);
      };
    const sockets = transport.sockets?.(
      node,
      whileAlive((run) => this.schedule(0, run)),
    );
    const isMessage = (stream: string): boolean => stream === 'stdout' && transport.stdout !== undefined;
    return {
      ...{ script, args, env, workingDirectory },
      subfolder: this.setup.subfolder,
      dropsRoot: this.setup.dropsRoot,
      firstData: this.setup.firstData,
      hostname: node,
      incarnation,
      hasNewDisk: this.hasNewDisk,
      preempts: this.setup.preempts,
      tracesLines: trace !== undefined,
      debugger: this.setup.debugged?.debugger,
      losesPower: this.setup.losesPower,
      syncsFolders: this.setup.syncsFolders,
      hasFreeOutput: this.setup.hasFreeOutput,
      stepCpuMs: this.setup.stepCpuMs,
      sharedFolder: this.setup.sharedFolder,
      hasEndlessInput: transport.stdout !== undefined,
      pid: 1000 * incarnation + Number(node.slice(1)),
      prng: this.setup.prng.fork(`incarnation-${incarnation}`),
      files: () => {
        if (this.instance !== instance) throw new Error('the process has exited');
        if (this.setup.sharedFolder !== undefined)
          turns.unsupported(message('shared-folder-in-javascript'), this.setup.hasFallback);
        return this.files;
      },
      losesPowerAtCall: () => this.losesPowerAtCall(instance),
      diskErrorOf: this.setup.failsCalls ? (call, file) => this.disk.errorOf(call, file) : undefined,
      ...this.delaysOf(instance),
      monotonicUs: () => scheduler.nowUs,
      wallMs: () => epochMs + this.clockOffsetMs + scheduler.nowUs / 1000,
      schedule: whileAlive((delayUs, run) => this.schedule(delayUs, run)),
      isRead: (stream) => trace !== undefined || isMessage(stream),
      write: whileAlive((stream, text) => {
        if (isMessage(stream)) transport.stdout?.(this, text);
        else this.log(stream, text);
      }),
      note: (note) => this.setup.executed?.note(node, note),
      countCalls: (count) => void (simulation.calls += count),
      sockets: () => sockets ?? turns.unsupported(message('sockets-in-maelstrom')),
      awaitImmediates: () => turns.awaitImmediates(),
      exit: whileAlive((why, crash) => this.onExit(instance, why, crash)),
      exceeded: whileAlive((kind, why) => this.failAtLimit(kind, why)),
      tooManyThreads: whileAlive(() => {
        this.end();
        this.setup.onTooManyThreads?.(node);
      }),
      abort: (error) => {
        placeLoss(node, scheduler.nowUs);
        turns.abort(error);
      },
      unsupported: (feature) => turns.unsupported(feature, this.setup.hasFallback),
    };
  }
}
