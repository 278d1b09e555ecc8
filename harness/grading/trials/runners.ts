/** What runs a grading's trials. Everything that decides about their results sees only this interface. */
import type { GradedTrial } from '../../contract/grading.ts';
import type { SimWorkers } from '../simulation/tasks.ts';
import type { PlannedTrial } from './plan.ts';
import type { TrialContext } from './runTrial.ts';

export interface Runners {
  /** The workers for one program. */
  openWorkers(): SimWorkers;
  /** Runs a build that is not part of a real run. */
  runBuild<Built>(build: () => Promise<Built>, signal?: AbortSignal): Promise<Built>;
  /** One attempt on real processes. Undefined if interrupted. */
  runReal(trial: PlannedTrial, context: TrialContext): Promise<GradedTrial | undefined>;
}
