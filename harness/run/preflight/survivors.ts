/**
 * Interrupts a run when every node has exited before any client got a response, as happens when a program is
 * started with a workload that it does not implement. Pure.
 */
import type { NodeId } from '../../../nodes/kernel/ids.ts';
import type { Command, Report, Run } from '../../contract/world.ts';

export class Survivors implements Run {
  private readonly run: Run;
  private readonly left: Set<NodeId>;
  private isHeard = false;

  constructor(run: Run, nodes: readonly NodeId[]) {
    this.run = run;
    this.left = new Set(nodes);
  }

  get areNone(): boolean {
    return this.left.size === 0;
  }

  on(report: Report, nowNs: number): readonly Command[] {
    if (this.isHeard || this.areNone) return this.run.on(report, nowNs);
    this.isHeard = report.kind === 'outcome' && report.outcome.kind === 'answer';
    if (report.kind === 'exited') this.left.delete(report.node);
    const commands = this.run.on(report, nowNs);
    return this.areNone ? [...commands, ...this.run.on({ kind: 'interrupt' }, nowNs)] : commands;
  }
}
