/**
 * Collects the evidence that a verdict still lacks after the final reads. Each follow-up looks at the history so far,
 * and does nothing if that already has what it would add.
 */
import type { NodeId } from '../base/ids.ts';
import type { Next } from './director.ts';
import type { FinishedRun, FollowUp, Step } from './followUp.ts';
import { recoveryWrite } from './recoveryWrite.ts';

const followUps: readonly FollowUp[] = [recoveryWrite];

export class FollowUps {
  private readonly steps: Iterator<Step, void>;
  private step: Step | void;

  constructor(run: FinishedRun) {
    this.steps = stepsOf(run);
    this.step = this.steps.next().value;
  }

  dispatch(nowNs: number): Next {
    for (; this.step !== undefined; this.step = this.steps.next().value) {
      const { endNs } = this.step;
      const next = nowNs < endNs ? this.step.dispatch(nowNs) : 'done';
      if (next !== 'done') return { untilNs: Math.min(next.untilNs ?? endNs, endNs) };
    }
    return 'done';
  }

  /** Returns false if the current step leaves the exit to be recorded as usual. */
  onExited(node: NodeId, why: string): boolean {
    this.step?.onExited?.(node, why);
    return this.step?.onExited !== undefined;
  }
}

function* stepsOf(run: FinishedRun): Generator<Step, void> {
  for (const followUp of followUps) yield* followUp(run);
}
