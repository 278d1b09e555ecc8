/** The same runs, shown in each way of counting entries and nodes, get the same verdict. */
import assert from 'node:assert/strict';
import { createPrng } from '../../../../harness/base/prng.ts';
import { mistakes, plain, runOf, snapshot, snapshotStyles, styles, verdictOf } from './runs.ts';

describe('a way of counting', () => {
  const seeds = Array.from({ length: 9 }, (_, at) => at + 1);
  const rows = [
    ...Object.entries(styles).map(([name, style]) => ({ name, style, documented: plain })),
    ...Object.entries(snapshotStyles).map(([name, style]) => ({ name, style, documented: snapshot })),
  ];

  it('may count a placeholder at index 1, although no log is ever wholly committed', () => {
    const leader = { number: 1, life: 0, role: 'leader', term: 2, vote: 1, commit: 0, log: [], compacted: 0 };
    const shown = [
      { commit: 3, logFrom: 1, log: [0, 1, 1, 2] },
      { commit: 4, logFrom: 3, log: [1, 2, 2] },
      { commit: 5, logFrom: 3, log: [1, 2, 2] },
    ];
    const states = shown.map((_, compacted) => ({ ...leader, compacted }));
    assert.equal(verdictOf(states, ({ compacted }) => shown[compacted]!).failure, null);
  });

  it('gets no correct run accused that stops committing, if logFrom appears only after a snapshot', () => {
    const style = snapshotStyles['logFrom from 0, only after a snapshot']!;
    for (const seed of seeds)
      for (let last = 1; last <= 10; last++) {
        const stalled = runOf(seed).map((node) => ({
          ...node,
          commit: Math.min(node.commit, last),
          compacted: Math.min(node.compacted, last),
        }));
        assert.equal(verdictOf(stalled, style).failure, null, `seed ${seed}, stalled at ${last}`);
      }
  });

  it('gets no correct run accused that counts from 0 and is first seen after a snapshot', () => {
    const style = snapshotStyles['logFrom from 0, only after a snapshot']!;
    const blank = { life: 0, role: 'follower', term: 2, vote: null, log: [1, 1, 2, 2] };
    const states = [
      { ...blank, number: 2, commit: 3, compacted: 0 },
      { ...blank, number: 1, commit: 4, compacted: 2, role: 'leader' },
      { ...blank, number: 2, commit: 4, compacted: 2 },
    ];
    assert.equal(verdictOf(states, style).failure, null);
  });

  for (const { name, style, documented } of rows) {
    it(`gets no correct run accused, whichever samples are missed: ${name}`, () => {
      for (const seed of seeds) {
        const states = runOf(seed);
        const { failure, invariants } = verdictOf(states, style);
        assert.deepEqual([failure, invariants.includes('log-matching')], [null, true], `seed ${seed}`);
        const prng = createPrng(seed);
        for (const share of [1, 0.6, 0.3]) {
          const [from, until] = [prng.int(0, 30), prng.int(40, 120)];
          const some = states.slice(from, until).filter(() => prng.chance(share));
          const twice = some.flatMap((state) => [state, state]);
          assert.equal(verdictOf(twice, style, false).failure, null, `seed ${seed}, share ${share}`);
        }
      }
    });

    it(`hides no mistake: ${name}`, () => {
      for (const mistake of mistakes) {
        const runs = seeds.map((seed) => ({ seed, states: runOf(seed, mistake) }));
        const caught = runs.filter(({ states }) => verdictOf(states, documented).failure !== null);
        assert.ok(caught.length > 0, mistake);
        for (const { seed, states } of caught)
          assert.notEqual(verdictOf(states, style).failure, null, `${mistake}, seed ${seed}`);
      }
    });
  }
});
