/**
 * A node of a causal+ store (Lloyd et al. 2011, COPS, §3). It serves reads and writes locally from its applied state,
 * which is always causally closed. Each write depends on everything its node had applied. It is pushed to all peers
 * immediately, and each peer buffers it until those dependencies are applied.
 *
 *     client ── put ──▶ applied locally, journaled ──▶ acknowledged, and pushed to all peers
 *                                             push ──▶ buffered until its dependencies are applied ──▶ applied
 *     every interval: `have` to all peers ──▶ a peer that has more sends the missing writes, or its whole state
 *
 * Writes are totally ordered by Lamport timestamp and node, which gives causal convergence (Bouajjani et al. 2017).
 * Like a read, a write waits until the node has applied all that its session has seen, or it would depend on writes
 * that the node lacks. Tombstones are kept, because no node knows when all others have seen a delete.
 */
import { assertNever } from '../../harness/base/assert.ts';
import { GossipCore } from '../kernel/gossip.ts';
import { nodeNumber, type NodeId, type RequestId } from '../../harness/base/ids.ts';
import type { CoreInit } from '../kernel/model.ts';
import { covers, counterOf, type Vector } from '../kernel/vector.ts';
import { Buffer } from './buffer.ts';
import { rulesOf } from './bugs.ts';
import { Log } from './log.ts';
import type {
  CausalProtocol,
  Entries,
  JournalRecord,
  Message,
  Request,
  State,
  Status,
  Version,
  Write,
} from './messages.ts';
import { parseOptions, type CausalOptions } from './options.ts';
import { Replica } from './replica.ts';
import type { Rules } from './rules.ts';
import { Waiting } from './waiting.ts';

/** The journal is compacted when it holds this many writes per key, and at least `keptWrites`. */
const journalRatioMax = 4;

export class CausalCore extends GossipCore<CausalProtocol> {
  /** This node's key in vectors. */
  private readonly self: string;
  private readonly peers: readonly NodeId[];
  protected readonly options: CausalOptions;
  private readonly rules: Rules;
  private readonly replica: Replica;
  private readonly buffer = new Buffer();
  private readonly log: Log;
  private readonly waiting: Waiting;
  /** How many writes and versions the journal holds. */
  private journaled = 0;
  /** The writes applied and the keys changed in the current step. */
  private writes: Write[] = [];
  private changed = new Set<string>();
  private appliedBefore: Vector = {};

  constructor({ self, peers, prng, recovered, options, bug }: CoreInit<CausalProtocol>) {
    super(prng);
    this.self = String(nodeNumber(self));
    this.peers = peers;
    this.options = parseOptions(options);
    this.rules = rulesOf(bug);
    this.replica = new Replica(this.rules);
    this.log = new Log(this.options.keptWrites);
    this.waiting = new Waiting(this.options.waitTimeout, this.out);
    for (const record of recovered) this.recover(record);
  }

  status(): Status {
    const { replica, buffer, waiting, isFirst, writes } = this;
    return {
      applied: replica.applied,
      lamport: replica.lamport,
      keys: replica.keys,
      buffered: buffer.size,
      waiting: waiting.size,
      isFirst,
      writes,
      changed: isFirst ? replica.entries() : this.changedEntries(),
    };
  }

  private recover(record: JournalRecord): void {
    if (record.type === 'writes') {
      for (const write of record.writes) {
        this.replica.apply(write);
        this.log.add(write);
      }
      this.journaled += record.writes.length;
    } else {
      this.join(record.state);
      this.journaled += record.state.entries.length;
    }
  }

  protected startStep(): void {
    this.writes = [];
    this.changed = new Set();
    this.appliedBefore = this.replica.applied;
  }

  protected settle(): void {
    if (this.replica.applied !== this.appliedBefore) this.serveWaiting();
    this.journal();
  }

  protected override onTimeout(timer: CausalProtocol['timer']): void {
    if (timer === 'wait') this.waiting.giveUp(this.state.now.monotonicMs);
    else super.onTimeout(timer);
  }

  protected startSync(): void {
    const { applied } = this.replica;
    for (const peer of this.peers) this.out.send(peer, { type: 'have', applied });
  }

  protected onMessage(from: NodeId, message: Message): void {
    switch (message.type) {
      case 'writes':
        this.onWrites(message.writes);
        return;
      case 'have':
        this.onHave(from, message.applied);
        return;
      case 'state':
        this.onState(message.state);
        return;
      default:
        assertNever(message);
    }
  }

