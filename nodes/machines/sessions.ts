/**
 * Client sessions for exactly-once semantics (Ongaro 2014, §6.3): the serial number and result of each client's
 * latest request. The table is part of the replicated state, so it changes only as entries are applied, and snapshots
 * include it. It is bounded by LRU eviction. The log determines the order of use, so every node evicts the same
 * session.
 */
import { assert } from '../../harness/base/assert.ts';
import type { MachineResult } from './machine.ts';

/** A request's serial number. Each client's numbers increase, and it has at most one request in flight. */
export interface Serial {
  readonly client: string;
  readonly number: number;
}

/** Ordered from least to most recently used, so that a restored table evicts the same sessions. */
export type SavedSessions = readonly (readonly [client: string, number: number, result: MachineResult])[];

/** Parses `<client>/<n>`, where the client may itself contain slashes. Null if it does not end in a number. */
export function parseSerial(requestId: string): Serial | null {
  const slash = requestId.lastIndexOf('/');
  const digits = requestId.slice(slash + 1);
  if (slash < 1 || !/^\d{1,15}$/.test(digits)) return null;
  return { client: requestId.slice(0, slash), number: Number(digits) };
}

interface Session {
  readonly number: number;
  readonly result: MachineResult;
}

export class Sessions {
  /** Least recently used first (a Map preserves insertion order). */
  private readonly sessions = new Map<string, Session>();
  private readonly limit: number;

  constructor(limit: number, saved: SavedSessions = []) {
    assert(limit > 0, 'the session table must hold at least one client');
    this.limit = limit;
    for (const [client, number, result] of saved) this.sessions.set(client, { number, result });
  }

  /**
   * The earlier result if this request was already applied, else null. A number below the client's latest belongs to
   * a superseded request whose result is no longer stored, so its outcome is reported as unknown.
   */
  resultOf({ client, number }: Serial): MachineResult | null {
    const session = this.sessions.get(client);
    if (session === undefined || number > session.number) return null;
    if (number === session.number) return session.result;
    return {
      type: 'refused',
      error: 'timeout',
      why: 'a later request from this client has superseded this one',
    };
  }

  /** Remembers the result of the client's latest request. */
  record({ client, number }: Serial, result: MachineResult): void {
    assert(number > (this.sessions.get(client)?.number ?? -1), 'a request is recorded once');
    this.sessions.delete(client);
    this.sessions.set(client, { number, result });
    if (this.sessions.size <= this.limit) return;
    for (const leastRecent of this.sessions.keys()) {
      this.sessions.delete(leastRecent);
      break;
    }
  }

  snapshot(): SavedSessions {
    return [...this.sessions].map(([client, { number, result }]) => [client, number, result] as const);
  }
}
