/**
 * A runtime in virtual time whose nodes all serve one linearizable register map. Nodes can be down, paused or
 * partitioned, one of them leads, and writes are deduplicated. It drives a run, and logs all reports and commands.
 */
import assert from 'node:assert/strict';
import type { Op } from '../../../harness/contract/event.ts';
import {
  openLink,
  type ClusterAction,
  type Command,
  type LinkRule,
  type Report,
  type Run,
  type WireOutcome,
} from '../../../harness/contract/runtime.ts';
import { nodeId, type NodeId } from '../../../harness/base/ids.ts';
import { createPrng, type Prng } from '../../../harness/base/prng.ts';
import { errorResponse, type WireResponse, type WireRequest } from '../../../harness/contract/wire.ts';
import type { Json } from '../../../harness/base/json.ts';

export interface ToyOptions {
  /** What every restart reports. */
  readonly startProblems?: readonly string[];
  readonly nodes: number;
  readonly seed?: number;
  /** The runtime accepts requests and actions, but never reports their outcomes. */
  readonly silent?: boolean;
  /** Requests sent in this interval get no response. */
  readonly muteMs?: { readonly from: number; readonly to: number };
  /** The nodes stall periodically. */
  readonly stalls?: { readonly everyMs: number; readonly lastsMs: number };
  /** Actions are never reported as performed. */
  readonly neverPerforms?: boolean;
  /** The share of responses that are lost after the operation took effect. */
  readonly lostResponses?: number;
  /** Disables deduplication: a request is applied every time it arrives. */
  readonly forgetsRequestIds?: boolean;
  /** A restart completes only once this holds. */
  readonly isReady?: (world: ToyRuntime) => boolean;
  /** Additional reports to deliver at the given times. */
  readonly reports?: readonly { readonly atMs: number; readonly report: Report }[];
}

export class ToyRuntime {
  readonly history: Op[] = [];
  readonly log: { readonly report: Report; readonly nowNs: number; readonly commands: readonly Command[] }[] =
    [];
  readonly performed: ClusterAction[] = [];
  readonly down = new Set<NodeId>();
  readonly paused = new Set<NodeId>();
  readonly clocks = new Map<NodeId, number>();
  readonly links = new Map<string, LinkRule>();
  nowNs = 0;
  finished = false;
  private readonly nodes: readonly NodeId[];
  private readonly options: ToyOptions;
  private readonly prng: Prng;
  private readonly values = new Map<string, Json>();
  private readonly responses = new Map<string, WireResponse>();
  private events: { atNs: number; order: number; fire: () => void }[] = [];
  private order = 0;
  private wake = 0;
  private leader: NodeId | null = null;
  private term = 0;
  private run: Run | null = null;

  constructor(options: ToyOptions) {
    this.options = options;
    this.nodes = Array.from({ length: options.nodes }, (_, index) => nodeId(index + 1));
    this.prng = createPrng(options.seed ?? 1);
  }

  /** Drives the run to its end. Fails if it takes longer than `limitMs`. */
  drive(run: Run, limitMs: number): this {
    this.run = run;
    this.deliver({ kind: 'start' });
    for (const { atMs, report } of this.options.reports ?? [])
      this.at(atMs * 1e6, () => this.deliver(report));
    while (!this.finished) {
      const next = this.events.shift();
      assert(next, 'the run is stuck: no event is pending');
      this.nowNs = next.atNs;
      assert(this.nowNs <= limitMs * 1e6, `the run has not ended after ${limitMs} ms`);
      next.fire();
    }
    return this;
  }

  private deliver(report: Report): void {
    if (this.finished || this.run === null) return;
    const commands = this.run.on(report, this.nowNs);
    this.log.push({ report, nowNs: this.nowNs, commands });
    for (const command of commands) this.execute(command);
  }

  private execute(command: Command): void {
    switch (command.kind) {
      case 'ready-clock':
      case 'to-function':
        return;
      case 'traps':
      case 'breakpoint':
        throw new Error('this runtime cannot watch messages');
      case 'record':
        this.history.push(command.op);
        return;
      case 'send':
        if (!this.isMute) this.send(command);
        return;
      case 'perform':
        for (const action of command.actions) this.perform(action);
        if (!this.performs) return;
        this.after(1 + 20 * this.prng.next(), () => this.complete(command));
        return;
      case 'wake': {
        const wake = ++this.wake;
        this.at(command.atNs, () => {
          if (wake === this.wake) this.deliver({ kind: 'wake' });
        });
        return;
      }
      case 'finish':
        this.finished = true;
    }
  }

  private complete(command: Extract<Command, { kind: 'perform' }>): void {
    const starts = command.actions.some(({ kind }) => kind === 'start');
    const problems = starts ? (this.options.startProblems ?? []) : [];
    if (starts && this.options.isReady?.(this) === false) this.after(10, () => this.complete(command));
    else this.deliver({ kind: 'performed', id: command.id, problems });
  }

