/**
 * Checks causal consistency (cc), causal convergence (ccv), causal memory (cm) and pipelined RAM (pram), following
 * Bouajjani, Enea, Guerraoui & Hamza, "On Verifying Causal Consistency", POPL 2017. If every read can be matched to
 * one write, a level is violated if and only if one of a few bad patterns occurs. A cas is a read and a write in one
 * step.
 */
import type { Json } from '../../base/json.ts';
import type { Phrase } from '../../contract/messages/index.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import type { Budget, Checker } from '../checker.ts';
import { storedData } from '../evidence.ts';
import { groupBy } from '../graph/groups.ts';
import { budgetUsedUp, checkReadsFrom } from '../conclude.ts';
import { readsFromOf, type ReadsFrom } from '../readsFrom.ts';
import { causalDependencies, pramDependencies } from './dependencies.ts';
import {
  explainCyclicConflicts,
  explainCyclicOrder,
  explainedMax,
  explainInitialReads,
  explainOverwritten,
} from './explain.ts';
import { explainView } from './explainView.ts';
import { findingsOf, sharedFindingsOf, type Findings } from './findings.ts';
import { KeyWrites } from './keyWrites.ts';
import { explainThinAir } from './thinAir.ts';
import { viewOf, type ViewInput } from './view.ts';
import type { Anomaly } from '../../contract/verdict.ts';

export type CausalLevel = 'cc' | 'ccv' | 'cm' | 'pram';

export interface CausalOptions {
  /** The initial value of every key. Defaults to null. */
  readonly initial?: Json;
}

const meanings: Readonly<Record<CausalLevel, string>> = {
  cc: 'every operation observes its causal past, in causal order',
  ccv: 'causal consistency, with one order of writes for all sessions (causal convergence)',
  cm: 'each session sees the writes in a single order that respects causality (causal memory)',
  pram: 'each session sees all writes in some order that keeps each writer’s writes in sequence (PRAM)',
};

/**
 * Creates the checker for a causal level. The result is `unknown` unless the history consists of register accesses
 * whose reads can be matched to writes. cc and ccv take O(operations * sessions); cm and pram iterate to a fixed
 * point.
 */
export function causal(level: CausalLevel, spec: SequentialSpec, options: CausalOptions = {}): Checker {
  return {
    name: level,
    meaning: meanings[level],
    evidence: storedData,
    check: (history, budget) =>
      checkReadsFrom(readsFromOf(history, spec, options.initial), (readsFrom) => {
        const thinAir = explainThinAir(readsFrom);
        if (thinAir.length > 0) return thinAir;
        return level === 'pram'
          ? pramAnomalies(readsFrom, budget)
          : causalAnomalies(level, readsFrom, budget);
      }),
  };
}

/** 512 MB. Only histories with very many sessions need this much. */
const memoryEntriesMax = 128 * 1024 * 1024;

/** Returns the anomalies, or the reason why the result is unknown. */
function causalAnomalies(
  level: Exclude<CausalLevel, 'pram'>,
  readsFrom: ReadsFrom,
  budget: Budget,
): Anomaly[] | Phrase {
  // Causal memory needs the clocks of all sessions at once.
  const findings =
    level === 'cm'
      ? findingsOf(readsFrom, budget, Math.ceil(memoryEntriesMax / Math.max(1, readsFrom.length)))
      : sharedFindingsOf(readsFrom, budget);
  if (!findings) return budgetUsedUp;
  if (findings.isCyclic) return explainCyclicOrder(findings);
  const violations = [...explainInitialReads(findings), ...explainOverwritten(findings)];
  if (violations.length > 0 || level === 'cc') return byLastEvent(violations);
  return level === 'ccv' ? convergenceAnomalies(findings) : memoryAnomalies(findings, budget);
}

function convergenceAnomalies(findings: Findings): Anomaly[] {
  return findings.isConvergent ? [] : explainCyclicConflicts(findings);
}

function memoryAnomalies(findings: Findings, budget: Budget): Anomaly[] | Phrase {
  const { readsFrom, keyWrites, clocks } = findings;
  if (readsFrom.length === 0 || !clocks) {
    return readsFrom.length === 0 || !readsFrom.writes.includes(1)
      ? []
      : `the vector clocks of ${readsFrom.sessionCount} sessions exceed the memory limit`;
  }
  const dependencies = causalDependencies(readsFrom, clocks);
  return viewAnomalies({ ...noColumns(readsFrom), keyWrites, dependencies }, true, budget);
}

function pramAnomalies(readsFrom: ReadsFrom, budget: Budget): Anomaly[] | Phrase {
  const dependencies = pramDependencies(readsFrom);
  const keyWrites = new KeyWrites(readsFrom);
  return viewAnomalies({ ...noColumns(readsFrom), keyWrites, dependencies }, false, budget);
}

function noColumns(readsFrom: ReadsFrom): Pick<ViewInput, 'readsFrom' | 'columnOf'> {
  return { readsFrom, columnOf: new Int32Array(readsFrom.sessionCount).fill(-1) };
}

function viewAnomalies(input: ViewInput, countsOthersReads: boolean, budget: Budget): Anomaly[] | Phrase {
  const { readsFrom } = input;
  const readers = groupBy(readsFrom.from, readsFrom.length);
  const anomalies: Anomaly[] = [];
  let reason: Phrase | undefined;
  for (let session = 0; session < readsFrom.sessionCount && anomalies.length < explainedMax; session++) {
    const view = viewOf(input, session, budget);
    if (view === undefined) {
      reason = budgetUsedUp;
      break;
    }
    if (view === 'too-large') reason = 'checking one session would exceed the memory limit';
    else anomalies.push(...explainView({ readsFrom, readers, view, countsOthersReads }));
  }
  return anomalies.length > 0 || reason === undefined ? byLastEvent(anomalies) : reason;
}

function byLastEvent(anomalies: readonly Anomaly[]): Anomaly[] {
  return [...anomalies].sort((a, b) => (a.ops.at(-1) ?? 0) - (b.ops.at(-1) ?? 0));
}
