/** One life of a Python node. Each event is a step: the process runs until all its threads wait, while this one blocks. */
import { dirname } from 'node:path';
import { message } from '../../contract/messages/index.ts';
import { holdCpu, releaseCpu } from '../affinity.ts';
import { Alarm } from '../alarm.ts';
import { explanationMax, type EffectHandlers, type Message } from '../effects.ts';
import { Unsupported, type Guest, type Machine, type OutputStream, type Switching } from '../machine.ts';
import { withRealData } from '../nodeFiles.ts';
import type { Peek } from '../nodeFolders.ts';
import { socketEffects } from '../socketBridge.ts';
import { dataDirectory } from '../virtualProcess.ts';
import { PdbSession } from './pdbSession.ts';
import { loopLimits, type LifeSettings } from './protocol.ts';
import type { Exchange, LifePaths, PythonProcess } from './pythonProcess.ts';
import type { SourceNote } from '../source/notes.ts';
import type { DiskLoss } from '../../simulator/virtualCluster.ts';
import type { PowerCut } from '../powerCut.ts';
import type { DataCopy, DataLimits } from '../../contract/dataCopy.ts';

/** How much of stderr explains an exit code. */
const tail = { characters: 2000, lines: 3 };
/** With the Python around it, such as that of `requests`, one call on a socket costs about as much as this many system calls. */
const callsPerSocketCall = 3;

export class PythonGuest implements Guest {
  readonly process: PythonProcess;
  readonly isRemote: boolean;
  private readonly machine: Machine;
  private effects: EffectHandlers = {};
  /** The effects that count as work. Others depend on whether the run is traced. */
  private socketCalls: EffectHandlers = {};
  /** Present from the start of the process to its end. */
  private paths: LifePaths | undefined;
  private readonly alarm: Alarm;
  private stderr = '';
  private preempted = 0;
  private switching: Switching = 'usual';
  /** What the process has been told. */
  private knownSwitching: Switching = 'usual';

  constructor(machine: Machine, process: PythonProcess) {
    this.machine = machine;
    this.process = process;
    this.isRemote = process.isRemote;
    this.alarm = new Alarm(machine, () => this.step());
  }

  run(): void {
    const { machine } = this;
    const paths = this.process.start();
    if (paths === undefined) return;
    this.paths = paths;
    const cpu = holdCpu();
    // Python knows which of its ports are taken, but not which one is picked for port 0.
    const onTaken = (): never => machine.unsupported(message('ephemeral-port').text);
    this.socketCalls = socketEffects(machine, (event) => this.step(event), onTaken);
    const pdb = machine.debugger instanceof PdbSession ? machine.debugger : undefined;
    this.effects = {
      ...pdb?.attach({ inspect: () => this.inspect(), end: () => machine.exit('') }),
      ...this.socketCalls,
      sync: (inode: string | null) => this.process.onDisk(['sync', inode]),
      resized: (inode: string, size: number) => this.process.onDisk(['resized', inode, size]),
      fileCall: () => machine.losesPowerAtCall(),
      syncDelay: (isNew: boolean) => machine.syncDelayUs?.(isNew) ?? 0,
      keepSynced: (files: readonly string[]) => this.process.onDisk(['keepSynced', files]),
      flush: () => undefined,
      preempted: (change: number) => (this.preempted += change),
      output: (stream: OutputStream, text: string) => this.output(stream, text, paths),
      note: (note: SourceNote) => machine.note(note),
      exit: (why: string) => this.exit(why, paths),
      tooManyThreads: () => machine.tooManyThreads(),
      unsupported: (feature: string) => machine.unsupported(feature.slice(0, explanationMax)),
    };
    const translate = (text: string): string => withRealData(text, paths.data);
    const env = { PATH: process.env['PATH'] ?? '', PYTHONUNBUFFERED: '1' };
    const own = Object.entries({ HOME: dataDirectory, ...machine.env });
    const settings: LifeSettings = {
      ...{ seed: machine.prng.int(0, 2 ** 32), pid: machine.pid, hostname: machine.hostname },
      cpu,
      preempts: machine.preempts,
      hasFreeOutput: machine.hasFreeOutput === true,
      tracesLines: machine.tracesLines,
      isDebugged: pdb !== undefined,
      stepCpuSeconds: machine.stepCpuMs === undefined ? null : machine.stepCpuMs / 1000,
      loopCpuSeconds: pdb === undefined ? loopCpuSecondsOf(machine) : null,
      isRead: { stdout: machine.isRead('stdout'), stderr: machine.isRead('stderr') },
      hasMessagesOnStdout: machine.hasEndlessInput,
      folder: paths.folder,
      subfolder: machine.subfolder ?? '.',
      args: machine.args.map(translate),
      env: { ...env, ...Object.fromEntries(own.map(([name, value]) => [name, translate(value)])) },
    };
    const { losesPower, syncDelayUs } = machine;
    // Its files are read and written in C.
    if (machine.diskErrorOf !== undefined) machine.unsupported(message('disk.errors-in-python').text);
    this.step(['start', settings, { root: paths.root, losesPower, hasSlowSyncs: syncDelayUs !== undefined }]);
  }

