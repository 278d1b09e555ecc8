/** Has a `Script` play each action of a generated run as steps of a directed test, and stops at a broken promise. */
import type { NodeId } from '../../base/ids.ts';
import { fieldsOf } from '../../base/json.ts';
import { Facts, type Cluster } from '../../checkers/promises/facts.ts';
import { firstBroken } from '../../checkers/promises/index.ts';
import { logDifferences, LogRecorder } from '../../checkers/promises/logRule.ts';
import { retryGapMaxMs } from '../../checkers/promises/outcomeRules.ts';
import { searchEvents } from '../../checkers/promises/record.ts';
import type { NodeResponse } from '../../client/client.ts';
import type { ObservedMessage } from '../../contract/breakpoint.ts';
import type { NemesisEvent, Op } from '../../contract/event.ts';
import type { BreakpointReport } from '../../contract/runtime.ts';
import type { Statement } from '../../contract/statement.ts';
import type { Completion } from '../../generator/interpreter.ts';
import type { DirectedRun, Director, Next } from '../../run/director.ts';
import { waitUntil, type Waits } from '../../run/waits.ts';
import type { OperationStep, Start, Step, Stop } from '../directedTest.ts';
import { Patience } from '../patience.ts';
import { Script } from '../script.ts';
import { Situation } from '../situation.ts';
import {
  actionsOfSeries,
  beginsAtStartUp,
  valueLimit,
  type DrawnFault,
  type SearchAction,
  type Send,
  type Series,
  type SetFaults,
} from './actions.ts';

/** The promises are checked before each wait this long. A look at all copies has none, so it is judged as a whole. */
const checkedWaitMs = 500;
/** Time for a node to act on a message. */
const reactionMs = 10;

export interface SearchScript {
  readonly actions: readonly SearchAction[];
  /** A real run cannot be shrunk. So its promises are checked before every wait, and it ends close to its failure. */
  readonly isReal: boolean;
  readonly recordsLogs?: boolean;
}

export class SearchDirector implements Director {
  readonly readsAll = true;
  readonly warnings = [];
  private readonly run: DirectedRun;
  private readonly statement: Statement;
  private readonly cluster: Cluster;
  private readonly waits: Waits;
  private readonly history: Op[] = [];
  /** The processes by the numbers of the actions. */
  private numbered: readonly NodeId[];
  /** The faults in force, by the name that stops them. */
  private active = new Map<string, { readonly start: string; readonly node: NodeId | undefined }>();
  private skews: readonly DrawnFault[] = [];
  private played = 0;
  private script: Script | undefined;
  /** The sender of the last message to the process that is observed. */
  private lastHeard: NodeId | undefined;
  /** The messages of the node at which faults are about to change. */
  private messages: ObservedMessage[] = [];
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

  dispatch(): Next {
    for (const value of this.details.splice(0)) this.record(searchEvents.request, value);
    return this.waits.next().value ?? 'done';
  }

