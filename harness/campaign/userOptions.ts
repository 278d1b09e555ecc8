/** Checks that a campaign will test what its options say. Stored scenarios do not pass through here. */
import { UsageError } from '../contract/exit.ts';
import { rejectMaelstromSettings } from '../targets/index.ts';
import { withBugNeeds, type GivenFaults } from '../engine/bugNeeds.ts';
import { flagArgs } from '../text/flags.ts';
import { scheduledFaults } from '../engine/scheduleFile.ts';
import { campaignOf, selectsProgram } from './campaign.ts';
import { readScenario } from './stored/scenarioFile.ts';
import { isFolderOfRuns } from './replay/storedFailures.ts';
import type { SimOptions } from './simulate.ts';
import { faultsOfProfile } from './trials/ownFaults.ts';
import { simProfiles } from './trials/profiles.ts';
import { planScenario } from './trials/planScenario.ts';
import { profileNameIn } from './trials/profileName.ts';

/** The options that a scenario fixes, besides `set`. Its program may be replaced (replay/replacement.ts). */
const plainOptions = [
  'model',
  'bug',
  'native',
  'challenge',
  'topology',
  'latencyDist',
  'workload',
  'guarantee',
  'seeds',
  'budget',
  'seed',
  'profile',
  'nodes',
  'concurrency',
  'rate',
  'timeLimit',
  'faults',
  'faultInterval',
  'tornWrites',
  'schedule',
  'latency',
] as const;

/** The options, with whatever a planted bug needs. Throws UsageError for one that would be ignored. */
export function effectiveOptions(options: SimOptions): SimOptions {
  if (options.replay !== undefined) {
    const { replay } = options;
    if (isFolderOfRuns(replay)) rejectAnyChange(options);
    else rejectChanges(replay, options);
    return options;
  }
  if (options.exact) throw new UsageError('--exact applies only to a replay: add --replay PATH');
  if (selectsProgram(options)) return options;
  rejectMaelstromSettings(options);
  const given = scheduledFaults(options) ?? profileFaults(options);
  return withBugNeeds(options, { isCampaign: options.test === undefined, given });
}

function profileFaults({ profile: given, seeds }: SimOptions): GivenFaults | undefined {
  const name = profileNameIn(given);
  const profile = simProfiles.find((one) => one.name === name);
  // The command that repeats one seed of a campaign names that seed's profile, whatever it is.
  if (profile === undefined || seeds === 1) return undefined;
  return { flag: `--profile ${given}`, faults: faultsOfProfile(profile) };
}

function rejectAnyChange(given: SimOptions): void {
  const changes = [
    ...flagArgs(given, [...plainOptions, 'set', 'failIf']),
    ...(given.shard === undefined ? [] : ['--shard']),
  ];
  if (changes.length > 0)
    throw new UsageError(`--replay repeats each scenario as it was stored: omit ${changes.join(' ')}`);
}

/** A flag that only repeats what is stored is harmless. */
function rejectChanges(path: string, given: SimOptions): void {
  const { options: stored, scenario } = readScenario(path);
  const { seed, nodes, concurrency } = scenario;
  const profile = profileNameIn(given.profile) === scenario.profile ? given.profile! : scenario.profile;
  let replayed: SimOptions = { ...stored, seeds: 1, seed, profile, nodes, concurrency };
  // A model's default workload is not stored.
  if (given.workload !== undefined && stored.workload === undefined && !selectsProgram(stored))
    replayed = { ...replayed, workload: planScenario(campaignOf(stored), scenario).config.workload };
  const otherValues = plainOptions.filter((name) => given[name] !== replayed[name]);
  const changes = [
    ...flagArgs(given, otherValues),
    ...flagArgs({ set: given.set?.filter((pair) => !stored.set.includes(pair)) }, ['set']),
    ...flagArgs(given, ['failIf']),
    ...(given.shard === undefined ? [] : ['--shard']),
  ];
  if (changes.length > 0)
    throw new UsageError(
      `--replay repeats a scenario as it was stored: omit ${changes.join(' ')}, or edit a copy of the scenario's file`,
    );
}
