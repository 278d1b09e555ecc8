/**
 * Interrupts a run when every node has exited before any client got a response, as happens when a program is
 * started with a workload that it does not implement. Pure.
 */
import type { NodeId } from '../../base/ids.ts';
import type { Command, Report, Run } from '../../contract/runtime.ts';

export class Survivors implements Run {
  private readonly run: Run;
  private readonly alive: Set<NodeId>;
  private hasResponse = false;

  constructor(run: Run, nodes: readonly NodeId[]) {
    this.run = run;
    this.alive = new Set(nodes);
  }

  get haveAllExited(): boolean {
    return this.alive.size === 0;
  }

  on(report: Report, nowNs: number): readonly Command[] {
    if (this.hasResponse || this.haveAllExited) return this.run.on(report, nowNs);
    this.hasResponse = report.kind === 'outcome' && report.outcome.kind === 'answer';
    if (report.kind === 'exited') this.alive.delete(report.node);
    const commands = this.run.on(report, nowNs);
    return this.haveAllExited ? [...commands, ...this.run.on({ kind: 'interrupt' }, nowNs)] : commands;
  }
}
