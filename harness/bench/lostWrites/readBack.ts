/**
 * Reads acknowledged writes back after a partition has healed. Each key is read at every node until all agree: a deposed leader
 * goes on serving its writes for a while, and a follower may not have them yet.
 */
import type { NodeId } from '../../base/ids.ts';
import type { RuntimePort } from '../../run/runtimePort.ts';
import { readOf, type Clients, type TimerCallback } from '../load/clients.ts';

/** The only write to its key. */
export interface Written {
  readonly key: string;
  readonly value: number;
}

export interface ReadBackOptions {
  readonly nodes: readonly NodeId[];
  readonly hasLeader: boolean;
  /** How many reads are in flight. */
  readonly readers: number;
  /** How long the nodes may take to agree. */
  readonly patienceMs: number;
  readonly clients: Pick<Clients, 'invoke'>;
  readonly port: Pick<RuntimePort<TimerCallback>, 'timers' | 'nowNs' | 'inMs'>;
}

type Sighting = 'present' | 'absent' | 'no-answer';

const retryMs = 250;
/** Nodes that answer slowly or never get this many times `patienceMs` for all keys. */
export const readBackFactor = 3;

export class ReadBack {
  lost = 0;
  /** Writes that are known neither to be kept nor to be lost. */
  undecided = 0;
  private readonly options: ReadBackOptions;
  private readonly unread: Written[];
  /** No node showed these before `agreeByNs`. They may only be late, so they are read once more then. */
  private readonly missing: Written[] = [];
  private readonly agreeByNs: number;
  private readonly endByNs: number;
  private busyReaders: number;

  constructor(written: readonly Written[], options: ReadBackOptions) {
    const { port, patienceMs, readers } = options;
    this.options = options;
    this.unread = [...written];
    this.agreeByNs = port.inMs(patienceMs);
    this.endByNs = port.inMs(readBackFactor * patienceMs);
    this.busyReaders = readers;
    for (let reader = 0; reader < readers; reader++) this.readNext();
  }

  get isDone(): boolean {
    return this.busyReaders === 0;
  }

  private readNext(): void {
    const { port } = this.options;
    if (port.nowNs >= this.agreeByNs) this.unread.push(...this.missing.splice(0));
    else if (this.unread.length === 0 && this.missing.length > 0)
      return port.timers.set(() => this.readNext(), this.agreeByNs);
    if (port.nowNs > this.endByNs) this.undecided += this.unread.splice(0).length;
    const write = this.unread.pop();
    if (write === undefined) this.busyReaders--;
    else this.read(write, []);
  }

  /** At the next node that `seen` lacks. */
  private read(write: Written, seen: readonly Sighting[]): void {
    const { nodes, clients, port } = this.options;
    const node = nodes[seen.length];
    if (node === undefined) return this.judge(write, new Set(seen));
    const operation = { ...readOf(write.key), route: { node } };
    clients.invoke(
      operation,
      port.nowNs,
      (result) => {
        if (result.type !== 'ok') return this.read(write, [...seen, 'no-answer']);
        this.read(write, [...seen, result.result === write.value ? 'present' : 'absent']);
      },
      true,
    );
  }

  private judge(write: Written, seen: ReadonlySet<Sighting>): void {
    const { port, hasLeader } = this.options;
    const agree = seen.size === 1 && !seen.has('no-answer');
    if (!agree && port.nowNs < this.agreeByNs)
      return port.timers.set(() => this.read(write, []), port.inMs(retryMs));
    // Without a leader, a node that lacks a write is only stale. With one, it may be the node whose data will prevail.
    const isKept = seen.has('present') && !(hasLeader && seen.has('absent'));
    const isMissing = agree && seen.has('absent');
    if (isMissing && port.nowNs < this.agreeByNs) this.missing.push(write);
    else if (isMissing) this.lost++;
    else if (!isKept) this.undecided++;
    this.readNext();
  }
}
