/**
 * A bounded check of linearizability, for workloads whose histories can be too hard to decide: each update without a response
 * doubles the states of a bank or an inventory.
 */
import { message, withCoded } from '../../contract/messages/index.ts';
import type { History } from '../../history/columns/history.ts';
import { falseId } from '../../history/columns/interner.ts';
import { bank } from '../../specs/bank.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { atMost } from '../budget.ts';
import type { Checker } from '../checker.ts';
import { conclude } from '../conclude.ts';
import { findsBankOrder } from './bankOrder.ts';
import { linearizable } from './linearizable.ts';
import { Refusals } from './refusals.ts';

/** The bound, in search nodes. Hard histories grow exponentially, so a larger one decides few more. */
const nodesMin = 500_000;
/** A bank's hard histories are left to a search of their own. */
const bankNodesMin = 5_000;
const nodesPerOperation = 10;

export function followsSpec(spec: SequentialSpec): Checker {
  const search = linearizable(spec);
  return {
    name: 'follows-spec',
    ...withCoded({ meaning: message('checks-follows-spec', { spec: spec.name }) }),
    evidence: search.evidence,
    check(history, budget) {
      const nodesMax =
        (spec === bank ? bankNodesMin : nodesMin) + nodesPerOperation * history.operations.length;
      const checked = withoutUnexplainedSales(history);
      const { valid, anomalies, stats } = search.check(checked, atMost(nodesMax, budget));
      if (valid === 'unknown') {
        const isFound = spec === bank && findsBankOrder(new Refusals(checked, bank).withAllObserved());
        return conclude(anomalies, stats, isFound ? undefined : message('too-many-orders'));
      }
      // Removing an update would make every later read wrong, so the search's own proof is not reduced further.
      return { valid, stats, anomalies: anomalies.map((anomaly) => ({ ...anomaly, minimal: anomaly.ops })) };
    },
  };
}

/** A run records any 409 of a sale as false, also one that means "not the leader". Only a refusal says that the stock was too low. */
function withoutUnexplainedSales(history: History): History {
  const { f, output, completion } = history.operations;
  const sell = history.events.fNames.find('sell');
  const isUnexplained = (row: number): boolean =>
    f[row] === sell && output[row] === falseId && history.events.refusals?.has(completion[row]!) !== true;
  return history.restrictedTo(f.map((_, row) => row).filter((row) => !isUnexplained(row)));
}
