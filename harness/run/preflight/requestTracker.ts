/**
 * Observes a run's traffic from outside: which action each request carries, and which writes had been
 * acknowledged when it was sent. Pure.
 */
import type { NodeId } from '../../base/ids.ts';
import type { Json } from '../../base/json.ts';
import type { WireRequest } from '../../contract/wire.ts';
import { attemptOutcome } from '../../client/outcome.ts';
import { isObserver, type Action } from '../../contract/action.ts';
import type { ApiProfile } from '../../contract/apiProfile.ts';
import type { Op } from '../../contract/event.ts';
import type { Command, WireOutcome } from '../../contract/runtime.ts';

export interface SentRequest {
  readonly node: NodeId;
  readonly action: Action;
  readonly request: WireRequest;
  /** The writes to its key that had been acknowledged when it was sent. */
  readonly written: readonly Written[];
}

interface Written {
  readonly node: NodeId;
  /** Null for updates without a value, such as an increment. */
  readonly value: Json;
}

/** Writes remembered per key. */
const writtenMax = 50;

export class RequestTracker {
  private readonly profile: ApiProfile;
  private readonly actionOf: (invocation: Op) => Action;
  private readonly actions = new WeakMap<WireRequest, Action>();
  private readonly inFlight = new Map<number, SentRequest>();
  private readonly written = new Map<string, readonly Written[]>();
  private invoked: Op | null = null;

  constructor(profile: ApiProfile, actionOf: (invocation: Op) => Action) {
    this.profile = profile;
    this.actionOf = actionOf;
  }

  /** An operation's first request directly follows its invocation. Retries send the same request object. */
  handle(command: Command): SentRequest | null {
    if (command.kind === 'record') {
      const { op } = command;
      this.invoked = op.type === 'invoke' && op.process !== 'nemesis' ? op : null;
    }
    if (command.kind !== 'send') return null;
    const { id, node, request } = command;
    if (this.invoked !== null) this.actions.set(request, this.actionOf(this.invoked));
    this.invoked = null;
    const action = this.actions.get(request);
    if (action === undefined) return null;
    const sent = { node, action, request, written: this.written.get(keyOf(action)) ?? [] };
    this.inFlight.set(id, sent);
    return sent;
  }

  /** Records an outcome and returns its request; null if no client sent it. */
  onOutcome(id: number, outcome: WireOutcome): SentRequest | null {
    const sent = this.inFlight.get(id);
    if (sent === undefined) return null;
    this.inFlight.delete(id);
    const { action, node } = sent;
    if (!isObserver(action.kind) && attemptOutcome(this.profile, action, outcome).kind === 'ok') {
      const key = keyOf(action);
      const value = 'value' in action ? action.value : null;
      this.written.set(key, [...(this.written.get(key) ?? []), { node, value }].slice(-writtenMax));
    }
    return sent;
  }
}

function keyOf(action: Action): string {
  return 'key' in action ? action.key : '';
}
