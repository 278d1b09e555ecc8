/** One node in a host. Its guest gets a `Machine` that passes everything but files on to the worker (remoteGuest.ts). */
import type { NodeId } from '../../base/ids.ts';
import { createPrng } from '../../base/prng.ts';
import { messageOf } from '../../contract/exit.ts';
import { inEnglish } from '../../contract/messages/index.ts';
import type { Message } from '../effects.ts';
import { VirtualFiles } from '../files.ts';
import { Unsupported, type Guest, type Machine, type PauseAnswer, type PauseRequests } from '../machine.ts';
import { peekInto, type FolderName } from '../nodeFolders.ts';
import { PythonGuest } from '../python/pythonGuest.ts';
import type { ForkedProcess } from '../python/pythonProcess.ts';
import type { Turns } from '../turns.ts';
import { dataDirectory, scratchDirectories } from '../virtualProcess.ts';
import type { Watchdog } from '../watchdog.ts';
import { HostedSockets } from './hostedSockets.ts';
import type { Call, CallEnd, MachineFacts } from './protocol.ts';
import type { WorkerLine } from './workerLine.ts';
import type { DiskLoss } from '../../simulator/virtualCluster.ts';
import type { PowerCut } from '../powerCut.ts';
import type { DataCopy, DataLimits } from '../../contract/dataCopy.ts';
import { copyVirtualData } from '../dataCopy.ts';
import type { DiskError } from '../../contract/diskTrouble.ts';

export interface HostParts {
  readonly line: WorkerLine;
  readonly turns: Turns;
  /** By script. */
  readonly creators: ReadonlyMap<string, (machine: Machine) => Guest>;
  readonly watchdog: Watchdog | undefined;
}

interface Incarnation {
  readonly facts: MachineFacts;
  readonly files: VirtualFiles;
  readonly timers: Map<number, () => void>;
  guest?: Guest;
  sockets?: HostedSockets;
  isAlive: boolean;
}

/** That of the latest run, which its nodes must see as one object. */
let sharedFolder = { number: -1 };

export class HostedNode {
  private readonly parts: HostParts;
  private latest: Incarnation | undefined;
  private nowUs = 0;
  private wallMs = 0;
  private lastTimer = 0;
  private result: unknown = null;

  constructor(parts: HostParts) {
    this.parts = parts;
  }

  get callEnd(): CallEnd {
    return [this.result, this.latest?.guest?.isMidUpdate === true];
  }

  handle([node, nowUs, wallMs, switching, event]: Call): void {
    this.nowUs = nowUs;
    this.wallMs = wallMs;
    this.result = null;
    try {
      const { latest } = this;
      const [kind, first, second] = event;
      if (kind === 'create') this.result = this.create(first as MachineFacts);
      else if (latest?.guest === undefined) return;
      else if (kind === 'ended') end(latest);
      else if (kind === 'losePower') this.result = losePower(latest, first as PowerCut);
      else if (kind === 'hasUnsyncedData') this.result = hasUnsyncedData(latest);
      else if (kind === 'copyData') this.result = copyData(latest, first as DataLimits);
      else if (kind === 'peek') this.result = peek(latest, first as FolderName, second as string);
      else {
        const { guest } = latest;
        guest.setSwitching?.(switching);
        this.parts.turns.enter(node as NodeId, guest, () => this.step(latest, guest, event));
      }
    } catch (error) {
      this.abort(error);
    }
  }

  private step({ timers, sockets }: Incarnation, guest: Guest, event: Message): void {
    const [kind, detail] = event;
    if (guest instanceof PythonGuest) this.result = servePython(guest.process as ForkedProcess, event);
    else if (kind === 'timer') {
      const run = timers.get(detail as number);
      timers.delete(detail as number);
      run?.();
    } else if (kind === 'run') guest.run();
    else if (kind === 'input') guest.input(Buffer.from(detail as string, 'latin1'));
    else if (kind === 'endInput') guest.endInput?.();
    else if (kind === 'terminate') {
      // A handler that throws has still handled the signal.
      this.result = true;
      this.result = guest.terminate();
    } else sockets?.deliver(event);
  }

  /** Returns whether the guest wants to know when stdin ends. */
  private create(facts: MachineFacts): boolean {
    const kept = facts.hasNewDisk ? undefined : this.latest?.files;
    if (facts.incarnation === 1) this.parts.watchdog?.startRun(facts.stepCpuMs);
    const files = kept ?? new VirtualFiles(facts.workingDirectory, scratchDirectories);
    const incarnation: Incarnation = { facts, files, timers: new Map(), isAlive: true };
    this.latest = incarnation;
    const guest = this.parts.creators.get(facts.script)?.(this.machineOf(incarnation));
    if (guest === undefined) throw new RangeError('its script has not been loaded');
    incarnation.guest = guest;
    return guest.endInput !== undefined;
  }

