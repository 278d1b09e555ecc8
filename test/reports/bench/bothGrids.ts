/** The default benchmark, with round numbers derived from the quorum sizes. */
import { withAnswers } from '../../../harness/bench/recommendations.ts';
import type { BenchResults, SubjectResults, Times } from '../../../harness/contract/bench.ts';
import { oneRoundOptions } from '../../../harness/decision/findings.ts';
import { toleranceOf } from './profiles.ts';
import { load, measured, results, times, withTotals } from '../../harness/bench/plan/measured.ts';

/** Indexed by the number of replicas that an operation waits for. */
const readMs = [0, 0.2, 0.7, 0.8];
const writeMs = [0, 0.25, 2, 6];

function timesOf(ms = 0): Times {
  const plain = times({ p50: ms, p99: 3 * ms });
  return {
    ...plain,
    response: {
      ...plain.response,
      curve: [
        [50, ms],
        [99, 3 * ms],
      ],
    },
  };
}

function subjectOf(isAbd: boolean, r: number, w: number): SubjectResults {
  const [readers, writers] = isAbd ? [Math.max(r, w), Math.max(r, w)] : [r, w];
  const [read = 0, write] = [readMs[readers], (writeMs[w] ?? 0) + (isAbd && r > 1 ? 0.5 : 0)];
  const available = { read: Number(readers < 3), write: Number(writers < 3), all: 0.5 };
  const linearizable = isAbd && r + w > 3;
  const fresh = [0, 1, 10, 100].map((afterMs) => {
    const share = r + w > 3 || afterMs === 100 ? 1 : (r + w) / 4;
    return { afterMs, reads: 5000, fresh: share, low: share - 0.0008, high: share, predicted: share };
  });
  return {
    subject: {
      name: `quorum ${isAbd ? '' : 'one-round '}r=${r} w=${w}`,
      model: 'quorum',
      nodes: 3,
      options: { ...(!isAbd && oneRoundOptions), r, w },
      swept: { r, w },
    },
    claim: { guarantees: [linearizable ? 'linearizable' : 'convergence'], because: 'it is a test' },
    tolerance: toleranceOf(3, readers, writers, w),
    sim: measured({
      loads: [load({ read: timesOf(read), write: timesOf(write), all: timesOf((read + write) / 2) })],
      staleness: { fresh, freshAfterMs: { measured: null, predicted: null }, versions: [], excluded: 0 },
      failures: [withTotals({ failure: 'node-down', goodput: 1, available, recoveredMs: null })],
      verdict: { valid: true, linearizable, runs: 1 },
    }),
  };
}

export function bothGrids(): BenchResults {
  const sizes = [1, 2, 3];
  const subjects = [false, true].flatMap((isAbd) =>
    sizes.flatMap((r) => sizes.map((w) => subjectOf(isAbd, r, w))),
  );
  return withAnswers(results(...subjects));
}
