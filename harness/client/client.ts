/**
 * One client thread. It runs one operation at a time, in one or more attempts, and returns the completion to record
 * in the history. It is a state machine without I/O, driven by invocations, attempt outcomes and timers.
 *
 * Soundness, for a write:
 * - `ok`: some attempt took effect.
 * - `fail`: no attempt can have taken effect. Either all were definitely rejected, or one response was *decided* by
 *   executing the operation. All attempts share one Request-Id, so that response is the result of its only execution.
 * - `info`: an attempt was indeterminate, and no definite response arrived before the deadline. A later rejection (a
 *   redirect, 503, a refused connection) proves nothing about the earlier attempt.
 *
 * The client retries only when that is safe: after a rejection that names the leader, or if the system declares that
 * it deduplicates. In the latter case a few writes are sent twice on purpose, to test deduplication even without
 * faults.
 */
import { assert } from '../base/assert.ts';
import type { NodeId } from '../base/ids.ts';
import type { Sessions } from '../contract/claim.ts';
import type { Prng } from '../base/prng.ts';
import type { Json } from '../base/json.ts';
import type { WireRequest } from '../contract/wire.ts';
import type { Invocation } from '../generator/generator.ts';
import { Contexts } from './contexts.ts';
import { attemptOutcome, failureType, type AttemptOutcome } from './outcome.ts';
import { keyOf, toWire, withField, withoutField } from './profile.ts';
import { quotationOf, type RefusalReader } from './refusals.ts';
import { NodeChoice } from './nodeChoice.ts';
import type { AssumedRefusal, Refusal } from '../contract/event.ts';
import { printedMissing } from '../contract/operationError.ts';
import type { WireOutcome } from '../contract/runtime.ts';
import type { Action, ActionKind } from '../contract/action.ts';
import type { ApiProfile } from '../contract/apiProfile.ts';

/** What all clients of a run have in common. */
export interface CommonOptions {
  readonly nodes: readonly NodeId[];
  readonly profile: ApiProfile;
  readonly deduplicates: boolean;
  readonly attemptTimeoutMs: number;
  readonly operationTimeoutMs: number;
  /** Without it, a refusal is an ordinary failure. */
  readonly refusals?: RefusalReader | undefined;
}

export interface ClientOptions extends CommonOptions {
  /** The node that this client tries first, and falls back to when the remembered node fails. */
  readonly home: NodeId;
  readonly prng: Prng;
  readonly port: ClientPort;
  /** The (node, action kind) pairs that have succeeded so far (default: none). Shared by all clients of a run. */
  readonly routes?: Set<string>;
  /** How processes choose nodes (default: roaming). */
  readonly sessions?: Sessions;
}

/** The client's side effects. */
export interface ClientPort {
  /** Sends a request. Returns the id with which its outcome will be delivered. */
  send(node: NodeId, request: WireRequest, timeoutMs: number): number;
  /** Receives the end of each attempt to write, including the redirects that the history omits. */
  readonly onWrite?: ((node: NodeId, isAccepted: boolean, key?: string) => void) | undefined;
  /** Receives each response, including the redirects that the history omits. */
  readonly onResponse?: ((response: NodeResponse) => void) | undefined;
  /** Increments a coverage probe. */
  count(probe: 'retries' | 'redirects' | 'duplicates' | 'unclear-attempts'): void;
}

export interface NodeResponse {
  readonly node: NodeId;
  readonly action: Action;
  readonly request: WireRequest;
  readonly outcome: Extract<WireOutcome, { readonly kind: 'answer' }>;
  readonly isOk: boolean;
  /** The action was executed, and its precondition failed. */
  readonly isRejected: boolean;
}

export interface ClientOperation {
  readonly process: number;
  readonly action: Action;
  /** True if the operation is read-only. */
  readonly isObserver: boolean;
  /** True if an earlier action of the same operation changed state. */
  readonly hasChanged?: boolean;
  /** The node to try first: `entryNode`, or the node that the operation targets. */
  readonly node: NodeId;
  /** True if the request must not go to any other node. */
  readonly isPinned?: boolean;
  /** Replaces both of the client's timeouts. */
  readonly timeoutMs?: number | undefined;
  /** How the request differs from the usual one for its action. */
  readonly variant?: Pick<Invocation, 'omits' | 'level' | 'isOfLog'>;
}

