/** What a profile (profiles.ts) supplies to the plan of a seed. */
import type { Prng } from '../../base/prng.ts';
import type { ScheduleEntry } from '../../contract/schedule.ts';
import type { ScheduleOptions } from '../../faults/schedule.ts';
import type { Personality } from '../../simulator/personality.ts';

/** The parameters of a run that the seed picks, unless the command line sets them. */
export interface RunParameters {
  readonly nodes: number;
  readonly faults: readonly string[];
  readonly faultIntervalSeconds: number;
  /** Operations per second. */
  readonly rate: number;
  /** Concurrent clients, in all or for each node. */
  readonly concurrency: number | `${number}n`;
  readonly personality: Personality;
}

export interface SimProfile {
  readonly name: string;
  readonly meaning: string;
  /** Only for models that support membership changes. */
  readonly changesMembers?: true;
  /** Its seeds end with a held fault (harness/faults/heldFault.ts). */
  readonly holdsFault?: true;
  /** Its seeds last only this share of the time limit, unless their schedule is given. */
  readonly timeShare?: number;
  /** Its seeds multiply its rate and clients by a random load (load.ts). The other profiles need the load that they have. */
  readonly variesLoad?: true;
  /** Its seeds draw the same as this profile's, so they differ only in a program that notices what is added. */
  readonly base?: SimProfile;
  /** The share of a program's seeds in which some syncs outlast an election. */
  readonly slowSyncsShare?: number;
  generate(prng: Prng): RunParameters;
  /** Makes the random schedule harsher, in ways that are practical only in simulation. */
  tune?(entries: readonly ScheduleEntry[], prng: Prng, options: ScheduleOptions): readonly ScheduleEntry[];
}
