/**
 * Checks sequential consistency (Lamport 1979) of the whole store: all operations fit one total order that respects
 * each session's order, and in which every output follows the spec.
 *
 * The problem is NP-complete, so cheap necessary conditions come first: causal convergence, coherence of each key,
 * and causal memory. The rest is decided by a search within the budget. If reads cannot be matched to writes, the
 * search runs over the spec's states, first for each key alone and then for all keys.
 */
import type { Json } from '../../base/json.ts';
import { withCoded } from '../../contract/messages/index.ts';
import type { History } from '../../history/columns/history.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { shareOf } from '../budget.ts';
import { causal } from '../causal/causal.ts';
import { sharedFindingsOf } from '../causal/findings.ts';
import type { Budget, Checker } from '../checker.ts';
import { budgetUsedUp, setAsideReason } from '../conclude.ts';
import { storedData } from '../evidence.ts';
import { readsFromOf } from '../readsFrom.ts';
import { bySpec, verdictOf } from './bySpec.ts';
import { coherenceViolations } from './coherence.ts';
import { Search } from './search.ts';
import { valueProblem } from './valueProblem.ts';
import type { Verdict } from '../../contract/verdict.ts';

export interface SequentialOptions {
  /** The initial state of every key, in the form that the spec's `init` accepts. */
  readonly initial?: Json;
}

/** Creates the sequential consistency checker for workloads that follow `spec`. */
export function sequential(spec: SequentialSpec, options: SequentialOptions = {}): Checker {
  return {
    name: 'sequential',
    meaning: `all operations fit one total order that respects each process’s order (${spec.name})`,
    evidence: storedData,
    check: (history, budget) => check(history, spec, options, budget),
  };
}

/** The shares of the budget for the first search, and for the causal memory check that follows it. */
const firstShare = 0.2;
const memoryShare = 0.3;

function check(history: History, spec: SequentialSpec, options: SequentialOptions, budget: Budget): Verdict {
  const readsFrom = readsFromOf(history, spec, options.initial);
  if (!readsFrom) return bySpec(history, spec, options.initial, budget);
  const convergence = causal('ccv', spec, options).check(history, budget);
  if (convergence.valid === false) return convergence;
  const { stats } = convergence;
  const findings = sharedFindingsOf(readsFrom, budget);
  if (!findings) return withCoded({ valid: 'unknown', anomalies: [], reason: budgetUsedUp, stats });
  const anomalies = coherenceViolations(readsFrom);
  if (anomalies.length > 0) return { valid: false, anomalies, stats };
  // The checks so far have ignored reads that cannot be matched to a write.
  if (setAsideReason(readsFrom) !== undefined) return bySpec(history, spec, options.initial, budget);
  const search = new Search(valueProblem(findings));
  search.run(limited(shareOf(budget, firstShare), readsFrom.length));
  if (search.status === 'searching') {
    const memory = causal('cm', spec, options).check(history, shareOf(budget, memoryShare));
    if (memory.valid === false) return memory;
    search.run(budget);
  }
  return verdictOf(search, stats);
}

/** Limits the first attempt to what a search with little backtracking needs. */
function limited(budget: Budget, operations: number): Budget {
  let left = 200 * operations + 100_000;
  return { spend: (nodes) => (left -= nodes) >= 0 && budget.spend(nodes) };
}
