/**
 * One client thread: it takes one operation at a time through its attempts and answers with the one completion that the
 * history may show. A state machine without I/O: invocations, outcomes of attempts and timers go in.
 *
 * Soundness, for a write:
 * - `ok`: some attempt took effect.
 * - `fail`: no attempt can have taken effect. Either surely none did, or one answer was *decided* by carrying the
 *   operation out; all attempts share one Request-Id, so that answer is the answer of its one execution.
 * - `info`: an attempt ended unclearly, and until the deadline nothing definite came. A later refusal (a redirect, 503,
 *   a refused connection) says nothing about that earlier attempt.
 *
 * Attempts are repeated only where that is free (after a refusal that names the leader), or where the system declares
 * that it deduplicates; then a few writes are sent twice on purpose, so that this is exercised without faults too.
 */
import { assert } from '../../nodes/kernel/assert.ts';
import type { NodeId } from '../../nodes/kernel/ids.ts';
import type { Sessions } from '../../nodes/kernel/model.ts';
import type { Prng } from '../../nodes/kernel/prng.ts';
import type { Json, WireRequest } from '../../nodes/kernel/wire.ts';
import { Contexts } from './contexts.ts';
import { attemptOutcome, typeWithoutOk, type AttemptOutcome } from './outcome.ts';
import { toWire } from './profile.ts';
import { NodeChoice } from './nodeChoice.ts';
import type { WireOutcome } from '../contract/world.ts';
import type { Action } from '../contract/action.ts';
import type { ApiProfile } from '../contract/apiProfile.ts';

export interface ClientOptions {
  readonly nodes: readonly NodeId[];
  /** The node that this client asks first, and again when the one it remembered fails. */
  readonly home: NodeId;
  readonly profile: ApiProfile;
  readonly deduplicates: boolean;
  readonly attemptTimeoutMs: number;
  readonly operationTimeoutMs: number;
  readonly prng: Prng;
  readonly port: ClientPort;
  /** Which nodes have answered which kind of action (default: none yet); all clients of a run share it. */
  readonly routes?: Set<string>;
  /** How its processes choose nodes (default: they roam). */
  readonly sessions?: Sessions;
}

/** What a client does to the world. */
export interface ClientPort {
  /** Sends a request; the outcome comes back under the answered id. */
  send(node: NodeId, request: WireRequest, timeoutMs: number): number;
  /** Counts something that the run reached. */
  count(probe: 'retries' | 'redirects' | 'duplicates' | 'unclear-attempts'): void;
}

/** An operation to be carried out. */
export interface ClientOperation {
  readonly process: number;
  readonly action: Action;
  /** It changes nothing. */
  readonly isObserver: boolean;
  /** The action is one of several, and one before it changed something. */
  readonly hasChanged?: boolean;
  /** The node to ask first: `entryNode`, or the one that the operation is about. */
  readonly node: NodeId;
  /** No other node may be asked. */
  readonly isPinned?: boolean;
}

/** How an operation ended. */
export type ClientResult =
  | { readonly type: 'ok'; readonly result: Json; readonly node: NodeId }
  | {
      readonly type: 'fail' | 'info';
      readonly error: string;
      readonly node: NodeId;
      /** The node with which the process must stay sent it away: it can do no more. */
      readonly endsSession?: true;
    };

interface Current {
  readonly operation: ClientOperation;
  readonly request: WireRequest;
  readonly deadlineNs: number;
  readonly resend: 'no' | 'after' | 'late';
  /** Attempts in flight. */
  open: { id: number; node: NodeId }[];
  /** Why it is not known whether an earlier attempt took effect; null while surely none did. */
  unclear: string | null;
  redirects: number;
  /** What the timer is for, when no attempt is in flight. */
  pause: { kind: 'retry'; node: NodeId } | { kind: 'end'; result: ClientResult } | null;
}

const redirectsMax = 3;
/** Share of writes that are sent a second time, though nothing went wrong. */
const duplicateRatio = 0.05;
/** How much later than promised an outcome may come before the client stops waiting for it. */
const outcomeGraceMs = 500;

export class Client {
  /** When to call `onTimer`. */
  timerNs: number | null = null;
  private readonly options: ClientOptions;
  private nodes: readonly NodeId[];
  private readonly choice: NodeChoice;
  private readonly contexts: Contexts;
  private readonly routes: Set<string>;
  private current: Current | null = null;
  private sequence = 0;
  /** An acknowledged write to be sent again after the next one: its number is then an old one. */
  private late: { request: WireRequest; node: NodeId } | null = null;

