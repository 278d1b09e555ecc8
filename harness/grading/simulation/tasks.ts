/** What the grader asks of its simulation workers, and what they answer. */
import type { Op } from '../../contract/event.ts';
import type { GradedTrial } from '../../contract/grading.ts';
import type { Language } from '../../contract/language.ts';
import type { Phrase } from '../../contract/messages/index.ts';
import type { Results } from '../../contract/results.ts';
import { searchName } from '../../contract/statement.ts';
import type { CampaignOptions } from '../../campaign/campaign.ts';
import { judgeTrial, trialOf, type Trial } from '../../campaign/trials/trial.ts';
import type { TrialPlan } from '../../campaign/trials/trialPlan.ts';
import type { WorkerPool } from '../../engine/workerPool.ts';
import { withoutFailure } from '../../results/internalFailure.ts';
import type { CallLimit, Simulated } from '../../simulator/simulation.ts';
import { symptomEvidence } from '../scoring/symptoms.ts';
import {
  fatalFailures,
  paceEvidence,
  promiseEvidence,
  simulatedOutcomeOf,
  stateEvidence,
  type SimulatedFinding,
} from '../trials/outcome.ts';
import { killBehind } from './losses.ts';
import { searchCrashOf } from './searchCrash.ts';

/** One run in virtual time: a directed test, or a seed with random faults. */
export interface SimRun {
  readonly options: Partial<CampaignOptions>;
  readonly seed: number;
  /** A reference model is to be judged by its history alone, like a program that hides its state. */
  readonly hidesState?: true;
  /** The seed has the size that it has in `sim`. Otherwise it has the program's usual one. */
  readonly variesSize?: true;
  /** If it is stored, it is stored whole. */
  readonly skipsShrinking?: true;
  /** Present if real processes can take over. */
  readonly callLimit?: CallLimit | undefined;
}

/** `folder` holds the built program, if it has a build. With `storeIn`, the run is shrunk and stored under that folder. */
export interface SimTask extends SimRun {
  readonly folder?: string | undefined;
  readonly storeIn?: string;
  /** With `storeIn`: the hash that the run had the first time. */
  readonly firstHash?: string;
  readonly reportLanguage?: Language;
}

export interface SimFinding
  extends
    SimulatedFinding,
    Pick<
      GradedTrial,
      | 'advice'
      | 'invariants'
      | 'pace'
      | 'symptoms'
      | 'meetsOwnChecks'
      | 'brokenPromise'
      | 'crashOutput'
      | 'isAtLimit'
      | 'disturbances'
    > {
  /** The run as `sim` counts it. */
  readonly trial: Trial;
  readonly calls: number;
  readonly isOverCallLimit: boolean;
  /** What was seen, if a storm ended the run. */
  readonly storm?: Phrase;
  /** With their defaults, which a command needs to replay the run. */
  readonly options: CampaignOptions;
  /** The run folder, if the task asked for one. */
  readonly folder?: string;
}

export type SimWorkers = Pick<WorkerPool<SimTask, SimFinding>, 'add' | 'close' | 'release'>;

export function findingOf(plan: TrialPlan, simulated: Simulated): Omit<SimFinding, 'options'> {
  const results = judgeTrial(plan, simulated);
  const kill = killBehind(results.internalFailure);
  return {
    ...outcomeIn(plan, results, simulated.history),
    ...stateEvidence(results),
    ...symptomEvidence(plan.config.test, results, simulated.history),
    ...paceEvidence(plan.config.test, simulated.history),
    trial: trialOf(plan, simulated, results),
    calls: simulated.calls ?? 0,
    isOverCallLimit: simulated.isOverCallLimit === true,
    ...(simulated.storm !== undefined && { storm: simulated.storm }),
    ...(kill && { disturbances: [kill] }),
    ...(results.coded && { coded: results.coded }),
  };
}

/** A promise that a generated run had broken before a crash counts in its place. After that of a test, real processes decide. */
function outcomeIn(
  { config: { test, submission } }: TrialPlan,
  results: Results,
  history: readonly Op[],
): SimulatedFinding & Pick<GradedTrial, 'brokenPromise'> {
  const { internalFailure } = results;
  const evidence = promiseEvidence(results);
  if (test !== searchName || internalFailure === undefined || !fatalFailures.includes(internalFailure.kind))
    return { ...simulatedOutcomeOf(test, results, history), ...evidence };
  if (evidence.brokenPromise !== undefined)
    return { ...simulatedOutcomeOf(test, withoutFailure(results), history), ...evidence };
  return searchCrashOf(internalFailure, submission!.manifest.statement!.promises, history);
}
