/** A trial is one seed of a campaign: its run is planned from the seed, simulated and checked. */
import type { NodeModel } from '../../../nodes/kernel/model.ts';
import { nodeBudget } from '../../checkers/budget.ts';
import { hasCrossing } from '../../results/evidence/crossings.ts';
import { takeoverAdvice } from '../../results/evidence/failover.ts';
import { sharedFolderWarnings } from '../../results/evidence/links.ts';
import { singleNodeWarnings } from '../../checkers/objects/convergence.ts';
import { isDoubt } from '../../contract/doubts.ts';
import {
  joined,
  message,
  phraseOf,
  phrasesOf,
  withCoded,
  type Coded,
} from '../../contract/messages/index.ts';
import {
  isAssumed,
  type InternalFailure,
  type Ledger,
  type Results,
  type Traffic,
} from '../../contract/results.ts';
import { apiProfileOf } from '../../client/profiles/index.ts';
import type { Crash } from '../../contract/crash.ts';
import type { FailoverReport } from '../../contract/failover.ts';
import { faultEventsIn } from '../../contract/faultEvent.ts';
import type { FileStatements } from '../../contract/source.ts';
import { checkedIn, type Checked } from '../../results/checked.ts';
import { unclaimedFaultWarnings } from '../../results/checkRun.ts';
import { pooledIn, seedFaults, type SeedFaults } from '../../results/evidence/campaign.ts';
import { rejectionWarnings } from '../../results/evidence/rejections.ts';
import { syncWarnings } from '../../results/untested.ts';
import { undemandedProgress } from '../../run/progress/undemanded.ts';
import type { PlannedRun } from '../../run/plannedRun.ts';
import type { RunTimings } from '../../run/runnerOptions.ts';
import { simulate, type RunSetup, type Simulated, type SimulationSetup } from '../../simulator/simulation.ts';
import type { Trace } from '../../simulator/trace.ts';
import { deadlineMsOf, runnerOf } from '../../engine/planned.ts';
import { replaySession } from '../session/sessionRun.ts';
import { seedAccount, type SeedAccount } from './account.ts';
import { isAboutMaelstrom, isAboutResponses, isCalmStorm } from './gaveUp.ts';
import { outcomeOfRun } from './outcome.ts';
import { planTrial, type Campaign, type SimPlan, type TrialPlan } from './trialPlan.ts';
import { hiddenReplicaWarnings, leaderAimOf, unknownLeaderWarnings } from '../../faults/faultReports.ts';
import type { Recorded } from '../../contract/recorded.ts';
import { withoutFailure } from '../../results/internalFailure.ts';
import { judge, type JudgedPlan } from '../../results/judge.ts';
import { isVacuous, type RunOutcome } from '../../results/manyRuns.ts';
import { decidingVerdicts, standingOf } from '../../results/standing.ts';

export type StallShape = 'no-write' | 'left-behind';

/** A seed seemed to stall, and ran again with the full limit (../stallSearch.ts). */
export interface Suspicion {
  readonly shape: StallShape;
  readonly isProven: boolean;
  /** What the seed counts as if it need not have run again. */
  readonly unproven: Trial;
}

/** One kind of failure in a seed. */
export interface Finding extends Coded {
  readonly kind: string;
  readonly explanation: string;
  /** A checker found it in the history. */
  readonly isSeenByClients?: true;
  readonly crash?: Crash;
}