export type ClientResult =
  | { readonly type: 'ok'; readonly result: Json; readonly node: NodeId; readonly refused?: Refused }
  | {
      readonly type: 'fail' | 'info';
      readonly error: string;
      readonly node: NodeId;
      /** The node to which the process is bound redirected it, so the process cannot continue. */
      readonly endsSession?: true;
      readonly refused?: Refused;
    };

/** The fields that the history records of a refusal. */
interface Refused {
  readonly refusal?: Refusal | undefined;
  readonly assumed?: AssumedRefusal | undefined;
  readonly error: string;
}

interface PendingOperation {
  readonly operation: ClientOperation;
  readonly request: WireRequest;
  deadlineNs: number;
  readonly resend: 'no' | 'after' | 'late';
  /** Attempts in flight. */
  open: { id: number; node: NodeId }[];
  /** The error of an earlier indeterminate attempt; null while no attempt can have taken effect. */
  unclear: string | null;
  redirects: number;
  /** What to do when the timer fires, if no attempt is in flight. */
  pause: { kind: 'retry'; node: NodeId } | { kind: 'end'; result: ClientResult } | null;
}

const redirectsMax = 3;
/** Fraction of writes that are deliberately sent twice. */
const duplicateRatio = 0.05;
/** How long past an attempt's timeout the client waits for its outcome. */
const outcomeGraceMs = 500;

export class Client {
  /** When to call `onTimer`. */
  timerNs: number | null = null;
  readonly choice: NodeChoice;
  private readonly options: ClientOptions;
  private readonly contexts: Contexts;
  private readonly routes: Set<string>;
  private current: PendingOperation | null = null;
  private sequence = 0;
  /** An acknowledged write to resend after the next write, when its sequence number is stale. */
  private late: { request: WireRequest; node: NodeId } | null = null;

  constructor(options: ClientOptions) {
    this.options = options;
    const { nodes, home, prng, sessions, profile } = options;
    const writer = profile.writesAtFirst === true ? nodes[0] : undefined;
    this.choice = new NodeChoice(nodes, home, prng.fork('routes'), sessions, writer);
    this.contexts = new Contexts(profile);
    this.routes = options.routes ?? new Set();
  }

  /** The node to try first for the next operation. Consumes randomness, so call it once per operation. */
  entryNode(isObserver: boolean): NodeId {
    return this.choice.entry(isObserver);
  }

  invoke(operation: ClientOperation, nowNs: number): void {
    assert(this.current === null, 'a client performs one operation at a time');
    const { profile, deduplicates, prng, operationTimeoutMs } = this.options;
    const repeatable = deduplicates && !operation.isObserver;
    const requestId = repeatable ? `${operation.process}/${++this.sequence}` : undefined;
    const duplicate = repeatable && prng.chance(duplicateRatio) ? prng.pick(resends) : 'no';
    const contexts = this.contexts.of(operation.process, keyOf(operation.action) ?? '');
    const plain = toWire(profile, operation.action, requestId, contexts);
    const { omits, level, isOfLog } = operation.variant ?? {};
    const wired = level === undefined ? plain : withField(plain, 'level', level);
    const request = isOfLog === true ? { ...wired, isOfLog } : wired;
    this.current = {
      operation,
      request: omits === undefined ? request : withoutField(request, omits),
      deadlineNs: nowNs + (operation.timeoutMs ?? operationTimeoutMs) * 1e6,
      resend: duplicate === 'together' ? 'no' : duplicate,
      open: [],
      unclear: null,
      redirects: 0,
      pause: null,
    };
    this.attempt(this.current, operation.node, nowNs);
    if (duplicate !== 'together') return;
    this.options.port.count('duplicates');
    this.attempt(this.current, operation.node, nowNs);
  }

