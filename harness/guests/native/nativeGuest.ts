/** One incarnation of a node that runs a Linux program. Each event is a step: its threads run until all of them wait. */
import { join, relative, resolve } from 'node:path';
import { StringDecoder } from 'node:string_decoder';
import { message } from '../../contract/messages/index.ts';
import { makeRunnable } from '../../runtime/process/makeRunnable.ts';
import { Alarm } from '../alarm.ts';
import { Unsupported, type Guest, type Machine, type OutputStream, type Switching } from '../machine.ts';
import type { Peek } from '../nodeFolders.ts';
import { holdCpu, releaseCpu } from '../affinity.ts';
import { dispatch } from './calls/index.ts';
import { crashOf } from './crashes/crashOf.ts';
import { GdbDebugger } from './debugger/gdbDebugger.ts';
import { Output, PipeReader } from './descriptors/pipe.ts';
import { Disk, programDirectory, type DiskSettings } from './disk/disk.ts';
import { isWithin } from './disk/paths.ts';
import { hidesRoot } from './identity.ts';
import { Kernel } from './kernel/kernel.ts';
import { SI, signals } from './kernel/signals.ts';
import { ThreadScheduler } from './kernel/threadScheduler.ts';
import { LastWords } from './lastWords.ts';
import { PrintedExceptions } from './printedExceptions.ts';
import { SharedPage } from './sharedPage.ts';
import { intercept, spawnStopped, type Start } from './spawn.ts';
import { seedRandomDevice } from './x64/randomDevice.ts';
import type { DiskLoss } from '../../simulator/virtualCluster.ts';
import type { PowerCut } from '../powerCut.ts';
import type { DataCopy, DataLimits } from '../../contract/dataCopy.ts';

export interface NativeSettings extends DiskSettings {
  readonly vdso: Buffer;
  readonly variables: Readonly<Record<string, string>>;
  /** The program is only a command, so nothing of it is copied. */
  readonly isFolderGuessed: boolean;
  /** Nothing is copied either, and the working directory is the one of a real run. */
  readonly runsInPlace: boolean;
}

export class NativeGuest implements Guest {
  readonly isRemote = true;
  /** The wait status of its first process, once that has ended by itself. */
  exitStatus: number | undefined;
  /** It is a command and no server, so an exit with 0 needs no excuse. */
  isMeantToEnd = false;
  private readonly machine: Machine;
  private readonly settings: NativeSettings;
  private readonly kernel: Kernel;
  private readonly scheduler: ThreadScheduler;
  private readonly alarm: Alarm;
  private readonly stdin = new PipeReader();
  private readonly lastWords = new LastWords();
  private readonly exceptions = new PrintedExceptions((note) => this.machine.note(note));
  private hasEnded = false;

  constructor(machine: Machine, settings: NativeSettings) {
    this.machine = machine;
    this.settings = settings;
    this.kernel = new Kernel(machine, new Disk(machine, settings), SharedPage.take(settings.vdso), {
      onInput: this.step,
      onExit: (status) => this.exited(status),
    });
    if (machine.debugger instanceof GdbDebugger) this.kernel.observer = machine.debugger;
    this.scheduler = new ThreadScheduler(this.kernel, dispatch);
    this.alarm = new Alarm(machine, this.step);
    holdCpu();
  }

  run(): void {
    const { kernel } = this;
    const start = this.start();
    makeRunnable(start.folder, [start.program]);
    const pid = spawnStopped(start, kernel.page);
    if (pid === 'EAGAIN' || pid === 'ENOMEM')
      throw new Unsupported(message('machine-exhausted', { call: 'execve' }));
    if (pid === 'ENOEXEC') throw new Unsupported(message('not-an-executable', { program: start.program }));
    if (typeof pid === 'string')
      return this.machine.exit(message('cannot-execute', { program: start.program, error: pid }).text);
    const { tracee, process } = kernel.addProcess(pid);
    intercept(tracee, kernel.page, kernel.randomBytes(16), hidesRoot(this.machine));
    seedRandomDevice(tracee, 'executable');
    [this.stdin, this.output('stdout'), this.output('stderr')].forEach((file, fd) =>
      process.descriptors.set(fd, file),
    );
    this.step();
  }

  input(bytes: Buffer): void {
    this.stdin.push(bytes);
    this.step();
  }

