/**
 * Leads a run through the steps of a directed test: operations one by one, faults between them. A step ends when its
 * operation has, or when the fault has taken effect. The run heals, reads and judges as always.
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

/** Where somebody leads, others may have to notice first that he is gone, and to elect the next one. */
const patienceMs = { none: 8_000, told: 15_000, untold: 15_000 } as const;
const exchangeMsUsual = 500;
/** What is sent every interval has arrived after two; and busy machines are late. */
const exchanges = 2;
const lateMs = 1_000;

/** Whether somebody leads, and nodes say who. */
export type Leadership = 'none' | 'told' | 'untold';

export class Script implements Lead {
  private readonly run: LedRun;
  private readonly steps: Step[];
  private readonly leadership: Leadership;
  readonly readsAll: true | undefined;
  readonly warnings: string[] = [];
  /** Who plays which number; null while somebody leads, and nobody knows who. */
  private cast: readonly NodeId[] | null = null;
  private asking: Asking | null = null;
  private repeating: Repeating | null = null;
  private interruption: Interruption | null = null;
  private sweeping: Sweeping | null = null;
  /** The steps that are left of the sweep's current round. */
  private round: Step[] = [];
  private sweptKeys = 0;
  /** The node that served the last successful operation. */
  private served: NodeId | null = null;
  /** The next operation that succeeds shows who leads. */
  private isRecasting = false;
  private untilNs = 0;
  private isWaitingForAnswers = false;
  /** The values that were written instead of those of the test. */
  private readonly written = new Map<Json, Json>();
  /** What was sent, by the value of the test. */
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
      if (swept < total) this.warnings.push(`a sweep covered only ${swept} of ${total} message boundaries`);
      this.sweeping = null;
      return;
    }
    this.sweptKeys += 1;
    this.round = [{ wait: 'answers' }, ...steps];
    if (this.leadership === 'none' || sweeping.isRecording) return;
    // Number 1 may have been deposed without knowing it yet.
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

  /** In a small cluster there may be none of the nodes that are meant. */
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
    // Behind a proxy the node that answers may be another one.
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

  /** A program that recovers slowly from a sweep's many faults ends the sweep, and the earlier rounds still count. */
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

  /** Without a Request-Id nobody could tell that it comes again. */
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
    // Where nobody says who leads, whoever takes the first operation does.
    this.served = asking.success.completion.node ?? null;
    this.cast ??= this.castBy(this.served);
    if (this.isRecasting) this.recast(this.served);
    this.isRecasting = false;
  }

  /** Whether the parts are given out, or nobody will say any more who leads. */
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

  /** Whom an operation is asked of, in turn. As long as nobody is known to lead, anybody may. */
  private nodesAt(at: number | AnyOf): readonly NodeId[] {
    const { members, entrances } = this.run;
    if (this.cast === null) return entrances;
    if (typeof at === 'number') return [this.entranceOf(at)];
    const numbers = members.map((_, index) => index + 1).slice(at === 'any' ? 0 : 1);
    return numbers.map((number) => this.entranceOf(number));
  }

  /** Behind proxies, numbers are those of the proxies, and there may be fewer. */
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

  /** A value as it was written in the end, also inside of a cas. */
  private asWritten(value: Json): Json {
    return Array.isArray(value)
      ? (value as readonly Json[]).map((one) => this.asWritten(one))
      : (this.written.get(value) ?? value);
  }
}
