/** The worker's stand-in for a guest that runs in a host (hostedNode.ts). Each call blocks until the host has finished it. */
import type { Crash } from '../../contract/crash.ts';
import { seedOf } from '../../base/prng.ts';
import { explanationMax, type EffectHandlers, type Message } from '../effects.ts';
import {
  neverAgain,
  Unsupported,
  type Guest,
  type Machine,
  type OutputStream,
  type Switching,
} from '../machine.ts';
import type { Peek } from '../nodeFolders.ts';
import { socketEffects } from '../socketBridge.ts';
import type { WatchdogReport } from '../watchdog.ts';
import { Overran, type Host } from './host.ts';
import type { Call, MachineFacts } from './protocol.ts';
import type { SourceNote } from '../source/notes.ts';
import type { DiskLoss } from '../../simulator/virtualCluster.ts';
import type { PowerCut } from '../powerCut.ts';
import { fieldsOf } from '../../base/json.ts';
import { brokenFileIn } from '../../contract/brokenFile.ts';
import type { DataCopy, DataLimits } from '../../contract/dataCopy.ts';
import { orElse } from '../../base/orElse.ts';
import { noteLoss, placeLoss } from '../losses.ts';
import { unreadableData } from '../dataCopy.ts';
import { asDataCopy } from './replies.ts';
import { diskFailureIn } from '../../contract/diskTrouble.ts';
import type { FileCall } from '../../simulator/failingDisk.ts';

const sharedFolders = new WeakMap<object, number>();
let lastSharedFolder = 0;

export class RemoteGuest implements Guest {
  readonly endInput?: () => void;
  readonly isRemote = true;
  isMidUpdate = false;
  /** The host knows that the process has ended. */
  hasEnded = false;
  private readonly machine: Machine;
  private readonly host: Host;
  private readonly effects: EffectHandlers;
  private switching: Switching = 'usual';

  constructor(machine: Machine, host: Host) {
    this.machine = machine;
    this.host = host;
    const exit = (why: string, crash?: Crash): void => {
      this.hasEnded = true;
      machine.exit(why.slice(0, explanationMax), crash);
    };
    this.effects = {
      ...socketEffects(machine, (event) => this.call(event)),
      flush: () => undefined,
      schedule: (id: number, delayUs: number) => machine.schedule(delayUs, () => this.call(['timer', id])),
      output: (stream: OutputStream, text: string) => machine.write(stream, text),
      note: (note: SourceNote) => machine.note(note),
      fileCall: () => machine.losesPowerAtCall(),
      syncDelay: (isNew: boolean) => machine.syncDelayUs?.(isNew) ?? 0,
      diskError: (call: FileCall, file: string) => machine.diskErrorOf?.(call, file.slice(0, 255)) ?? null,
      pauseAt: (place: string, at: string) => machine.pauses?.visit(place, at) ?? neverAgain,
      noPausesIn: (file: string) => machine.pauses?.omit(file),
      calls: (count: number) => machine.countCalls(count),
      exit,
      crash: exit,
      exceeded: (kind: WatchdogReport['kind'], why: string) => {
        this.hasEnded = true;
        machine.exceeded(kind, why.slice(0, explanationMax));
      },
      lost: () => {
        noteLoss();
        placeLoss(machine.hostname, machine.monotonicUs());
      },
      tooManyThreads: () => {
        this.hasEnded = true;
        machine.tooManyThreads();
      },
      unsupported: (feature: string) => machine.unsupported(feature.slice(0, explanationMax)),
    };
    if (this.call(['create', factsOf(machine)]) === true) this.endInput = () => this.call(['endInput']);
  }

  run(): void {
    this.call(['run']);
  }

  input(bytes: Buffer): void {
    this.call(['input', bytes.toString('latin1')]);
  }

  terminate(): boolean {
    return this.call(['terminate']) === true;
  }

  ended(): void {
    if (this.hasEnded) return;
    this.hasEnded = true;
    this.call(['ended']);
  }

  hasUnsyncedData(): boolean {
    return this.call(['hasUnsyncedData']) === true;
  }

  losePower(cut: PowerCut): DiskLoss {
    const { count, broken, corrupted, isDamaged } = fieldsOf(this.call(['losePower', cut]));
    return {
      count: Number.isSafeInteger(count) ? Math.max(0, count as number) : 0,
      broken: brokenFileIn(broken),
      corrupted: diskFailureIn(corrupted),
      isDamaged: isDamaged === true,
    };
  }

  copyData(limits: DataLimits): DataCopy {
    const { machine, host } = this;
    const call: Call = [
      machine.hostname,
      machine.monotonicUs(),
      machine.wallMs(),
      'usual',
      ['copyData', limits],
    ];
    // The run has its verdict, which a host that has ended or misbehaves now must not change.
    return orElse(() => {
      const [copy] = host.call(call, () => null);
      return asDataCopy(copy, limits);
    }, unreadableData);
  }

  readonly peek: Peek = (folder, rest) => {
    const found = this.call(['peek', folder, rest]);
    if (typeof found === 'string') return Buffer.from(found, 'latin1');
    return Array.isArray(found) ? found.filter((name) => typeof name === 'string') : null;
  };

  setSwitching(switching: Switching): void {
    this.switching = switching;
  }

  /** The program's own errors stay in its host, so this one is Ordeal's. */
  uncaught(error: unknown): void {
    this.machine.abort(error);
  }

  /** Returns the host's result, unchecked. */
  call(event: Message): unknown {
    const { machine, switching } = this;
    try {
      const [result, isMidUpdate] = this.host.call(
        [machine.hostname, machine.monotonicUs(), machine.wallMs(), switching, event],
        this.perform,
      );
      this.isMidUpdate = isMidUpdate;
      return result;
    } catch (error) {
      this.fail(error);
      return null;
    }
  }

  /** Takes an error that has ended the host. */
  fail(error: unknown): void {
    this.hasEnded = true;
    if (error instanceof Overran) this.machine.exceeded(error.overrun.kind, error.overrun.why);
    else this.machine.abort(error);
  }

  private readonly perform = ([kind, ...details]: Message): unknown => {
    try {
      return this.effects[kind]?.(...(details as never[]));
    } catch (error) {
      // The machine has recorded it. The call goes on, so that the host can serve another run.
      if (error instanceof Unsupported) return null;
      throw error;
    }
  };
}

function factsOf(machine: Machine): MachineFacts {
  const { script, args, env, hostname, pid, incarnation, workingDirectory, sharedFolder } = machine;
  const { preempts, losesPower, tracesLines, hasEndlessInput } = machine;
  if (sharedFolder !== undefined && !sharedFolders.has(sharedFolder))
    sharedFolders.set(sharedFolder, ++lastSharedFolder);
  return {
    ...{ script, args, env, hostname, pid, incarnation, workingDirectory },
    subfolder: machine.subfolder,
    syncsFolders: machine.syncsFolders,
    hasFreeOutput: machine.hasFreeOutput,
    stepCpuMs: machine.stepCpuMs,
    hasNewDisk: machine.hasNewDisk,
    ...{ preempts, losesPower, tracesLines, hasEndlessInput },
    hasSlowSyncs: machine.syncDelayUs !== undefined,
    failsCalls: machine.diskErrorOf !== undefined,
    hasPauses: machine.pauses !== undefined,
    seed: seedOf(machine.prng),
    isRead: { stdout: machine.isRead('stdout'), stderr: machine.isRead('stderr') },
    sharedFolder: (sharedFolder && sharedFolders.get(sharedFolder)) ?? null,
  };
}
