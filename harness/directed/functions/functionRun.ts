/**
 * The run of a user's test function. It does what the function calls for, and records that. It sends nothing by itself, because the
 * program need have none of a model's operations. It ends with the function, and heals nothing: the cluster is closed next.
 */
import type { RunObservations } from '../../contract/evidence.ts';
import {
  functionLimits,
  type FromFunction,
  type OperationCall,
  type Participant,
  type RunCall,
} from '../../contract/functionCalls.ts';
import { functionEvents, type TestEnding } from '../../contract/functionEvents.ts';
import type { Roster } from '../../contract/roster.ts';
import type { Command, Report } from '../../contract/runtime.ts';
import type { RunView } from '../../contract/runView.ts';
import { noModelName } from '../../contract/submission.ts';
import type { PlannedRun } from '../../run/plannedRun.ts';
import { timingsDefault, type RunnerOptions } from '../../run/runnerOptions.ts';
import { RuntimePort } from '../../run/runtimePort.ts';
import { sleepUntil, type Waits } from '../../run/waits.ts';
import { FaultCalls, type FaultCallsOptions } from './faultCalls.ts';
import { OperationCalls } from './operationCalls.ts';
import { Recorder } from './recorder.ts';

const requestTimeoutMinMs = 5000;

export class FunctionRun implements PlannedRun {
  readonly followUpsMs = 0;
  private readonly port = new RuntimePort<'next'>();
  private readonly recorder = new Recorder(this.port);
  private readonly faults: FaultCalls;
  /** Undefined if nothing says how to write and read. */
  private readonly operations: OperationCalls | undefined;
  private readonly nodes: readonly Participant[];
  private readonly requestTimeoutMs: number;
  /** The calls that are under way, oldest first. */
  private readonly scripts = new Set<Waits>();
  private timeoutMs: number = functionLimits.timeoutDefaultMs;
  /** Where the function was last seen. */
  private place: string;
  private isOver = false;

  constructor(
    { config, description, timings, profile, entrances }: RunnerOptions,
    whyNotInjectable: FaultCallsOptions['whyNotInjectable'],
  ) {
    const { roster } = description;
    const { attemptTimeoutMs, performTimeoutMs } = { ...timingsDefault, ...timings };
    this.nodes = participantsOf(roster);
    this.requestTimeoutMs = Math.max(requestTimeoutMinMs, attemptTimeoutMs);
    this.place = config.test!;
    this.operations =
      profile === undefined || lacksApi(config)
        ? undefined
        : new OperationCalls({
            port: this.port,
            recorder: this.recorder,
            profile,
            entrances: entrances ?? roster.entrances,
          });
    this.faults = new FaultCalls({
      port: this.port,
      nodes: roster.all,
      timeoutMs: performTimeoutMs,
      whyNotInjectable,
      record: (event) => this.recorder.nemesis(event),
    });
  }

  get observed(): RunObservations {
    return { ordered: this.port.ordered.counts };
  }

  on(report: Report, nowNs: number): readonly Command[] {
    if (this.isOver) return [];
    this.port.advance(nowNs);
    this.handle(report);
    this.advance();
    return this.port.take();
  }

  view(nowNs: number): RunView {
    const elapsedMs = this.port.elapsedMs(nowNs);
    return {
      phase: this.isOver ? 'done' : 'faults',
      elapsedMs,
      remainingMs: Math.max(0, this.timeoutMs - elapsedMs),
      operations: this.recorder.operations,
      latencyMs: null,
      activeFaults: this.faults.active,
      leader: null,
      term: null,
      probes: {},
      warnings: [],
    };
  }

  private handle(report: Report): void {
    const { port, nodes, requestTimeoutMs } = this;
    switch (report.kind) {
      case 'start':
        port.start();
        return port.tellFunction({ kind: 'begin', nodes, requestTimeoutMs });
      case 'wake':
        return port.onWake();
      case 'interrupt':
        return this.finish();
      case 'from-function':
        return this.onMessage(report.message);
      case 'outcome':
        return this.operations?.onOutcome(report.id, report.outcome);
      default:
        return this.faults.on(report);
    }
  }

  private onMessage(message: FromFunction): void {
    switch (message.kind) {
      case 'reached':
        this.place = message.place;
        return;
      case 'timeout':
        this.timeoutMs = message.ms;
        return;
      case 'call':
        this.scripts.add(this.answer(message.id, message.call, this.place));
        return;
      case 'sent':
        return this.recorder.sent(message.id, message.node, message.request);
      case 'received':
        return this.recorder.received(message.id, message.response);
      case 'ended':
        return this.end(message.ending);
    }
  }

  private advance(): void {
    const { port } = this;
    const endNs = port.atMs(this.timeoutMs);
    let nextNs = endNs;
    // Every script looks at the clock itself, so the timer has only to be cleared.
    port.timers.takeDue(port.nowNs);
    for (const script of this.scripts) {
      const step = script.next();
      if (step.done === true) this.scripts.delete(script);
      else nextNs = Math.min(nextNs, step.value.untilNs ?? Infinity);
    }
    if (this.isOver) return;
    if (port.nowNs < endNs) port.timers.set('next', nextNs);
    else
      this.end({
        outcome: 'error',
        cause: 'time-limit',
        place: this.place,
        detail: `${this.timeoutMs / 1000}`,
      });
  }

  private *answer(id: number, call: RunCall, place: string): Waits {
    const { port } = this;
    if (call.kind === 'operation') return yield* this.operate(id, call, place);
    if ('ms' in call) {
      yield* sleepUntil(port, Math.ceil(port.inMs(call.ms)));
      if (call.kind === 'sleep') this.recorder.nemesis({ f: functionEvents.sleep, value: { ms: call.ms } });
    } else {
      const obstacle = yield* this.faults.play(call);
      if (obstacle !== undefined)
        return this.end(obstacle.outcome === 'error' ? { ...obstacle, place } : obstacle);
    }
    port.tellFunction({ kind: 'done', id, nowMs: port.elapsedMs() });
  }

  private *operate(id: number, call: OperationCall, place: string): Waits {
    const { port, operations } = this;
    const refuse = (detail: string): void => this.end({ outcome: 'error', cause: 'threw', place, detail });
    if (operations === undefined)
      return refuse(`${call.action.kind}() needs a "model", an "api" or an adapter in the manifest`);
    const why = operations.whyImpossible(call);
    if (why !== undefined) return refuse(why);
    const result = yield* operations.play(id, call);
    port.tellFunction({ kind: 'done', id, nowMs: port.elapsedMs(), result });
  }

  private end(ending: TestEnding): void {
    this.recorder.nemesis({ f: functionEvents.end, value: ending });
    this.finish();
  }

  private finish(): void {
    this.isOver = true;
    this.scripts.clear();
    this.port.tellFunction({ kind: 'stop' });
    this.port.finish();
  }
}

function lacksApi({ submission }: RunnerOptions['config']): boolean {
  const { model, api, client, protocol } = submission?.manifest ?? {};
  return model === noModelName && (api ?? client ?? protocol) === undefined;
}

function participantsOf({ all, fronts, roles }: Roster): readonly Participant[] {
  return all.map((name) => ({
    name,
    role: Object.keys(roles).find((role) => roles[role]!.includes(name))!,
    isProxy: fronts.includes(name),
  }));
}
