/** Findings and cycles as anomalies of a verdict. */
import { readMicro } from '../../history/columns/microScanner.ts';
import { eventsOfRows } from '../explain.ts';
import type { Cycle } from './cycles.ts';
import type { Finding } from './findings.ts';
import { unknownSource } from './inference.ts';
import { explainCycle, evidenceOf } from './explainCycle.ts';
import type { Anomaly } from '../../contract/verdict.ts';
import type { Analysis } from './analysis.ts';

export function ofFinding(analysis: Analysis, { kind, txns, key, explain }: Finding): Anomaly {
  const text = key < 0 ? '' : analysis.txns.keyText(key);
  return {
    kind,
    ...provenBy(analysis, txns),
    explanation: explain(),
    ...(text === '' ? {} : { key: text.startsWith('"') ? (JSON.parse(text) as string) : text }),
  };
}

export function ofCycle(analysis: Analysis, { kind, steps }: Cycle): Anomaly {
  const txns = steps.flatMap((step) => {
    const pair = evidenceOf(analysis, step);
    return pair ? [step.from, pair.before, pair.after] : [step.from];
  });
  return { kind, ...provenBy(analysis, txns), explanation: explainCycle(analysis, steps) };
}

/** With more of them a sub-history explains nothing. */
const sourcesMax = 64;

/**
 * The transactions that prove an anomaly. A minimal sub-history also has all that they read, and whatever that read; on
 * registers of long transactions that would soon be half of the history, and then they are shown alone.
 */
export function provenBy(analysis: Analysis, txns: readonly number[]): Pick<Anomaly, 'ops' | 'minimal'> {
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
