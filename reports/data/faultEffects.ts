/**
 * The effect of each fault on clients: throughput and failure rate while it was active, and while no fault was
 * active.
 */
import type { Band } from './bands.ts';
import { isMismatch } from './outcomes.ts';
import type { HistoryData, ReportView } from './view.ts';

export interface Progress {
  readonly activeNs: number;
  readonly okPerSecond: number;
  /** Fraction of completed operations that failed or have an unknown outcome. A cas mismatch is neither. */
  readonly notOkRatio: number;
}

/** Client progress during the union of these bands. */
export function progressDuring(view: ReportView, bands: readonly Band[]): Progress {
  return progressIn(view, union(bands));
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
  for (const span of union(view.bands)) {
    if (span.fromNs > fromNs) quiet.push({ fromNs, toNs: span.fromNs });
    fromNs = Math.max(fromNs, span.toNs);
  }
  if (view.endNs > fromNs) quiet.push({ fromNs, toNs: view.endNs });
  return progressIn(view, quiet);
}

interface Span {
  readonly fromNs: number;
  readonly toNs: number;
}

/** Merges the bands into sorted, disjoint spans. */
function union(bands: readonly Band[]): Span[] {
  const spans: { fromNs: number; toNs: number }[] = [];
  for (const { fromNs, toNs } of [...bands].sort((a, b) => a.fromNs - b.fromNs)) {
    const last = spans.at(-1);
    if (last && fromNs <= last.toNs) last.toNs = Math.max(last.toNs, toNs);
    else spans.push({ fromNs, toNs });
  }
  return spans;
}

function progressIn(view: ReportView, spans: readonly Span[]): Progress {
  const activeNs = spans.reduce((sum, { fromNs, toNs }) => sum + toNs - fromNs, 0);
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
    notOkRatio: all === 0 ? 0 : notOk / all,
  };
}
