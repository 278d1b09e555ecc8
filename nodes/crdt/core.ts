/**
 * A replica of CRDT objects, generic over their data type. Operations act on local state only. Each delta is
 * journaled in the same step as its response, so the host responds once the delta is durable (law 2).
 */
import { assertNever } from '../../harness/base/assert.ts';
import { GossipCore } from '../kernel/gossip.ts';
import { nodeNumber, type NodeId, type RequestId } from '../../harness/base/ids.ts';
import type { CoreInit } from '../kernel/model.ts';
import { boundedCounter, insufficientRights } from './boundedCounter.ts';
import { rulesOf } from './bugs.ts';
import type { Family, Operation, Rejection } from './dataType.ts';
import { type AnyType, dataTypeNamed, type State } from './dataTypes.ts';
import { DeltaSync } from './deltaSync.ts';
import { Escrow } from './escrow.ts';
import type { CrdtProtocol, Entries, Message, Request, Status } from './messages.ts';
import { Objects } from './objects.ts';
import { parseOptions, type CrdtOptions } from './options.ts';
import type { Rules } from './rules.ts';
import { StateSync } from './stateSync.ts';

type RequestOf<Type extends Request['type']> = Extract<Request, { type: Type }>;

export class CrdtCore extends GossipCore<CrdtProtocol> {
  /** The index of this replica, from 0. */
  private readonly self: number;
  /** The number of nodes in the cluster. */
  private readonly size: number;
  protected readonly options: CrdtOptions;
  private readonly rules: Rules;
  private readonly type: AnyType;
  private readonly objects: Objects;
  private readonly sync: StateSync | DeltaSync;
  private readonly escrow: Escrow;
  private isOwn = false;

  constructor({ self, peers, prng, recovered, options, bug }: CoreInit<CrdtProtocol>) {
    super(prng);
    this.self = nodeNumber(self) - 1;
    this.size = Math.max(...[self, ...peers].map(nodeNumber));
    this.options = parseOptions(options);
    this.rules = rulesOf(bug);
    this.type = dataTypeNamed(this.options.type);
    const { out, rules, size, type } = this;
    const isDurable = this.options.durable;
    this.objects = new Objects(type, rules, { isDurable, recovered, self: this.self });
    const { objects } = this;
    const sync = { peers, dataType: type.name, objects, out, size };
    this.sync = this.options.sync === 'delta' ? new DeltaSync(sync, rules) : new StateSync(sync);
    const retry = this.retry.bind(this);
    this.escrow = new Escrow({ self: this.self, peers, objects, rules, out, retry });
  }

  status(): Status {
    const { objects, sync, isFirst, isOwn } = this;
    const changed: Entries = isFirst ? objects.entries() : objects.changes();
    return {
      dataType: this.type.name,
      objects: objects.size,
      waiting: this.escrow.size,
      isFirst,
      changed,
      isOwn,
      ...(sync instanceof DeltaSync ? sync.status() : { changes: 0, kept: [] }),
    };
  }

  protected startStep(): void {
    this.objects.startStep();
    this.isOwn = false;
  }

  protected settle(): void {
    if (this.sync instanceof DeltaSync) this.sync.onAdded(this.objects.additions());
    this.objects.journal(this.out);
  }

  protected override onTimeout(timer: CrdtProtocol['timer']): void {
    if (timer === 'patience') this.escrow.onDeadline(this.state.now.monotonicMs);
    else super.onTimeout(timer);
  }

  protected startSync(): void {
    this.sync.start();
  }

  protected onMessage(from: NodeId, message: Message): void {
    switch (message.type) {
      case 'sync':
        this.objects.absorb(message.entries);
        return;
      case 'synced':
        this.sync.onSynced(from, message);
        return;
      case 'rights-wanted':
        if (!this.isValidRightsMessage(from, message.state)) return;
        this.isOwn = true;
        this.escrow.onRightsRequest(from, message);
        return;
      case 'rights':
        if (this.isValidRightsMessage(from, message.state)) this.escrow.onRights(from, message);
        return;
      default:
        assertNever(message);
    }
  }

  /** Rights messages are valid only for bounded counters, and only among the nodes of this cluster. */
  private isValidRightsMessage(from: NodeId, state: State): boolean {
    const { type, size } = this;
    return type.name === boundedCounter.name && nodeNumber(from) <= size && type.width(state) <= size;
  }

  protected onRequest(id: RequestId, request: Request): void {
    switch (request.type) {
      case 'read':
        this.onRead(id, request);
        return;
      case 'operate':
        this.onOperate(id, request);
        return;
      case 'sync':
        this.onSync(id, request);
        return;
      case 'malformed':
        this.reject(id, { error: 'malformed-request', why: request.why });
        return;
      default:
        assertNever(request);
    }
  }

  private onRead(id: RequestId, { family, key }: RequestOf<'read'>): void {
    if (family !== this.type.family) this.reject(id, this.wrongFamily(family));
    else this.out.reply(id, { type: 'view', body: this.type.view(this.objects.stateOf(key), this.size) });
  }

  private onOperate(id: RequestId, { family, key, operation }: RequestOf<'operate'>): void {
    if (family !== this.type.family) {
      this.reject(id, this.wrongFamily(family));
      return;
    }
    const rejection = this.operate(id, key, operation);
    if (rejection === null) return;
    const amount = rejection === insufficientRights ? decrementOf(operation) : 0;
    if (amount > 0) this.escrow.park(id, key, amount, this.state.now.monotonicMs);
    else this.reject(id, rejection);
  }

  /** Applies the operation and responds, or returns the reason for rejecting it. */
  private operate(id: RequestId, key: string, operation: Operation): Rejection | null {
    const applied = this.rules.apply(this.type, this.objects.stateOf(key), this.self, operation);
    if ('error' in applied) return applied;
    this.isOwn = true;
    this.objects.take(key, applied.state, applied.delta);
    this.out.reply(id, { type: 'done', body: this.type.receipt(applied.state) });
    return null;
  }

  private retry(id: RequestId, key: string, amount: number): boolean {
    return this.operate(id, key, { kind: 'take', amount }) === null;
  }

  private onSync(id: RequestId, { states, width }: RequestOf<'sync'>): void {
    const { type, size } = this;
    const entries = states[type.name];
    if (entries === undefined || width > size) {
      const why =
        entries === undefined
          ? `this node stores objects of type ${type.name}`
          : `the cluster has ${size} nodes, but the state received is for ${width} nodes`;
      this.reject(id, { error: 'malformed-request', why });
      return;
    }
    this.objects.absorb(entries);
    this.out.reply(id, { type: 'sync-received', kept: this.options.durable });
  }

  private wrongFamily(family: Family): Rejection {
    return { error: 'not-supported', why: `this node has no ${family}s: its objects are ${this.type.name}s` };
  }

  private reject(id: RequestId, rejection: Rejection): void {
    this.out.reply(id, { type: 'refused', ...rejection });
  }
}

/** The amount that an operation subtracts. */
function decrementOf(operation: Operation): number {
  if (operation.kind === 'take') return operation.amount;
  return operation.kind === 'increment' ? -operation.amount : 0;
}