/** The result of one seed. */
export interface Trial extends Coded {
  readonly seed: number;
  readonly profile: string;
  /** Set for a directed test that a campaign ran before this seed (../openingTests.ts). It is not one of the seeds. */
  readonly test?: string;
  /** The number of nodes, if it was not the program's usual one (../sizes.ts). */
  readonly otherSize?: number;
  /** What it counts as. The fields below describe it. */
  readonly outcome: RunOutcome;
  /** `crash`, the name of an invariant, or the checker that found a violation; null if nothing failed. */
  readonly kind: string | null;
  /** A sentence or two about the violation; empty if there is none. */
  readonly explanation: string;
  readonly isSeenByClients?: true;
  readonly crash?: Crash;
  /** It failed, and a second run of the seed differed. */
  readonly isUnrepeated?: true;
  /** Its failures of other kinds, if it has any. */
  readonly others?: readonly Finding[];
  /** Why there is no verdict; null if there is one. */
  readonly unknown: string | null;
  /** There was too little to check. */
  readonly vacuous: boolean;
  readonly whyVacuous?: string;
  /** The run was stopped early, for the reason in `unknown`. */
  readonly isAbandoned?: true;
  /** That reason is a storm. */
  readonly isStormy?: true;
  /** What was seen, if the program had a storm even without faults. */
  readonly calmStorm?: string;
  /** The reason in `unknown` is a violation that rests on an assumption. */
  readonly isAssumed?: true;
  /** The reason in `unknown` is a value that crossed a cut. */
  readonly hasCrossing?: true;
  /** The reason in `unknown` is a stall that was not waited out. */
  readonly seemsStalled?: true;
  readonly suspicion?: Suspicion;
  readonly operations: number;
  /** How long it ran after its nodes were ready. Only for the native guest, which can be slower than real time. */
  readonly virtualMs?: number;
  readonly hash: string;
  readonly probes: Readonly<Record<string, number>>;
  /** Absent if the worker crashed. */
  readonly faults?: SeedFaults;
  /** The witnesses that the campaign needs of all its seeds together. */
  readonly ledger?: Ledger;
  readonly failover?: FailoverReport;
  /** Only in the profile `maelstrom`. */
  readonly traffic?: Traffic;
  /** Set in a campaign unless it failed. A stored shard may lack it. */
  readonly account?: SeedAccount;
  /** What the verdict does not cover, such as replicas that could not be compared. */
  readonly caveats?: readonly string[];
  /** Set if it passed. A stored shard may lack it. */
  readonly checked?: Checked;
  /** The invariants that were checked on samples of a program's state. */
  readonly invariants?: readonly string[];
  /** What a user's program ran. In a shard, the first trial has it for all. */
  readonly statements?: readonly FileStatements[];
}

/** The search budget that all checkers of a run share, many times what a typical run needs. */
const searchNodesMax = 2_000_000;

/** The time that values take to spread comes from a checker that brief results leave out. */
const measuringDepth = { strongest: 'never', measured: 'always', minimisedMax: 1 } as const;

/** Shorter than in real runs, since no machine is overloaded here. With `--latency`, the real timeouts apply. */
const timings: Partial<RunTimings> = { attemptTimeoutMs: 400, operationTimeoutMs: 1200, leaderPollMs: 1000 };

/** Runs one seed of a reference model to its verdict. */
export function runTrial(campaign: Campaign, seed: number): Trial {
  const plan = planTrial(campaign, seed);
  return trialOf(plan, simulatePlan(plan));
}

export function simulatePlan(plan: SimPlan<NodeModel>, trace?: Trace): Simulated {
  return plan.session === undefined
    ? simulate(modelSetupOf(plan, trace))
    : replaySession(plan.session, trace);
}

export function modelSetupOf(plan: SimPlan<NodeModel>, trace?: Trace): SimulationSetup {
  const { model, flaw, config } = plan;
  const { options, bug, latency } = config;
  // The simulator passes requests directly, whatever the transport.
  const clients = { profile: apiProfileOf(model, options), ...(latency === undefined && { timings }) };
  return {
    ...runSetupOf(plan, runnerOf(plan, clients)),
    ...{ model, options, bug, trace },
    ...(flaw !== undefined && { flaw }),
    nodes: plan.description.roster.nodes,
  };
}

export function runSetupOf(plan: SimPlan, run: PlannedRun = runnerOf(plan)): RunSetup {
  return {
    run,
    personality: plan.personality,
    prng: plan.prng,
    limitMs: deadlineMsOf(plan) + run.followUpsMs,
    callLimit: plan.callLimit,
    excessMessagesMax: plan.excessMessagesMax,
    stepCpuMs: plan.stepCpuMs,
  };
}

/** The brief results of a simulated run. Their budget counts steps, so they are the same on every machine. */
export function judgeTrial(plan: JudgedPlan, recorded: Recorded): Results {
  const effort = { budget: nodeBudget(searchNodesMax), isBrief: true };
  if (plan.isMeasured !== true) return judge(plan, recorded, effort);
  // Like a real run, it needs all the evidence itself.
  const { inCampaign: _, ...alone } = plan;
  return judge(alone, recorded, { ...effort, depth: measuringDepth });
}

