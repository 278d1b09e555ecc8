/** Sets up how a run reads refusals (client/refusals.ts), and probes a program for them where linearizability is checked. */
import { RefusalReader } from '../client/refusals.ts';
import type { ActionKind } from '../contract/action.ts';
import type { ApiProfile } from '../contract/apiProfile.ts';
import type { Phrase } from '../contract/messages/index.ts';
import type { FirstWrite } from '../contract/runtime.ts';
import { openingMsOf } from '../faults/schedule.ts';
import { specOfWorkload } from '../generator/workload.ts';
import { implies } from '../verdict/levels.ts';
import { RefusalProbes } from './refusalProbes.ts';
import { checkedLevels, type RunnerOptions } from './runnerOptions.ts';

type Options = RunnerOptions & { readonly profile: ApiProfile };

export class RunRefusals {
  readonly reader: RefusalReader;
  private readonly options: Options;
  /** A directed test decides which requests a program gets, so it is not probed. */
  private readonly isProbed: boolean;

  constructor(options: Options) {
    const { config, profile } = options;
    const levels = checkedLevels(options);
    this.options = options;
    this.reader = new RefusalReader(profile);
    this.isProbed = config.test === undefined && levels.some((level) => implies(level, 'linearizable'));
  }

  /** The same write, followed by the probes if the program's protocol leaves doubts. */
  after(write: FirstWrite | undefined): FirstWrite | undefined {
    const { reader } = this;
    const { description, profile, workload } = this.options;
    const { entrances } = description.roster;
    if (write === undefined || !this.isProbed) return write;
    if (profile.isForeign !== true || profile.isTranslated === true) return write;
    // An operation that can be refused has the name of its action.
    const sent = specOfWorkload(workload)?.operations.map(({ f }) => f) ?? [];
    const kinds = (Object.keys(profile.operations) as ActionKind[]).filter((kind) => {
      const stated = description.refusals[kind];
      // Stated refusals are probed too, so that stating an assumption leaves a seed its run.
      const isSkipped = stated && Object.keys(stated).length === 0;
      return sent.includes(kind) && !isSkipped;
    });
    const nodes = profile.writesAtFirst === true ? entrances.slice(0, 1) : entrances;
    const probes = new RefusalProbes({ profile, kinds, nodes, reader });
    return { ...write, afterwards: (writer) => probes.play(writer) };
  }

  get caveats(): readonly Phrase[] {
    // A seed that opens with a fault has no probes, and leaves the refusals to the other seeds of its campaign.
    const { config, isLive } = this.options;
    if (isLive !== true && openingMsOf(config.schedule) !== undefined) return [];
    return this.isProbed ? this.reader.warnings : [];
  }
}
