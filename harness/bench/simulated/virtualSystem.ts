/** A subject of a benchmark in virtual time. Measurements treat a reference model and a user's program alike. */
import type { CampaignOptions } from '../../campaign/campaign.ts';
import { referenceSubject, type SimSubject } from '../../campaign/serve.ts';
import { simulate, type RunSetup, type Simulated } from '../../simulator/simulation.ts';
import { apiProfileOf } from '../../client/profiles/index.ts';
import type { BenchSystem, ReferenceSystem } from '../system.ts';

export interface VirtualSystem extends BenchSystem {
  /** As on real processes, the network's delays do not apply to clients and disks. */
  readonly delaysOnlyLinks?: true;
  /** Runs a fresh cluster to the end of `setup.run`. */
  readonly simulate: (setup: RunSetup) => Simulated | Promise<Simulated>;
  /** The options of `sim` that select it. */
  readonly selection: Omit<CampaignOptions, 'set'>;
  /** Opens a campaign, whose options include `selection`. */
  readonly open: (options: CampaignOptions) => Promise<SimSubject>;
}

/** The user's program, as the parent process has prepared it. */
export interface BuiltProgram {
  readonly options: CampaignOptions;
  /** Holds the built program, if it has a build. */
  readonly folder: string | undefined;
}

const timeLimitSeconds = 8;

export function virtualReference(system: ReferenceSystem): VirtualSystem {
  const { model, config } = system;
  const { options } = config;
  const { nodes } = system.description.roster;
  return {
    ...system,
    // The simulator passes requests directly, whatever the transport.
    profile: apiProfileOf(model, options),
    simulate: (setup) => simulate({ ...setup, model, options, bug: null, nodes }),
    selection: { model: system.subject.model, timeLimit: timeLimitSeconds },
    open: referenceSubject,
  };
}

/** Only for a worker process. Throws UsageError or ProgramError. */
export async function virtualProgram(
  system: BenchSystem,
  { options, folder }: BuiltProgram,
): Promise<VirtualSystem> {
  const { programSubject } = await import('../../campaign/programSubject.ts');
  const { simulateRun } = await programSubject(options, folder);
  return {
    ...system,
    simulate: (setup) => simulateRun(system, setup),
    selection: options,
    open: async (flags) => {
      const subject = await programSubject(flags, folder);
      // As on real processes, only the claim is checked.
      const target = { ...subject.campaign.target, defaultGuarantee: () => null };
      return { ...subject, campaign: { ...subject.campaign, target } };
    },
  };
}
