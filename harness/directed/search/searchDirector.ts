/** Plays the actions of a generated run, and stops at a broken promise. */
import type { NodeId } from '../../base/ids.ts';
import { fieldsOf } from '../../base/json.ts';
import { Facts, type Cluster } from '../../checkers/promises/facts.ts';
import { firstBroken } from '../../checkers/promises/index.ts';
import { logDifferences, LogRecorder } from '../../checkers/promises/logRule.ts';
import { retryGapMaxMs } from '../../checkers/promises/outcomeRules.ts';
import { searchEvents } from '../../checkers/promises/record.ts';
import type { NodeResponse } from '../../client/client.ts';
import type { NemesisEvent, Op } from '../../contract/event.ts';
import type { DeclaredFault } from '../../contract/schedule.ts';
import type { Statement } from '../../contract/statement.ts';
import type { Completion } from '../../generator/interpreter.ts';
import { awaitAnswers, awaitFaults, awaitRestarts, invoke, record } from '../../run/actions.ts';
import type { DirectedRun, Director, Next } from '../../run/director.ts';
import { sleep, waitUntil, type Waits } from '../../run/waits.ts';
import { playInterrupted } from '../interruption.ts';
import { nodeListsOf, withFirst } from '../numbering.ts';
import {
  actionsOfSeries,
  beginsAtStartUp,
  valueLimit,
  type DrawnFault,
  type Pause,
  type SearchAction,
  type Send,
  type Series,
  type SetFaults,
} from './actions.ts';

/** The promises are checked before each wait this long. A look at all copies has none, so it is judged as a whole. */
const checkedWaitMs = 500;
/** Time for a node to act on a message. */
const reactionMs = 10;
/** Messages that a fault has kept waiting arrive together when it ends, so threads are then held for this long. */
const backlogMs = 100;

export interface SearchScript {
  readonly actions: readonly SearchAction[];
  /** A real run cannot be shrunk. So its promises are checked before every wait, and it ends close to its failure. */
  readonly isReal: boolean;
  readonly recordsLogs?: boolean;
}

/** Starts a fault under a name, or stops the one that has it. */
type Change = DeclaredFault | { readonly stop: string; readonly as: string; readonly hasBacklog: boolean };

interface ActiveFault {
  readonly start: string;
  readonly node: NodeId | undefined;
  readonly hasBacklog: boolean;
}

export class SearchDirector implements Director {
  readonly readsAll = true;
  readonly warnings = [];
  private holdsUntilNs = 0;
  private readonly run: DirectedRun;
  private readonly statement: Statement;
  private readonly cluster: Cluster;
  private readonly waits: Waits;
  private readonly history: Op[] = [];
  /** The processes by the numbers of the actions. */
  private numbered: readonly NodeId[];
  /** The faults in force, by the name that stops them. */
  private active = new Map<string, ActiveFault>();
  private skews: readonly DrawnFault[] = [];
  private played = 0;
  /** The details of requests, until they can be recorded. */
  private readonly details: NemesisEvent['value'][] = [];
  private readonly logs: LogRecorder | undefined;
  private lastResponse: NodeResponse['outcome'] | undefined;

  constructor(script: SearchScript, statement: Statement, cluster: Cluster, run: DirectedRun) {
    this.run = run;
    this.statement = statement;
    this.cluster = cluster;
    this.logs = script.recordsLogs === true ? new LogRecorder() : undefined;
    this.numbered = [...new Set([...run.members, ...run.entrances])];
    this.waits = this.playAll(script);
  }

  get holdsThreads(): boolean {
    return this.run.port.nowNs < this.holdsUntilNs;
  }

  dispatch(): Next {
    for (const value of this.details.splice(0)) this.record(searchEvents.request, value);
    const next = this.waits.next().value;
    if (next === undefined) return 'done';
    const stopsHolding = this.holdsThreads && this.holdsUntilNs < (next.untilNs ?? Infinity);
    return stopsHolding ? { untilNs: this.holdsUntilNs } : next;
  }

  observe(op: Op): void {
    this.history.push(op);
    this.logs?.observe(op);
  }

  onResponse({ outcome }: NodeResponse): void {
    this.lastResponse = outcome;
  }

  amend({ index, f }: Op, completion: Completion): Completion {
    if (completion.type !== 'ok') return completion;
    const { body, logOf } = this.lastResponse ?? {};
    const clock = this.statement.data === 'causal' ? fieldsOf(body)['vector_clock'] : undefined;
    if (f === 'write' && clock !== undefined) this.details.push({ op: index, clock });
    if (f === 'read' && this.logs !== undefined && logOf !== undefined)
      this.details.push({ op: index, logs: this.logs.changes(this.run.members, logOf) });
    return completion;
  }

