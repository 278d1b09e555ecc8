/**
 * A pool with one client per operation in flight. Each client runs one operation at a time and is a process in the
 * history. Idle clients are picked at random. A client is retired when the outcome of its operation is unknown, or
 * when an operation fails and its session is tied to one node. O(1) per operation.
 */
import type { NodeId } from '../../base/ids.ts';
import type { Sessions } from '../../contract/claim.ts';
import type { Prng } from '../../base/prng.ts';
import type { Json } from '../../base/json.ts';
import type { WireRequest } from '../../contract/wire.ts';
import { Client, type ClientResult } from '../../client/client.ts';
import type { Action } from '../../contract/action.ts';
import type { ApiProfile } from '../../contract/apiProfile.ts';
import type { Op, Process } from '../../contract/event.ts';
import type { WireOutcome } from '../../contract/runtime.ts';
import type { Timers } from '../../run/timers.ts';
import type { Route, Routes } from './routes.ts';

/** A timer callback. */
export type TimerCallback = (nowNs: number) => void;

export interface LoadOperation {
  readonly action: Action;
  readonly isRead: boolean;
  /** The nodes nearest to the client, if it has a location. The same array for all clients there. */
  readonly near?: readonly NodeId[];
  /** Where to send it. By default, the pool chooses. */
  readonly route?: Route;
}

export const readOf = (key: string): LoadOperation => ({ action: { kind: 'read', key }, isRead: true });
export const writeOf = (key: string, value: number): LoadOperation => ({
  action: { kind: 'write', key, value },
  isRead: false,
});

function keyOf(action: Action): { readonly key?: string } {
  return 'key' in action ? { key: action.key } : {};
}

/** Called when an operation completes. `asked` is the node to which it was sent first. */
export type OnComplete = (result: ClientResult, nowNs: number, asked: NodeId) => void;

export interface ClientsOptions {
  readonly nodes: readonly NodeId[];
  readonly routes: Routes;
  readonly sessions: Sessions;
  readonly profile: ApiProfile;
  readonly timeoutMs: number;
  readonly prng: Prng;
  readonly timers: Timers<TimerCallback>;
  readonly record: (op: Op) => void;
  /** Sends a request. Returns the id under which its outcome is reported. */
  readonly send: (node: NodeId, request: WireRequest, timeoutMs: number) => number;
}

interface Session {
  readonly process: number;
  readonly client: Client;
  readonly onTimer: TimerCallback;
  /** Retired after one operation. */
  readonly isOneShot: boolean;
  readonly near: LoadOperation['near'];
  current: (LoadOperation & { readonly asked: NodeId; readonly onEnd: OnComplete }) | null;
}

export class Clients {
  /** Operations in flight. */
  open = 0;
  private readonly options: ClientsOptions;
  private readonly choice: Prng;
  /** By location, because a session may be tied to a node. */
  private readonly idle = new Map<LoadOperation['near'], Session[]>();
  private readonly senders = new Map<number, { readonly session: Session; readonly node: NodeId }>();
  private processCount = 0;
  private eventCount = 0;

  constructor(options: ClientsOptions) {
    this.options = options;
    this.choice = options.prng.fork('choice');
  }

  /** Invokes an operation. With `isOneShot`, a new client without session state performs it. */
  invoke(operation: LoadOperation, nowNs: number, onEnd: OnComplete, isOneShot = false): void {
    const { action, isRead, near } = operation;
    const { routes, timers } = this.options;
    const session =
      (isOneShot ? undefined : this.takeIdle(near)) ?? this.newSession(isRead, near, nowNs, isOneShot);
    const { client, process } = session;
    const route =
      operation.route ??
      (this.isSticky(isRead) ? { node: client.entryNode(isRead) } : routes.choose(isRead, nowNs, near));
    const { node } = route;
    const value = 'value' in action ? action.value : null;
    session.current = { action, isRead, asked: node, onEnd };
    this.open++;
    this.record({ process, type: 'invoke', f: action.kind, ...keyOf(action), value, node }, nowNs);
    client.invoke({ process, action, isObserver: isRead, ...route }, nowNs);
    timers.set(session.onTimer, client.timerNs);
  }

