/** Runs in which some nodes compact their logs without saying so. */
import assert from 'node:assert/strict';
import type { JsonObject } from '../../../../harness/base/json.ts';
import { createPrng, type Prng } from '../../../../harness/base/prng.ts';
import { mistakes, plain, runOf, styles, verdictOf, type Node } from './runs.ts';

/** How many entries each way of compacting has dropped. */
const compactions: Readonly<Record<string, (node: Node) => number>> = {
  none: () => 0,
  'keeps two committed entries': ({ compacted }) => compacted,
  'every committed entry': ({ commit }) => commit,
  'every three entries': ({ commit }) => commit - (commit % 3),
  'shows the last four entries': ({ log }) => Math.max(0, log.length - 4),
};
const countings = [plain, ...Object.values(styles)];

/** `dropped` has a way of compacting for each node. */
function shownAs(
  counting: (node: Node) => JsonObject,
  dropped: readonly ((node: Node) => number)[],
): typeof plain {
  return (node) => {
    const log = node.log.slice(dropped[node.number - 1]!(node));
    return { log, ...counting({ ...node, log }) };
  };
}

/** Each state twice. Now and then, a sample between two states has the log of one and the commit index of the other. */
function torn(states: readonly Node[], prng: Prng): readonly Node[] {
  const latest = new Map<number, Node>();
  return states.flatMap((state) => {
    const before = latest.get(state.number);
    latest.set(state.number, state);
    if (before?.life !== state.life || prng.chance(0.5)) return [state, state];
    const mixed = prng.chance(0.5)
      ? { ...before, commit: state.commit }
      : { ...state, commit: before.commit };
    return [mixed, state, state];
  });
}

describe('a log that ends before its commit index', () => {
  const seeds = Array.from({ length: 12 }, (_, at) => at + 1);
  const { none, 'every three entries': inThrees } = compactions;

  it('gets no correct run accused, however its nodes compact, count and are sampled', () => {
    let checkedInPart = 0;
    for (let seed = 1; seed <= 100; seed++) {
      const prng = createPrng(`short/${seed}`);
      const dropped = [1, 2, 3].map(() => (prng.chance(0.4) ? none! : prng.pick(Object.values(compactions))));
      const style = shownAs(prng.pick(countings), dropped);
      const all = runOf(seed);
      const share = prng.pick([1, 0.6, 0.3]);
      const states = all.filter((_, at) => at >= all.length - 3 || prng.chance(share));
      const isAtomic = prng.chance(0.5);
      const verdict = verdictOf(isAtomic ? states : torn(states, prng), style, isAtomic);
      assert.equal(verdict.failure, null, `seed ${seed}`);
      if (verdict.mayBeCompacted && verdict.invariants.includes('log-matching')) checkedInPart++;
    }
    assert.ok(checkedInPart > 25, `${checkedInPart} runs`);
  });

  it('gets no correct run accused in which uncommitted entries pile up after a snapshot', () => {
    for (let seed = 1; seed <= 40; seed++) {
      const prng = createPrng(`piled/${seed}`);
      const states = [...runOf(seed)];
      const last = states.slice(-3);
      const { commit, term } = last[0]!;
      for (let piled = 1; piled <= commit + 3; piled++)
        for (const node of last)
          states.push({ ...node, log: [...node.log, ...Array<number>(piled).fill(term)] });
      const dropped = prng.pick(Object.values(compactions).slice(1, 4));
      const verdict = verdictOf(states, shownAs(prng.pick(countings), [dropped, dropped, dropped]));
      assert.deepEqual([verdict.failure, verdict.mayBeCompacted], [null, true], `seed ${seed}`);
    }
  });

  it('is no snapshot if a leader drops the end of its log', () => {
    const leader = { number: 1, life: 0, role: 'leader', term: 2, vote: 1, compacted: 0 };
    const log = [1, 1, 2, 2];
    for (const [commit, kept] of [
      [3, 3],
      [4, 2],
    ] as const) {
      const states = [
        { ...leader, commit, log },
        { ...leader, commit, log: log.slice(0, kept) },
        { ...leader, commit: 4, log },
      ];
      const kinds = verdictOf(states, plain).failures.map(({ kind }) => kind);
      assert.ok(kinds.includes('leader-append-only'), `${kept} entries kept`);
    }
  });

  it('is no snapshot if the commit index later rises to its end', () => {
    const leader = { number: 1, life: 0, role: 'leader', term: 1, vote: 1, compacted: 0 };
    const states = [
      { ...leader, commit: 4, log: [1, 1, 1, 1] },
      { ...leader, commit: 4, log: [1, 1, 1] },
      { ...leader, commit: 5, log: [1, 1, 1, 1, 1] },
    ];
    assert.ok(verdictOf(states, plain).failures.some(({ kind }) => kind === 'leader-append-only'));
  });

  it('hides no mistake that the other nodes show by themselves', () => {
    for (const mistake of mistakes) {
      // A log that has been short may have been compacted too.
      const runs = seeds
        .map((seed) => runOf(seed, mistake))
        .filter((states) => states.every(({ number, log, commit }) => number === 3 || log.length >= commit));
      const withoutThird = (states: readonly Node[]): readonly Node[] =>
        states.filter(({ number }) => number !== 3);
      const caught = runs.filter((states) => verdictOf(withoutThird(states), plain).failure !== null);
      assert.ok(caught.length > 0, mistake);
      for (const states of caught)
        assert.notEqual(verdictOf(states, shownAs(plain, [none!, none!, inThrees!])).failure, null, mistake);
    }
  });

  it('is a violation if it is what was left of the start, however entries are counted', () => {
    for (const seed of seeds)
      for (const [at, counting] of countings.entries()) {
        const states = runOf(seed);
        const last = states.at(-1)!;
        // In a later term, so that only the other nodes' logs can tell.
        const lost = { ...last, term: last.term + 1, vote: null, log: last.log.slice(0, 1 + (seed % 3)) };
        const { failure } = verdictOf([...states, lost], counting);
        assert.deepEqual(
          [failure?.kind, failure?.node],
          ['monotonic-commit', `n${last.number}`],
          `seed ${seed}, style ${at}`,
        );
      }
  });
});
