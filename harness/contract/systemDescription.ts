/**
 * What is known about the system under test, as one plain value. The planner resolves it from the system's definition and the
 * run's settings. Runs, checks and reports read it, so they do not depend on how the system was defined, or on its name.
 */
import type { ActionKind } from './action.ts';
import type { ApiProfile, DeclaredRefusals } from './apiProfile.ts';
import type { Claim } from './claim.ts';
import { testsReferenceModel, type MaelstromProgram, type RunConfig, type SystemConfig } from './config.ts';
import { stated, type Fact } from './fact.ts';
import { paceOf, type Pace } from './pace.ts';
import { leadershipOf, serviceDemandOf, type Leadership, type ServiceDemand } from './replication.ts';
import { rosterOf, type Roster } from './roster.ts';
import { claimsClockSkew } from './submission.ts';
import type { FaultKind, System } from './system.ts';
import { isBadDisk } from './diskTrouble.ts';

/** What the data of a user's program outlasts. */
export type Durability = 'nothing' | 'crashes' | 'power-loss';

export interface SystemDescription {
  /** Its guarantees, all of which are stated. */
  readonly claim: Claim;
  /** The kinds of fault that it must survive. */
  readonly survives: Fact<readonly FaultKind[]>;
  /** The faults that a user's test defines. It must survive them too. */
  readonly customFaults: readonly string[];
  /** Stated only for programs. Other systems say all of it in `survives`. */
  readonly durability: Fact<Durability>;
  readonly leadership: Fact<Leadership>;
  /** The protocol that a test or a database names. */
  readonly protocol: System['protocol'];
  /** Which groups of nodes must serve. */
  readonly service: ServiceDemand;
  /** Whether every member gets every committed write once the faults are over. */
  readonly catchesUp: boolean;
  /** Whether a write may be sent again with the same Request-Id. */
  readonly deduplicates: boolean;
  /** The stated responses by which it refuses each kind of action. A run may observe those of other kinds (client/refusals.ts). */
  readonly refusals: Readonly<Partial<Record<ActionKind, DeclaredRefusals>>>;
  /** How long its nodes wait for a silent leader. A program does not have the timeouts of its model. */
  readonly failoverTimeoutMs: Fact<number>;
  readonly pace: Fact<Pace>;
  /** The cluster size that it was written for, which need not be that of this run. */
  readonly size: Fact<number>;
  /** The processes of this run. */
  readonly roster: Roster;
}

/** The parts of a system's definition that describe it. A run folder holds only a few of those of a test or a database. */
export type Definition = Partial<System>;

/** The faults are absent while the planner is still choosing them. */
export type DescribedConfig = SystemConfig & Partial<Pick<RunConfig, 'faults'>>;

const nothingClaimed: Claim = { guarantees: [], because: 'it claims nothing' };

export function describeSystem(
  definition: Definition,
  config: DescribedConfig,
  profile: Pick<ApiProfile, 'operations' | 'writesAtFirst'> = { operations: {} },
): SystemDescription {
  const { options, nodes, submission } = config;
  const { protocol, deduplicates = false, customFaults = [] } = definition;
  const claim = claimIn(definition, config);
  const roster = rosterOf(definition, options, nodes);
  const timeoutMs = testsReferenceModel(config) ? definition.failoverTimeoutMs?.(options) : undefined;
  return {
    claim,
    survives: stated(survivedIn(definition, config)),
    customFaults,
    durability: stated(durabilityIn(config)),
    leadership: leadershipOf(definition, options),
    protocol,
    service: serviceDemandOf(definition, config, roster, profile.writesAtFirst === true),
    catchesUp: protocol === 'raft' || claim.catchesUp === true,
    deduplicates: typeof deduplicates === 'function' ? deduplicates(options) : deduplicates,
    refusals: refusalsIn(profile),
    failoverTimeoutMs: stated(timeoutMs ?? undefined),
    pace: stated(paceOf(config)),
    size: stated(submission === undefined ? definition.nodesDefault : submission.manifest.nodes),
    roster,
  };
}

/** Followers may have to wait for an election, and only its `pace` says how long that takes in a program. */
function claimIn(definition: Definition, config: SystemConfig): Claim {
  const claim = definition.claim?.(config.options) ?? nothingClaimed;
  const { converges } = claim;
  if (converges === undefined || config.submission === undefined || definition.leaderless === true)
    return claim;
  const isStated = paceOf(config)?.failoverSeconds !== undefined;
  return isStated ? claim : { ...claim, converges: { ...converges, isIntervalAssumed: true } };
}

/**
 * A program has to survive skewed clocks only if its manifest says so, or a flag, a test or a statement has asked for them. A reference
 * model that syncs survives failing disks too, but gets them only on request.
 */
function survivedIn(definition: Definition, config: DescribedConfig): readonly FaultKind[] | undefined {
  const { options, faults = [], submission, maelstrom } = config;
  const kinds = definition.survives?.(options) ?? (maelstrom && maelstromSurvives(maelstrom));
  if (testsReferenceModel(config) && kinds?.includes('disks') && faults.some(isBadDisk))
    return [...kinds, 'bad-disks'];
  if (submission === undefined || faults.includes('clock')) return kinds;
  return claimsClockSkew(submission.manifest) ? kinds : kinds?.filter((kind) => kind !== 'clocks');
}

function refusalsIn({ operations }: Pick<ApiProfile, 'operations'>): SystemDescription['refusals'] {
  const declaring = Object.entries(operations).filter(([, { refusals }]) => refusals !== undefined);
  return Object.fromEntries(declaring.map(([kind, { refusals }]) => [kind, refusals]));
}

function durabilityIn({ submission, maelstrom }: SystemConfig): Durability | undefined {
  const program = submission?.manifest ?? maelstrom;
  if (program === undefined) return undefined;
  const isDurable = submission ? submission.manifest.durable !== false : maelstrom?.isDurable === true;
  if (!isDurable) return 'nothing';
  return program.survivesPowerLoss === true ? 'power-loss' : 'crashes';
}

export type MaelstromDurability = Pick<MaelstromProgram, 'isDurable' | 'survivesPowerLoss'>;

/** What a Maelstrom program claims to survive. */
export function maelstromSurvives({
  isDurable,
  survivesPowerLoss,
}: MaelstromDurability): readonly FaultKind[] {
  const kinds: FaultKind[] = ['partitions', 'poor-links', 'pauses'];
  if (isDurable) kinds.push('crashes');
  if (survivesPowerLoss) kinds.push('disks');
  return kinds;
}

/** Whether it is stated that there is never a leader. */
export function isLeaderless({ leadership }: SystemDescription): boolean {
  return leadership.value === 'none';
}
