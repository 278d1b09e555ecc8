import assert from 'node:assert/strict';
import { withAnswers } from '../../../harness/bench/recommendations.ts';
import type {
  Comparison,
  Recommendation,
  FailureResults,
  SubjectResults,
  Times,
} from '../../../harness/contract/bench.ts';
import type { Validity } from '../../../harness/contract/verdict.ts';
import type { Guarantee } from '../../../harness/contract/guarantee.ts';
import { results as resultsOf, withTotals } from './plan/measured.ts';

interface Traits {
  readonly nodes?: number;
  readonly readMs: number;
  readonly writeMs: number;
  readonly claim?: Guarantee;
  readonly valid?: Validity;
  readonly linearizable?: Validity;
  /** The share of reads that were fresh after 10 ms. */
  readonly fresh?: {
    readonly share: number;
    readonly low: number;
    readonly high: number;
    readonly predicted?: number;
  };
  /** Availability while one node is down. */
  readonly down?: { readonly read: number; readonly write: number } | null;
  /** Availability while the leader is down. */
  readonly leaderless?: { readonly read: number; readonly write: number };
}

function times(ms: number): Times {
  const response = {
    meanMs: ms,
    at: { p50: ms, p90: ms, p95: ms, p99: 2 * ms, 'p99.9': null },
    curve: [],
    histogram: '',
  };
  return { count: 100, errors: 0, dropped: 0, response, service: response };
}

function subject(name: string, traits: Traits): SubjectResults {
  const { readMs, writeMs, claim = 'linearizable', fresh, nodes = 3 } = traits;
  const { down = { read: 1, write: 1 } } = traits;
  const { valid = true, linearizable = claim === 'linearizable' } = traits;
  const failures = (['node-down', 'leader-killed'] as const).flatMap((failure): FailureResults[] => {
    const works = failure === 'node-down' ? down : traits.leaderless;
    if (!works) return [];
    const available = { ...works, all: (works.read + works.write) / 2 };
    return [withTotals({ failure, goodput: 1, available, recoveredMs: null })];
  });
  return {
    subject: { name, model: 'quorum', nodes, options: {}, swept: {} },
    claim: { guarantees: [claim], because: '' },
    sim: {
      loads: [
        {
          readShare: 0.5,
          keys: 'uniform',
          perSecond: 100,
          ofCapacity: null,
          read: times(readMs),
          write: times(writeMs),
          all: times((readMs + writeMs) / 2),
          runs: [],
        },
      ],
      capacity: null,
      staleness: fresh
        ? {
            fresh: [{ afterMs: 10, fresh: fresh.share, reads: 1000, predicted: null, ...fresh }],
            freshAfterMs: { measured: null, predicted: null },
            versions: [],
            excluded: 0,
          }
        : null,
      failures,
      verdict: { valid, linearizable, runs: 10 },
    },
  };
}

const recommend = (subjects: readonly SubjectResults[], comparisons: readonly Comparison[] = []) =>
  withAnswers({ ...resultsOf(...subjects), comparisons }).answers;
const linearizable = (...subjects: readonly SubjectResults[]): Recommendation | undefined =>
  recommend(subjects)[0];
const fresh = (...subjects: readonly SubjectResults[]): Recommendation | undefined => recommend(subjects)[1];

const notesOf = (answer: Recommendation | undefined) => [answer?.tradeOffs, answer?.details].flat().join(' ');