  constructor(options: ClientOptions) {
    this.options = options;
    const { nodes, home, prng, sessions, profile } = options;
    this.nodes = nodes;
    this.choice = new NodeChoice(nodes, home, prng.fork('routes'), sessions);
    this.contexts = new Contexts(profile);
    this.routes = options.routes ?? new Set();
  }

  /** Nodes have come or gone. Whether the process had to stay with one that is gone. */
  setNodes(nodes: readonly NodeId[], home: NodeId): boolean {
    this.nodes = nodes;
    return this.choice.setNodes(nodes, home);
  }

  /** Another process takes over. */
  endSession(): void {
    this.choice.endSession();
  }

  /** The node that the next operation of this kind asks first. Draws: ask once for each operation. */
  entryNode(isObserver: boolean): NodeId {
    return this.choice.entry(isObserver);
  }

  invoke(operation: ClientOperation, nowNs: number): void {
    assert(this.current === null, 'a client performs one operation at a time');
    const { profile, deduplicates, prng, operationTimeoutMs } = this.options;
    const repeatable = deduplicates && !operation.isObserver;
    const requestId = repeatable ? `${operation.process}/${++this.sequence}` : undefined;
    const again = repeatable && prng.chance(duplicateRatio) ? prng.pick(resends) : 'no';
    const contexts = this.contexts.of(operation.process, keyOf(operation.action));
    this.current = {
      operation,
      request: toWire(profile, operation.action, requestId, contexts),
      deadlineNs: nowNs + operationTimeoutMs * 1e6,
      resend: again === 'together' ? 'no' : again,
      open: [],
      unclear: null,
      redirects: 0,
      pause: null,
    };
    this.attempt(this.current, operation.node, nowNs);
    if (again !== 'together') return;
    this.options.port.count('duplicates');
    this.attempt(this.current, operation.node, nowNs);
  }

  /** An attempt ended. The result, once the operation has one. Outcomes of operations that have ended are ignored. */
  onOutcome(id: number, outcome: WireOutcome, nowNs: number): ClientResult | null {
    const { current } = this;
    const attempt = current?.open.find((open) => open.id === id);
    if (current === null || attempt === undefined) return null;
    current.open = current.open.filter((open) => open !== attempt);
    const { node } = attempt;
    const { profile } = this.options;
    const { action } = current.operation;
    const route = `${node} ${action.kind}`;
    const ended = attemptOutcome(profile, action, outcome, this.routes.has(route));
    if (ended.kind === 'ok') this.routes.add(route);
    switch (ended.kind) {
      case 'ok':
        if (outcome.kind === 'answer' && outcome.body !== undefined)
          this.contexts.learn(keyOf(action), outcome.body);
        return this.onOk(current, ended.result, node);
      case 'noEffect':
        return this.onNoEffect(current, ended, node, nowNs);
      case 'unclear':
        return this.onUnclear(current, ended.error, node, nowNs);
    }
  }

  /** The time of `timerNs` has come: a pause is over, or outcomes are overdue. */
  onTimer(nowNs: number): ClientResult | null {
    const { current } = this;
    if (current === null) return null;
    const { pause } = current;
    if (pause?.kind === 'end') return this.end(pause.result);
    if (pause?.kind === 'retry') {
      current.pause = null;
      current.redirects = 0;
      this.options.port.count('retries');
      this.attempt(current, pause.node, nowNs);
      return null;
    }
    for (const { id } of [...current.open]) {
      const result = this.onOutcome(id, { kind: 'timeout' }, nowNs);
      if (result !== null) return result;
    }
    return null;
  }

  private onOk(current: Current, result: Json, node: NodeId): ClientResult {
    const { operation, request, resend } = current;
    this.answered(operation, node);
    if (!operation.isObserver) this.sendAgain(request, node, resend);
    return this.end({ type: 'ok', result, node });
  }