  onEnd(): void {
    this.holdsUntilNs = 0;
    this.record(searchEvents.ending, {});
    this.record('recovery-waived', {});
    const broken = firstBroken(this.history, this.statement, this.cluster);
    if (broken === undefined) return;
    const { rule, item } = broken.promise;
    const { key, operation } = broken.request;
    this.record(searchEvents.stopped, {
      rule,
      item,
      op: operation.invocation.index,
      key,
      played: this.played,
    });
  }

  private get proxy(): NodeId | undefined {
    return this.numbered[this.run.members.length];
  }

  private get lastOfClients(): Op | undefined {
    return this.history.findLast(({ process }) => process !== 'nemesis');
  }

  private get lastInvocation(): Op {
    return this.history.findLast(({ type }) => type === 'invoke')!;
  }

  private get hasLastCompleted(): boolean {
    const { lastInvocation } = this;
    return this.history.findLast(({ process }) => process === lastInvocation.process) !== lastInvocation;
  }

  private *playAll({ actions, isReal }: SearchScript): Waits {
    let isOutdated = true;
    let waitedMs = 0;
    let checkedOp: Op | undefined;
    if (beginsAtStartUp(actions)) this.record(searchEvents.startUp, {});
    for (const { ifOutdated, ...action } of actions) {
      const waitMs = 'wait' in action && action.wait !== 'answers' ? action.wait : 0;
      const isLongWait = waitMs >= checkedWaitMs;
      // Only a request breaks a promise, so waits with none between them need one check.
      if ((isLongWait || (isReal && waitMs > 0)) && checkedOp !== this.lastOfClients) {
        checkedOp = this.lastOfClients;
        if (firstBroken(this.history, this.statement, this.cluster) !== undefined) break;
      }
      if (isLongWait && ifOutdated) isOutdated = this.hasOutdatedReadSince(waitedMs);
      this.played++;
      if (ifOutdated && !isOutdated) continue;
      if ('send' in action) yield* action.retries ? this.retry(action) : this.send(action);
      else if ('series' in action) yield* this.sendAll(action);
      else yield* 'faults' in action ? this.change(action) : this.pause(action);
      if (isLongWait) waitedMs = this.run.port.nowNs / 1e6;
    }
    yield* awaitAnswers(this.run);
  }

  /** Also true if there was no read, as in a run that has been shrunk. */
  private hasOutdatedReadSince(sinceMs: number): boolean {
    const facts = new Facts(this.history, this.statement, this.cluster);
    const reads = facts.requests.filter(
      ({ kind, isOk, start }) => kind === 'read' && isOk && start >= sinceMs,
    );
    return (
      reads.length === 0 ||
      reads.some((read) => facts.missedBy(read, facts.updatesBefore(read)).length > 0) ||
      reads.some((read) => [...logDifferences(read, facts)].length > 0) ||
      reads.some((read) => reads.some(({ key, value }) => key === read.key && value !== read.value))
    );
  }

  private *send(action: Send): Waits {
    const { run } = this;
    const {
      send: f,
      key,
      value = null,
      at,
      by = at,
      interrupt,
      awaitsMessageMs,
      retries: _,
      ...details
    } = action;
    const { overlap = 1, patience } = this.statement;
    const node = this.numbered[at - 1]!;
    if (this.isAway(this.proxy ?? node))
      return yield* this.apply(interrupt ? this.changesTo(interrupt.faults) : []);
    if (awaitsMessageMs !== undefined) yield* this.awaitMessage(node, awaitsMessageMs);
    yield* waitUntil(run.port, () => run.clients.busy < overlap);
    const request = { f, key, ...details, node: this.entranceOf(at), value, timeoutMs: 1000 * patience };
    const send = (): void => invoke(run, request, this.entranceOf(by));
    if (interrupt === undefined) send();
    else {
      const changes = this.changesTo(interrupt.faults);
      yield* playInterrupted(run, {
        node,
        after: interrupt.after,
        invoke: send,
        hasCompleted: () => this.hasLastCompleted,
        changes: this.apply(changes, awaitFaults),
        operation: changes.some((change) => 'fault' in change) ? { f, key } : null,
      });
      yield* awaitRestarts(run);
    }
    if (Object.keys(details).length > 0)
      this.record(searchEvents.request, { op: this.lastInvocation.index, ...details });
  }

  private entranceOf(number: number): NodeId {
    const { entrances } = this.run;
    return entrances.find((node) => node === this.numbered[number - 1]) ?? entrances[0]!;
  }

  private pause({ wait }: Pause): Waits {
    return wait === 'answers' ? awaitAnswers(this.run) : sleep(this.run.port, wait);
  }

  private *sendAll(series: Series): Waits {
    for (const action of actionsOfSeries(series))
      yield* 'send' in action ? this.send(action) : this.pause(action);
  }

