/** Converts findings and cycles to the anomalies of a verdict. */
import { readMicro } from '../../history/columns/microScanner.ts';
import { eventsOfRows } from '../explain.ts';
import type { Cycle } from './cycles.ts';
import type { Finding } from './findings.ts';
import { unknownSource } from './inference.ts';
import { explainCycle, evidenceOf } from './explainCycle.ts';
import type { Anomaly } from '../../contract/verdict.ts';
import type { Analysis } from './analysis.ts';

export function findingAnomaly(analysis: Analysis, { kind, txns, key, explain }: Finding): Anomaly {
  const text = key < 0 ? '' : analysis.txns.keyText(key);
  return {
    kind,
    ...witnessOf(analysis, txns),
    explanation: explain(),
    ...(text === '' ? {} : { key: text.startsWith('"') ? (JSON.parse(text) as string) : text }),
  };
}

export function cycleAnomaly(analysis: Analysis, { kind, steps }: Cycle): Anomaly {
  const txns = steps.flatMap((step) => {
    const pair = evidenceOf(analysis, step);
    return pair ? [step.from, pair.before, pair.after] : [step.from];
  });
  return { kind, ...witnessOf(analysis, txns), explanation: explainCycle(analysis, steps) };
}

/** A sub-history with more transactions than this is too large to be a useful explanation. */
const sourcesMax = 64;

/**
 * The transactions that prove an anomaly. A minimal sub-history normally also includes the transactions they read
 * from, transitively. With long register transactions that soon covers half the history, so past `sourcesMax` only
 * the proving transactions are shown.
 */
export function witnessOf(analysis: Analysis, txns: readonly number[]): Pick<Anomaly, 'ops' | 'minimal'> {
  const ops = eventsOfRows(analysis.txns.history, txns);
  return hasManySources(analysis, txns) ? { ops, minimal: ops } : { ops };
}

function hasManySources({ txns, found }: Analysis, from: readonly number[]): boolean {
  const { firstMicro, kind, owner } = txns;
  const all = new Set(from);
  for (const txn of all) {
    if (all.size > sourcesMax) return true;
    for (let micro = firstMicro[txn] ?? 0; micro < (firstMicro[txn + 1] ?? 0); micro++) {
      const source = kind[micro] === readMicro ? found.source(micro) : unknownSource;
      if (source >= 0) all.add(owner[source] ?? txn);
    }
  }
  return false;
}
