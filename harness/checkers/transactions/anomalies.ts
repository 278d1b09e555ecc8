/** Converts findings and cycles to the anomalies of a verdict. */
import type { AnomalyKind } from '../../contract/messages/anomalyKinds.ts';
import { readMicro } from '../../history/columns/microScanner.ts';
import { eventsOfRows } from '../explain.ts';
import type { Cycle } from './cycles.ts';
import type { Finding } from './findings.ts';
import { unknownSource } from './inference.ts';
import { explainCycle, evidenceOf } from './explainCycle.ts';
import type { Anomaly } from '../../contract/verdict.ts';
import type { Analysis } from './analysis.ts';
import { dependency, keyField } from './dependencies.ts';

export function findingAnomaly(analysis: Analysis, { kind, txns, key, explain }: Finding): Anomaly {
  const [one = 0, other = 0] = txns;
  return {
    kind: kind satisfies AnomalyKind,
    ...witnessOf(analysis, txns),
    explanation: explain(),
    ...keyField(analysis, key),
    // Each of the two read a value that the other overwrote.
    ...(kind === 'lost-update' && {
      dependencies: [
        dependency(analysis, [one, other], 'rw', key),
        dependency(analysis, [other, one], 'rw', key),
      ],
    }),
    // Either of the two reads may be the wrong one.
    ...(kind === 'incompatible-order' && one !== other && { dependencies: [] }),
  };
}

export function cycleAnomaly(analysis: Analysis, { kind, steps }: Cycle): Anomaly {
  const txns = steps.flatMap((step) => {
    const pair = evidenceOf(analysis, step);
    return pair ? [step.from, pair.before, pair.after] : [step.from];
  });
  return { kind, ...witnessOf(analysis, txns), ...explainCycle(analysis, steps) };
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
