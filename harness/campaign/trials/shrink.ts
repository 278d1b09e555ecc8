/**
 * Shrinks a failing scenario: fewer faults, operations, keys, clients and nodes, with the same kind of failure.
 *
 * Removing one event shifts every later timeout and latency, so a candidate often passes by luck although the bug needs
 * nothing that was removed. Later rounds therefore retry each candidate with other random timings. The budget counts attempts
 * and simulated steps, never time, so the result is the same on every machine.
 */
import {
  directRequests,
  endEarlier,
  fewerClients,
  fewerFaults,
  fewerKeys,
  fewerNodes,
  fewerOperations,
  lessLoad,
  lessNoise,
  noSlowSyncs,
  shorterPauses,
  simplerFaults,
  type Constraints,
  type Current,
  type Reduction,
} from './reductions.ts';
import { fewerPausingPlaces, fewerThreadPauses, likeliestPausingPlaces } from './pauseReductions.ts';
import { endAtFailure, fewerRounds, simplerRounds } from './roundReductions.ts';
import type { Scenario } from './scenario.ts';
import { searchReductions } from './searchReductions.ts';

export interface Attempt extends Omit<Current, 'scenario'> {
  /** It failed in the same way as the original. */
  readonly hasFailed: boolean;
  /** Its cost, in the unit of the budget's `steps`. */
  readonly steps: number;
}

/** What an attempt runs. */
export interface Candidate {
  readonly scenario: Scenario;
  /** It gives up early on a stall. */
  readonly isHurried: boolean;
}

export interface ShrinkBudget {
  readonly attempts: number;
  readonly steps: number;
  /** Shrinking ends after this many runs in a row that did not fail. */
  readonly patience?: number;
}

/** The reductions that speed up later attempts the most come first. */
const timedReductions: readonly Reduction[] = [
  endEarlier,
  lessNoise,
  fewerKeys,
  fewerFaults,
  simplerFaults,
  fewerNodes,
  lessLoad,
  directRequests,
  fewerOperations,
  shorterPauses,
  fewerClients,
];

const roundReductions: readonly Reduction[] = [
  fewerPausingPlaces,
  endAtFailure,
  noSlowSyncs,
  lessNoise,
  fewerNodes,
  fewerRounds,
  simplerRounds,
];

/** How many other timings each candidate gets. A round is repeated while it makes progress. */
const retriesByRound = [0, 2, 8, 24];
/** The steps of a search have to fail when followed by hand, so a candidate that needs much luck is of no use. */
const searchRetries = [0, 2];

/** Single pauses of threads are removed last, with this share of the budget in addition. */
const pausesBudgetShare = 0.25;

export async function shrink(
  failing: Current,
  constraints: Constraints,
  attempt: (scenario: Scenario) => Promise<Attempt>,
  budget: ShrinkBudget,
): Promise<Scenario> {
  const { scenario } = failing;
  const rounds = scenario.script.kind === 'search' ? searchRetries : retriesByRound;
  const located = await runStage(firstStage, failing, constraints, attempt, budget);
  const small = await runStage(
    { reductions: reductionsOf(scenario), rounds },
    located,
    constraints,
    attempt,
    budget,
  );
  const extra = { attempts: pausesBudgetShare * budget.attempts, steps: pausesBudgetShare * budget.steps };
  return (await runStage(lastStage, small, constraints, attempt, extra)).scenario;
}

interface Stage {
  readonly reductions: readonly Reduction[];
  /** The retries of each round. */
  readonly rounds: readonly number[];
}

/**
 * Without most of its pauses a run takes another course, so the race needs several timings to open again. It has the most chances
 * while all rounds are still there, and a program's budget seldom lasts until the next stage tries other timings.
 * So this stage has a budget of its own, which only a run with pauses uses.
 */
const firstStage: Stage = { reductions: [likeliestPausingPlaces], rounds: [7] };
const lastStage: Stage = { reductions: [fewerThreadPauses], rounds: [0] };

