/**
 * An eventually consistent replica, which serves reads and writes locally and converges by anti-entropy. A request's
 * response and journal record are produced in the same step, so the host responds once the change is durable (law 2).
 */
import { assertNever } from '../../harness/base/assert.ts';
import { EntryJournal } from '../kernel/entryJournal.ts';
import { GossipCore } from '../kernel/gossip.ts';
import { nodeNumber, type NodeId, type RequestId } from '../../harness/base/ids.ts';
import type { CoreInit } from '../kernel/model.ts';
import { counterOf, withEntry } from '../kernel/vector.ts';
import { AntiEntropy } from './antiEntropy.ts';
import { rulesOf } from './bugs.ts';
import { counterMax, entriesMax, sizeOf } from './clock.ts';
import type { Entries, EventualProtocol, Message, Request, Status, Write } from './messages.ts';
import { parseOptions, type EventualOptions } from './options.ts';
import type { Rules } from './rules.ts';
import { Store } from './store.ts';
import { clockOf, merged, valuesOf, type Version, type Versions } from './versions.ts';

type Put = Extract<Request, { type: 'put' }>;

export class EventualCore extends GossipCore<EventualProtocol> {
  private readonly store = new Store();
  /** This node's key in clocks. */
  private readonly self: string;
  protected readonly options: EventualOptions;
  private readonly rules: Rules;
  private readonly antiEntropy: AntiEntropy;
  private readonly journal: EntryJournal<EventualProtocol>;
  /** The keys changed in the current step. */
  private changed: Map<string, Versions> = new Map();
  private write: Write | null = null;

  constructor({ self, peers, prng, recovered, options, bug }: CoreInit<EventualProtocol>) {
    super(prng);
    this.self = String(nodeNumber(self));
    this.options = parseOptions(options);
    this.rules = rulesOf(bug);
    const { store, out, rules } = this;
    this.antiEntropy = new AntiEntropy({ peers, options: this.options, rules, store, out });
    for (const { entries } of recovered) {
      for (const [key, versions] of entries) store.set(key, versions);
    }
    this.journal = new EntryJournal(recovered);
  }

  status(): Status {
    const { size: keys, deleted, conflicts } = this.store;
    const changed = this.isFirst ? this.store.entries() : [...this.changed];
    return { keys, deleted, conflicts, isFirst: this.isFirst, changed, write: this.write };
  }

  protected startStep(): void {
    this.changed = new Map();
    this.write = null;
  }

  protected startSync(): void {
    this.antiEntropy.start();
  }

  protected onMessage(from: NodeId, message: Message): void {
    switch (message.type) {
      case 'sync':
        this.mergeAll(message.entries);
        return;
      case 'synced':
        this.antiEntropy.onSynced(from, message);
        return;
      case 'digest':
        this.antiEntropy.onDigest(from, message);
        return;
      case 'summary':
        this.antiEntropy.onSummary(from, message);
        return;
      default:
        assertNever(message);
    }
  }

  protected onRequest(id: RequestId, request: Request): void {
    switch (request.type) {
      case 'get':
        this.onGet(id, request.key);
        return;
      case 'put':
        this.onPut(id, request);
        return;
      case 'sync':
        this.mergeAll(request.entries);
        this.out.reply(id, { type: 'sync-received' });
        return;
      case 'malformed':
        this.out.reply(id, { type: 'refused', error: 'malformed-request', why: request.why });
        return;
      default:
        assertNever(request);
    }
  }

  private onGet(id: RequestId, key: string): void {
    const versions = this.store.versionsOf(key);
    const clock = versions.length === 0 ? null : clockOf(versions);
    this.out.reply(id, { type: 'read', key, values: this.visibleValues(versions), clock });
  }

  /** The values that a read returns: with `lww`, the winner unless it is a tombstone; otherwise all siblings. */
  private visibleValues(versions: Versions): Version['value'][] {
    const isLww = this.options.resolve === 'lww';
    return [...valuesOf(isLww ? versions.slice(0, 1) : versions)];
  }

  private onPut(id: RequestId, { key, value, context: client }: Put): void {
    const { self, out } = this;
    const local = this.store.versionsOf(key);
    const context = this.rules.contextOfWrite(client, local, this.options.resolve);
    // Exceeds every counter that this node has issued for the key, since the local clocks cover its earlier writes.
    const counter = Math.max(counterOf(context, self), counterOf(clockOf(local), self)) + 1;
    const clock = withEntry(context, self, counter);
    if (counter > counterMax || sizeOf(clock) > entriesMax.written) {
      out.reply(id, {
        type: 'refused',
        error: 'abort',
        why: "this key's vector clock has reached its limit",
      });
      return;
    }
    const version: Version = { value, clock, by: self, since: counterOf(context, self) };
    const versions = merged(local, [version]);
    this.change(key, versions);
    this.write = { key, context: client ?? {}, clock };
    const siblings = versions.filter((other) => other !== version && other.value !== null);
    out.reply(id, {
      type: 'written',
      key,
      value,
      clock: clockOf(versions),
      siblings: siblings.length === 0 ? [] : this.visibleValues(versions),
    });
  }

  /** Merges in one step, and so in one journal record, so that a partial sync is never visible. */
  private mergeAll(entries: Entries): void {
    for (const [key, remote] of entries) {
      const local = this.store.versionsOf(key);
      const versions = this.rules.merge(local, remote, this.self);
      if (versions === local) continue;
      if (local.length > 0 && versions.length > 1) {
        this.out.probe('siblings-met');
        this.out.log(`kept ${versions.length} concurrent versions of ${key}`);
      }
      this.change(key, versions);
    }
  }

  private change(key: string, versions: Versions): void {
    const kept = this.rules.keep(versions);
    this.store.set(key, kept);
    this.changed.set(key, kept);
  }

  /** Journals what the step changed. */
  protected settle(): void {
    const { changed, store, out, rules } = this;
    if (changed.size === 0) return;
    const durable = (entries: Entries): Entries =>
      entries.map(([key, versions]) => [key, rules.journal(versions, this.self)]);
    this.journal.append(out, durable([...changed]), store.size, () => durable(store.entries()));
  }
}