describe('benchmark recommendations', () => {
  const fast = subject('fast', { readMs: 1, writeMs: 1, claim: 'convergence' });
  const cheap = subject('cheap', { readMs: 2, writeMs: 4 });
  const costly = subject('dear', { readMs: 4, writeMs: 4 });

  it('choose the lowest mean latency, and compare it with the next faster', () =>
    assert.deepEqual(linearizable(costly, fast, cheap), {
      question: 'linearizable',
      basis: 'Latency: simulated. Fault tolerance: simulated.',
      subject: 'cheap',
      sentence: 'cheap is the best linearizable configuration: reads take 2 ms and writes 4 ms on average.',
      details: [],
      runnerUp: 'dear',
      tradeOffs: [
        'Required: be linearizable and keep serving with 1 node down.',
        'In its runs, it keeps serving with 1 node down. Whether its writes outlive a lost disk is not known.',
        'The next faster, fast, would save 2 ms, but give up linearizability.',
      ],
    }));

  it('require of a measured system of any size only the one failure that is measured', () =>
    assert.equal(linearizable(subject('five', { readMs: 1, writeMs: 1, nodes: 5 }))?.subject, 'five'));

  it('warn about a subject that guarantees nothing, however fresh its reads were', () => {
    const all = subject('all', { readMs: 1, writeMs: 1, fresh: { share: 1, low: 0.9995, high: 1 } });
    const claim = { guarantees: [], because: 'a lost leader takes along what it answered' };
    const careless = { ...all, claim };
    assert.match(
      notesOf(fresh(careless)),
      /a lost leader takes along what it answered.*It claims no guarantee/,
    );
    assert.doesNotMatch(notesOf(fresh(all)), /guarantee/);
  });

  it('prefer a subject that survives a node failure, and name the faster one', () => {
    const sturdy = subject('sturdy', { readMs: 3, writeMs: 4, down: { read: 0.7, write: 0.7 } });
    const fragile = subject('fragile', { readMs: 1, writeMs: 4, down: { read: 1, write: 0 } });
    const recommendation = linearizable(fragile, sturdy);
    assert.equal(recommendation?.subject, 'sturdy');
    assert.match(
      notesOf(recommendation),
      /fragile, would save 1 ms, but not be known to serve with 1 node down/,
    );
    const unknown = linearizable(subject('unknown', { readMs: 1, writeMs: 1, down: null }));
    assert.match(notesOf(unknown), /If you accept that no node failure was tested, choose unknown/);
    const alone = linearizable(fragile);
    assert.match(notesOf(alone), /If you accept that one node failure stops it, choose fragile/);
    assert.deepEqual([unknown?.subject, alone?.subject], [null, null]);
  });

  it('count a leader failure as a node failure', () => {
    const led = subject('led', { readMs: 1, writeMs: 1, leaderless: { read: 0, write: 0 } });
    const recommendation = linearizable(led, costly);
    assert.equal(recommendation?.subject, 'dear');
    assert.match(notesOf(recommendation), /next faster, led, .* 1 node down/);
  });

  it('warn if the machine was busy', () => {
    const quiet = linearizable(costly)?.details.join(' ') ?? '';
    assert.doesNotMatch(quiet, /busy/);
    const three = { p50: 1, p90: 1, p99: 1 };
    const run = {
      seed: 1,
      block: 0,
      all: three,
      read: three,
      write: three,
      perSecond: 1,
      lagMs: 9,
      repeated: 2,
    };
    const loads = (costly.sim?.loads ?? []).map((load) => ({
      ...load,
      runs: [{ ...run, isDisturbed: true as const }],
    }));
    const busy = { ...costly, ...(costly.sim ? { sim: { ...costly.sim, loads } } : {}) };
    assert.match(linearizable(busy)?.details.join(' ') ?? '', /The machine was busy during the benchmark/);
  });

  function failing(results: SubjectResults, errors: number): SubjectResults {
    const loads = (results.sim?.loads ?? []).map((load) => ({ ...load, all: { ...load.all, errors } }));
    return { ...results, ...(results.sim && { sim: { ...results.sim, loads } }) };
  }

  it('say that operations failed, since latencies leave them out', () => {
    const textOf = (errors: number): string => linearizable(failing(costly, errors))?.details.join(' ') ?? '';
    assert.match(textOf(25), /operations failed without any fault: dear/);
    assert.doesNotMatch(textOf(0), /failed/);
  });

  it('prefer a subject without errors to a faster one with errors', () => {
    const recommendation = linearizable(failing(cheap, 25), costly);
    assert.equal(recommendation?.subject, 'dear');
    assert.match(recommendation.details.join(' '), /operations failed without any fault: cheap/);
    const fragile = subject('fragile', { readMs: 9, writeMs: 9, down: { read: 1, write: 0 } });
    assert.equal(linearizable(failing(cheap, 25), fragile)?.subject, null);
  });

  it('say which differences on real processes are not significant', () => {
    const onProcesses = ({ sim, ...rest }: SubjectResults): SubjectResults => ({
      ...rest,
      ...(sim && { real: sim }),
    });
    const found = (isSignificant: boolean): string => {
      const figures = { figure: 'p50', differenceMs: 2, low: -1, high: 4, pairs: 8, p: 0.2 } as const;
      const comparison = { a: 'dear', b: 'cheap', ...figures, isSignificant };
      const [recommendation] = recommend([cheap, costly].map(onProcesses), [comparison]);
      assert.equal(recommendation?.subject, 'cheap');
      return recommendation.details.join(' ');
    };
    assert.match(found(false), /No significant difference from: dear\./);
    assert.doesNotMatch(found(true), /significant/);
  });

  it('break an exact tie in favour of the smaller cluster, then of the stronger guarantee', () => {
    const same = { readMs: 3, writeMs: 3, fresh: { share: 1, low: 0.9995, high: 1 } };
    const [large, small] = [subject('large', { ...same, nodes: 5 }), subject('small', same)];
    const answer = linearizable(large, small);
    assert.deepEqual([answer?.subject, answer?.ties], ['small', ['large']]);
    assert.deepEqual(answer?.details, ['Within 5 % of its latency: large.']);
    assert.equal(linearizable(subject('large', { ...same, readMs: 2, nodes: 5 }), small)?.subject, 'large');
    const regular = subject('regular', { ...same, claim: 'regular' });
    assert.equal(fresh(regular, small)?.subject, 'small');
    assert.equal(fresh(regular, subject('dear', { ...same, writeMs: 4 }))?.subject, 'regular');
  });

  it('also name the best subject on fewer nodes', () => {
    const [one, other] = [3, 5].map((nodes) =>
      subject(`n=${nodes} r=1`, { readMs: 1, writeMs: nodes === 3 ? 1.01 : 1, nodes, claim: 'convergence' }),
    );
    const large = subject('n=5 r=3', { readMs: 2, writeMs: 2, nodes: 5 });
    const small = subject('n=3 r=2', { readMs: 3, writeMs: 3 });
    assert(one && other);
    assert.deepEqual(linearizable(one, other, large, small)?.details, [
      'On fewer nodes, the best is n=3 r=2: reads take 3 ms and writes 3 ms on average.',
    ]);
  });

  it('exclude a subject that violated its claim or lacks the claim, however many runs passed', () => {
    const broken = subject('broken', { readMs: 0.1, writeMs: 0.1, valid: false });
    const lucky = subject('lucky', { readMs: 0.1, writeMs: 0.1, claim: 'regular', linearizable: true });
    assert.equal(linearizable(broken, lucky, costly)?.subject, 'dear');
    assert.equal(fresh(broken, costly)?.subject, 'dear');
    assert.deepEqual(linearizable(broken, costly)?.details, [
      'Left out for violating the claimed guarantee: broken.',
    ]);
  });

  it('say when evidence is lacking, and when nothing qualifies', () => {
    const none = 'No configuration is known to be linearizable and keep serving with 1 node down.';
    const open = subject('open', { readMs: 1, writeMs: 1, linearizable: 'unknown', valid: 'unknown' });
    assert.match(
      linearizable(open, costly)?.details.join(' ') ?? '',
      /Not tested, or not enough evidence: open/,
    );
    assert.deepEqual(linearizable(open), {
      question: 'linearizable',
      subject: null,
      sentence: none,
      tradeOffs: ['To accept weaker consistency, run the benchmark again with another --guarantee, or none.'],
      details: ['Not tested, or not enough evidence: open.'],
    });
    assert.equal(linearizable(fast)?.sentence, none);
    const silent = { ...costly, ...(costly.sim && { sim: { ...costly.sim, loads: [] } }) };
    assert.match(notesOf(linearizable(silent, fast)), /1 of 2 configurations .* did not respond/);
    assert.match(
      linearizable(silent, cheap)?.sentence ?? '',
      /^cheap is the best linearizable configuration:/,
    );
    const unclaimed = subject('unclaimed', {
      readMs: 1,
      writeMs: 1,
      claim: 'regular',
      linearizable: 'unknown',
    });
    assert.equal(linearizable(unclaimed, fast)?.sentence, none);
    const few = { share: 1, low: 0.99, high: 1 };
    assert.deepEqual(
      fresh(subject('few', { readMs: 1, writeMs: 1, claim: 'convergence', fresh: few }))?.details,
      ['Not tested, or not enough evidence: few.'],
    );
    const unmeasured = { subject: costly.subject, claim: costly.claim };
    assert.equal(linearizable(unmeasured)?.subject, null);
    assert.match(
      linearizable(unmeasured, cheap)?.details.join(' ') ?? '',
      /1 of 2 configurations were not measured/,
    );
    assert.match(
      linearizable(unmeasured, cheap)?.sentence ?? '',
      /^cheap is the best linearizable configuration so far/,
    );
    assert.equal(
      linearizable(unmeasured, fast)?.sentence,
      none.replace('configuration', '$& measured so far'),
    );
  });

  it('trust a share of fresh reads only if its interval or a prediction supports it', () => {
    const weak = { readMs: 1, writeMs: 1, claim: 'convergence' } as const;
    const found = (share: number, low: number, high: number, predicted?: number): string | null | undefined =>
      fresh(
        subject('weak', { ...weak, fresh: { share, low, high, ...(predicted ? { predicted } : {}) } }),
        costly,
      )?.subject;
    const stale = (name: string, share: number) =>
      subject(name, { ...weak, fresh: { share, low: share - 0.001, high: share + 0.001 } });
    assert.equal(fresh(stale('a', 0.5), stale('b', 0.9957))?.subject, null);
    assert.equal(found(1, 0.9995, 1), 'weak');
    assert.equal(found(1, 0.996, 1), 'dear');
    assert.equal(found(1, 0.996, 1, 0.9999), 'weak');
    assert.equal(found(0.99, 0.98, 0.995, 0.9999), 'dear');
    const undecided = (predicted: number): boolean => {
      const point = { share: 0.9985, low: 0.9967, high: 0.9993, predicted };
      return /not enough evidence/.test(
        fresh(subject('a', { ...weak, fresh: point }), costly)?.details.join(' ') ?? '',
      );
    };
    assert.deepEqual([0.9963, 0.9995].map(undecided), [false, true]);
  });
});
