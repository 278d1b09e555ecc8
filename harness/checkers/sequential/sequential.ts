/**
 * Sequential consistency (Lamport 1979) of the whole store: all operations fit into one order that keeps the order of
 * every session, and in which each answers what the spec says.
 *
 * That is NP-complete, so what is cheap comes first, and each of it is necessary: causal convergence, every key alone,
 * causal memory. What is left is searched for within the budget. Where values cannot be followed to their writers, the
 * search works on the spec itself: each key alone, then all of them.
 */
import type { Json } from '../../../nodes/kernel/wire.ts';
import type { History } from '../../history/columns/history.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { shareOf } from '../budget.ts';
import { causal } from '../causal/causal.ts';
import { sharedFindingsOf } from '../causal/findings.ts';
import type { Budget, Checker } from '../checker.ts';
import { budgetUsedUp, doubtOf } from '../undecided.ts';
import { readsFromOf } from '../readsFrom.ts';
import { bySpec, verdictOf } from './bySpec.ts';
import { incoherences } from './coherence.ts';
import { Search } from './search.ts';
import { valueProblem } from './valueProblem.ts';
import type { Verdict } from '../../contract/verdict.ts';

export interface SequentialOptions {
  /** The state of every key before the first operation, in the form that the spec's `init` takes. */
  readonly initial?: Json;
}

/** Decides whether all operations fit into one order that keeps the order of every process. */
export function sequential(spec: SequentialSpec, options: SequentialOptions = {}): Checker {
  return {
    name: 'sequential',
    meaning: `all operations fit one total order that respects each process’s order (${spec.name})`,
    check: (history, budget) => check(history, spec, options, budget),
  };
}

/** The share of the budget for a search before causal memory is asked, and for causal memory. */
const firstShare = 0.2;
const memoryShare = 0.3;

function check(history: History, spec: SequentialSpec, options: SequentialOptions, budget: Budget): Verdict {
  const readsFrom = readsFromOf(history, spec, options.initial);
  if (!readsFrom) return bySpec(history, spec, options.initial, budget);
  const convergence = causal('ccv', spec, options).check(history, budget);
  if (convergence.valid === false) return convergence;
  const { stats } = convergence;
  const findings = sharedFindingsOf(readsFrom, budget);
  if (!findings) return { valid: 'unknown', anomalies: [], reason: budgetUsedUp, stats };
  const anomalies = incoherences(readsFrom);
  if (anomalies.length > 0) return { valid: false, anomalies, stats };
  // Reads that cannot be traced were left out so far.
  if (doubtOf(readsFrom) !== undefined) return bySpec(history, spec, options.initial, budget);
  const search = new Search(valueProblem(findings));
  search.run(limited(shareOf(budget, firstShare), readsFrom.length));
  if (search.status === 'searching') {
    const memory = causal('cm', spec, options).check(history, shareOf(budget, memoryShare));
    if (memory.valid === false) return memory;
    search.run(budget);
  }
  return verdictOf(search, stats);
}

/** At first only what a search without many wrong turns needs. */
function limited(budget: Budget, operations: number): Budget {
  let left = 200 * operations + 100_000;
  return { spend: (nodes) => (left -= nodes) >= 0 && budget.spend(nodes) };
}
