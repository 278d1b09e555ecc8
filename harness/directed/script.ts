/**
 * Drives a run through the steps of a directed test: one operation at a time, with faults in between. A step ends
 * when its operation completes or its fault has taken effect. Healing, final reads and checking then proceed as
 * usual.
 */
import type { NodeId } from '../../nodes/kernel/ids.ts';
import type { Json, WireRequest } from '../../nodes/kernel/wire.ts';
import { expectedEvent, type Expected } from '../checkers/expectations.ts';
import type { Op } from '../contract/event.ts';
import type { ScheduleEntry } from '../contract/schedule.ts';
import type { BreakpointReport } from '../contract/world.ts';
import { fromFunction, limit } from '../generator/index.ts';
import type { LedRun, Lead, Next } from '../run/lead.ts';
import { Asking } from './asking.ts';
import { Interruption } from './interruption.ts';
import { Repeating } from './repeating.ts';
import { Sweeping } from './sweeping.ts';
import type { AnyOf, Ask, DirectedTest, Group, Repeat, Start, Step } from './directedTest.ts';

/** Systems with a leader get extra time to detect its failure and elect a new one. */
const patienceMs = { none: 8_000, told: 15_000, untold: 15_000 } as const;
const exchangeMsUsual = 500;
/** Data that is sent every interval arrives within two intervals. `lateMs` adds slack for busy machines. */
const exchanges = 2;
const lateMs = 1_000;

/** Whether the system has a leader and, if so, whether nodes report it (`told`) or not (`untold`). */
export type Leadership = 'none' | 'told' | 'untold';

export class Script implements Lead {
  private readonly run: LedRun;
  private readonly steps: Step[];
  private readonly leadership: Leadership;
  readonly readsAll: true | undefined;
  readonly warnings: string[] = [];
  /** The nodes in the order of the test's node numbers. Null while the leader is unknown. */
  private cast: readonly NodeId[] | null = null;
  private asking: Asking | null = null;
  private repeating: Repeating | null = null;
  private interruption: Interruption | null = null;
  private sweeping: Sweeping | null = null;
  /** The remaining steps of the sweep's current round. */
  private round: Step[] = [];
  private sweptKeys = 0;
  /** The node that served the last successful operation. */
  private served: NodeId | null = null;
  /** Whether the next successful operation identifies the leader. */
  private isRecasting = false;
  private untilNs = 0;
  private isWaitingForAnswers = false;
  /** Maps each value in the test to the value that was actually written. */
  private readonly written = new Map<Json, Json>();
  /** Maps each value in the test to the request that was sent for it. */
  private readonly sent = new Map<Json, WireRequest>();

  constructor(
    { steps, readsAll }: Pick<DirectedTest, 'steps' | 'readsAll'>,
    run: LedRun,
    leadership: Leadership,
  ) {
    this.run = run;
    this.readsAll = readsAll;
    this.steps = [...steps];
    this.leadership = leadership;
  }

  private get patienceMs(): number {
    return patienceMs[this.leadership];
  }

  dispatch(nowNs: number): Next {
    const { clients, faults, port } = this.run;
    if (this.cast === null && !this.findLeader(nowNs)) return { untilNs: port.atMs(this.patienceMs) };
    for (;;) {
      const next = (this.interruption ?? this.asking ?? this.repeating)?.goOn(nowNs) ?? 'done';
      if (next !== 'done') return next;
      this.endInterruption();
      this.endAsking();
      if (nowNs < this.untilNs) return { untilNs: this.untilNs };
      if (faults.isBusy || (this.isWaitingForAnswers && clients.busy > 0)) return { untilNs: null };
      this.isWaitingForAnswers = false;
      const step = this.nextStep();
      if (step === undefined) return 'done';
      this.begin(step);
    }
  }

  hear(op: Op): void {
    if (op.process !== 'nemesis') (this.interruption?.asking ?? this.asking)?.hear(op);
  }

  onBreakpoint(report: BreakpointReport): void {
    this.interruption?.onReport(report);
  }