  /** Handles the end of an attempt. Returns the operation's result, if it now has one. Late outcomes are ignored. */
  onOutcome(id: number, outcome: WireOutcome, nowNs: number): ClientResult | null {
    const { current } = this;
    const attempt = current?.open.find((open) => open.id === id);
    if (current === null || attempt === undefined) return null;
    current.open = current.open.filter((open) => open !== attempt);
    const { node } = attempt;
    const { action } = current.operation;
    const route = routeName(node, action.kind);
    const { classified, refused } = this.classify(current, outcome, this.routes.has(route));
    const isOk = classified.kind === 'ok';
    const isRejected = classified.kind === 'noEffect' && classified.decided;
    if (isOk) this.routes.add(route);
    if (outcome.kind === 'answer')
      this.options.port.onResponse?.({ node, action, request: current.request, outcome, isOk, isRejected });
    // A mismatch is no refusal, and a follower may find one by itself.
    if (!current.operation.isObserver && !isRejected) this.options.port.onWrite?.(node, isOk, keyOf(action));
    switch (classified.kind) {
      case 'ok':
        if (outcome.kind === 'answer' && outcome.body !== undefined)
          this.contexts.learn(keyOf(action) ?? '', outcome.body);
        return withRefusal(this.onOk(current, classified.result, node), refused);
      case 'noEffect':
        return withRefusal(this.onNoEffect(current, classified, node, nowNs), refused);
      case 'unclear':
        return this.onIndeterminate(current, classified.error, node, nowNs);
    }
  }

  /** Called at `timerNs`: either a pause is over or outcomes are overdue. */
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

  /** Moves the deadline of the current operation to now. It ends at the next `onTimer`, or after a short pause. */
  giveUp(nowNs: number): void {
    const { current } = this;
    if (current === null) return;
    current.deadlineNs = nowNs;
    if (current.pause === null) this.timerNs = nowNs;
  }

  /** A refusal was decided by executing the operation, whatever its status would mean otherwise. */
  private classify(
    { operation: { action }, unclear, open }: PendingOperation,
    response: WireOutcome,
    hasRoute: boolean,
  ): { readonly classified: AttemptOutcome; readonly refused?: Refused } {
    const { profile, refusals } = this.options;
    const outcome = attemptOutcome(profile, action, response, hasRoute);
    if (response.kind !== 'answer' || refusals === undefined) return { classified: outcome };
    const attempt = { action, response, outcome, hasRoute };
    const assumed = refusals.assumedAbsence(attempt);
    if (assumed !== undefined) return { classified: outcome, refused: { assumed, error: printedMissing } };
    const denial = refusals.read(attempt);
    if (denial === undefined) return { classified: outcome };
    const error = quotationOf(profile, action, response);
    const classified: AttemptOutcome =
      action.kind === 'sell' ? { kind: 'ok', result: false } : { kind: 'noEffect', decided: true, error };
    if (denial.assumed === undefined)
      return { classified, ...(denial.refusal && { refused: { refusal: denial.refusal, error } }) };
    // Only a decided response settles the other attempts of the operation.
    const isSettled =
      outcome.kind === 'noEffect' && (outcome.decided || (unclear === null && open.length === 0));
    const otherwise = outcome.kind === 'ok' ? 'ok' : isSettled ? 'fail' : 'info';
    return { classified, refused: { ...denial, assumed: { ...denial.assumed, otherwise }, error } };
  }

  private onOk(current: PendingOperation, result: Json, node: NodeId): ClientResult {
    const { operation, request, resend } = current;
    this.onResponse(operation, node);
    if (!operation.isObserver) this.sendDuplicates(request, node, resend);
    return this.end({ type: 'ok', result, node });
  }

