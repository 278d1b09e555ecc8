/**
 * What clients and nodes say to each other, seen from outside of a run: which request carries out which action, and what
 * had been acknowledged when it was sent. Pure.
 */
import type { NodeId } from '../../../nodes/kernel/ids.ts';
import type { Json, WireRequest } from '../../../nodes/kernel/wire.ts';
import { attemptOutcome } from '../../client/outcome.ts';
import { isObserver, type Action } from '../../contract/action.ts';
import type { ApiProfile } from '../../contract/apiProfile.ts';
import type { Op } from '../../contract/event.ts';
import type { Command, WireOutcome } from '../../contract/world.ts';

/** A request of a client. */
export interface SentRequest {
  readonly node: NodeId;
  readonly action: Action;
  readonly request: WireRequest;
  /** What nodes had acknowledged under its key. */
  readonly written: readonly Written[];
}

interface Written {
  readonly node: NodeId;
  /** Null of what is no value, such as an increment. */
  readonly value: Json;
}

/** So much is remembered of a key. */
const writtenMax = 50;

export class Conversation {
  private readonly profile: ApiProfile;
  private readonly actionOf: (invocation: Op) => Action;
  private readonly actions = new WeakMap<WireRequest, Action>();
  private readonly open = new Map<number, SentRequest>();
  private readonly written = new Map<string, readonly Written[]>();
  private invoked: Op | null = null;

  constructor(profile: ApiProfile, actionOf: (invocation: Op) => Action) {
    this.profile = profile;
    this.actionOf = actionOf;
  }

  /** The first request of an operation comes right after its invocation; further attempts send the same one again. */
  hear(command: Command): SentRequest | null {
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
    const asked = { node, action, request, written: this.written.get(keyOf(action)) ?? [] };
    this.open.set(id, asked);
    return asked;
  }

  /** The request that ended so; null if it was none of a client. */
  answered(id: number, outcome: WireOutcome): SentRequest | null {
    const asked = this.open.get(id);
    if (asked === undefined) return null;
    this.open.delete(id);
    const { action, node } = asked;
    if (!isObserver(action.kind) && attemptOutcome(this.profile, action, outcome).kind === 'ok') {
      const key = keyOf(action);
      const value = 'value' in action ? action.value : null;
      this.written.set(key, [...(this.written.get(key) ?? []), { node, value }].slice(-writtenMax));
    }
    return asked;
  }
}

function keyOf(action: Action): string {
  return 'key' in action ? action.key : '';
}