  private nextStep(): Step | undefined {
    if (this.sweeping !== null && this.round.length === 0) this.startRound(this.sweeping);
    return this.round.shift() ?? this.steps.shift();
  }

  private startRound(sweeping: Sweeping): void {
    const steps = sweeping.nextRound(`x${this.sweptKeys + 1}`, this.run.port.nowNs);
    if (steps === null) {
      const { swept, total } = sweeping.coverage;
      if (swept < total)
        this.warnings.push(
          `the sweep stopped early: it injected the fault at only ${swept} of the ${total} planned points during the operation`,
        );
      this.sweeping = null;
      return;
    }
    this.sweptKeys += 1;
    this.round = [{ wait: 'answers' }, ...steps];
    if (this.leadership === 'none' || sweeping.isRecording) return;
    // Node 1 may have been deposed without knowing it yet.
    const { leader } = this.run.faults;
    this.recast(leader === null || leader === this.cast?.[0] ? this.served : leader);
    this.isRecasting = true;
  }

  private recast(leader: NodeId | null): void {
    if (leader !== null && this.run.members.includes(leader)) this.cast = this.castBy(leader);
  }

  private begin(step: Step): void {
    const { faults, port } = this.run;
    if ('ask' in step) this.ask(step);
    else if ('repeat' in step) this.repeat(step);
    else if ('start' in step) this.start(step);
    else if ('sweep' in step) this.sweeping = new Sweeping(step, port.nowNs);
    else if ('stop' in step) faults.stop(step.stop, step.isFirst);
    else if (step.wait === 'answers') this.isWaitingForAnswers = true;
    else this.untilNs = port.inMs(step.wait === 'exchange' ? this.exchangeMs : step.wait);
  }

  /** Skips the fault if the cluster is too small to have any of its target nodes. */
  private start(step: Start): void {
    const params = this.paramsOf(step);
    if (Object.values(params).some((value) => Array.isArray(value) && value.length === 0)) return;
    this.run.faults.begin(step.start, params);
  }

  private get exchangeMs(): number {
    return exchanges * (this.run.settling?.intervalMs ?? exchangeMsUsual) + lateMs;
  }

  private ask(step: Ask): void {
    const { port, clients, entrances } = this.run;
    const { ask: f, key = 'x', value = null, at, by, until, interrupt } = step;
    if (at === 'each') {
      (this.sweeping === null ? this.steps : this.round).unshift(
        ...entrances.map((_, index): Ask => ({ ...step, at: index + 1 })),
      );
      return;
    }
    const nodes = this.nodesAt(at);
    // Behind a proxy, a different node may serve the request, so a rejection cannot be required.
    const isOpen = step.expect === 'refusal' && nodes.some((node) => !this.run.members.includes(node));
    const asking = new Asking({
      step: isOpen ? { ...step, expect: 'anything' } : step,
      nodes,
      value: this.asWritten(value),
      until: until === undefined ? undefined : this.asWritten(until),
      deadlineNs: port.inMs(
        until === undefined || step.expect === 'answer' ? this.patienceMs : this.exchangeMs,
      ),
      invoke: (attempt) => {
        // Sessions stay with one node, so each node has threads of its own.
        const index = entrances.indexOf(by === undefined ? attempt.node : this.entranceOf(by));
        const op = fromFunction(({ free }) => {
          const thread = free.find((each) => each % entrances.length === index);
          return { f, ...(key !== null && { key }), ...attempt, ...(thread !== undefined && { thread }) };
        });
        clients.play(limit(1, op));
        clients.dispatch(port.nowNs);
      },
      expected: (expected) => this.expect(expected),
    });
    const [node] = this.cast ?? [];
    if (interrupt === undefined || node === undefined) {
      this.asking = asking;
      return;
    }
    const after = interrupt.after === 'each' ? (this.sweeping?.boundary ?? null) : interrupt.after;
    const faults = interrupt.by.map((fault) => () => this.start(fault));
    const operation = { f, key: key ?? '' };
    this.interruption = new Interruption({ run: this.run, asking, operation, node, after, faults });
  }

