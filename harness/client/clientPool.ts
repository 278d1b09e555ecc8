/**
 * The client threads of a run. The interpreter chooses each operation, a client executes it, and the pool records it
 * in the history and updates the metrics of the live view. O(1) per event, for a fixed number of threads.
 */
import { assert } from '../base/assert.ts';
import type { NodeId } from '../base/ids.ts';
import type { Prng } from '../base/prng.ts';
import type { Json } from '../base/json.ts';
import type { WireRequest } from '../contract/wire.ts';
import { Client, routeName, type ClientResult } from './client.ts';
import type { ClientPoolOptions } from './clientPoolOptions.ts';
import { foundAnotherValue } from '../contract/operationError.ts';
import { paceOf, stretchOf } from '../contract/pace.ts';
import { exhausted, stagger, type Generator } from '../generator/index.ts';
import { Interpreter, type Completion, type Dispatch } from '../generator/interpreter.ts';
import { SparedKeys } from '../generator/sparedKeys.ts';
import { LatencyWindow } from './latencyWindow.ts';
import { serviceOf } from './profile.ts';
import { Routing } from './routing.ts';
import { SideChoice, type Sides } from './sides.ts';
import { WaitingWrites } from './waitingWrites.ts';
import type { RunView } from '../contract/runView.ts';
import { specOfWorkload, type WorkloadOptions } from '../generator/workload.ts';
import type { NemesisEvent, Op } from '../contract/event.ts';
import type { ClusterAction, WireOutcome } from '../contract/runtime.ts';
import { isObserver, type Action, type ActionKind, type Service } from '../contract/action.ts';

export interface FinalReadOptions {
  /** The nodes to compare, if not those that clients connect to. */
  readonly members?: readonly NodeId[];
  readonly adapt?: (reads: Generator) => Generator;
}

interface Thread {
  readonly client: Client;
  /** The operation in progress. */
  dispatch: Dispatch | null;
  sinceNs: number;
  /** The current action, and the results of the operation's earlier actions. */
  action: Action | null;
  results: readonly Json[];
  /** Whether an earlier action may have changed state. */
  hasChanged: boolean;
  /** True if the process must end after the current operation. */
  endsSession: boolean;
}

const resumedIntervalMs = 25;

export class ClientPool {
  readonly probes: Record<string, number> = {};
  /** The latest request that has a request id, and so can be replayed. */
  replayableRequest: WireRequest | undefined;
  private readonly options: ClientPoolOptions;
  private readonly interpreter: Interpreter;
  private readonly spared: SparedKeys | undefined;
  private readonly threads: readonly Thread[];
  /** The thread that awaits each request, by send id. */
  private readonly senders = new Map<number, number>();
  private readonly routes = new Set<string>();
  /** Names of the read-only operations. */
  private readonly observers: readonly string[];
  private readonly counts = { ok: 0, fail: 0, info: 0 };
  private mismatches = 0;
  private readonly latencies = new LatencyWindow();
  readonly service: Service;
  /** Keys touched by multi-key operations. */
  private readonly extraKeys = new Set<string>();
  private nodes: readonly NodeId[];
  /** The workload's generator, as it was when another took over. */
  private suspended: Generator | undefined;
  /** Receives the clients' events. */
  private record: (op: Op) => void;
  /** The number of events that took an index but were kept out of the history. */
  private diverted = 0;
  private sides: SideChoice | null = null;
  private readonly sidesPrng: Prng;
  private readonly routing: Routing | undefined;
  private waiting: WaitingWrites | undefined;

  constructor(options: ClientPoolOptions) {
    const { config, workload, prng } = options;
    this.options = options;
    this.nodes = options.nodes;
    this.record = options.record;
    this.sidesPrng = prng.fork('sides');
    this.observers = specOfWorkload(workload)?.observers ?? [];
    this.service = serviceOf(options.profile);
    const generator = workload.generator(this.workloadOptions);
    const keepsKeys = workload.keepsKeys === true || workload.isAdaptive === true;
    this.spared =
      options.sparesKeys === true && !keepsKeys
        ? new SparedKeys(workload, {
            comparesReplicas: options.converges !== undefined,
            mayRollBack: options.mayRollBack === true,
          })
        : undefined;
    this.interpreter = new Interpreter({
      generator: config.rate === null ? generator : stagger(1000 / config.rate, generator),
      concurrency: config.concurrency,
      prng: prng.fork('interpreter'),
      spared: this.spared?.keys,
    });
    this.threads = Array.from({ length: config.concurrency }, (_, thread) => ({
      client: this.createClient(thread),
      dispatch: null,
      sinceNs: 0,
      action: null,
      results: [],
      hasChanged: false,
      endsSession: false,
    }));
    const choices = this.threads.map(({ client }) => client.choice);
    this.routing = options.asksEveryNode === true ? new Routing(options.nodes, choices) : undefined;
  }

