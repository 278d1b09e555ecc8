/** Builds a verdict from the forbidden anomalies that inference alone can find. */
import type { Json } from '../../base/json.ts';
import { phraseOfError } from '../../contract/messages/index.ts';
import { unknownVerdict, type Verdict } from '../../contract/verdict.ts';
import type { History } from '../../history/columns/history.ts';
import type { Budget } from '../checker.ts';
import { budgetUsedUp } from '../conclude.ts';
import { isEmptyStart, needsEmptyStart } from '../emptyStart.ts';
import { type Analysis, analysisOf } from './analysis.ts';
import { cycleAnomaly, findingAnomaly } from './anomalies.ts';
import { Cycles, type Forbidden } from './cycles.ts';
import type { AnomalyKind, CycleClass } from './findings.ts';
import { committed, NotApplicable, type Dialect } from './transactions.ts';

export interface Phenomena extends Forbidden {
  /** Forbidden anomalies other than cycles, most severe first. */
  readonly anomalies: readonly AnomalyKind[];
}

export const corruption: readonly AnomalyKind[] = ['garbage-read', 'duplicate-elements'];
/** Reads of data that was uncommitted or never existed. */
export const dirtyReads: readonly AnomalyKind[] = [
  ...corruption,
  'G1a',
  'dirty-update',
  'G1b',
  'future-read',
  'incompatible-order',
  'cyclic-versions',
];
/** Cycles that consist only of ww and wr edges. */
export const g1Classes: readonly CycleClass[] = ['G0', 'G1c'];

/**
 * Checks the transactions of a history. The result is `unknown` if the history is unsuitable, if it passes only with
 * ambiguous values excluded, or if the budget runs out.
 */
export function checkTransactions(
  history: History,
  { dialect, initial }: { readonly dialect: Dialect; readonly initial: Json },
  budget: Budget,
  verdictOn: (analysis: Analysis) => Verdict,
): Verdict {
  if (!budget.spend(1)) return unknownVerdict(budgetUsedUp);
  const isOfLists = dialect !== 'registers';
  if (isOfLists && !isEmptyStart(initial)) return unknownVerdict(needsEmptyStart);
  return orUnknown(() => {
    const analysis = analysisOf(history, dialect, budget, undefined, isOfLists ? null : initial);
    const verdict = verdictOn(analysis);
    const { ambiguity, repeatedValues } = analysis;
    return verdict.valid === true && ambiguity !== undefined
      ? { ...unknownVerdict(ambiguity), stats: { ...verdict.stats, repeatedValues } }
      : verdict;
  });
}

export function orUnknown(verdict: () => Verdict): Verdict {
  try {
    return verdict();
  } catch (error) {
    if (error instanceof NotApplicable) return unknownVerdict(phraseOfError(error));
    throw error;
  }
}

/** Finds the forbidden anomalies that inference reveals, in linear time. */
export function phenomenaIn(forbidden: Phenomena, analysis: Analysis, budget: Budget): Verdict {
  const { findings, graph, order, txns } = analysis;
  const cycles = new Cycles(graph, order, txns.history.operations.process, budget).find(forbidden);
  const found = forbidden.anomalies.flatMap((kind) =>
    findings.kept.filter((finding) => finding.kind === kind),
  );
  const anomalies = [
    ...found.map((finding) => findingAnomaly(analysis, finding)),
    ...cycles.map((cycle) => cycleAnomaly(analysis, cycle)),
  ];
  let count = 0;
  for (const status of txns.status) if (status === committed) count++;
  const counts = forbidden.anomalies.map((kind) => [kind, findings.counts.get(kind) ?? 0] as const);
  return {
    valid: anomalies.length === 0,
    anomalies,
    stats: {
      transactions: txns.length,
      committed: count,
      dependencies: graph.to.length,
      ...Object.fromEntries(counts.filter(([, times]) => times > 0)),
    },
  };
}
