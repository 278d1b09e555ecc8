/** Checks a history for the guarantee that the system claims, and for linearizability whether it is claimed or not. */
import type { Guarantee } from '../../../nodes/kernel/model.ts';
import type { Budget } from '../../checkers/checker.ts';
import type { BenchVerdict } from '../../contract/bench.ts';
import type { Op } from '../../contract/event.ts';
import type { Results } from '../../contract/results.ts';
import { worst } from '../../contract/verdict.ts';
import { faultReports } from '../../faults/faultReports.ts';
import { judge } from '../../run/judgeRun.ts';
import { claimsLinearizable, ifClaimed, verdictBy } from '../verdicts.ts';
import type { System } from '../system.ts';

export type CheckedSystem = Pick<System, 'model' | 'config' | 'workload'>;

/** Of an ordinary run with faults and final reads, by which the whole claim is judged. */
export function checkFaultyRun(system: CheckedSystem, history: readonly Op[], budget: Budget): BenchVerdict {
  return verdictBy(system, (level) => {
    const { valid, reasons, repro } = checkAgainst(system, level, history, budget);
    const runs = level === null ? 1 : 0;
    return { valid, runs, ...(reasons[0] !== undefined && { why: reasons[0], repro }) };
  });
}

/**
 * Of a load, which has no final reads: they alone would show that replicas come to agree. So it says something about a claim
 * to be linearizable, and nothing about a weaker one.
 */
export function checkLoad(system: CheckedSystem, history: readonly Op[], budget: Budget): BenchVerdict {
  const { valid, reasons } = checkAgainst(system, 'linearizable', history, budget);
  return {
    valid: claimsLinearizable(system) ? valid : true,
    linearizable: ifClaimed(system, valid),
    runs: 0,
    ...(reasons[0] !== undefined && { why: reasons[0] }),
  };
}

/** For a load whose history is not checked. It leaves the verdict of the run with faults unchanged in `worstOf`. */
export function unchecked(system: CheckedSystem): BenchVerdict {
  return { valid: true, linearizable: ifClaimed(system, true), runs: 0 };
}

/** All of them together; the worst one explains itself. */
export function worstOf(verdicts: readonly BenchVerdict[]): BenchVerdict {
  const valid = worst(verdicts.map((verdict) => verdict.valid));
  const linearizable = worst(verdicts.map((verdict) => verdict.linearizable));
  const { why, repro } =
    verdicts.find((verdict) => valid !== true && verdict.valid === valid) ??
    verdicts.find((verdict) => verdict.linearizable === linearizable) ??
    {};
  return {
    valid,
    linearizable,
    runs: verdicts.reduce((sum, { runs }) => sum + runs, 0),
    ...(why !== undefined && { why }),
    ...(repro !== undefined && { repro }),
  };
}

/** Null: by what the run is held against anyway, its claim unless somebody asked for more. */
function checkAgainst(
  { model, workload, config }: CheckedSystem,
  level: Guarantee | null,
  history: readonly Op[],
  budget: Budget,
): Results {
  const claim = model.claim(config.options);
  const faults = faultReports(history, config);
  const against = level === null ? config : { ...config, guarantee: level };
  return judge({ history, config: against, claim, workload, budget, faults, model, isBrief: true });
}
