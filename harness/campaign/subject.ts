/** What a worker runs its seeds on. */
import type { System } from '../contract/system.ts';
import type { DebugRequest } from './replay/debuggedRun.ts';
import type { Simulated } from '../simulator/simulation.ts';
import type { Trace } from '../simulator/trace.ts';
import type { CampaignOptions } from './campaign.ts';
import type { SeedNote } from './slowSeeds.ts';
import type { Campaign, TrialPlan } from './trials/trialPlan.ts';

/** A reference model or a user's program, ready to run. */
export interface SimSubject<Model extends System = System> {
  readonly campaign: Campaign<Model>;
  /** With their defaults. */
  readonly options: CampaignOptions;
  /** Only a user's program is slow enough to call `onNote`. */
  simulate(
    plan: TrialPlan<Model>,
    trace?: Trace,
    onNote?: (note: SeedNote) => void,
  ): Simulated | Promise<Simulated>;
  /** For a user's program: runs it under a debugger. Returns the hash, or null if the user left before the end. */
  debug?(plan: TrialPlan<Model>, request: DebugRequest): Promise<string | null>;
  /** Told of a failing run that did not repeat. No later run may show its failure. */
  onUnrepeated?(plan: TrialPlan<Model>, simulated: Simulated): void;
}