  input(bytes: Buffer): void {
    if (this.paths === undefined) return;
    const text = bytes.toString('latin1');
    // The input of a Maelstrom program holds no paths.
    this.step(['input', this.machine.hasEndlessInput ? text : withRealData(text, this.paths.data)]);
  }

  endInput(): void {
    this.step(['inputEnd']);
  }

  /** Without a handler, the process exits by itself. */
  terminate(): boolean {
    this.step(['terminate']);
    return true;
  }

  ended(): void {
    if (this.paths !== undefined) releaseCpu();
    this.paths = undefined;
    this.process.end();
  }

  get isMidUpdate(): boolean {
    return this.preempted > 0;
  }

  setSwitching(switching: Switching): void {
    this.switching = switching;
  }

  copyData(limits: DataLimits): DataCopy {
    return this.process.copyData(limits);
  }

  readonly peek: Peek = (folder, rest) => this.process.peek(folder, rest);

  syncDisk(): void {
    this.process.syncDisk?.();
  }

  hasUnsyncedData(): boolean {
    return this.process.hasUnsyncedData();
  }

  losePower(cut: PowerCut): DiskLoss {
    return this.process.losePower(cut);
  }

  /** The program's own errors stay in its process, so this one is Ordeal's. */
  uncaught(error: unknown): void {
    if (!(error instanceof Unsupported)) this.machine.abort(error);
  }

  private inspect(): boolean {
    if (this.paths === undefined) return false;
    this.send('inspect');
    return true;
  }

  private step(...given: readonly Message[]): void {
    if (this.paths === undefined) return;
    const { machine, switching } = this;
    const events = switching === this.knownSwitching ? given : [['switching', switching], ...given];
    this.knownSwitching = switching;
    const nowUs = machine.monotonicUs();
    this.send([nowUs, Math.round(machine.wallMs() * 1000 - nowUs), events]);
  }

  private send(order: unknown): void {
    this.process.step((exchange) => {
      try {
        this.converse(exchange, order);
      } catch (error) {
        // The machine has recorded a refusal, which is no reason to end a host.
        if (!(error instanceof Unsupported)) throw error;
      }
    });
  }

  private converse(exchange: Exchange, order: unknown): void {
    const { machine } = this;
    let message = order;
    while (this.paths !== undefined) {
      const reply = exchange(message);
      if (reply === undefined) return this.process.reportDeath();
      message = null;
      const [effects, then] = reply;
      for (const [kind, ...details] of effects) {
        if (kind in this.socketCalls) machine.countCalls(callsPerSocketCall);
        message = this.effects[kind]?.(...(details as never[])) ?? null;
      }
      if (then !== 'ask') return this.alarm.set(then ?? Infinity);
    }
  }

  private output(stream: OutputStream, text: string, paths: LifePaths): void {
    if (stream === 'stderr') this.stderr = (this.stderr + text).slice(-tail.characters);
    if (this.machine.isRead(stream)) this.machine.write(stream, withoutScratch(text, paths));
  }

  private exit(why: string, paths: LifePaths): void {
    const lastWords = /^exited with code [^0]/.test(why) ? this.stderr.split('\n').filter(Boolean) : [];
    const text = [why, ...lastWords.slice(-tail.lines)].join('\n  ');
    // The text is part of the run's hash.
    this.machine.exit(
      withoutScratch(text, paths)
        .replace(/ at 0x[\da-f]+/g, '')
        .slice(0, explanationMax),
    );
  }
}

function loopCpuSecondsOf({ tracesLines }: Machine): number | null {
  return tracesLines ? loopLimits.tracedCpuSeconds : loopLimits.cpuSeconds;
}

function withoutScratch(text: string, { scratch, folder }: LifePaths): string {
  const scratchOfCopy = dirname(dirname(folder));
  return text.replaceAll(`${scratch}/`, '').replaceAll(`${scratchOfCopy}/`, '');
}