  observe(op: Op): void {
    this.history.push(op);
    this.logs?.observe(op);
    this.script?.handle(op);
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

  onBreakpoint(report: BreakpointReport): void {
    if (report.kind === 'breakpoint-set') this.messages = [];
    else {
      this.messages.push(report.message);
      if (report.message.direction === 'received') this.lastHeard = report.message.peer;
    }
    this.script?.onBreakpoint(report);
  }

  onEnd(): void {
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
      else yield* 'faults' in action ? this.change(action) : this.play([action]);
      if (isLongWait) waitedMs = this.run.port.nowNs / 1e6;
    }
    yield* this.play([{ wait: 'answers' }]);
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
    const { port, clients } = this.run;
    const {
      send,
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
      return yield* this.play(interrupt ? this.changesTo(interrupt.faults) : []);
    if (awaitsMessageMs !== undefined) yield* this.awaitMessage(node, awaitsMessageMs);
    yield* waitUntil(port, () => clients.busy < overlap);
    // A script counts the messages of its node 1.
    const order = [...new Set([node, ...this.numbered])];
    const step: OperationStep = {
      ...details,
      ask: send,
      key,
      value,
      at: 1,
      by: order.indexOf(this.numbered[by - 1]!) + 1,
      expect: 'anything',
      isLeftOpen: true,
      timeoutMs: 1000 * patience,
      ...(interrupt && {
        interrupt: { after: interrupt.after, by: this.changesTo(interrupt.faults, order) },
      }),
    };
    yield* this.play([step], order);
    const { index } = this.history.findLast(({ type }) => type === 'invoke')!;
    if (Object.keys(details).length > 0) this.record(searchEvents.request, { op: index, ...details });
  }

  private *sendAll(series: Series): Waits {
    for (const action of actionsOfSeries(series))
      yield* 'send' in action ? this.send(action) : this.play([action]);
  }

  /** The node's traffic stands still from the message until the new faults are in force. No history shows that, so no restart falls into it. */
  private *change({ faults, atMessage }: SetFaults): Waits {
    if (atMessage === undefined) return yield* this.play(this.changesTo(faults));
    const { port } = this.run;
    const { node, after, withinMs } = atMessage;
    const isAwaited = ({ direction, count }: ObservedMessage): boolean =>
      direction === after.direction && count === after.count;
    this.messages = [];
    port.setBreakpoint({ node: this.numbered[node - 1]!, after });
    yield* waitUntil(port, () => this.messages.some(isAwaited), port.inMs(withinMs));
    yield* this.play([{ wait: reactionMs }]);
    const steps = this.changesTo(faults);
    yield* this.play(steps.filter((step) => 'start' in step));
    port.clearBreakpoint();
    yield* this.play(steps.filter((step) => 'stop' in step));
  }

  private *awaitMessage(node: NodeId, limitMs: number): Waits {
    const { port } = this.run;
    this.lastHeard = undefined;
    port.setBreakpoint({ node, after: null });
    yield* waitUntil(port, () => this.lastHeard !== undefined, port.inMs(limitMs));
    port.clearBreakpoint();
    this.lastHeard = undefined;
    yield* this.play([{ wait: reactionMs }]);
  }

  /** The last node to respond to the proxy before it acknowledges a write is taken for the leader. That only aims faults. */
  private *retry(action: Send): Waits {
    const { port } = this.run;
    const { value } = action;
    yield* this.play([{ wait: 'answers' }]);
    const endNs = port.inMs(1000 * this.statement.patience);
    if (this.proxy !== undefined) port.setBreakpoint({ node: this.proxy, after: null });
    let isServed = false;
    for (let attempt = 0, isLast = false; !isServed && !isLast; attempt++) {
      if (attempt > 0) yield* this.play([{ wait: retryGapMaxMs / 2 }]);
      isLast = port.nowNs >= endNs;
      yield* this.send(value === undefined ? action : { ...action, value: value + attempt * valueLimit });
      yield* this.play([{ wait: 'answers' }]);
      isServed = this.lastOfClients?.type === 'ok';
    }
    port.clearBreakpoint();
    if (isServed && action.send !== 'read' && this.lastHeard !== undefined)
      this.numbered = [...new Set([this.lastHeard, ...this.numbered])];
  }

  private isAway(node: NodeId): boolean {
    return [...this.active.values()].some(
      (each) => each.node === node && ['kill', 'pause'].includes(each.start),
    );
  }

  /** The steps that replace the faults in force, for a script that numbers the processes in this order. */
  private changesTo(faults: readonly DrawnFault[], order = this.numbered): readonly (Start | Stop)[] {
    const { killedMax = Infinity } = this.statement;
    const before = this.active;
    const named = (group: readonly number[] = []): NodeId[] =>
      group.map((number) => this.numbered[number - 1]!);
    const numbers = (group: readonly number[]): number[] =>
      named(group).map((node) => order.indexOf(node) + 1);
    let killed = [...before.values()].filter(({ start }) => start === 'kill').length;
    const steps: (Start | Stop)[] = [];
    this.active = new Map();
    for (const [at, { nodes, from, to, ...rest }] of this.withLastingSkew(faults).entries()) {
      const skewName = at === 0 ? 'skew' : `skew-${at + 1}`;
      const as =
        rest.start === 'clock' ? skewName : JSON.stringify([rest, named(nodes), named(from), named(to)]);
      const isNew = !before.has(as) && !this.active.has(as);
      if (isNew && rest.start === 'kill' && ++killed > killedMax) continue;
      this.active.set(as, { start: rest.start, node: named(nodes)[0] });
      if (!isNew) continue;
      if (nodes !== undefined) steps.push({ ...rest, as, nodes: numbers(nodes) });
      else if (from && to) steps.push({ ...rest, as, from: numbers(from), to: numbers(to) });
      else steps.push({ ...rest, as, target: 'all', bytesPerSecond: null });
    }
    for (const [as, { start }] of before) if (!this.active.has(as)) steps.push({ stop: start, as });
    if (steps.some((step) => 'stop' in step)) this.record(searchEvents.ending, {});
    return steps;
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

  /** The script expects nothing, and looks for no leader. It is told of the proxy as a node, so that faults can name it. */
  private *play(steps: readonly Step[], order = this.numbered): Waits {
    const { run } = this;
    this.script = new Script(
      steps,
      { ...run, members: order },
      {
        leadership: 'none',
        candidate: order[0]!,
        keySuffix: '',
        lateReads: null,
        looksAgain: false,
        situation: new Situation(run, false),
        patience: new Patience({ hasLeader: false, pace: undefined, settling: undefined }),
        hasFixedLeader: false,
        endsWhenUnmet: false,
        timeoutMs: 1000 * this.statement.patience,
        withinMs: undefined,
        conditions: [],
        warn: () => undefined,
      },
    );
    for (;;) {
      const next = this.script.dispatch(run.port.nowNs);
      if (next === 'done') return;
      yield next;
    }
  }

  private record(f: string, value: NemesisEvent['value']): void {
    this.run.clients.recordNemesis({ f, value }, this.run.port.nowNs);
  }
}