  /** Number of operations in flight. */
  get busy(): number {
    return this.interpreter.busy;
  }

  /** Number of operations that have succeeded. */
  get succeeded(): number {
    return this.counts.ok;
  }

  /** False after `resumeUnrecorded` or `playUnrecorded`. */
  get isRecorded(): boolean {
    return this.record === this.options.record;
  }

  /** Invokes every operation that is due. Returns when to call again, or `done` if the generator is exhausted. */
  dispatch(nowNs: number): { readonly untilNs: number | null } | 'done' {
    for (;;) {
      const next = this.interpreter.next(nowNs);
      if (next.kind === 'done') return 'done';
      if (next.kind === 'wait') return { untilNs: next.untilNs ?? null };
      this.invoke(next, nowNs);
    }
  }

  /** Returns false if the outcome does not belong to a client. */
  onOutcome(id: number, outcome: WireOutcome, nowNs: number): boolean {
    const thread = this.senders.get(id);
    if (thread === undefined) return false;
    this.senders.delete(id);
    this.afterStep(thread, this.threadOf(thread).client.onOutcome(id, outcome, nowNs), nowNs);
    return true;
  }

  onTimer(thread: number, nowNs: number): void {
    this.afterStep(thread, this.threadOf(thread).client.onTimer(nowNs), nowNs);
  }

  /** Applies a membership change. A process bound to a node that has left is retired. */
  setNodes(nodes: readonly NodeId[]): void {
    this.nodes = nodes;
    this.routing?.coverage.setNodes(nodes);
    this.divide(null);
    for (const [number, thread] of this.threads.entries()) {
      if (!thread.client.choice.setNodes(nodes, homeOf(number, nodes))) continue;
      if (thread.dispatch === null) this.interpreter.renewProcess(number);
      else thread.endsSession = true;
    }
  }

  /** Called with the actions of faults, once they have taken effect. */
  onPerformed(actions: readonly ClusterAction[]): void {
    this.routing?.coverage.onPerformed(actions);
  }

  /**
   * Divides the operations between two sides, or with null, ends that. Returns false if the clients cannot choose among those
   * nodes, because a proxy does or their sessions stay at one node.
   */
  divide(sides: Sides | null): boolean {
    const { config, sessions } = this.options;
    const isPossible =
      sides !== null &&
      sessions !== 'one-node' &&
      sides.far.length > 0 &&
      [...sides.far, ...sides.near].every((node) => this.nodes.includes(node));
    this.sides = isPossible ? new SideChoice(sides, config.concurrency, this.sidesPrng) : null;
    for (const { dispatch } of this.threads) if (dispatch !== null) this.chooseSide(dispatch);
    return isPossible;
  }

  /** From now on, some writes that go to this node wait for up to `timeoutMs`. See `WaitingWrites`. */
  startWaiting(node: NodeId, timeoutMs: number, onWrite: () => void): void {
    const entrance = this.nodes.includes(node) ? node : undefined;
    this.waiting = new WaitingWrites(entrance, this.threads.length, timeoutMs, onWrite);
  }

  get isWaiting(): boolean {
    return (this.waiting?.threads.size ?? 0) > 0;
  }

  /** The writes that are still waiting time out now. */
  endWaiting(nowNs: number): void {
    for (const number of this.waiting?.threads ?? []) {
      const { client } = this.threadOf(number);
      client.giveUp(nowNs);
      this.options.setTimer(number, client.timerNs);
    }
    this.waiting = undefined;
  }

  /** When the oldest operation in flight was invoked; infinite if there is none. */
  get oldestOpenNs(): number {
    return Math.min(...this.threads.map(({ dispatch, sinceNs }) => (dispatch === null ? Infinity : sinceNs)));
  }

