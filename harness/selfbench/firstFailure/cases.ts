/** Selects the planted bugs to search for, each with the options that `sim --bug` gives it. */
import { models, plantableBugs } from '../../../nodes/index.ts';
import type { NodeModel } from '../../../nodes/kernel/model.ts';
import { UsageError } from '../../contract/exit.ts';
import { campaignOf, withDefaults, type CampaignOptions } from '../../campaign/campaign.ts';
import { simProfiles } from '../../campaign/trials/profiles.ts';
import { planTrial } from '../../campaign/trials/trialPlan.ts';
import { effectiveOptions } from '../../campaign/userOptions.ts';
import { choose } from '../../text/choice.ts';

/** Each is a list of comma-separated names, or `all`. */
export interface Selection {
  readonly model?: string;
  readonly bug?: string;
  /** Each is measured on its own. By default, seeds rotate through the profiles as in `sim`. */
  readonly profile?: string;
}

export interface CaseName {
  readonly model: string;
  readonly bug: string;
  /** Absent for a default campaign. */
  readonly profile?: string;
}

export interface BugCase extends CaseName {
  readonly options: CampaignOptions;
}

export interface SkippedCase extends CaseName {
  readonly reason: string;
}

/** Throws UsageError for an unknown name, or if no selected bug can act. */
export function casesOf(selection: Selection): { cases: BugCase[]; skipped: SkippedCase[] } {
  const chosen = selected('model', models, selection.model);
  const bugs = new Set(selected('bug', chosen.flatMap(plantableBugs), selection.bug).map(({ name }) => name));
  const all = chosen.flatMap((model) =>
    plantableBugs(model)
      .filter(({ name }) => bugs.has(name))
      .flatMap(({ name }) => casesOfBug(model, name, selection)),
  );
  const cases = all.filter((one) => 'options' in one);
  const skipped = all.filter((one) => 'reason' in one);
  if (cases.length === 0) throw new UsageError(skipped[0]!.reason);
  return { cases, skipped };
}

function selected<T extends { readonly name: string }>(
  kind: string,
  items: readonly T[],
  names = 'all',
): readonly T[] {
  if (names === 'all') return items;
  return [...new Set(names.split(',').map((name) => choose(kind, items, name.trim())))];
}

function casesOfBug(
  model: NodeModel,
  bug: string,
  { profile }: Selection,
): readonly (BugCase | SkippedCase)[] {
  if (profile === undefined) return [caseOf({ model: model.name, bug })];
  return selected('profile', simProfiles, profile).map(({ name, changesMembers }) => {
    const caseName = { model: model.name, bug, profile: name };
    return changesMembers && !model.membership
      ? { ...caseName, reason: `${model.name} has no membership changes` }
      : caseOf(caseName);
  });
}

function caseOf(name: CaseName): BugCase | SkippedCase {
  try {
    const options = withDefaults(effectiveOptions(name));
    planTrial(campaignOf(options), 0);
    return { ...name, options };
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return { ...name, reason: error.message };
  }
}