  private machineOf(incarnation: Incarnation): Machine {
    const { line, turns } = this.parts;
    const { facts, timers } = incarnation;
    if (facts.sharedFolder !== null && facts.sharedFolder !== sharedFolder.number)
      sharedFolder = { number: facts.sharedFolder };
    const endWith = (...effect: Message): void => {
      if (!incarnation.isAlive) return;
      line.emit(...effect);
      end(incarnation);
    };
    const unsupported = (feature: string): never => {
      line.emit('unsupported', feature);
      throw new Unsupported(feature);
    };
    const openSockets = (): HostedSockets =>
      new HostedSockets(line, (line.ask('address') as string | null) ?? unsupported('sockets'));
    return {
      ...facts,
      sharedFolder: facts.sharedFolder === null ? undefined : sharedFolder,
      prng: createPrng(facts.seed),
      files() {
        if (!incarnation.isAlive) throw new Error('the process has exited');
        if (facts.sharedFolder !== null) unsupported('a shared folder in JavaScript');
        return incarnation.files;
      },
      losesPowerAtCall: () => facts.losesPower && incarnation.isAlive && line.ask('fileCall') === true,
      syncDelayUs: facts.hasSlowSyncs
        ? (isNew) => (incarnation.isAlive ? Number(line.ask('syncDelay', isNew)) : 0)
        : undefined,
      diskErrorOf: facts.failsCalls
        ? (call, file) => (line.ask('diskError', call, file) as DiskError | null) ?? undefined
        : undefined,
      pauses: facts.hasPauses ? pausesOver(line) : undefined,
      monotonicUs: () => this.nowUs,
      wallMs: () => this.wallMs,
      schedule: (delayUs, run) => {
        if (!incarnation.isAlive) return;
        timers.set(++this.lastTimer, run);
        line.emit('schedule', this.lastTimer, delayUs);
      },
      isRead: (stream) => facts.isRead[stream],
      write(stream, text) {
        if (incarnation.isAlive && facts.isRead[stream]) line.emit('output', stream, text);
      },
      note: (note) => line.emit('note', note),
      countCalls: (count) => line.emit('calls', count),
      sockets: () => (incarnation.sockets ??= openSockets()),
      awaitImmediates: () => turns.awaitImmediates(),
      exit: (why, crash) => (crash ? endWith('crash', why, crash) : endWith('exit', why)),
      exceeded: (kind, why) => endWith('exceeded', kind, inEnglish(why)),
      tooManyThreads: () => endWith('tooManyThreads'),
      abort: (error) => this.abort(error),
      unsupported,
    };
  }

  private abort(error: unknown): void {
    this.parts.line.emit('unsupported', refusedFeature(error));
  }
}

/** The program could forge an error of Ordeal's own, so the worker gets those as refusals too. */
export function refusedFeature(error: unknown): string {
  return error instanceof Unsupported ? error.message : `this program in isolation (${messageOf(error)})`;
}

/** The worker takes the steps of a Python process itself (remotePython.ts). */
function servePython(forked: ForkedProcess, [kind, detail]: Message): unknown {
  if (kind === 'fork') {
    forked.fork(detail as string);
    return forked.paths;
  }
  if (kind === 'onDisk') forked.onDisk(detail as Message);
  else if (kind === 'reportDeath') forked.reportDeath();
  return null;
}

function pausesOver(line: WorkerLine): PauseRequests {
  return {
    visit: (place, at) => line.ask('pauseAt', place, at) as PauseAnswer,
    omit: (file) => line.emit('noPausesIn', file),
  };
}

function end(incarnation: Incarnation): void {
  if (!incarnation.isAlive) return;
  incarnation.isAlive = false;
  incarnation.timers.clear();
  incarnation.guest?.ended?.();
}

function hasUnsyncedData({ guest, files }: Incarnation): boolean {
  return guest?.hasUnsyncedData?.() ?? files.hasUnsyncedData();
}

function losePower({ guest, files }: Incarnation, cut: PowerCut): DiskLoss {
  return guest?.losePower?.(cut) ?? files.losePower(cut);
}

function copyData({ guest, files }: Incarnation, limits: DataLimits): DataCopy {
  return guest?.copyData?.(limits) ?? copyVirtualData(files, dataDirectory, limits);
}

function peek({ guest, files, facts }: Incarnation, folder: FolderName, rest: string): unknown {
  const found =
    guest?.peek === undefined
      ? peekInto(files, (folder === 'data' ? dataDirectory : facts.workingDirectory) + rest)
      : guest.peek(folder, rest);
  return Buffer.isBuffer(found) ? found.toString('latin1') : found;
}