/** Condenses a run and its results to what a tally needs. */
export function trialOf(plan: TrialPlan, simulated: Simulated, results = judgeTrial(plan, simulated)): Trial {
  const { history, hash, probes, sampled } = simulated;
  const events = faultEventsIn(history);
  // Rounds need not know the leader. Nor does each short seed if it is fixed, since there is no failover to miss.
  const isRounds = plan.script.kind === 'rounds';
  const aim =
    isRounds || plan.config.failover === 'fixed-leader' ? 'none' : leaderAimOf(plan.config, plan.description);
  const faults = seedFaults(plan, history, results.ledger);
  const counted = outcomeOfRun(results, simulated, {
    hasFault: faults.injected.length > 0,
    isGenerated: plan.script.kind === 'search',
  });
  // Other seeds cannot make up for the one that decides a challenge.
  const outcome = plan.isMeasured && isVacuous(counted) ? 'missed' : counted;
  const caveats = [
    ...events.flatMap(hiddenReplicaWarnings),
    ...unknownLeaderWarnings(events, aim),
    ...sharedFolderWarnings(plan.config, events),
    ...takeoverAdvice({ config: plan.config, observed: simulated.observed }, events),
    ...phrasesOf(results, results.warnings).filter(isAboutResponses),
    ...phrasesOf(results, results.warnings).filter(isAboutMaelstrom),
    ...singleNodeWarnings(results.checkers['convergence']),
    ...rejectionWarnings(results.checkers['stats']),
    ...(results.valid === false ? unclaimedFaultWarnings(plan) : []),
    ...[...(sampled?.warnings ?? []), ...(simulated.caveats ?? [])].filter((caveat) => !isDoubt(caveat)),
    ...(plan.inCampaign && standingOf(results) === 'held' ? undemandedProgress(plan) : []),
    ...(plan.inCampaign && outcome === 'passed' ? syncWarnings(plan) : []),
    ...(simulated.isNative && standingOf(results) === 'held' ? [message('native-blind-spots')] : []),
  ];
  const calmStorm = caveats.find(isCalmStorm);
  return withCoded({
    seed: plan.config.seed,
    profile: plan.simProfile.name,
    operations: history.filter(({ type }) => type === 'invoke').length,
    ...(simulated.isNative && { virtualMs: Math.round(simulated.timeNs / 1e6) }),
    hash,
    probes,
    faults,
    ...(results.ledger && { ledger: pooledIn(results.ledger) }),
    ...(results.failover && { failover: results.failover }),
    ...(results.traffic && { traffic: results.traffic }),
    ...(plan.inCampaign && outcome !== 'failed' && { account: seedAccount(plan, history, results) }),
    ...(caveats.length > 0 && { caveats }),
    ...(simulated.storm !== undefined && { isStormy: true }),
    ...(calmStorm !== undefined && { calmStorm }),
    ...(sampled && { invariants: sampled.invariants }),
    outcome,
    kind: null,
    explanation: '',
    unknown: null,
    vacuous: false,
    ...findingOf(outcome, results, simulated),
  });
}

/** The fields that depend on the verdict. */
function findingOf(outcome: RunOutcome, results: Results, simulated: Simulated): Partial<Trial> {
  if (outcome === 'passed') return { checked: checkedIn(results) };
  if (outcome === 'failed') return violationOf(results, simulated);
  const reasons = phrasesOf(results, results.reasons);
  if (isVacuous(outcome)) return withCoded({ vacuous: true, whyVacuous: reasons[0]! });
  if (standingOf(results) === 'abandoned') return withCoded({ unknown: reasons[0]!, isAbandoned: true });
  if (isAssumed(results)) return withCoded({ unknown: joined(reasons, '\n'), isAssumed: true });
  return withCoded({ unknown: joined(reasons, '; '), ...(hasCrossing(results) && { hasCrossing: true }) });
}

/** A failure inside the cluster comes first, as in the verdict. */
function violationOf(results: Results, { brokenInvariants = [], stall }: Simulated): Partial<Trial> {
  const { internalFailure } = results;
  const { valid, reasons } = withoutFailure(results);
  const isInHistory = internalFailure === undefined || (valid === false && reasons.length > 0);
  const findings = [
    ...(internalFailure === undefined ? [] : [internalFinding(internalFailure)]),
    ...(isInHistory ? [violationIn(results)] : []),
    ...[...brokenInvariants, ...(stall ? [stall] : [])].map(internalFinding),
  ];
  const [first, ...others] = findings.filter((one) => one === findings.find(({ kind }) => kind === one.kind));
  return { ...first, ...(others.length > 0 && { others }) };
}

/** Only that of the first checker, since weaker guarantees fail along with it. */
function violationIn(results: Results): Finding {
  const [kind, { anomalies }] = decidingVerdicts(results).find(([, { valid }]) => valid === false)!;
  const [first] = anomalies;
  const explanation = first === undefined ? '' : phraseOf(first, first.explanation);
  return withCoded({ kind, explanation, isSeenByClients: true });
}

function internalFinding(failure: InternalFailure): Finding {
  const text = phraseOf(failure, failure.explanation);
  const explanation = message('at-time', { text, ms: Math.round(failure.timeNs / 1e6) });
  return withCoded({ kind: failure.kind, explanation, ...(failure.crash && { crash: failure.crash }) });
}
