/** What a plan must know of whatever is tested: a reference model, a submission, or a database (database.ts). */
import type { Guarantee, NodeModel, OptionValues, System } from '../../nodes/kernel/model.ts';
import { clientProfileOf } from '../client/profiles/index.ts';
import type { ApiProfile } from '../contract/apiProfile.ts';
import type { NetworkKind, RunConfig } from '../contract/config.ts';
import { UsageError } from '../contract/exit.ts';
import type { ScheduleEntry } from '../contract/schedule.ts';
import type { Submission } from '../contract/submission.ts';
import { faultsOf, survivedBy } from '../faults/index.ts';
import { chosenModel, type ModelFlags } from '../cli/modelFlags.ts';
import {
  namedBy,
  refuseImpossible,
  refuseOtherSize,
  submissionProfile,
  submittedModel,
  survivedHere,
} from './submission/target.ts';

export interface Tested<Model extends System = System> {
  readonly model: Model;
  readonly bug: string | null;
  /** Whose workloads it runs: a submission those of the model that it names. */
  readonly offering: System;
  profileOf(options: OptionValues): ApiProfile;
  /** The faults that are injected unless somebody asks for others, as far as they are usual. */
  survived(options: OptionValues): readonly string[];
  /** How many nodes it has, where its options decide that. */
  nodesWith?(options: OptionValues): number | undefined;
  /** Throws UsageError for a number of nodes that it cannot have. */
  refuseSize?(nodes: number): void;
  /** Throws UsageError for faults that cannot be injected. */
  refuseFaults(faults: readonly string[], chosen: ChosenFaults): void;
  /** The level that is judged unless somebody asks for another; the claim when absent, or null. */
  judged?(workload: string, options: OptionValues): Guarantee | null;
  /** The schedule as it will come out here. */
  played?(schedule: readonly ScheduleEntry[]): readonly ScheduleEntry[];
  /** What config.json says of it besides. */
  named(options: OptionValues, workload: string): Pick<RunConfig, 'submission' | 'system' | 'maelstrom'>;
  /** Whether it must cope with a message that comes twice, which TCP never does to other programs. */
  readonly takesDuplicates?: true;
}

interface ChosenFaults {
  /** Clients talk to processes in front of the nodes. */
  readonly isFronted: boolean;
  /** They are those of a file. */
  readonly isGiven: boolean;
}

export function testedModel(flags: ModelFlags): Tested<NodeModel> {
  const { model, bug } = chosenModel(flags);
  return {
    model,
    bug,
    offering: model,
    profileOf: (options) => clientProfileOf(model, options),
    survived: (options) => survivedBy(model, options),
    refuseFaults: (faults, { isFronted, isGiven }) => {
      if (!isGiven) refuseFixedMembers(model, isFronted, faults);
    },
    named: () => ({}),
    takesDuplicates: true,
  };
}

/** A submission stands in the place of the model that it names. */
export function testedSubmission(
  submission: Submission,
  flags: ModelFlags,
  network: NetworkKind,
): Tested<NodeModel> {
  const model = submittedModel(submission, flags, network);
  return {
    model,
    bug: null,
    offering: namedBy(submission),
    profileOf: (options) => submissionProfile(submission, options),
    survived: (options) => survivedHere(model, options),
    refuseSize: (nodes) => refuseOtherSize(submission, nodes),
    refuseFaults: (faults) => refuseImpossible(submission, faults, network),
    named: () => ({ submission }),
  };
}

/** Members that cannot be changed would make a run without faults of one that was asked to change them. */
function refuseFixedMembers(model: System, isFronted: boolean, chosen: readonly string[]): void {
  const changing = chosen.filter((name) => faultsOf('members').includes(name));
  if (changing.length === 0 || (model.membership !== undefined && !isFronted)) return;
  const why =
    model.membership === undefined ? `the members of ${model.name} are` : 'behind proxies members are';
  throw new UsageError(`${changing.join(', ')} cannot be injected: ${why} fixed`);
}
