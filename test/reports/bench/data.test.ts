import assert from 'node:assert/strict';
import type { SubjectResults } from '../../../harness/contract/bench.ts';
import { createPrng } from '../../../harness/base/prng.ts';
import { spreadLabels } from '../../../reports/bench/chart.tsx';
import { metricsIn, describeLinearizability, shadeOf, shades } from '../../../reports/bench/metrics.ts';
import { share } from '../../../reports/data/format.ts';
import { ninesOf } from '../../../reports/bench/percentiles.tsx';
import { planesOf } from '../../../reports/bench/planes.ts';
import { nearFront, frontOf, type Point } from '../../../reports/bench/tradeoff.tsx';
import { viewOf, type SubjectView } from '../../../reports/bench/view.ts';
import { withTolerances } from './profiles.ts';
import { modelsBench, quorumBench, raftBench } from './syntheticBench.ts';

const { subjects } = viewOf(withTolerances(quorumBench(1, [2])), {});
const [anySubject] = subjects;
assert.ok(anySubject);

describe('the data behind the benchmark page', () => {
  it('has a Pareto front of exactly the points that no other point dominates', () => {
    const prng = createPrng('front');
    for (let round = 0; round < 200; round++) {
      const points = Array.from({ length: 1 + prng.int(0, 8) }, (): Point => ({
        subject: anySubject,
        meanMs: prng.int(1, 6),
        fresh: prng.int(0, 5) / 4,
      }));
      const beaten = ({ meanMs, fresh }: Point): boolean =>
        points.some(
          (other) =>
            other.meanMs <= meanMs && other.fresh >= fresh && (other.meanMs < meanMs || other.fresh > fresh),
        );
      const keysOf = (some: readonly Point[]): string[] =>
        [...new Set(some.map(({ meanMs, fresh }) => `${meanMs} ${fresh}`))].sort();
      assert.deepEqual(keysOf(frontOf(points)), keysOf(points.filter((point) => !beaten(point))));
    }
  });

  it('leaves a point off the front if it is faster only by noise', () => {
    const points = [
      { subject: anySubject, meanMs: 1, fresh: 0.2 },
      { subject: anySubject, meanMs: 1.005, fresh: 0.4 },
      { subject: anySubject, meanMs: 1.1, fresh: 0.5 },
    ];
    assert.deepEqual(frontOf(points), points.slice(1));
  });

  it('lists a point with the front if it is dominated only by noise', () => {
    const [first, alike, slower, staler] = [
      { subject: anySubject, meanMs: 1, fresh: 0.342 },
      { subject: anySubject, meanMs: 1.002, fresh: 0.341 },
      { subject: anySubject, meanMs: 1.1, fresh: 0.341 },
      { subject: anySubject, meanMs: 1.002, fresh: 0.2 },
    ] as const;
    const points = [staler, slower, alike, first];
    assert.deepEqual(frontOf(points), [first]);
    assert.deepEqual(nearFront(points, frontOf(points)), [first, alike]);
  });

  it('leaves a subject that violates its guarantee off the front', () => {
    const broken: SubjectView = { ...anySubject, isBroken: true };
    assert.deepEqual(frontOf([{ subject: broken, meanMs: 1, fresh: 1 }]), []);
  });

  it('places labels inside the plot, in the order of their lines and without overlap', () => {
    const prng = createPrng('labels');
    for (let round = 0; round < 100; round++) {
      const labels = Array.from({ length: 1 + prng.int(0, 12) }, (_, at) => ({
        y: prng.int(0, 200),
        text: String(at),
        className: '',
      }));
      const placed = spreadLabels(labels, 200).sort((a, b) => a.y - b.y);
      for (const [at, { y }] of placed.entries()) {
        assert.ok(y <= 200 && y >= (placed[at - 1]?.y ?? -Infinity) + 14);
      }
      const lineOf = ({ text }: { readonly text: string }): number => labels[Number(text)]?.y ?? NaN;
      assert.deepEqual(
        placed.map(lineOf),
        [...placed.map(lineOf)].sort((a, b) => a - b),
      );
    }
  });

  it('gives each additional nine the same width on the percentile axis', () => {
    for (const [percentile, nines] of [
      [0, 0],
      [90, 1],
      [99, 2],
      [99.9, 3],
    ] as const)
      assert.ok(Math.abs(ninesOf(percentile) - nines) < 1e-9);
  });

  it('has one r × w plane for each n, and none for other sweeps', () => {
    const { subjects: both } = viewOf(quorumBench(1, [2, 3]), {});
    const planes = planesOf(both);
    assert.deepEqual(
      planes?.map(({ name, rs, ws, n }) => [name, rs.length, ws.length, n]),
      [
        ['n=2', 2, 2, 2],
        ['n=3', 3, 3, 3],
      ],
    );
    for (const results of [raftBench(1), modelsBench(1)])
      assert.equal(planesOf(viewOf(results, {}).subjects), null);
  });

  it('never rounds up a share near 100 %', () =>
    assert.deepEqual(
      [0, 0.3312, 0.9989, 0.99999, 1, null].map((value) => share(value)),
      ['0 %', '33.1 %', '99.89 %', '99.99 %', '100 %', '–'],
    ));

  it('gives the best value the strongest colour, whether less or more is better', () => {
    for (const figure of metricsIn('en')) {
      const values = subjects.flatMap((subject) => figure.of(subject) ?? []);
      const [least, most] = [Math.min(...values), Math.max(...values)];
      const [best, worst] = figure.better === 'less' ? [least, most] : [most, least];
      assert.equal(shadeOf(figure, best, subjects), shades, figure.id);
      if (best !== worst) assert.equal(shadeOf(figure, worst, subjects), 0, figure.id);
    }
  });

  it('has a plane for each model, if there are several', () => {
    const results = quorumBench(1, [3]);
    const others = results.subjects.map(({ subject, ...rest }): SubjectResults => {
      const name = subject.name.replace('quorum', 'mine');
      return { ...rest, subject: { ...subject, name, model: 'mine' } };
    });
    const all = viewOf({ ...results, subjects: [...results.subjects, ...others] }, {}).subjects;
    assert.deepEqual(
      planesOf(all)?.map(({ name, subjects: members }) => [name.split(' ')[0], members.length]),
      [
        ['quorum', 9],
        ['mine', 9],
      ],
    );
  });

  it('reports a violation on real processes, even if virtual time found none', () => {
    const results = quorumBench(1, [3]);
    const subjects = results.subjects.map((subject): SubjectResults => {
      const verdict = { valid: false, linearizable: false, runs: 1 } as const;
      return { ...subject, ...(subject.sim && { real: { ...subject.sim, verdict } }) };
    });
    const strict = viewOf({ ...results, subjects }, {}).subjects.find(({ name }) => name === 'r=2 w=2');
    assert(strict);
    assert.equal(describeLinearizability(strict, 'en'), '✗ not linearizable');
  });
});