  private onNoEffect(
    current: PendingOperation,
    { decided, error, leader }: Extract<AttemptOutcome, { kind: 'noEffect' }>,
    node: NodeId,
    nowNs: number,
  ): ClientResult | null {
    const { isObserver, isPinned = false } = current.operation;
    if (decided) {
      this.onResponse(current.operation, node);
      return this.end({ type: failureType(current.operation, false), error, node });
    }
    if (isPinned) {
      // A pinned operation cannot follow a leader hint.
      this.choice.increaseBackoff();
      return this.retryOrEnd(current, error, node, nowNs);
    }
    const hint = leader !== undefined && leader !== node && this.choice.mayGoTo(leader) ? leader : undefined;
    if (this.choice.isSticky(isObserver)) {
      this.choice.failed(isObserver, node);
      if (hint !== undefined) this.choice.redirected(isObserver, hint);
      // A redirect ends the session of a process that is bound to its node.
      const endsSession =
        hint !== undefined && !(isObserver && this.options.sessions === 'reads-at-one-node');
      return this.retryOrEnd(current, error, node, nowNs, endsSession);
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
    return this.retryOrEnd(current, error, node, nowNs);
  }

  private onIndeterminate(current: PendingOperation, error: string, node: NodeId, nowNs: number): null {
    const { isObserver, isPinned = false } = current.operation;
    this.options.port.count('unclear-attempts');
    if (isPinned) this.choice.increaseBackoff();
    else this.choice.failed(isObserver, node);
    current.unclear ??= error;
    return this.retryOrEnd(current, error, node, nowNs);
  }

  /**
   * Continues after a failed attempt, once no other is in flight. Resends the request if an earlier attempt may have
   * taken effect, the system deduplicates and time is left; otherwise ends the operation. Both happen after a pause,
   * to avoid a tight loop against a system that rejects everything.
   */
  private retryOrEnd(
    current: PendingOperation,
    error: string,
    node: NodeId,
    nowNs: number,
    endsSession = false,
  ): null {
    const { operation, unclear, open, deadlineNs } = current;
    if (open.length > 0) return null;
    const atNs = nowNs + this.choice.pauseMs * 1e6;
    const type = failureType(operation, unclear !== null);
    if (unclear !== null && !operation.isObserver && this.options.deduplicates && atNs < deadlineNs) {
      const { isPinned = false, node: pinnedNode } = operation;
      current.pause = { kind: 'retry', node: isPinned ? pinnedNode : this.choice.next(false) };
    } else {
      const result = { type, error: unclear ?? error, node, ...(endsSession && { endsSession }) };
      current.pause = { kind: 'end', result };
    }
    this.timerNs = atNs;
    return null;
  }

  private onResponse({ isObserver, isPinned = false }: ClientOperation, node: NodeId): void {
    if (isPinned) this.choice.resetBackoff();
    else this.choice.onResponse(isObserver, node);
  }

  private end(result: ClientResult): ClientResult {
    if (result.type === 'info' || (result.type === 'fail' && result.endsSession)) this.choice.endSession();
    this.current = null;
    this.timerNs = null;
    return result;
  }

  private attempt(current: PendingOperation, node: NodeId, nowNs: number): void {
    const leftMs = Math.max(1, (current.deadlineNs - nowNs) / 1e6);
    const timeoutMs = Math.min(current.operation.timeoutMs ?? this.options.attemptTimeoutMs, leftMs);
    current.open.push({ id: this.options.port.send(node, current.request, timeoutMs), node });
    this.timerNs = nowNs + (timeoutMs + outcomeGraceMs) * 1e6;
  }

  /** Sends the deliberate duplicates after an acknowledged write. Their outcomes are ignored. */
  private sendDuplicates(request: WireRequest, node: NodeId, resend: PendingOperation['resend']): void {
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

/** An operation that an earlier action has changed is `info`, and its refusal then says nothing. */
function withRefusal(result: ClientResult | null, refused: Refused | undefined): ClientResult | null {
  return result === null || refused === undefined || result.type === 'info' ? result : { ...result, refused };
}

/** An entry of `routes`. */
export function routeName(node: NodeId, kind: ActionKind): string {
  return `${node} ${kind}`;
}

/**
 * When a duplicate is sent: `together` with the original, `after` its response, or `late`, after the next write's.
 */
const resends = ['together', 'after', 'late'] as const;
