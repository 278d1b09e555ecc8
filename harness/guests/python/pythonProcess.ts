/** The process and the files of one life of a Python node. They are in a host if the program is isolated. */
import { message } from '../../contract/messages/index.ts';
import type { Message } from '../effects.ts';
import { noteLoss } from '../losses.ts';
import type { Machine } from '../machine.ts';
import { NodeFiles, withRealData } from '../nodeFiles.ts';
import type { Peek } from '../nodeFolders.ts';
import { PipePair } from '../pipePair.ts';
import { explainDeath } from './death.ts';
import type { ForkServer, Life, Remains } from './forkServer.ts';
import type { LifeReply } from './protocol.ts';
import type { DiskLoss } from '../../simulator/virtualCluster.ts';
import type { PowerCut } from '../powerCut.ts';
import type { DataCopy, DataLimits } from '../../contract/dataCopy.ts';

/** Real paths, as the process sees them. */
export interface LifePaths {
  /** That of the fork server. */
  readonly scratch: string;
  /** Holds the node's own files. */
  readonly root: string;
  /** The node's copy of the program's folder. */
  readonly folder: string;
  readonly data: string;
}

/** Sends a message and waits for the reply. Undefined if the process has died. */
export type Exchange = (message: unknown) => LifeReply | undefined;

export interface PythonProcess {
  readonly isRemote: boolean;
  /** Returns when the process waits for its first step. Undefined if its host has failed. */
  start(): LifePaths | undefined;
  /** `converse` makes all the exchanges of one step. */
  step(converse: (exchange: Exchange) => void): void;
  /** Carries out one of `NodeFiles.effects`. */
  onDisk(effect: Message): void;
  /** Tells the machine why the process has closed its pipes. */
  reportDeath(): void;
  /** Kills the process, unless it has ended. */
  end(): void;
  /** As in `Guest`. */
  readonly peek: Peek;
  copyData(limits: DataLimits): DataCopy;
  hasUnsyncedData(): boolean;
  losePower(cut: PowerCut): DiskLoss;
  syncDisk?(): void;
}

/** A child of a fork server that this process has started. */
export class ForkedProcess implements PythonProcess {
  readonly isRemote = false;
  private readonly machine: Machine;
  private readonly server: ForkServer;
  private readonly files: NodeFiles;
  private life: Life | undefined;
  /** Absent in a host, whose worker holds them. */
  private pipes: PipePair | undefined;

  constructor(machine: Machine, server: ForkServer) {
    this.machine = machine;
    this.server = server;
    this.files = new NodeFiles(machine, server.settings);
  }

  get paths(): LifePaths {
    const { root, folder, data } = this.files;
    return { scratch: this.server.settings.scratch, root, folder, data };
  }

  start(): LifePaths {
    const path = this.server.pipesFor(this.machine.hostname);
    this.pipes = PipePair.offer(path, () => this.fork(path));
    this.pipes.receive();
    return this.paths;
  }

  /** The pipes must be on offer. */
  fork(pipesPath: string): void {
    this.requireNoPreparedPath();
    this.life = this.server.fork(pipesPath);
  }

  step(converse: (exchange: Exchange) => void): void {
    converse(this.exchange);
  }

  onDisk([kind, ...details]: Message): void {
    this.files.effects[kind]?.(...(details as never[]));
  }

  reportDeath(): void {
    const { kind, text, mayBeFromOutside } = explainDeath(this.end()!, this.server.settings);
    if (mayBeFromOutside) noteLoss();
    if (kind === 'unsupported') this.machine.unsupported(text);
    else if (kind === 'crash') this.machine.exit(text);
    else this.machine.exceeded(kind, text);
  }

  end(): Remains | undefined {
    const { life, pipes } = this;
    this.life = undefined;
    this.pipes = undefined;
    try {
      return life?.end();
    } finally {
      pipes?.close();
    }
  }

  copyData(limits: DataLimits): DataCopy {
    return this.files.copyData(limits);
  }

  readonly peek: Peek = (folder, rest) => this.files.peek(folder, rest);

  hasUnsyncedData(): boolean {
    return this.files.hasUnsyncedData();
  }

  losePower(cut: PowerCut): DiskLoss {
    return this.files.losePower(cut);
  }

  syncDisk(): void {
    this.files.durable?.sync(null);
  }

  private readonly exchange: Exchange = (sent) => this.pipes?.exchange(sent) as LifeReply | undefined;

  /** Python is told the real path of its data folder, and cannot use the one that a hook knows. */
  private requireNoPreparedPath(): void {
    for (const [path, entry] of this.machine.prepared ?? []) {
      const text = entry === null || entry === 'directory' ? '' : entry.content.toString();
      if (withRealData(text, this.files.data) !== text)
        this.machine.unsupported(message('own.prepared-path', { file: path.slice(1) }).text);
    }
  }
}
