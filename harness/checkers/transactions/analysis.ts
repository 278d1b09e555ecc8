/** Anomalies and dependencies inferred from a history's transactions. Computed once and shared by all levels. */
import type { Json } from '../../base/json.ts';
import type { History } from '../../history/columns/history.ts';
import type { Budget } from '../checker.ts';
import { type Graph, graphOf } from './edges.ts';
import { Findings } from './findings.ts';
import type { KeyAssumption } from './keyOrder.ts';
import { inferFromLists } from './lists.ts';
import { Describer } from './describer.ts';
import { type Order, orderOf } from './order.ts';
import { inferFromRegisters } from './registers.ts';
import {
  aborted,
  type Dialect,
  spendOn,
  type Transactions,
  transactionsOf,
  unseen,
  withoutMicros,
} from './transactions.ts';
import { Writers } from './writers.ts';
import type { Inference } from './inference.ts';

export interface Analysis {
  /** Excludes micro-operations on ambiguous values. */
  readonly txns: Transactions;
  /** Why micro-operations were excluded, if any were. The rest may satisfy a level that the full history violates. */
  readonly ambiguity: string | undefined;
  /** How many writes repeat an earlier value of their key, or its initial value. */
  readonly repeatedValues: number;
  /** Anomalies that do not involve a dependency cycle. */
  readonly findings: Findings;
  readonly graph: Graph;
  readonly order: Order;
  readonly describer: Describer;
  readonly found: Inference;
}

/** Cached because histories are immutable and several levels need the same analysis. */
const cache = new WeakMap<History, Map<string, Analysis>>();

/** O(size of the responses). Throws NotApplicable if the history is unsuitable or the budget runs out. */
export function analysisOf(
  history: History,
  dialect: Dialect,
  budget: Budget,
  keys?: KeyAssumption,
  initial: Json = null,
): Analysis {
  const ofHistory = cache.get(history) ?? new Map<string, Analysis>();
  cache.set(history, ofHistory);
  const cacheKey = `${dialect} ${keys ?? ''} ${JSON.stringify(initial)}`;
  const analysis =
    ofHistory.get(cacheKey) ??
    (keys === undefined
      ? analyse(transactionsOf(history, dialect, budget, initial), budget)
      : withAssumption(keys, analysisOf(history, dialect, budget, undefined, initial), budget));
  ofHistory.set(cacheKey, analysis);
  return analysis;
}

/** The analysis if every open transaction has aborted. Below read committed, that a write was read does not prove a commit. */
export function withOpenAborted({ txns: { history, dialect, initial } }: Analysis, budget: Budget): Analysis {
  const all = transactionsOf(history, dialect, budget, initial);
  return analyse(
    { ...all, status: all.status.map((status) => (status === unseen ? aborted : status)) },
    budget,
  );
}

function analyse(all: Transactions, budget: Budget): Analysis {
  const spend = (): void => spendOn(budget, all.length);
  spend();
  const writersOfAll = new Writers(all);
  spend();
  const { ambiguity, repeatedValues } = writersOfAll;
  const txns = ambiguity === undefined ? all : withoutMicros(all, (micro) => writersOfAll.isExcluded(micro));
  const writers = ambiguity === undefined ? writersOfAll : new Writers(txns);
  const findings = new Findings();
  const describer = new Describer(txns);
  const infer = txns.dialect === 'registers' ? inferFromRegisters : inferFromLists;
  const found = infer(txns, writers, findings, describer);
  spend();
  const graph = graphOf(found.edges, txns.length);
  spend();
  return { txns, ambiguity, repeatedValues, findings, graph, order: orderOf(txns), describer, found };
}

/** Extends an analysis with an assumption about keys. The transactions, their reads and the writers are reused. */
function withAssumption(keys: KeyAssumption, base: Analysis, budget: Budget): Analysis {
  const { txns } = base;
  const findings = base.findings.copy();
  const found = base.found.assuming?.(keys, findings) ?? base.found;
  spendOn(budget, txns.length);
  return { ...base, findings, found, graph: graphOf(found.edges, txns.length) };
}
