/** A campaign, and the plans that the simulator runs for it. */
import type { NodeModel } from '../../../nodes/kernel/model.ts';
import type { Prng } from '../../base/prng.ts';
import type { Phrase } from '../../contract/messages/index.ts';
import type { System } from '../../contract/system.ts';
import type { Plan, PlanSettings } from '../../engine/plan.ts';
import type { HostFlaw } from '../../simulator/flaws.ts';
import type { Personality } from '../../simulator/personality.ts';
import type { CallLimit } from '../../simulator/simulation.ts';
import type { SystemUnderTest } from '../../targets/systemUnderTest.ts';
import type { Session } from '../session/session.ts';
import type { Script } from './scenario.ts';
import type { SimProfile } from './simProfile.ts';

/** What all seeds of a campaign share. */
export interface Campaign<Model extends System = NodeModel> {
  readonly target: SystemUnderTest<Model>;
  /** Each seed picks the settings that are absent here. */
  readonly settings: PlanSettings & { readonly workload: string };
  /** Some seeds have another size than `settings.nodes` (../sizes.ts). */
  readonly variesSize?: true;
  /** Consecutive seeds use these in turn. */
  readonly profiles: readonly SimProfile[];
  /** This seed has the profile `maelstrom` instead. */
  readonly measuredSeed?: number | undefined;
  /** If set, a few operations come in bursts during this time, instead of at a steady rate. */
  readonly burstSeconds?: number;
  /** A directed test that every seed runs instead. */
  readonly test?: string | undefined;
  readonly flaw?: HostFlaw;
  /** Set where only the workload's own operations may decide, as in grading. */
  readonly skipsEdgeCases?: true;
  /** About the faults that the user wrote. */
  readonly warnings?: readonly Phrase[];
}

/** A plan, and the simulated world in which it runs. */
export interface SimPlan<Model extends System = System> extends Plan<Model> {
  readonly personality: Personality;
  /** The source of the latencies and timeouts. */
  readonly prng: Prng;
  readonly flaw?: HostFlaw;
  readonly callLimit?: CallLimit | undefined;
  readonly excessMessagesMax?: number | undefined;
  readonly stepCpuMs?: number | undefined;
  /** Set if a person's moves drive the run, instead of the workload and the schedule. */
  readonly session?: Session;
}

/** The plan of a scenario. */
export interface TrialPlan<Model extends System = System> extends SimPlan<Model> {
  readonly script: Script;
  readonly simProfile: Pick<SimProfile, 'name'>;
  /** Set for a seed with random faults, which may have none. A directed test or a session stands alone. */
  readonly inCampaign?: true;
  /** As in `JudgedPlan`. A scenario may have been shrunk or edited, so only a seed is. */
  readonly isMeasured?: boolean | undefined;
  /** The faults that the profile asked for, including those that do not apply. Absent if the user chose the faults. */
  readonly profileFaults?: readonly string[] | undefined;
}