  endInput(): void {
    this.stdin.end();
    this.step();
  }

  /** As in a real run, every process gets the signal. One without a handler ends by itself. */
  terminate(): boolean {
    this.kernel.isTerminating = true;
    for (const process of this.kernel.processes)
      this.kernel.signal(process, { number: signals.SIGTERM, code: SI.USER, sender: 1 });
    this.step();
    return true;
  }

  ended(): void {
    if (this.hasEnded) return;
    this.hasEnded = true;
    this.exceptions.scan();
    this.kernel.shutDown();
    this.kernel.page.release();
    releaseCpu();
  }

  /** A real path. */
  get dataFolder(): string {
    return this.kernel.disk.files.data;
  }

  get isMidUpdate(): boolean {
    return this.kernel.threads.some(({ isPreempted }) => isPreempted);
  }

  setSwitching(switching: Switching): void {
    this.scheduler.switching = switching;
  }

  copyData(limits: DataLimits): DataCopy {
    return this.kernel.disk.files.copyData(limits);
  }

  readonly peek: Peek = (folder, rest) => this.kernel.disk.files.peek(folder, rest);

  syncDisk(): void {
    this.kernel.disk.files.durable?.sync(null);
  }

  hasUnsyncedData(): boolean {
    return this.kernel.disk.files.hasUnsyncedData();
  }

  losePower(cut: PowerCut): DiskLoss {
    return this.kernel.disk.files.losePower(cut);
  }

  /** The program's own errors stay in its processes, so this is a refusal or an error of Ordeal's. */
  uncaught(error: unknown): void {
    this.kernel.shutDown();
    this.machine.abort(error);
  }

  private readonly step = (): void => {
    const { scheduler } = this;
    const costBefore = scheduler.cost;
    this.alarm.set(scheduler.step());
    this.machine.countCalls(scheduler.cost - costBefore);
  };

  private exited(status: number): void {
    const { machine, kernel, lastWords } = this;
    this.exitStatus = status;
    const { env } = this.start();
    // For real, only a Maelstrom node inherits the user's environment.
    const inherited = machine.hasEndlessInput ? Object.keys(process.env) : [];
    const withheld = inherited.filter((name) => !(name in env));
    const omission = kernel.omissions.behind(lastWords.lines().join('\n'), withheld);
    const isExpected = kernel.isTerminating || (this.isMeantToEnd && status === 0);
    if (omission !== undefined && !isExpected) throw new Unsupported(omission);
    const why = lastWords.explain(status);
    if (isExpected || status === 0) return machine.exit(why);
    const remains = { status, lastWords, fatalSignal: kernel.fatalSignal };
    machine.exit(why, crashOf(remains, machine.workingDirectory, this.settings.scratch));
  }

  /** Paths in the program's folder are moved to the node's copy. */
  private start(): Start {
    const { script, args, env, workingDirectory, subfolder = '.' } = this.machine;
    const isCopied = (path: string): boolean =>
      !this.settings.isFolderGuessed &&
      !this.settings.runsInPlace &&
      isWithin(path, workingDirectory) &&
      !this.settings.packages.some((name) => isWithin(path, join(workingDirectory, name)));
    const moved = (word: string): string =>
      isCopied(word) ? programDirectory + word.slice(workingDirectory.length) : word;
    const { files, paths } = this.kernel.disk;
    return {
      folder: this.settings.runsInPlace
        ? paths.locate(resolve(workingDirectory, subfolder)).real
        : join(files.folder, subfolder),
      program: isCopied(script) ? `./${relative(join(workingDirectory, subfolder), script)}` : script,
      args: args.map(moved),
      env: {
        ...this.settings.variables,
        ...Object.fromEntries(Object.entries(env).map(([name, value]) => [name, moved(value)])),
      },
    };
  }

  private output(stream: OutputStream): Output {
    const decoder = new StringDecoder();
    const output = new Output((bytes) => {
      const text = decoder.write(bytes);
      if (stream === 'stderr') {
        this.lastWords.add(text);
        this.exceptions.add(text);
      }
      if (this.machine.isRead(stream)) this.machine.write(stream, text);
    });
    const carriesMessages = stream === 'stdout' && this.machine.hasEndlessInput;
    output.isFree = this.machine.hasFreeOutput === true && !carriesMessages;
    return output;
  }
}
