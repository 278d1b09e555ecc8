/** What the results of a benchmark say of a subject, for all who tell it: answers, page, terminal and exit code. */
import type { FailureResults, Measured, Subject, SubjectResults, Times } from './bench.ts';
import type { Validity } from './verdict.ts';

/** The mode whose figures are compared first: virtual time, unless more subjects were measured on real processes. */
export function primaryMode(subjects: readonly SubjectResults[]): 'sim' | 'real' {
  const measured = (mode: 'sim' | 'real'): number => subjects.filter((subject) => subject[mode]).length;
  return measured('real') > measured('sim') ? 'real' : 'sim';
}

export function measurementsOf({ sim, real }: SubjectResults): readonly Measured[] {
  return [sim, real].filter((measured) => measured !== undefined);
}

/** It was seen to violate what it claims, in whichever mode: its other figures are worth nothing. */
export function isBroken(results: SubjectResults): boolean {
  return measurementsOf(results).some(({ verdict }) => verdict.valid === false);
}

/** One violation is enough in whichever mode, and so is one mode that decided it. */
export function wasLinearizable(results: SubjectResults): Validity {
  const judged = measurementsOf(results).map(({ verdict }) => verdict.linearizable);
  return !judged.includes(false) && (judged.includes(true) || 'unknown');
}

/** Of all operations that were to begin, those that did not succeed: no latency tells of them. Null where there were none. */
export function failedShare({ count, errors, dropped }: Times): number | null {
  const all = count + errors + dropped;
  return all === 0 ? null : (errors + dropped) / all;
}

/** From this share on latencies must not be shown without it. */
export const failedShareMax = 0.01;

/**
 * While one node is down, whichever hurts most: `node-down` spares the leader, so where somebody leads its loss counts, too.
 * Undefined where it was not measured.
 */
export function worstNodeDown({ failures }: Pick<Measured, 'failures'>): FailureResults | undefined {
  return failures
    .filter(({ failure }) => failure !== 'minority-cut')
    .sort((a, b) => a.available.all - b.available.all)[0];
}

/** How many nodes were down or cut off at once while both reads and writes continued. 0 if that was not measured. */
export function failuresSurvived(measured: Pick<Measured, 'failures'>, nodes: number): number {
  const down = worstNodeDown(measured);
  if (down === undefined || stoppedBy(down).length > 0) return 0;
  const cut = measured.failures.find(({ failure }) => failure === 'minority-cut');
  return cut && stoppedBy(cut).length === 0 ? Math.floor((nodes - 1) / 2) : 1;
}

/** The options that make the quorum model read and write in one round trip, as Dynamo and Cassandra do. */
export const oneRoundOptions = { readRepair: 'off', timestamps: 'wall' } as const;

/** Null for other models, and for quorums that mix the two protocols. */
export function protocolOf({ model, options }: Subject): 'one-round' | 'ABD' | null {
  const { timestamps = 'logical', readRepair = 'sync' } = options;
  if (model !== 'quorum') return null;
  if (timestamps === 'logical') return readRepair === 'sync' ? 'ABD' : null;
  return readRepair === 'sync' ? null : 'one-round';
}

/** Some operations fail whenever a node is down, those that it had been sent: stopped is what fails more often than not. */
export function stoppedBy({ available }: FailureResults): readonly ('reads' | 'writes')[] {
  return [
    ...(available.read < 0.5 ? (['reads'] as const) : []),
    ...(available.write < 0.5 ? (['writes'] as const) : []),
  ];
}
