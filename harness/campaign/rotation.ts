/** Shares the seeds of a campaign among the profiles. */
import { UsageError } from '../contract/exit.ts';
import { message } from '../contract/messages/index.ts';
import { ordinaryPace } from '../contract/pace.ts';
import { isOfAbsences } from '../faults/heldFault.ts';
import { choose } from '../text/choice.ts';
import { flagArgs } from '../text/flags.ts';
import type { Plan } from '../engine/plan.ts';
import { laggardsProfile } from './laggards/profile.ts';
import { maelstromProfile } from './trials/maelstromProfile.ts';
import { suits } from './trials/ownFaults.ts';
import {
  bytes,
  conflicts,
  disks,
  failover,
  scriptedProfiles,
  simProfiles,
  timedProfiles,
} from './trials/profiles.ts';
import { roundsProfile, syncsProfile } from './trials/roundsProfile.ts';
import type { SimProfile } from './trials/simProfile.ts';
import { profileNameIn } from './trials/profileName.ts';
import { directedProfile } from './trials/drawSeed.ts';

type Planned = Pick<Plan, 'target' | 'model' | 'description' | 'config' | 'workload'>;

/** The flags that say when operations and faults happen, which rounds decide by themselves. */
const timingFlags = [
  'faults',
  'faultInterval',
  'schedule',
  'rate',
  'concurrency',
  'challenge',
  'bin',
  'latency',
] as const;

/** The other seeds remain for the bugs that need a long history or another fault. */
const conflictsPerOtherSeed = 2;

/**
 * One scripted seed in so many is of `laggards`. A program's seed of it costs one and a half of rounds, so more would make other bugs
 * take over a fifth longer to find. A reference model gets so many seeds that it needs fewer.
 */
const laggardsPeriod = { model: 21, program: 9 };
/** The first of them. It comes early, because a slow program gets few seeds. */
const firstLaggardsTurn = 4;

interface Flags extends Partial<Record<(typeof timingFlags)[number], string | number>> {
  readonly profile?: string;
  readonly isSlow?: true;
  readonly hasDefaultTimeLimit?: true;
}

/** Those that `--profile` can name. */
export function profilesFor({ maelstrom }: { readonly maelstrom?: unknown }): readonly SimProfile[] {
  return maelstrom === undefined ? simProfiles : [...simProfiles, maelstromProfile];
}

/** The profiles that consecutive seeds use in turn. Throws UsageError. */
export function rotationOf(planned: Planned, flags: Flags): readonly SimProfile[] {
  const timing = flagArgs(flags, timingFlags);
  const name = profileNameIn(flags.profile);
  if (name !== undefined && name !== directedProfile) {
    const profile = choose('profile', profilesFor(planned.config), name);
    const isScripted = scriptedProfiles.includes(profile);
    if (isScripted && timing.length > 0)
      throw new UsageError(
        `the profile ${profile.name} times its own operations and faults: omit ${timing.join(' ')}, or choose another profile`,
      );
    if (isScripted && !suits(profile, planned)) throw new UsageError(message('own.no-rounds'));
    return [profile];
  }
  const timed = timedRotationOf(planned, flags).filter((profile) => suits(profile, planned));
  const hasRounds = timing.length === 0 && planned.config.nodes > 1 && suits(roundsProfile, planned);
  let profiles = hasRounds ? withRounds(timed, planned, flags) : timed;
  if (timing.length === 0 && mergesConflicts(planned))
    profiles = profiles.flatMap((profile) => [
      profile,
      ...Array<SimProfile>(conflictsPerOtherSeed).fill(conflicts),
    ]);
  return needsHeldFault(planned, hasRounds) ? [...profiles, failover] : profiles;
}

/** Whether the target is a library whose replicas accept updates by themselves, and have to converge. */
function mergesConflicts(planned: Planned): boolean {
  const { target, description, config } = planned;
  const { guarantees, writeOrder } = description.claim;
  const merges = guarantees.includes('convergence') && writeOrder === 'merged';
  return target.isLibrary === true && config.nodes > 1 && merges && suits(conflicts, planned);
}

/** Whether a pass needs a failover that the other profiles may not bring about. */
function needsHeldFault(planned: Planned, hasRounds: boolean): boolean {
  const { target, model, config } = planned;
  // What a program does without a node is not known until each has been taken away.
  if (!target.isSimulatable && config.schedule.some(isOfAbsences)) return true;
  if (config.failover !== 'required') return false;
  if (!hasElections(planned)) return true;
  // Rounds wait for the election of a system that is known to have one.
  if (hasRounds) return false;
  // A program need not have its model's timeout.
  if (!target.isSimulatable) return true;
  return model.failoverTimeoutMs!(config.options)! >= 1000 * ordinaryPace.failoverSeconds;
}

function withRounds(timed: readonly SimProfile[], planned: Planned, flags: Flags): readonly SimProfile[] {
  const count = roundsPerTimedSeed(planned);
  if (count === 0) return [...timed, roundsProfile];
  const turns = timed.flatMap((profile, at) => [
    profile,
    ...Array.from({ length: count }, (_, turn) => scriptedProfileAt(at * count + turn, planned, flags)),
  ]);
  if (!hasElections(planned) || flags.isSlow === true) return turns;
  // It finds late votes several times sooner than any other profile, so rounds must not crowd it out.
  const messages = choose('profile', timed, 'messages');
  return [...turns, ...Array<SimProfile>(count).fill(messages)];
}

/** Backlogs and slow syncs take as long as they take, so a given time limit leaves them out. Only a program has syncs to slow down. */
function scriptedProfileAt(turn: number, planned: Planned, { hasDefaultTimeLimit }: Flags): SimProfile {
  const { target, config } = planned;
  if (hasDefaultTimeLimit !== true) return roundsProfile;
  const period = target.isSimulatable ? laggardsPeriod.model : laggardsPeriod.program;
  if (turn % period === firstLaggardsTurn && config.nodes >= 3 && hasElections(planned))
    return laggardsProfile;
  return !target.isSimulatable && turn % 2 === 1 ? syncsProfile : roundsProfile;
}

function hasElections({ description }: Planned): boolean {
  return description.leadership.value === 'elected';
}

/**
 * By `bench-sim --first-failure --profile all`: in Raft, rounds find 2.1 bugs per CPU second and the other profiles together 0.9.
 * Without elections, they do about as well as the others. With 0, rounds get one turn like any other profile.
 */
function roundsPerTimedSeed(planned: Planned): number {
  if (hasElections(planned)) return 3;
  return planned.target.isSimulatable ? 1 : 0;
}

function timedRotationOf({ target, model, description }: Planned, { isSlow }: Flags): readonly SimProfile[] {
  // The `crash` profile would inject nothing into a program that does not claim to survive crashes.
  const isIdle = ({ name }: SimProfile): boolean =>
    name === 'crash' && !target.isSimulatable && !description.survives.value?.includes('crashes');
  const profiles = timedProfiles.filter(
    (one) =>
      ![failover, conflicts, disks, bytes].includes(one) &&
      (!one.changesMembers || model.membership) &&
      !isIdle(one),
  );
  // Invariants show at once what a misplaced message has done, and a slow program gets few seeds.
  const isRevealing = ({ name }: SimProfile): boolean =>
    name === 'messages' && isSlow === true && target.state?.raft !== undefined;
  const timed = [...profiles, ...profiles.filter(isRevealing)];
  const hasBadDisks = description.survives.value?.includes('bad-disks') === true;
  return hasBadDisks ? timed.flatMap((profile) => [profile, disks]) : timed;
}
