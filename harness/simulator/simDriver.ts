/** Executes the commands of a run on a simulated cluster, and reports their outcomes. The counterpart of processDriver.ts. */
import type { Breakpoint } from '../contract/breakpoint.ts';
import type { Op } from '../contract/event.ts';
import type { FunctionPort } from '../contract/functionCalls.ts';
import type { Command, Report, Run } from '../contract/runtime.ts';
import { assertNever } from '../base/assert.ts';
import { MessageGate } from './messageGate.ts';
import type { Scheduler } from './scheduler.ts';
import type { Trace } from './trace.ts';
import type { VirtualCluster } from './virtualCluster.ts';

export class SimDriver {
  readonly history: Op[] = [];
  /** Receives the requests of the history's clients. */
  trace: Pick<Trace, 'request'> | undefined;
  private readonly run: Run;
  private readonly cluster: VirtualCluster;
  private readonly scheduler: Scheduler;
  private readonly onRecord: (op: Op) => void;
  /** The time of the run's requested wake-up; null if there is none. */
  private wakeUs: number | null = null;
  private scheduledWakeUs: number | null = null;
  private testFunction: FunctionPort | undefined;
  private finished = false;
  /** When all nodes were ready. The run's clock starts there. */
  private startedUs = Infinity;

  constructor(run: Run, cluster: VirtualCluster, scheduler: Scheduler, onRecord: (op: Op) => void) {
    this.run = run;
    this.cluster = cluster;
    this.scheduler = scheduler;
    this.onRecord = onRecord;
  }

  /** The run is over: the history is complete and all faults are healed. */
  get isFinished(): boolean {
    return this.finished;
  }

  start(testFunction?: FunctionPort): void {
    this.testFunction = testFunction;
    this.cluster.startAll(() => {
      this.startedUs = this.scheduler.nowUs;
      this.report({ kind: 'start' });
    });
  }

  get nowNs(): number {
    return this.timeNsOf(this.scheduler.nowUs);
  }

  /** Converts from the scheduler's clock to the run's. */
  timeNsOf(atUs: number): number {
    return Math.max(0, atUs - this.startedUs) * 1000;
  }

  report(report: Report): void {
    if (this.finished) return;
    const commands = this.run.on(report, this.nowNs);
    for (const command of commands) this.execute(command);
  }

  private execute(command: Command): void {
    switch (command.kind) {
      case 'record':
        this.history.push(command.op);
        this.onRecord(command.op);
        return;
      case 'send':
        return this.send(command);
      case 'perform': {
        const { id } = command;
        this.cluster.perform(
          command.actions,
          (problems) => {
            this.report({ kind: 'performed', id, problems });
          },
          (node, loss) => {
            this.report({ kind: 'damaged', node, ...loss });
          },
        );
        return;
      }
      case 'breakpoint':
        return this.setBreakpoint(command.breakpoint);
      case 'traps':
        // The network is delivering, so reports wait for their own event.
        return this.cluster.network.traps?.set(command.traps, this.startedUs, (report) =>
          this.scheduler.after(0, () => this.report(report)),
        );
      case 'ready-clock':
        // Here only the run limits the time of a restart.
        return;
      case 'to-function':
        return this.testFunction?.(command.message);
      case 'wake':
        this.wakeUs = Math.max(this.scheduler.nowUs, this.startedUs + Math.ceil(command.atNs / 1000));
        this.scheduleWake();
        return;
      case 'finish':
        this.finished = true;
        return;
      default:
        assertNever(command);
    }
  }

  private send({ id, node, request, timeoutMs, process }: Extract<Command, { kind: 'send' }>): void {
    const sentNs = this.nowNs;
    this.cluster.ask(node, request, timeoutMs, (outcome) => {
      if (process !== undefined && this.trace !== undefined) {
        const response = outcome.kind === 'answer' ? outcome.body : undefined;
        this.trace.request({ process, sentNs, endNs: this.nowNs, body: request.body, response });
      }
      this.report({ kind: 'outcome', id, outcome });
    });
  }

  private setBreakpoint(breakpoint: Breakpoint | null): void {
    // The run is still issuing commands, or the network is delivering, so reports wait for their own event.
    const report = (what: Report): void => this.scheduler.after(0, () => this.report(what));
    const gate = breakpoint && new MessageGate(breakpoint, (message) => report({ kind: 'message', message }));
    this.cluster.network.setGate(gate);
    if (gate !== null) report({ kind: 'breakpoint-set' });
  }

  /** A wake-up later than the scheduled one needs no new event yet: the scheduled event reschedules itself. */
  private scheduleWake(): void {
    const { wakeUs } = this;
    if (wakeUs === null || (this.scheduledWakeUs !== null && this.scheduledWakeUs <= wakeUs)) return;
    this.scheduledWakeUs = wakeUs;
    this.scheduler.at(wakeUs, this.onWake, wakeUs);
  }

  private readonly onWake = (atUs: number): void => {
    if (this.scheduledWakeUs !== atUs) return;
    this.scheduledWakeUs = null;
    if (this.wakeUs === null) return;
    if (this.wakeUs > this.scheduler.nowUs) return this.scheduleWake();
    this.wakeUs = null;
    this.report({ kind: 'wake' });
  };
}