async function runStage(
  { reductions, rounds }: Stage,
  failing: Current,
  constraints: Constraints,
  attempt: (scenario: Scenario) => Promise<Attempt>,
  budget: ShrinkBudget,
): Promise<Current> {
  const current = { ...failing };
  let { attempts, steps } = budget;
  let lastTiming = 0;
  let fruitless = 0;
  /** The steps of each scenario that did not fail. */
  const passed = new Map<string, number>();

  /** Reductions offer some scenarios again. Those are charged to the budget as if they had been run. */
  async function attemptOnce(scenario: Scenario): Promise<Attempt> {
    const key = JSON.stringify(scenario);
    const knownSteps = passed.get(key);
    if (knownSteps !== undefined) return { hasFailed: false, history: [], steps: knownSteps };
    const result = await attempt(scenario);
    if (!result.hasFailed) passed.set(key, result.steps);
    fruitless = result.hasFailed ? 0 : fruitless + 1;
    return result;
  }

  /** Returns false once the budget is spent. */
  async function consider(candidate: Scenario, retries: number): Promise<boolean> {
    for (let retry = 0; retry <= retries; retry++) {
      if (attempts <= 0 || steps <= 0 || fruitless === budget.patience) return false;
      const scenario = retry === 0 ? candidate : retimed(candidate, ++lastTiming);
      const result = await attemptOnce(scenario);
      attempts -= 1;
      steps -= result.steps;
      if (!result.hasFailed) continue;
      const { history, failedNs, failedNode } = result;
      Object.assign(current, { scenario, history, failedNs, failedNode });
      break;
    }
    return true;
  }

  for (const retries of rounds)
    for (let before = Infinity; sizeOf(current) < before;) {
      before = sizeOf(current);
      for (const reduce of reductions) {
        // Retries go to reductions that leave a reader less to follow, not to those that only shorten the run.
        const isCosmetic = reduce === shorterPauses || reduce === endEarlier || reduce === fewerClients;
        for (const candidate of reduce(current, constraints))
          if (!(await consider(candidate, isCosmetic ? Math.min(retries, 2) : retries))) return current;
      }
    }
  return current;
}

/**
 * Shrinks a stall. Proving one takes long, so the attempts give up early, and may mistake a slow recovery for it. The result
 * is one of the scenarios that they accepted, and stalls without that hurry.
 */
export async function shrinkHurried(
  failing: Current,
  constraints: Constraints,
  attempt: (scenario: Scenario, isHurried: boolean) => Promise<Attempt>,
  budget: ShrinkBudget,
): Promise<Scenario> {
  const accepted: Scenario[] = [];
  const hurried = async (scenario: Scenario): Promise<Attempt> => {
    const result = await attempt(scenario, true);
    if (result.hasFailed) accepted.push(scenario);
    return result;
  };
  await shrink(failing, constraints, hurried, budget);
  for (let back = 1; back <= accepted.length; back *= 2) {
    const scenario = accepted.at(-back)!;
    if ((await attempt(scenario, false)).hasFailed) return scenario;
  }
  return failing.scenario;
}

/** The shrink that suits the failure, as a function of its attempts. */
export function shrinkerOf(
  { failing, isStall }: { readonly failing: Current; readonly isStall: boolean },
  constraints: Constraints,
  budget: ShrinkBudget,
): (attempt: (candidate: Candidate) => Promise<Attempt>) => Promise<Scenario> {
  return (attempt) =>
    (isStall ? shrinkHurried : shrink)(
      failing,
      constraints,
      (scenario: Scenario, isHurried = false) => attempt({ scenario, isHurried }),
      budget,
    );
}

function reductionsOf({ script }: Scenario): readonly Reduction[] {
  if (script.kind === 'search') return searchReductions;
  return script.kind === 'rounds' ? roundReductions : timedReductions;
}

/** Every second timing also retargets the faults, since the cluster or its leader may have changed. */
function retimed(scenario: Scenario, timing: number): Scenario {
  const retargeted = scenario.schedule.map((entry) => ({ ...entry, seed: `${timing}/${entry.id}` }));
  return { ...scenario, timing, schedule: timing % 2 === 0 ? retargeted : scenario.schedule };
}

function sizeOf({ scenario: { nodes, schedule, script }, history }: Current): number {
  const steps = 'steps' in script ? script.steps.length : 0;
  return nodes + schedule.length + steps + history.filter(({ type }) => type === 'invoke').length;
}
