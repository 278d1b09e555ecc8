/** Checks a history for the guarantee that the system claims, and for linearizability whether it is claimed or not. */
import type { Guarantee } from '../../contract/guarantee.ts';
import type { Budget } from '../../checkers/checker.ts';
import type { BenchVerdict } from '../../contract/bench.ts';
import type { Op } from '../../contract/event.ts';
import type { Results } from '../../contract/results.ts';
import { worst } from '../../contract/verdict.ts';
import { claimsLinearizable, ifClaimed, missingFault, notTested, verdictBy } from '../verdicts.ts';
import type { BenchSystem } from '../system.ts';
import type { Recorded } from '../../contract/recorded.ts';
import { judge } from '../../results/judge.ts';
import { phrasesOf, withCoded } from '../../contract/messages/index.ts';

export type CheckedSystem = Pick<BenchSystem, 'model' | 'description' | 'config' | 'workload'>;

/** Checks an ordinary run with faults and final reads against the whole claim. */
export function checkFaultyRun(system: CheckedSystem, recorded: Recorded, budget: Budget): BenchVerdict {
  return verdictBy(system, (level) => {
    const results = checkAgainst(system, level, recorded, budget);
    const runs = level === null && system.config.faults.length > 0 ? 1 : 0;
    const { valid, reasons, repro } = results;
    const effective = Object.keys(results.faults).filter((fault) => results.faults[fault]?.effective);
    const missing = missingFault(system.description, effective);
    if (valid === true && missing !== undefined) return notTested(missing, runs);
    return { valid, runs, ...firstReason(results), ...(reasons.length > 0 && { repro }) };
  });
}

/**
 * Checks the history of a load. It has no final reads, which are needed to show that replicas converge, so it can
 * refute a claim of linearizability but says nothing about a weaker claim.
 */
export function checkLoad(
  system: CheckedSystem,
  history: readonly Op[],
  budget: Budget,
  disturbed: Pick<Recorded, 'disturbances'> = {},
): BenchVerdict {
  const withoutFaults = { ...system, config: { ...system.config, faults: [], schedule: [] } };
  const results = checkAgainst(
    withoutFaults,
    'linearizable',
    { history, failure: null, ...disturbed },
    budget,
  );
  const { valid } = results;
  return {
    valid: claimsLinearizable(system) ? valid : true,
    linearizable: ifClaimed(system, valid),
    runs: 0,
    ...firstReason(results),
  };
}

function firstReason(results: Results): Pick<BenchVerdict, 'why' | 'coded'> {
  const [why] = phrasesOf(results, results.reasons);
  return why === undefined ? {} : withCoded({ why });
}

/** For a load whose history is not checked. It leaves the verdict of the run with faults unchanged in `worstOf`. */
export function unchecked(system: CheckedSystem): BenchVerdict {
  return { valid: true, linearizable: ifClaimed(system, true), runs: 0 };
}

/** Combines verdicts. The explanation comes from the worst one. */
export function worstOf(verdicts: readonly BenchVerdict[]): BenchVerdict {
  const valid = worst(verdicts.map((verdict) => verdict.valid));
  const linearizable = worst(verdicts.map((verdict) => verdict.linearizable));
  const { why, coded, repro } =
    verdicts.find((verdict) => valid !== true && verdict.valid === valid) ??
    verdicts.find((verdict) => verdict.linearizable === linearizable) ??
    {};
  return {
    valid,
    linearizable,
    runs: verdicts.reduce((sum, { runs }) => sum + runs, 0),
    ...(why !== undefined && { why }),
    ...(coded !== undefined && { coded }),
    ...(repro !== undefined && { repro }),
  };
}

/** A null `level` means the run's own guarantee: the system's claim, unless the user requested a stronger one. */
function checkAgainst(
  system: CheckedSystem,
  level: Guarantee | null,
  recorded: Recorded,
  budget: Budget,
): Results {
  const config = level === null ? system.config : { ...system.config, guarantee: level };
  return judge({ ...system, config }, recorded, { budget, isBrief: true });
}
