/**
 * The effect of each fault on clients: throughput and failure rate while it was active, and while no fault was
 * active.
 */
import { coveredNs, unionOfSpans, type Span } from '../../harness/faults/intervals.ts';
import type { Band } from './bands.ts';
import { isMismatch } from './outcomes.ts';
import type { HistoryData, ReportView } from './view.ts';

export interface Progress {
  readonly activeNs: number;
  readonly okPerSecond: number;
  /** Fraction of completed operations that failed or have an unknown outcome. A refusal is neither. Null if none completed. */
  readonly notOkRatio: number | null;
}

/** Client progress during the union of these bands. */
export function progressDuring(view: ReportView, bands: readonly Band[]): Progress {
  return progressIn(view, unionOfSpans(bands));
}

/** When the first operation succeeded; 0 if none did. Until then, the cluster may have been electing its first leader. */
function servingFromNs({ operations }: Pick<HistoryData, 'operations'>): number {
  const firstNs = operations.reduce(
    (ns, one) => (one.outcome === 'ok' ? Math.min(ns, one.endNs) : ns),
    Infinity,
  );
  return firstNs === Infinity ? 0 : firstNs;
}

/** Client progress while no fault was active, from the first success on. */
export function progressWithoutFaults(view: ReportView): Progress {
  const quiet: Span[] = [];
  let fromNs = servingFromNs(view);
  for (const span of unionOfSpans(view.bands)) {
    if (span.fromNs > fromNs) quiet.push({ fromNs, toNs: span.fromNs });
    fromNs = Math.max(fromNs, span.toNs);
  }
  if (view.endNs > fromNs) quiet.push({ fromNs, toNs: view.endNs });
  return progressIn(view, quiet);
}

function progressIn(view: ReportView, spans: readonly Span[]): Progress {
  const activeNs = coveredNs(spans);
  let [ok, notOk, all] = [0, 0, 0];
  for (const { endNs, outcome, operation } of view.operations) {
    if (outcome === 'open' || !spans.some(({ fromNs, toNs }) => fromNs <= endNs && endNs < toNs)) continue;
    all += 1;
    if (outcome === 'ok') ok += 1;
    else if (!isMismatch(operation)) notOk += 1;
  }
  return {
    activeNs,
    okPerSecond: activeNs === 0 ? 0 : (ok * 1e9) / activeNs,
    notOkRatio: all === 0 ? null : notOk / all,
  };
}
