/** The results of a run, put together from given verdicts. No checker runs. */
import type { Results } from '../../../harness/contract/results.ts';
import { worst, type Verdict } from '../../../harness/contract/verdict.ts';

export const valid: Verdict = { valid: true, anomalies: [], stats: {} };
export const unknown: Verdict = { ...valid, valid: 'unknown' };

/** Each anomaly has its kind as its explanation. */
export function invalid(...kinds: readonly string[]): Verdict {
  return { valid: false, anomalies: kinds.map((kind) => ({ kind, ops: [], explanation: kind })), stats: {} };
}

export function resultsOf(checkers: Results['checkers'], more: Partial<Results> = {}): Results {
  const validities = Object.values(checkers).map((verdict) => verdict.valid);
  return {
    valid: worst([...validities, more.gaps === undefined ? true : 'unknown']),
    reasons: ['the reason'],
    model: 'raft',
    workload: 'register',
    seed: 1,
    guarantee: { claimed: [], judged: [], held: [], violated: [], undecided: [], strongestHeld: [] },
    gaps: [],
    checkers,
    deciding: Object.keys(more.checkers ?? checkers),
    operations: { ok: 100, fail: 0, info: 0 },
    served: 100,
    faults: {},
    probes: {},
    warnings: [],
    repro: '',
    ...more,
  };
}
