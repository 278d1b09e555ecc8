/** What witnesses are looked for in. */
import type { RunConfig } from '../../contract/config.ts';
import type { Witness } from '../../contract/evidence.ts';
import type { FaultEvent } from '../../contract/faultEvent.ts';
import type { Recorded } from '../../contract/recorded.ts';
import type { Sighting } from '../../contract/results.ts';
import type { SystemDescription } from '../../contract/systemDescription.ts';
import type { Workload } from '../../generator/workload.ts';
import type { History } from '../../history/columns/history.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import type { CheckPlan } from '../../verdict/checkPlan.ts';

/** What is known about a history that Ordeal recorded. */
export interface RunFacts extends Pick<
  Recorded,
  | 'observed'
  | 'defaultFaults'
  | 'abandoned'
  | 'interrupted'
  | 'linkCounts'
  | 'probes'
  | 'warnings'
  | 'sampled'
> {
  readonly config: RunConfig;
  readonly description: SystemDescription;
  readonly workload?: Pick<Workload, 'isTestFunction'>;
  /** The run is one seed of many. Some witnesses are then required of the whole campaign, not of this run. */
  readonly inCampaign?: true | undefined;
}

export interface Scene {
  readonly plan: CheckPlan;
  readonly history: History;
  readonly spec: SequentialSpec | undefined;
  /** Undefined for another tool's history, which also has no `events`. */
  readonly run: RunFacts | undefined;
  readonly events: readonly FaultEvent[];
  /** The kinds of operation that are meant to be rejected (rejections.ts). */
  readonly rejected: readonly string[];
  /** Each witness is looked for at most once. */
  readonly sightingsOf: (witness: Witness) => readonly Sighting[];
}

export interface RunScene extends Scene {
  readonly run: RunFacts;
}