  onOutcome(id: number, outcome: WireOutcome, nowNs: number): void {
    const sender = this.senders.get(id);
    if (sender === undefined) return;
    this.senders.delete(id);
    this.options.routes.onOutcome(sender.node, outcome, nowNs);
    this.complete(sender.session, sender.session.client.onOutcome(id, outcome, nowNs), nowNs);
  }

  needsLeader(isRead: boolean): boolean {
    return this.options.routes.needsLeader(isRead);
  }

  recordNemesis(f: string, value: Json, nowNs: number): void {
    this.record({ process: 'nemesis', type: 'info', f, value }, nowNs);
  }

  private complete(session: Session, result: ClientResult | null, nowNs: number): void {
    const { timers, routes, sessions } = this.options;
    timers.set(session.onTimer, session.client.timerNs);
    const { current, process, isOneShot } = session;
    if (result === null || current === null) return;
    const { action, isRead, asked, onEnd } = current;
    const { type, node } = result;
    const { kind } = action;
    const isOk = type === 'ok';
    const value = action.kind === 'write' ? action.value : isOk ? result.result : null;
    const error = isOk ? {} : { error: result.error };
    this.record({ process, type, f: kind, ...keyOf(action), value, ...error, node }, nowNs);
    if (isOk) routes.onSuccess(isRead, asked, node);
    session.current = null;
    this.open--;
    const isReusable = isOk || (type === 'fail' && sessions === 'roaming');
    if (isReusable && !isOneShot) this.idleAt(session.near).push(session);
    else timers.forget(session.onTimer);
    onEnd(result, nowNs, asked);
  }

  private record(event: Omit<Op, 'index' | 'timeNs'> & { readonly process: Process }, nowNs: number): void {
    this.options.record({ index: this.eventCount++, timeNs: nowNs, ...event });
  }

  /** Whether operations of this kind must go to the node of the client's session. */
  private isSticky(isRead: boolean): boolean {
    const { sessions } = this.options;
    return sessions === 'one-node' || (sessions === 'reads-at-one-node' && isRead);
  }

  private idleAt(near: LoadOperation['near']): Session[] {
    let idle = this.idle.get(near);
    if (idle === undefined) this.idle.set(near, (idle = []));
    return idle;
  }

  private takeIdle(near: LoadOperation['near']): Session | undefined {
    const { choice } = this;
    const idle = this.idleAt(near);
    const last = idle.pop();
    if (last === undefined || idle.length === 0) return last;
    const at = choice.int(0, idle.length + 1);
    const session = idle[at] ?? last;
    if (session !== last) idle[at] = last;
    return session;
  }

  private newSession(
    isRead: boolean,
    near: LoadOperation['near'],
    nowNs: number,
    isOneShot: boolean,
  ): Session {
    const { nodes, routes, profile, timeoutMs, sessions, prng } = this.options;
    const process = this.processCount++;
    const send = (node: NodeId, request: WireRequest, attemptMs: number): number => {
      const id = this.options.send(node, request, attemptMs);
      this.senders.set(id, { session, node });
      return id;
    };
    const client = new Client({
      nodes,
      home: sessions === 'one-node' ? routes.choose(isRead, nowNs, near).node : routes.anyNode(nowNs, near),
      profile,
      // Writes are never retried, so the system sees only the planned load.
      deduplicates: false,
      attemptTimeoutMs: timeoutMs,
      operationTimeoutMs: timeoutMs,
      sessions,
      prng: prng.fork(`client-${process}`),
      port: { send, count: () => undefined },
    });
    const onTimer: TimerCallback = (dueNs) => this.complete(session, client.onTimer(dueNs), dueNs);
    const session: Session = { process, client, onTimer, isOneShot, near, current: null };
    return session;
  }
}