  private onNoEffect(
    current: Current,
    { decided, error, leader }: Extract<AttemptOutcome, { kind: 'noEffect' }>,
    node: NodeId,
    nowNs: number,
  ): ClientResult | null {
    const { isObserver, isPinned = false } = current.operation;
    if (decided) {
      this.answered(current.operation, node);
      return this.end({ type: typeWithoutOk(current.operation, false), error, node });
    }
    if (isPinned) {
      // Where another node leads does not matter: no other one may be asked.
      this.choice.troubled();
      return this.goOn(current, error, node, nowNs);
    }
    const hint = this.nodes.find((other) => other === leader && other !== node);
    if (this.choice.stays(isObserver)) {
      this.choice.failed(isObserver, node);
      if (hint !== undefined) this.choice.redirected(isObserver, hint);
      // A process that must stay, and was sent away, is at its end.
      const endsSession =
        hint !== undefined && !(isObserver && this.options.sessions === 'reads-at-one-node');
      return this.goOn(current, error, node, nowNs, endsSession);
    }
    if (hint !== undefined) this.choice.redirected(isObserver, hint);
    else this.choice.failed(isObserver, node);
    if (current.open.length > 0) return null;
    if (hint !== undefined && current.redirects < redirectsMax && nowNs < current.deadlineNs) {
      current.redirects++;
      this.options.port.count('redirects');
      this.attempt(current, hint, nowNs);
      return null;
    }
    if (hint !== undefined) this.choice.failed(isObserver, hint);
    return this.goOn(current, error, node, nowNs);
  }

  private onUnclear(current: Current, error: string, node: NodeId, nowNs: number): null {
    const { isObserver, isPinned = false } = current.operation;
    this.options.port.count('unclear-attempts');
    if (isPinned) this.choice.troubled();
    else this.choice.failed(isObserver, node);
    current.unclear ??= error;
    return this.goOn(current, error, node, nowNs);
  }

  /**
   * After an attempt that brought no answer, once none is in flight: sends the same request again if an earlier attempt
   * may have taken effect, the system allows that and time is left; else the operation ends. Either after a pause, so that
   * a system that refuses everything is not asked in a tight loop.
   */
  private goOn(current: Current, error: string, node: NodeId, nowNs: number, endsSession = false): null {
    const { operation, unclear, open, deadlineNs } = current;
    if (open.length > 0) return null;
    const atNs = nowNs + this.choice.pauseMs * 1e6;
    const type = typeWithoutOk(operation, unclear !== null);
    if (unclear !== null && !operation.isObserver && this.options.deduplicates && atNs < deadlineNs) {
      const { isPinned = false, node: only } = operation;
      current.pause = { kind: 'retry', node: isPinned ? only : this.choice.next(false) };
    } else {
      const result = { type, error: unclear ?? error, node, ...(endsSession && { endsSession }) };
      current.pause = { kind: 'end', result };
    }
    this.timerNs = atNs;
    return null;
  }

  private answered({ isObserver, isPinned = false }: ClientOperation, node: NodeId): void {
    if (isPinned) this.choice.calm();
    else this.choice.answered(isObserver, node);
  }

  private end(result: ClientResult): ClientResult {
    if (result.type === 'info' || (result.type === 'fail' && result.endsSession)) this.choice.endSession();
    this.current = null;
    this.timerNs = null;
    return result;
  }

  private attempt(current: Current, node: NodeId, nowNs: number): void {
    const leftMs = Math.max(1, (current.deadlineNs - nowNs) / 1e6);
    const timeoutMs = Math.min(this.options.attemptTimeoutMs, leftMs);
    current.open.push({ id: this.options.port.send(node, current.request, timeoutMs), node });
    this.timerNs = nowNs + (timeoutMs + outcomeGraceMs) * 1e6;
  }

  /** After an acknowledged write: the deliberate second copies. Nobody waits for their outcomes. */
  private sendAgain(request: WireRequest, node: NodeId, resend: Current['resend']): void {
    const { port, attemptTimeoutMs } = this.options;
    const copies = [this.late, resend === 'after' ? { request, node } : null];
    this.late = resend === 'late' ? { request, node } : null;
    for (const copy of copies) {
      if (copy === null) continue;
      port.count('duplicates');
      port.send(copy.node, copy.request, attemptTimeoutMs);
    }
  }
}

function keyOf(action: Action): string {
  return 'key' in action ? action.key : '';
}

/** `together`: at the same time; `after`: when the first was answered; `late`: when the next write was answered. */
const resends = ['together', 'after', 'late'] as const;
