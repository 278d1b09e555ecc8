/**
 * Conclusions from a subject's benchmark results, shared by the recommendations, HTML report, terminal output and
 * exit code.
 */
import type {
  FailureResults,
  LoadResults,
  LostWrites,
  Measured,
  BenchSubject,
  SubjectResults,
  Times,
} from '../contract/bench.ts';
import type { Validity } from '../contract/verdict.ts';

/** The primary mode for comparisons: virtual time, unless more subjects were measured on real processes. */
export function primaryMode(subjects: readonly SubjectResults[]): 'sim' | 'real' {
  const measured = (mode: 'sim' | 'real'): number => subjects.filter((subject) => subject[mode]).length;
  return measured('real') > measured('sim') ? 'real' : 'sim';
}

export function measurementsOf({ sim, real }: SubjectResults): readonly Measured[] {
  return [sim, real].filter((measured) => measured !== undefined);
}

/** Whether the subject violated its claim in either mode, which makes its other metrics meaningless. */
export function isBroken(results: SubjectResults): boolean {
  return measurementsOf(results).some(({ verdict }) => verdict.valid === false);
}

/** The count with the most lost writes in either mode; one that was not tested only if there is no other. */
export function mostLostWrites(results: SubjectResults): LostWrites | undefined {
  const counts = measurementsOf(results).flatMap(({ lostWrites }) => lostWrites ?? []);
  return counts.sort((a, b) => (b.lost ?? -1) - (a.lost ?? -1))[0];
}

/** False if either mode found a violation, otherwise true if either mode reached a verdict. */
export function wasLinearizable(results: SubjectResults): Validity {
  const verdicts = measurementsOf(results).map(({ verdict }) => verdict.linearizable);
  return !verdicts.includes(false) && (verdicts.includes(true) || 'unknown');
}

/**
 * The share of offered operations that did not succeed, which latencies do not reflect. Null if none were offered.
 */
export function failedShare({ count, errors, dropped }: Times): number | null {
  const all = count + errors + dropped;
  return all === 0 ? null : (errors + dropped) / all;
}

/** The load from which the latency of reads or writes is taken: the primary one, unless only another has enough for a median. */
export function loadFor(
  kind: 'read' | 'write' | 'all',
  { loads }: Pick<Measured, 'loads'>,
): LoadResults | undefined {
  const [primary] = loads;
  if (kind === 'all') return primary;
  return loads.find((load) => load.keys === primary?.keys && load[kind].response.at.p50 !== null) ?? primary;
}

/** Null with too few samples. */
export function measuredMeanMs(
  kind: 'read' | 'write' | 'all',
  measured: Pick<Measured, 'loads'>,
): number | null {
  return loadFor(kind, measured)?.[kind].response.meanMs ?? null;
}

/** At or above this share of failures, latencies must be shown together with the share. */
export const failedShareMax = 0.01;

type WithFailures = Pick<Measured, 'failures'> & Partial<Pick<Measured, 'loads'>>;

/** Whether a failure stopped something, or else had enough operations of each kind to show that it did not. */
export function isJudged(failure: FailureResults, { loads: [load] = [] }: WithFailures): boolean {
  const isUnused = (kind: 'read' | 'write'): boolean =>
    load?.isCustom === true && failedShare(load[kind]) === null;
  return (
    failure.steady.stopped.length > 0 ||
    (['read', 'write'] as const).every((kind) => failure.steady[kind] !== null || isUnused(kind))
  );
}

/**
 * The single-node failure that stops the most, or else interrupts the longest. `node-down` spares the leader, so
 * `leader-killed` is considered too. Undefined if neither was measured, or if too few samples leave it open.
 */
export function worstNodeDown(measured: WithFailures): FailureResults | undefined {
  const kills = measured.failures.filter(({ failure }) => failure !== 'minority-cut');
  const [worst] = kills.sort(
    (a, b) =>
      b.steady.stopped.length - a.steady.stopped.length ||
      b.steady.afterMs - a.steady.afterMs ||
      (a.available.all ?? 0) - (b.available.all ?? 0),
  );
  if (worst === undefined || worst.steady.stopped.length > 0) return worst;
  return kills.every((kill) => isJudged(kill, measured)) ? worst : undefined;
}

/** The partition that cuts off a minority. Undefined if it was not measured, or if too few samples leave it open. */
export function minorityCut(measured: WithFailures): FailureResults | undefined {
  return measured.failures.find((one) => one.failure === 'minority-cut' && isJudged(one, measured));
}

/** How many nodes were down or cut off at once while both reads and writes continued. 0 if that was not measured. */
export function failuresSurvived(measured: WithFailures, nodes: number): number {
  const down = worstNodeDown(measured);
  if (down === undefined || down.steady.stopped.length > 0) return 0;
  const cut = minorityCut(measured);
  return cut && cut.steady.stopped.length === 0 ? Math.max(1, Math.floor((nodes - 1) / 2)) : 1;
}

/** The options that make the quorum model read and write in one round trip, as Dynamo and Cassandra do. */
export const oneRoundOptions = { readRepair: 'off', timestamps: 'wall' } as const;

/** Null for other models, and for quorums that mix the two protocols. */
export function protocolOf({ model, options }: BenchSubject): 'one-round' | 'ABD' | null {
  const { timestamps = 'logical', readRepair = 'sync' } = options;
  if (model !== 'quorum') return null;
  if (timestamps === 'logical') return readRepair === 'sync' ? 'ABD' : null;
  return readRepair === 'sync' ? null : 'one-round';
}
