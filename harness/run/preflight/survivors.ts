/**
 * Ends a run once every node has ended by itself and no client was ever answered, as programs do that were started for another
 * workload than theirs. Pure.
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
