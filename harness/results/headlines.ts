/** The headline metrics of a run: convergence time, lost writes and stale reads. */
import type { Guarantee } from '../contract/guarantee.ts';
import { countWrites } from '../checkers/objects/keptWrites.ts';
import { idsOf } from '../checkers/objects/rows.ts';
import { settledAtNs } from '../checkers/objects/settled.ts';
import { type Unread, unreadKeys, unreadReason } from '../checkers/objects/unreadKeys.ts';
import { message, phraseOf, withCoded, type Phrase } from '../contract/messages/index.ts';
import { awayEvent, nsPerMs } from '../contract/event.ts';
import { faultIntervals } from '../faults/intervals.ts';
import { nemesisProcess } from '../history/columns/events.ts';
import type { History } from '../history/columns/history.ts';
import { okOutcome } from '../history/columns/operations.ts';
import type { MetricName, RunMetrics } from '../contract/results.ts';
import type { SequentialSpec } from '../specs/spec.ts';
import type { Verdict } from '../contract/verdict.ts';
import { hasStocks } from '../checkers/objects/stocks.ts';
import { nemesisEventsOf } from './evidence/nemesisEvents.ts';

/** The checkers that count acknowledged writes that were lost. `set-full` also counts elements that were only read. */
const lossCheckers = ['no-lost-writes', 'total-queue'];

interface MetricInputs {
  readonly history: History;
  readonly spec: SequentialSpec | undefined;
  readonly held: readonly Guarantee[];
  readonly checkers: ReadonlyMap<string, Verdict>;
}

/**
 * Convergence time is measured only if convergence was checked: other runs read each key once at the end, so few keys
 * are read at two nodes. Each missing metric comes with a reason. O(n log n) in operations.
 */
export function metricsOf(inputs: MetricInputs): RunMetrics {
  const { history, spec, checkers } = inputs;
  const isConverged = checkers.get('convergence')?.valid === true;
  const convergence = spec === undefined || !isConverged ? undefined : convergenceOf(history, spec);
  const metrics = {
    convergedMs: null,
    ...convergence,
    lost: isUnchanged(history, spec?.observers) ? null : lostIn(inputs),
    staleReads: staleIn(checkers.get('staleness')),
  };
  const names = Object.keys(reasons) as MetricName[];
  const whyNot = names.flatMap((name) =>
    metrics[name] === null ? [[name, reasons[name](inputs)] as const] : [],
  );
  const isLostOrRepeated = spec !== undefined && hasStocks(spec) && (metrics.lost ?? 0) > 0;
  const writes = spec === undefined || metrics.lost === null ? undefined : countWrites(history, spec);
  const { coded, ...texts } = withCoded(Object.fromEntries(whyNot));
  return {
    ...metrics,
    ...(writes && { writes }),
    ...(isLostOrRepeated && { isLostOrRepeated }),
    whyNot: texts,
    ...(coded && { coded }),
  };
}

/** Replicas need not agree while a fault is active or writes arrive, so the time counts from whichever ended later. */
function convergenceOf(
  history: History,
  spec: SequentialSpec,
): Pick<RunMetrics, 'convergedMs' | 'convergedAtMs' | 'convergedSince'> | undefined {
  const agreedNs = settledAtNs(history, spec);
  if (agreedNs === null) return undefined;
  const { operations, events } = history;
  const reads = idsOf(history, spec.observers);
  let writtenNs = 0;
  for (let row = 0; row < operations.length; row++)
    if (operations.outcome[row] === okOutcome && !reads.has(operations.f[row]!))
      writtenNs = Math.max(writtenNs, events.timeNs[operations.completion[row]!]!);
  const faults = faultIntervals(nemesisEventsOf(history), agreedNs).filter(
    ({ fault }) => fault !== awayEvent,
  );
  const healedNs = faults.reduce((latest, { toNs }) => Math.max(latest, toNs), 0);
  return {
    convergedMs: Math.max(0, Math.round((agreedNs - Math.max(writtenNs, healedNs)) / nsPerMs)),
    convergedAtMs: Math.round(agreedNs / nsPerMs),
    convergedSince: healedNs > writtenNs ? 'last-fault' : 'last-write',
  };
}

/** Whether only reads succeeded. Every guarantee then holds vacuously. */
export function isUnchanged(history: History, observers: readonly string[] = []): boolean {
  const { operations } = history;
  const reads = idsOf(history, observers);
  return !operations.outcome.some((each, row) => each === okOutcome && !reads.has(operations.f[row] ?? 0));
}

/** Why each metric is missing. */
const reasons: Readonly<Record<MetricName, (inputs: MetricInputs) => Phrase>> = {
  convergedMs: ({ history, checkers }) => {
    const verdict = checkers.get('convergence');
    if (verdict === undefined) return message('convergence-unchecked');
    if (verdict.valid === false) return message('not-converged');
    if (verdict.valid === 'unknown') return reasonOf(verdict);
    return history.events.process.includes(nemesisProcess)
      ? message('no-key-compared')
      : message('no-faults');
  },
  lost: ({ history, spec, checkers }) => {
    if (isUnchanged(history, spec?.observers)) return message('no-write-succeeded');
    const unknown = lossCheckers
      .flatMap((name) => checkers.get(name) ?? [])
      .find(({ valid }) => valid !== true);
    if (unknown) return reasonOf(unknown);
    const unread = unreadIn(history, spec);
    if (unread.keys.length > 0) return unreadReason(unread);
    return hasFinalRead(history, spec?.observers)
      ? message('losses-uncounted')
      : message('no-read-after-fault');
  },
  staleReads: ({ spec, checkers }) => {
    const verdict = checkers.get('staleness');
    if (verdict !== undefined) return reasonOf(verdict);
    return spec?.accesses ? message('not-measured') : message('only-registers');
  },
};

function reasonOf(verdict: Verdict): Phrase {
  return verdict.reason === undefined ? message('no-verdict') : phraseOf(verdict, verdict.reason);
}

function lostIn({ history, spec, held, checkers }: MetricInputs): number | null {
  const counts = lossCheckers.flatMap((name) => {
    const verdict = checkers.get(name);
    const lost = verdict?.stats['lost'];
    return verdict === undefined || verdict.valid === 'unknown' || lost === undefined ? [] : [lost];
  });
  if (counts.length > 0) return Math.max(...counts);
  const isSeen = hasFinalRead(history, spec?.observers) && unreadIn(history, spec).keys.length === 0;
  return held.includes('no-lost-writes') && isSeen ? 0 : null;
}

function unreadIn(history: History, spec: SequentialSpec | undefined): Unread {
  return spec === undefined ? { keys: [], isAnyRead: false } : unreadKeys(history, spec);
}

/** Whether a read succeeded after the last fault. An interrupted run has no final reads, so it cannot count lost writes. */
function hasFinalRead(history: History, observers: readonly string[] = []): boolean {
  const { operations, lastNemesisEvent } = history;
  const reads = idsOf(history, observers);
  return (
    reads.size === 0 ||
    operations.outcome.some(
      (each, row) =>
        each === okOutcome &&
        reads.has(operations.f[row] ?? 0) &&
        (operations.start[row] ?? 0) > lastNemesisEvent,
    )
  );
}

function staleIn(verdict: Verdict | undefined): RunMetrics['staleReads'] {
  const { staleReads: stale, reads } = verdict?.stats ?? {};
  return verdict?.valid !== true || stale === undefined || reads === undefined ? null : { stale, reads };
}