  /** Does nothing unless the run spares keys. */
  spareKeysInUse(): void {
    this.spared?.spareInUse();
  }

  /** Switches to another generator. */
  play(generator: Generator): void {
    const previous = this.interpreter.swap(generator);
    this.suspended ??= previous;
  }

  /**
   * Continues the workload where it stopped, at a modest rate. From now on the clients' events go to `handle` instead
   * of the history.
   */
  resumeUnrecorded(handle: (op: Op) => void): void {
    this.playUnrecorded(
      stagger(resumedIntervalMs, this.suspended ?? this.interpreter.swap(exhausted)),
      handle,
    );
  }

  /** The same with another generator. */
  playUnrecorded(generator: Generator, handle: (op: Op) => void): void {
    this.record = (op) => {
      this.diverted++;
      handle(op);
    };
    this.play(generator);
  }

  /** Declares that a node serves this kind of action, so that its 404 refers to the key. */
  addRoute(node: NodeId, kind: ActionKind): void {
    this.routes.add(routeName(node, kind));
  }

  /** Switches to the final reads. */
  startFinalReads({ members = this.nodes, adapt = (reads) => reads }: FinalReadOptions = {}): void {
    const { workload, sessions, converges } = this.options;
    const { interpreter } = this;
    const keys = [...interpreter.keys, ...this.extraKeys].map((key) => ({
      key,
      crashes: interpreter.crashes(key),
      isSpared: this.spared?.keys.has(key) === true,
    }));
    this.play(adapt(workload.finalGenerator({ ...this.workloadOptions, members }, keys)));
    if (converges === undefined || sessions === 'roaming') return;
    // The final reads visit every node, so sessions that are bound to one node must end.
    interpreter.renewProcesses();
    for (const { client } of this.threads) client.choice.endSession();
  }

  recordNemesis(event: NemesisEvent, nowNs: number): void {
    const op = this.interpreter.nemesis(event, nowNs);
    this.spared?.observe(op);
    this.options.record({ ...op, index: op.index - this.diverted });
  }

  view(nowNs: number): Pick<RunView, 'operations' | 'mismatches' | 'latencyMs'> {
    return {
      operations: { ...this.counts, open: this.busy },
      mismatches: this.mismatches,
      latencyMs: this.latencies.quantiles(nowNs),
    };
  }

  get workloadOptions(): WorkloadOptions {
    const { config, sessions, converges } = this.options;
    const { nodes, concurrency, options } = config;
    const { nodes: members, service } = this;
    const stretch = stretchOf(paceOf(config));
    return {
      nodes,
      members,
      concurrency,
      sessions,
      service,
      options,
      stretch,
      ...(converges && { converges }),
    };
  }

  private createClient(thread: number): Client {
    const { nodes, prng, onWrite, onResponse } = this.options;
    const send = (node: NodeId, request: WireRequest, timeoutMs: number): number => {
      const process = this.diverted > 0 ? undefined : this.threads[thread]?.dispatch?.process;
      const id = this.options.send(node, request, timeoutMs, process);
      this.senders.set(id, thread);
      if (request.requestId !== undefined) this.replayableRequest = request;
      return id;
    };
    const count = (probe: string): void => {
      this.probes[probe] = (this.probes[probe] ?? 0) + 1;
    };
    return new Client({
      ...this.options,
      home: homeOf(thread, nodes),
      prng: prng.fork(`client-${thread}`),
      port: { send, count, onWrite, onResponse },
      routes: this.routes,
    });
  }

  private chooseSide({ thread, invocation }: Dispatch): void {
    const side = this.sides?.choose(thread, this.observers.includes(invocation.f)) ?? null;
    this.threadOf(thread).client.choice.side = side;
  }

  /** The node to try first. Only the workload's own generator leaves the choice to the routing. */
  private chooseNode({ thread, invocation }: Dispatch): NodeId {
    const isReadOnly = this.observers.includes(invocation.f);
    const usual = invocation.node ?? invocation.entry ?? this.threadOf(thread).client.entryNode(isReadOnly);
    if (this.routing === undefined || this.suspended !== undefined) return usual;
    return this.routing.route(thread, invocation, isReadOnly, usual);
  }

