/**
 * The worker's stand-in for a Python process in a host. Steps go straight to the process, over pipes of their own. Whatever names a
 * file or a process is left to the host.
 */
import type { Message } from '../effects.ts';
import type { Machine } from '../machine.ts';
import type { Peek } from '../nodeFolders.ts';
import { PipePair } from '../pipePair.ts';
import type { Exchange, LifePaths, PythonProcess } from '../python/pythonProcess.ts';
import type { Host } from './host.ts';
import { RemoteGuest } from './remoteGuest.ts';
import { asLifePaths, asLifeReply } from './replies.ts';
import { StepBudget } from './stepBudget.ts';
import type { DiskLoss } from '../../simulator/virtualCluster.ts';
import type { PowerCut } from '../powerCut.ts';
import type { DataCopy, DataLimits } from '../../contract/dataCopy.ts';

export class RemotePython implements PythonProcess {
  readonly isRemote = true;
  private readonly host: Host;
  private readonly hosted: RemoteGuest;
  private readonly node: string;
  private pipes: PipePair | undefined;

  constructor(machine: Machine, host: Host) {
    this.host = host;
    this.node = machine.hostname;
    this.hosted = new RemoteGuest(machine, host);
  }

  start(): LifePaths | undefined {
    if (this.hosted.hasEnded) return undefined;
    // The pipes end with the host, which another node may have ended.
    const pipesPath = this.guard(() => this.host.pipesFor(this.node));
    if (pipesPath === undefined) return undefined;
    let paths: unknown;
    const pipes = PipePair.offer(pipesPath, () => {
      paths = this.hosted.call(['fork', pipesPath]);
    });
    if (this.hosted.hasEnded) {
      pipes.close();
      return undefined;
    }
    this.pipes = pipes;
    return this.guard(() => {
      const greeting = pipes.receive();
      if (greeting !== undefined) asLifeReply(greeting);
      return asLifePaths(paths);
    });
  }

  step(converse: (exchange: Exchange) => void): void {
    const pipes = this.pipes!;
    const budget = new StepBudget(pipes);
    const exchange: Exchange = (message) => {
      const line = pipes.exchange(message);
      if (line === undefined) return undefined;
      const reply = asLifeReply(line);
      budget.spend(reply[0].length);
      return reply;
    };
    this.guard(() => converse(exchange));
  }

  onDisk(effect: Message): void {
    this.hosted.call(['onDisk', effect]);
  }

  reportDeath(): void {
    this.hosted.call(['reportDeath']);
  }

  end(): void {
    this.hosted.ended();
    this.pipes?.close();
    this.pipes = undefined;
  }

  copyData(limits: DataLimits): DataCopy {
    return this.hosted.copyData(limits);
  }

  readonly peek: Peek = (folder, rest) => this.hosted.peek(folder, rest);

  hasUnsyncedData(): boolean {
    return this.hosted.hasUnsyncedData();
  }

  losePower(cut: PowerCut): DiskLoss {
    return this.hosted.losePower(cut);
  }

  private guard<T>(wait: () => T): T | undefined {
    try {
      return this.host.guard(wait);
    } catch (error) {
      this.hosted.fail(error);
      return undefined;
    }
  }
}