  private onWrites(writes: readonly Write[]): void {
    for (const write of writes) this.buffer.add(write, this.replica.applied);
    this.applyBuffered();
    if (this.buffer.size > 0) this.out.probe('write-buffered');
  }

  private applyBuffered(): void {
    const isApplicable = (write: Write): boolean => this.rules.isApplicable(write, this.replica.applied);
    for (let write = this.buffer.next(isApplicable); write; write = this.buffer.next(isApplicable))
      this.apply(write);
  }

  private onHave(from: NodeId, theirs: Vector): void {
    const { applied } = this.replica;
    if (covers(theirs, applied)) return;
    const writes = this.log.lacking(theirs, applied);
    this.out.probe(writes === null ? 'state-sent' : 'writes-sent-again');
    this.out.send(
      from,
      writes === null ? { type: 'state', state: this.replica.state() } : { type: 'writes', writes },
    );
  }

  private onState(state: State): void {
    if (covers(this.replica.applied, state.applied)) return;
    this.join(state);
    this.out.persist(this.recordOf(state));
    this.journaled += state.entries.length;
    this.out.probe('state-joined');
    this.out.log("caught up from a peer's whole state");
    this.buffer.dropApplied(this.replica.applied);
    this.applyBuffered();
  }

  protected onRequest(id: RequestId, request: Request): void {
    if (this.rules.mayServe(request.session, this.replica.applied)) this.serve(id, request);
    else this.waiting.add(id, request, this.state.now.monotonicMs);
  }

  private serveWaiting(): void {
    const isReady = ({ session }: Request): boolean => this.rules.mayServe(session, this.replica.applied);
    for (const { id, request } of this.waiting.take(isReady)) this.serve(id, request);
  }

  private serve(id: RequestId, request: Request): void {
    const { key } = request;
    if (request.type === 'put') {
      this.acceptWrite(key, request.value);
      this.out.reply(id, { type: 'written', key, value: request.value, session: this.session() });
      return;
    }
    const value = this.replica.versionOf(key)?.value ?? null;
    this.out.reply(id, { type: 'read', key, value, session: this.session() });
  }

  /** The session token: this node's vector, which covers all that the client can have seen here or earlier. */
  private session(): Vector | null {
    return this.options.sessions === 'roaming' ? this.replica.applied : null;
  }

  private acceptWrite(key: string, value: Version['value']): void {
    const { self, replica, rules } = this;
    const write: Write = {
      key,
      value,
      lamport: replica.lamport + 1,
      origin: self,
      sequence: counterOf(replica.applied, self) + 1,
      dependencies: rules.dependenciesOf(replica.applied, self),
    };
    // A local write always advances the Lamport clock, regardless of the `lamportAfter` rule.
    replica.lamport = write.lamport;
    this.apply(write);
    for (const peer of this.peers) this.out.send(peer, { type: 'writes', writes: [write] });
  }

  private apply(write: Write): void {
    if (this.replica.apply(write)) this.changed.add(write.key);
    else this.out.probe('write-lost-to-later');
    this.log.add(write);
    this.writes.push(write);
  }

  private join(state: State): void {
    const { applied } = this.replica;
    for (const key of this.replica.join(state)) this.changed.add(key);
    this.log.clearSkipped(applied, this.replica.applied);
  }

  private changedEntries(): Entries {
    return [...this.changed].flatMap((key) => {
      const version = this.replica.versionOf(key);
      return version === undefined ? [] : [[key, version] as const];
    });
  }

  /**
   * Journals the step's writes in the same batch as its output, so that a crash cannot undo anything already sent.
   */
  private journal(): void {
    if (this.writes.length > 0) {
      this.out.persist({ type: 'writes', writes: this.writes });
      this.journaled += this.writes.length;
    }
    const { keys } = this.replica;
    if (this.journaled < Math.max(this.options.keptWrites, journalRatioMax * keys)) return;
    this.out.compact([this.recordOf(this.replica.state())]);
    this.journaled = keys;
    this.out.probe('journal-compacted');
  }

  private recordOf(state: State): JournalRecord {
    return { type: 'state', state: { ...state, applied: this.rules.vectorToJournal(state.applied) } };
  }
}
