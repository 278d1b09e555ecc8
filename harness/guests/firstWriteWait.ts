/** Waits until a simulated program accepts a run's first write (harness/run/firstWrite.ts). */
import { message, type Phrase } from '../contract/messages/index.ts';
import type { FirstWrite, WireOutcome } from '../contract/runtime.ts';
import { firstWriteAttempts } from '../run/firstWrite.ts';
import type { Scheduler } from '../simulator/scheduler.ts';
import type { Simulated } from '../simulator/simulation.ts';
import type { VirtualCluster } from '../simulator/virtualCluster.ts';

export class FirstWriteWait {
  private isWaiting = false;
  /** How the first node that exited during the wait ended. */
  private exit: Phrase | undefined;

  /** An exit ends the wait without failing the run, so that the run can show the crash with a recorded request. */
  excusesExit(how: Phrase): boolean {
    if (this.isWaiting) this.exit ??= how;
    return this.isWaiting;
  }

  /** If the crash does not recur, nothing else shows that a node was restarted. */
  caveats(failure: Simulated['failure']): readonly Phrase[] {
    if (this.exit === undefined || failure?.kind === 'crash') return [];
    return [message('restarted-before-test', { how: this.exit })];
  }

  start(
    write: FirstWrite,
    cluster: Pick<VirtualCluster, 'ask'>,
    scheduler: Scheduler,
    done: () => void,
  ): void {
    const endUs = scheduler.nowUs + write.limitMs * 1000;
    const attempts = firstWriteAttempts(write);
    const pause = (then: () => void): void => scheduler.after(write.pauseMs * 1000, then);
    const end = (): void => {
      this.isWaiting = false;
      done();
    };
    const proceed = (outcome?: WireOutcome): void => {
      const { done: isOver, value: node } = attempts.next(outcome);
      // The last pause lets a node that crashed on the write restart.
      if (isOver === true || this.exit !== undefined || scheduler.nowUs >= endUs) pause(end);
      else if (node === null) pause(() => proceed());
      else cluster.ask(node, write.request, write.timeoutMs, proceed);
    };
    this.isWaiting = true;
    proceed();
  }
}
