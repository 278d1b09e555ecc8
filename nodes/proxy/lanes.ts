/**
 * Generates Request-Ids for clients that send none. Nodes remember only each client's latest sequence number, so a
 * client name (a lane) serves one request at a time. Names are unique because they include the proxy's journaled
 * incarnation, and also its start time in case it is started with an empty data directory every time.
 */
import type { NodeId } from '../../harness/base/ids.ts';

export interface Lane {
  readonly name: string;
  lastNumber: number;
}

export class Lanes {
  private readonly prefix: string;
  private readonly free: Lane[] = [];
  private count = 0;

  constructor(self: NodeId, incarnation: number, wallMs: number) {
    this.prefix = `proxy-${self}-${incarnation}-${Math.trunc(wallMs)}`;
  }

  /** Acquires a free lane. Return it with `release` when the request completes. */
  take(): Lane {
    return this.free.pop() ?? { name: `${this.prefix}-${++this.count}`, lastNumber: 0 };
  }

  release(lane: Lane): void {
    this.free.push(lane);
  }
}

/** The next Request-Id of a lane. */
export function nextId(lane: Lane): string {
  return `${lane.name}/${++lane.lastNumber}`;
}
