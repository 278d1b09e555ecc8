/** What the engine needs of a plan's run, besides what a runtime does. Most are a `Runner`. */
import type { RunObservations } from '../contract/evidence.ts';
import type { Run } from '../contract/runtime.ts';
import type { RunView } from '../contract/runView.ts';
import type { StateWatch } from './state/stateWatch.ts';

export interface PlannedRun extends Run {
  readonly followUpsMs: number;
  readonly observed: RunObservations;
  readonly states?: StateWatch | undefined;
  /** Whether the first pass of the final reads is over. */
  readonly isFollowingUp?: boolean;
  view(nowNs: number): RunView;
}