  private send({ id, node, request, timeoutMs }: Extract<Command, { kind: 'send' }>): void {
    let isOver = false;
    const end = (outcome: WireOutcome): void => {
      if (isOver) return;
      isOver = true;
      this.deliver({ kind: 'outcome', id, outcome });
    };
    this.after(timeoutMs, () => end({ kind: 'timeout' }));
    const arrive = (): void => {
      if (this.down.has(node)) return end({ kind: 'refused' });
      if (this.paused.has(node)) return this.after(10, arrive);
      if (this.stalledMs > 0) return this.after(this.stalledMs, arrive);
      const answer = this.answer(node, request);
      if (answer === null) return this.after(20, arrive);
      if (this.prng.chance(this.options.lostResponses ?? 0)) return end({ kind: 'broken', why: 'reset' });
      this.after(0.2 + this.prng.next(), () => end({ kind: 'answer', ...answer }));
    };
    this.after(0.2 + this.prng.next(), arrive);
  }

  private answer(node: NodeId, request: WireRequest): WireResponse | null {
    this.elect();
    if (request.path === '/leader') return { status: 200, body: { leader: this.leader, term: this.term } };
    if (node !== this.leader) {
      // A node that cannot reach the leader has no hint to give, so its clients wait.
      if (this.leader === null || !this.areConnected(node, this.leader)) return null;
      return { status: 421, body: { error: 'not the leader', leader: this.leader } };
    }
    const { requestId } = request;
    const known = requestId === undefined ? undefined : this.responses.get(requestId);
    if (known && this.options.forgetsRequestIds !== true) return known;
    const answer = this.apply(request);
    if (requestId !== undefined) this.responses.set(requestId, answer);
    return answer;
  }

  private apply({ path, body }: WireRequest): WireResponse {
    if (path.startsWith('/get/')) {
      const key = decodeURIComponent(path.slice('/get/'.length));
      const value = this.values.get(key);
      return value === undefined
        ? errorResponse('key-does-not-exist', 'no such key')
        : { status: 200, body: { key, value } };
    }
    const { key, value, from, to } = body as { key: string; value: Json; from?: Json; to: Json };
    if (path === '/cas' && (this.values.get(key) ?? null) !== from)
      return errorResponse('precondition-failed', 'it was another value');
    this.values.set(key, path === '/cas' ? to : value);
    return { status: 200, body: { status: 'success', key, value: path === '/cas' ? to : value } };
  }

  /** The leader stays while it can reach a majority. Otherwise the first node that can takes over. */
  private elect(): void {
    const leads = (node: NodeId): boolean =>
      this.isAlive(node) &&
      this.nodes.filter((other) => this.isAlive(other) && this.areConnected(node, other)).length >
        this.nodes.length / 2;
    if (this.leader !== null && leads(this.leader)) return;
    const next = this.nodes.find(leads) ?? null;
    if (next !== null) this.term++;
    this.leader = next;
  }

  private get isMute(): boolean {
    const { silent = false, muteMs = { from: Infinity, to: Infinity } } = this.options;
    return silent || (this.nowNs >= muteMs.from * 1e6 && this.nowNs < muteMs.to * 1e6);
  }

  /** The time left in the current stall. */
  private get stalledMs(): number {
    const { everyMs, lastsMs } = this.options.stalls ?? { everyMs: 1, lastsMs: 0 };
    return lastsMs - ((this.nowNs / 1e6) % everyMs);
  }

  private get performs(): boolean {
    return this.options.silent !== true && this.options.neverPerforms !== true;
  }

  private isAlive(node: NodeId): boolean {
    return !this.down.has(node) && !this.paused.has(node);
  }

  private areConnected(a: NodeId, b: NodeId): boolean {
    const passes = (from: NodeId, to: NodeId): boolean =>
      (this.links.get(`${from}>${to}`) ?? openLink).mode === 'pass';
    return a === b || (passes(a, b) && passes(b, a));
  }

  private perform(action: ClusterAction): void {
    this.performed.push(action);
    switch (action.kind) {
      case 'custom':
        throw new Error('this cluster has no custom faults');
      case 'disk':
        if (action.trouble?.kind === 'corrupt')
          assert(this.down.has(action.node), `${action.node} is corrupted, but it is up`);
        return;
      case 'kill':
      case 'stop':
        // A machine whose process has ended can still lose power.
        assert(!this.down.has(action.node) || 'damage' in action, `${action.node} is stopped twice`);
        this.down.add(action.node);
        this.paused.delete(action.node);
        return;
      case 'start':
        // If an action is not reported in time, healing may start a node that is already up.
        assert(
          this.down.delete(action.node) || !this.performs || this.options.isReady,
          `${action.node} is started, but it is up`,
        );
        return;
      case 'pause':
        assert(!this.down.has(action.node), `${action.node} is paused, but it is down`);
        this.paused.add(action.node);
        return;
      case 'resume':
        this.paused.delete(action.node);
        return;
      case 'clock':
        this.clocks.set(action.node, action.offsetMs);
        return;
      case 'create':
      case 'discard':
        assert.fail('this cluster has no membership changes');
      case 'link':
        this.links.set(`${action.from}>${action.to}`, action.rule);
    }
  }

  private after(delayMs: number, fire: () => void): void {
    this.at(this.nowNs + delayMs * 1e6, fire);
  }

  private at(atNs: number, fire: () => void): void {
    const event = { atNs: Math.max(atNs, this.nowNs), order: this.order++, fire };
    let low = 0;
    let high = this.events.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.events[middle]?.atNs ?? 0) <= event.atNs) low = middle + 1;
      else high = middle;
    }
    this.events.splice(low, 0, event);
  }
}
