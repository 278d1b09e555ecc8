/** Starts and stops faults as the steps of a script (waits.ts), for rounds and situations. A step ends once it has taken effect. */
import type { DeclaredFault } from '../contract/schedule.ts';
import type { DirectedRun } from './director.ts';
import { waitUntil, type Waits } from './waits.ts';

export interface StartedFault {
  readonly fault: string;
  /** Tells it from the other active faults of its kind. */
  readonly name: string;
}

export class FaultSteps {
  /** Oldest first. */
  readonly active = new Set<StartedFault>();
  private readonly run: Pick<DirectedRun, 'port' | 'faults'>;
  private started = 0;

  constructor(run: Pick<DirectedRun, 'port' | 'faults'>) {
    this.run = run;
  }

  /** Whether a node may still be starting. A step does not wait for that, since the node may be waiting for a peer. */
  get isStarting(): boolean {
    return this.run.faults.restartsDueNs > 0;
  }

  *start({ fault, params }: DeclaredFault): Waits<StartedFault> {
    yield* this.settle();
    const started = { fault, name: `step ${this.started++}` };
    this.active.add(started);
    this.run.faults.inject(fault, { ...params, as: started.name });
    yield* this.settle();
    return started;
  }

  /** Does nothing if there is no fault, or it has been stopped. */
  *stop(started: StartedFault | undefined): Waits {
    yield* this.settle();
    if (started === undefined || !this.active.delete(started)) return;
    this.run.faults.stop(started.fault, false, started.name);
    yield* this.settle();
  }

  /** Waits for the actions in flight, which may also be those of a timed fault. */
  settle(): Waits {
    const { port, faults } = this.run;
    return waitUntil(port, () => !faults.isBusy);
  }
}
