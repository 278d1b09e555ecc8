/** Turns options into a campaign, and a failed trial into the command that reproduces it. */
import type { System } from '../contract/system.ts';
import type { Concurrency, RunSettings } from '../contract/runOptions.ts';
import { flagArgs } from '../text/flags.ts';
import { rotationOf } from './rotation.ts';
import { withPossibleFaults } from './trials/ownFaults.ts';
import { directedProfile } from './trials/drawSeed.ts';
import type { Campaign } from './trials/trialPlan.ts';
import { shellCommand } from '../text/shellQuote.ts';
import { withoutFile } from '../latency/file.ts';
import { planRun } from '../engine/plan.ts';
import { scheduleWarnings, timeLimitFor } from '../engine/scheduleFile.ts';
import { optionName } from '../targets/modelOptions.ts';
import { referenceTarget } from '../targets/reference/target.ts';
import { simRuntime } from '../simulator/abilities.ts';
import type { SystemUnderTest } from '../targets/systemUnderTest.ts';
import type { Isolation } from '../guests/transport.ts';
import { UsageError } from '../contract/exit.ts';
import { message } from '../contract/messages/index.ts';
import { maelstromProfile } from './trials/maelstromProfile.ts';
import { profileNameIn, withRelease } from './trials/profileName.ts';

/** The options that all seeds share. Plain JSON: they are sent to workers and stored in shards. */
export interface CampaignOptions {
  readonly model?: string;
  /** The file of a user's test. */
  readonly system?: string;
  readonly submission?: string;
  readonly manifest?: string;
  readonly rules?: string;
  /** `sandbox` is the flag `--sandbox`. */
  readonly isolation?: Isolation;
  /** Run Python and JavaScript in the native guest too. A fallback sets it. */
  readonly native?: boolean;
  readonly maelstrom?: string;
  /** The flag `--bin` named that program. */
  readonly isBin?: true;
  /** The arguments of a Maelstrom program. */
  readonly args?: readonly string[];
  readonly challenge?: string;
  readonly topology?: string;
  readonly failIf?: readonly string[];
  readonly latencyDist?: string;
  /** Model options, as `name=value`. */
  readonly set: readonly string[];
  readonly bug?: string;
  readonly workload?: string;
  readonly profile?: string;
  readonly nodes?: number;
  readonly concurrency?: Concurrency;
  readonly rate?: number;
  readonly timeLimit: number;
  readonly faults?: string;
  readonly faultInterval?: number;
  readonly tornWrites?: boolean;
  readonly schedule?: string;
  readonly latency?: string;
  readonly guarantee?: string;
  /** A directed test to run instead of random operations and faults. */
  readonly test?: string;
  /** Not a flag: the folder that the file of a test function is relative to. */
  readonly testFolder?: string;
  /** Not a flag: the program is so slow to simulate that its seeds are short and dense by default. */
  readonly isSlow?: true;
  /** Not a flag: the user did not give `timeLimit`. */
  readonly hasDefaultTimeLimit?: true;
  /** Not a flag: this seed has the profile `maelstrom`, instead of its turn. */
  readonly measuredSeed?: number;
  /** Not a flag, and never stored: the release that ran the seeds, which for merged shards need not be this one. */
  readonly release?: string;
}

export const simDefaults = { seeds: 100, timeLimit: 8, slowTimeLimit: 3 } as const;

/** The upper bound of `timeLimit` and `faultInterval`. */
export const simSecondsMax = 3600;

/** `usualSeconds`, or as much more as the schedule needs. Throws UsageError. */
export function timeLimitWith({ schedule }: Pick<CampaignOptions, 'schedule'>, usualSeconds: number): number {
  return Math.min(simSecondsMax, timeLimitFor(schedule, usualSeconds));
}

function defaultTimeLimit({ isSlow }: Pick<CampaignOptions, 'isSlow'>): number {
  return isSlow ? simDefaults.slowTimeLimit : simDefaults.timeLimit;
}

/** The fields of `CampaignOptions`, which other options of a command must not join in shards and scenarios. */
const optionNames = [
  ...([
    'model',
    'system',
    'submission',
    'manifest',
    'rules',
    'isolation',
    'native',
    'maelstrom',
    'isBin',
    'args',
    'challenge',
    'topology',
    'failIf',
    'latencyDist',
    'bug',
    'workload',
    'profile',
  ] as const),
  ...([
    'nodes',
    'concurrency',
    'rate',
    'faults',
    'faultInterval',
    'tornWrites',
    'schedule',
    'latency',
    'guarantee',
    'test',
    'testFolder',
    'isSlow',
    'hasDefaultTimeLimit',
    'measuredSeed',
  ] as const),
] satisfies readonly (keyof CampaignOptions)[];

export function withDefaults(given: Partial<CampaignOptions>): CampaignOptions {
  const present = optionNames.filter((name) => given[name] !== undefined).map((name) => [name, given[name]]);
  return {
    ...(Object.fromEntries(present) as Partial<CampaignOptions>),
    ...(given.latency !== undefined && { latency: withoutFile(given.latency) }),
    set: given.set ?? [],
    timeLimit: given.timeLimit ?? timeLimitWith(given, defaultTimeLimit(given)),
    ...(given.timeLimit === undefined && { hasDefaultTimeLimit: true }),
  };
}

export function selectsProgram({
  system,
  submission,
  manifest,
  maelstrom,
}: Partial<CampaignOptions>): boolean {
  return (system ?? submission ?? manifest ?? maelstrom) !== undefined;
}