  /** If a program is slow to recover from a sweep's many faults, the sweep ends early. Earlier rounds still count. */
  private expect(expected: Expected): void {
    const { sweeping, run } = this;
    if (sweeping === null || sweeping.isRecording || expected.outcome !== 'done')
      return run.clients.recordNemesis(expectedEvent(expected), run.port.nowNs);
    sweeping.abandon();
    this.round = this.round.filter((step) => 'stop' in step);
  }

  private endInterruption(): void {
    if (this.interruption?.isRecording === true) this.sweeping?.record(this.interruption.messages);
    this.interruption = null;
  }

  /** Skips requests without a Request-Id, since a node could not recognize them as duplicates. */
  private repeat({ repeat, at }: Repeat): void {
    const request = this.sent.get(repeat);
    if (request === undefined) return;
    const { port, requests } = this.run;
    const deadlineNs = port.inMs(this.patienceMs);
    this.repeating = new Repeating({ request, nodes: this.nodesAt(at), deadlineNs, requests });
  }

  private endAsking(): void {
    const { asking } = this;
    this.asking = null;
    this.repeating = null;
    if (asking?.success === undefined) return;
    const { identified } = this.run.clients;
    if (identified !== undefined) this.sent.set(asking.meant, identified);
    if (asking.isWrite) this.written.set(asking.meant, asking.value);
    // If nodes do not report the leader, the node that serves the first operation is assumed to be it.
    this.served = asking.success.completion.node ?? null;
    this.cast ??= this.castBy(this.served);
    if (this.isRecasting) this.recast(this.served);
    this.isRecasting = false;
  }

  /** Returns true once node numbers are assigned, or once it is pointless to keep waiting for a reported leader. */
  private findLeader(nowNs: number): boolean {
    const { faults, port } = this.run;
    const { leader, isLeaderUntold } = faults;
    if (this.leadership === 'none' || leader !== null) this.cast = this.castBy(leader);
    const isUntold = this.leadership === 'untold' || isLeaderUntold;
    return this.cast !== null || isUntold || nowNs >= port.atMs(this.patienceMs);
  }

  private castBy(leader: NodeId | null): readonly NodeId[] {
    const { members } = this.run;
    return leader === null ? members : [leader, ...members.filter((node) => node !== leader)];
  }

  /** The target nodes of an operation, to be tried in turn. While the leader is unknown, all nodes are targets. */
  private nodesAt(at: number | AnyOf): readonly NodeId[] {
    const { members, entrances } = this.run;
    if (this.cast === null) return entrances;
    if (typeof at === 'number') return [this.entranceOf(at)];
    const numbers = members.map((_, index) => index + 1).slice(at === 'any' ? 0 : 1);
    return numbers.map((number) => this.entranceOf(number));
  }

  /** Behind proxies, numbers refer to the proxies, of which there may be fewer. */
  private entranceOf(number: number): NodeId {
    const { entrances } = this.run;
    const node = this.cast?.[number - 1];
    const entrance = entrances.find((one) => one === node) ?? entrances[(number - 1) % entrances.length];
    if (entrance === undefined) throw new RangeError('no node accepts client requests');
    return entrance;
  }

  private paramsOf({ start: _, nodes, from, to, ...others }: Start): ScheduleEntry['params'] {
    const named = (group: Group): readonly NodeId[] =>
      typeof group === 'string'
        ? (this.cast ?? []).slice(group === 'all' ? 0 : 1)
        : group.flatMap((number) => this.cast?.[number - 1] ?? []);
    return {
      ...others,
      ...(nodes && { nodes: named(nodes) }),
      ...(from && { from: named(from) }),
      ...(to && { to: named(to) }),
    };
  }

  /** Replaces a value in the test with the one that was actually written, including inside a cas. */
  private asWritten(value: Json): Json {
    return Array.isArray(value)
      ? (value as readonly Json[]).map((one) => this.asWritten(one))
      : (this.written.get(value) ?? value);
  }
}