  private invoke(dispatch: Dispatch, nowNs: number): void {
    const { invocation, op } = dispatch;
    const thread = this.threadOf(dispatch.thread);
    this.chooseSide(dispatch);
    const node = this.chooseNode(dispatch);
    thread.dispatch = dispatch;
    thread.sinceNs = nowNs;
    thread.results = [];
    thread.hasChanged = false;
    for (const key of this.options.workload.keysOf?.(invocation) ?? []) this.extraKeys.add(key);
    this.spared?.observe(op);
    const { index, timeNs, process, type, f, key, value } = op;
    this.record(
      key === undefined
        ? { index, timeNs, process, type, f, value, node }
        : { index, timeNs, process, type, f, key, value, node },
    );
    this.execute(thread, dispatch, this.options.workload.action(invocation, this.service), node, nowNs);
  }

  private execute(
    thread: Thread,
    { process, invocation, thread: number }: Dispatch,
    action: Action,
    node: NodeId,
    nowNs: number,
  ): void {
    thread.action = action;
    const { hasChanged } = thread;
    const isReadOnly = this.observers.includes(invocation.f) || isObserver(action.kind);
    const isPinned = invocation.node !== undefined;
    const waits = !isReadOnly && this.waiting?.admits(number, node) === true;
    const timeoutMs = waits ? this.waiting!.timeoutMs : invocation.timeoutMs;
    thread.client.invoke(
      { process, action, isObserver: isReadOnly, hasChanged, node, isPinned, timeoutMs, variant: invocation },
      nowNs,
    );
    this.options.setTimer(number, thread.client.timerNs);
  }

  /**
   * Follows each client step: updates the timer, then starts the operation's next action or records its completion.
   */
  private afterStep(number: number, result: ClientResult | null, nowNs: number): void {
    const thread = this.threadOf(number);
    this.options.setTimer(number, thread.client.timerNs);
    if (result === null) return;
    this.waiting?.threads.delete(number);
    const { dispatch, action } = thread;
    assert(dispatch !== null && action !== null, 'a completion must match the invocation of its thread');
    const { invocation } = dispatch;
    if (result.type === 'ok') {
      thread.results = [...thread.results, result.result];
      thread.hasChanged ||= !isObserver(action.kind);
      const next = this.options.workload.nextAction?.(invocation, thread.results, this.service) ?? null;
      if (next !== null) return this.execute(thread, dispatch, next, result.node, nowNs);
    }
    thread.dispatch = null;
    this.sides?.onCompleted(number);
    const hasTimedOut = nowNs - thread.sinceNs >= this.options.attemptTimeoutMs * 1e6;
    if (this.routing?.onCompleted(number, result.node, hasTimedOut) === true) thread.endsSession = true;
    this.complete(thread, dispatch, result, nowNs);
  }

  private complete(thread: Thread, dispatch: Dispatch, result: ClientResult, nowNs: number): void {
    const { invocation } = dispatch;
    const { workload, amend } = this.options;
    const mustEndSession = thread.endsSession;
    thread.endsSession = false;
    const isOk = result.type === 'ok';
    const actual: Completion = {
      type: result.type,
      value: isOk ? workload.completed(invocation, result.result, thread.results) : invocation.value,
      ...(!isOk && { error: result.error }),
      node: result.node,
      endsSession: mustEndSession || (!isOk && result.endsSession === true),
      ...result.refused,
    };
    const { isRecorded } = this;
    const completion = isRecorded && amend ? amend(dispatch.op, actual, nowNs) : actual;
    const { type } = completion;
    if (isRecorded) {
      this.counts[type]++;
      if (type === 'ok') this.latencies.add((nowNs - thread.sinceNs) / 1e6, nowNs);
    }
    const op = this.interpreter.complete(dispatch.thread, completion, nowNs);
    if (isRecorded && foundAnotherValue(op)) this.mismatches++;
    this.spared?.observe(op);
    this.record(op);
    if (invocation.endsSession === true || mustEndSession || type === 'info')
      thread.client.choice.endSession();
  }

  private threadOf(number: number): Thread {
    const thread = this.threads[number];
    assert(thread !== undefined, `there is no thread ${number}`);
    return thread;
  }
}

/** The node that a thread's client tries first. */
function homeOf(thread: number, nodes: readonly NodeId[]): NodeId {
  const home = nodes[thread % nodes.length];
  assert(home !== undefined, 'at least one node is required');
  return home;
}