  /** The node's traffic stands still from the message until the new faults are in force. No history shows that, so no restart falls into it. */
  private *change({ faults, atMessage, holdsThreads }: SetFaults): Waits {
    this.holdsUntilNs = holdsThreads === true ? Infinity : 0;
    if (atMessage === undefined) return yield* this.apply(this.changesTo(faults));
    const { port, breakpoint } = this.run;
    const { node, after, withinMs } = atMessage;
    breakpoint.set({ node: this.numbered[node - 1]!, after });
    yield* waitUntil(port, () => breakpoint.hit !== undefined, port.inMs(withinMs));
    yield* sleep(port, reactionMs);
    const changes = this.changesTo(faults);
    yield* this.apply(changes.filter((change) => 'fault' in change));
    breakpoint.clear();
    yield* this.apply(changes.filter((change) => 'stop' in change));
  }

  private *apply(changes: readonly Change[], awaitEach = awaitRestarts): Waits {
    const { faults, port } = this.run;
    for (const change of changes) {
      if ('stop' in change && change.hasBacklog)
        this.holdsUntilNs = Math.max(this.holdsUntilNs, port.inMs(backlogMs));
      if ('stop' in change) faults.stop(change.stop, false, change.as);
      else faults.inject(change.fault, change.params);
      yield* awaitEach(this.run);
    }
  }

  private *awaitMessage(node: NodeId, limitMs: number): Waits {
    const { port, breakpoint } = this.run;
    breakpoint.set({ node, after: null });
    yield* waitUntil(port, () => breakpoint.lastReceived !== undefined, port.inMs(limitMs));
    breakpoint.clear();
    yield* sleep(port, reactionMs);
  }

  /** The last node to respond to the proxy before it acknowledges a write is taken for the leader. That only aims faults. */
  private *retry(action: Send): Waits {
    const { port, breakpoint } = this.run;
    const { value } = action;
    yield* awaitAnswers(this.run);
    const endNs = port.inMs(1000 * this.statement.patience);
    if (this.proxy !== undefined) breakpoint.set({ node: this.proxy, after: null });
    let isServed = false;
    for (let attempt = 0, isLast = false; !isServed && !isLast; attempt++) {
      if (attempt > 0) yield* sleep(port, retryGapMaxMs / 2);
      isLast = port.nowNs >= endNs;
      yield* this.send(value === undefined ? action : { ...action, value: value + attempt * valueLimit });
      yield* awaitAnswers(this.run);
      isServed = this.lastOfClients?.type === 'ok';
    }
    breakpoint.clear();
    const leader = this.proxy && breakpoint.lastReceived?.peer;
    if (isServed && action.send !== 'read' && leader !== undefined)
      this.numbered = withFirst(leader, this.numbered);
  }

  private isAway(node: NodeId): boolean {
    return [...this.active.values()].some(
      (each) => each.node === node && ['kill', 'pause'].includes(each.start),
    );
  }

  /** Makes these the faults in force, and returns the changes that bring that about. */
  private changesTo(faults: readonly DrawnFault[]): readonly Change[] {
    const { killedMax = Infinity } = this.statement;
    const before = this.active;
    let killed = [...before.values()].filter(({ start }) => start === 'kill').length;
    const changes: Change[] = [];
    this.active = new Map();
    for (const [at, { start, nodes, from, to, ...others }] of this.withLastingSkew(faults).entries()) {
      const lists = nodeListsOf({ nodes, from, to }, this.numbered);
      if (lists === undefined) continue;
      const as = start === 'clock' ? `skew-${at}` : JSON.stringify([start, others, lists]);
      const isNew = !before.has(as) && !this.active.has(as);
      if (isNew && start === 'kill' && ++killed > killedMax) continue;
      this.active.set(as, {
        start,
        node: lists.nodes?.[0],
        hasBacklog: start === 'pause' || others.mode === 'hold',
      });
      const aim = (lists.nodes ?? lists.from) ? lists : { target: 'all', bytesPerSecond: null };
      if (isNew) changes.push({ fault: start, params: { ...others, ...aim, as } });
    }
    for (const [as, { start, hasBacklog }] of before)
      if (!this.active.has(as)) changes.push({ stop: start, as, hasBacklog });
    if (changes.some((change) => 'stop' in change)) this.record(searchEvents.ending, {});
    return changes;
  }

  /**
   * Clocks may be off, but none goes back: that would stop a correct timer on the time of day. So the first skews last for the
   * whole run, and a node falls behind by the others' moving ahead.
   */
  private withLastingSkew(faults: readonly DrawnFault[]): readonly DrawnFault[] {
    if (this.skews.length === 0) this.skews = faults.filter(({ start }) => start === 'clock');
    const all = this.run.members.map((_, at) => at + 1);
    const forward = this.skews.map(({ nodes = [], offsetMs = 0 }): DrawnFault => {
      const ahead = offsetMs < 0 ? all.filter((node) => !nodes.includes(node)) : nodes;
      return { start: 'clock', nodes: ahead, offsetMs: Math.abs(offsetMs) };
    });
    return [...forward, ...faults.filter(({ start }) => start !== 'clock')];
  }

  private record(f: string, value: NemesisEvent['value']): void {
    record(this.run, { f, value });
  }
}