/** Whether the options describe one particular run of a Maelstrom program, whose figures the user wants. */
export function describesRun({ challenge, isBin, failIf }: Partial<CampaignOptions>): boolean {
  return (challenge ?? isBin ?? failIf) !== undefined;
}

/** Names a Maelstrom program by the flag that the user gave. */
export function withBin<Options extends Partial<CampaignOptions>>(
  options: Options,
): Omit<Options, 'maelstrom'> & Pick<RunSettings, 'maelstrom' | 'bin'> {
  const { maelstrom, ...others } = options;
  return options.isBin && maelstrom !== undefined ? { ...others, bin: maelstrom } : options;
}

/** The campaign of a reference model. Throws UsageError. */
export function campaignOf(flags: CampaignOptions): Campaign {
  if (flags.rules !== undefined || flags.isolation !== undefined)
    throw new UsageError('--rules and --sandbox apply only to a submission: add --submission DIR');
  if (flags.native === true) throw new UsageError(message('native-needs-program'));
  return campaignFor(referenceTarget(flags), flags);
}

/**
 * Plans one run first, which validates the options and settles what must be the same in every seed. `isResizable`: seeds may
 * vary the cluster size. Throws UsageError.
 */
export function campaignFor<Model extends System>(
  target: SystemUnderTest<Model>,
  flags: CampaignOptions,
  isResizable = true,
): Campaign<Model> {
  const { timeLimit, hasDefaultTimeLimit } = flags;
  const length = { timeLimit, ...(hasDefaultTimeLimit && { hasDefaultTimeLimit }) };
  const plan = planRun(target, { ...target.settings, ...length, seed: 0 }, simRuntime);
  const { model, description, config } = plan;
  // The target's default load suits real runs, so seeds pick their own. A challenge's rate is part of the challenge.
  const { concurrency: _, faultInterval: __, rate, schedule, ...fixed } = target.settings;
  const given = flags.set.map(optionName);
  const isDeployed = model.options.some(({ name, isDeployment }) => isDeployment && given.includes(name));
  const settings = {
    ...fixed,
    ...length,
    workload: config.workload,
    ...(flags.concurrency !== undefined && { concurrency: flags.concurrency }),
    ...(flags.faultInterval !== undefined && { faultInterval: flags.faultInterval }),
    ...(rate !== undefined && (flags.rate ?? flags.challenge) !== undefined && { rate }),
    // The entries of a schedule may name nodes, and were validated for this cluster size.
    ...((schedule !== undefined || isDeployed || !isResizable) && { nodes: config.nodes }),
    ...(schedule !== undefined && { entries: config.schedule }),
  };
  const bursts = flags.isSlow && settings.rate === undefined && { burstSeconds: flags.timeLimit };
  const fitted = (fixed.faults ?? schedule) === undefined ? withPossibleFaults(target, plan) : target;
  const profiles = rotationOf({ ...plan, target: fitted }, withBin(flags));
  const isSizeOpen = target.countsPeers === true && (flags.nodes ?? schedule) === undefined && !isDeployed;
  const sizes = isSizeOpen && description.leadership.value === 'elected' && { variesSize: true as const };
  const { measuredSeed } = flags;
  const warnings = scheduleWarnings(model, config);
  return { target: fitted, settings, ...sizes, ...bursts, profiles, measuredSeed, warnings };
}

export interface RepeatedSeeds {
  readonly seed: number;
  /** Default: 1. */
  readonly seeds?: number;
  readonly profile?: string | undefined;
  /** Set for a directed test that a campaign ran beside its seeds. */
  readonly test?: string | undefined;
}

/** `npm run sim -- --model raft --seeds 1 --seed 123 --profile crash@RELEASE`, plus any other flags given. */
export function simReproLine(
  given: Partial<CampaignOptions>,
  { seed, profile, seeds = 1, test }: RepeatedSeeds,
): string {
  const flags = test === undefined ? given : { ...given, test };
  // A user's test or a schedule may have another default.
  const isDefault =
    (flags.system ?? flags.schedule) === undefined && flags.timeLimit === defaultTimeLimit(flags);
  // With the flag, a campaign needs no failover, and the profile `failover` gets no turn.
  const isCampaign = (profile === undefined || seeds > 1) && flags.test === undefined;
  // That profile has the default of a real run.
  const isMeasured = profileNameIn(profile) === maelstromProfile.name;
  const isOmitted = isCampaign || isMeasured ? flags.hasDefaultTimeLimit === true : isDefault;
  const timeLimit = isOmitted ? undefined : flags.timeLimit;
  const { args = [] } = flags;
  const runs =
    flags.test === undefined
      ? { seeds, profile: profile && withRelease(profile, flags.release) }
      : { ...(seeds > 1 && { seeds }), profile: withRelease(directedProfile, flags.release) };
  const sandbox = flags.isolation === 'sandbox';
  const words = flagArgs({ ...withBin(flags), ...runs, seed, timeLimit, sandbox }, [
    ...(['model', 'system', 'submission', 'manifest', 'rules', 'maelstrom', 'bin', 'challenge'] as const),
    ...(['native', 'sandbox', 'test', 'seeds', 'seed', 'profile'] as const),
    ...(['workload', 'topology', 'nodes', 'concurrency', 'rate', 'timeLimit'] as const),
    ...(['faults', 'faultInterval', 'tornWrites', 'schedule', 'latency', 'latencyDist'] as const),
    ...(['set', 'guarantee', 'bug', 'failIf'] as const),
  ]);
  return `npm run sim -- ${shellCommand([...words, ...(args.length > 0 ? ['--', ...args] : [])])}`;
}
