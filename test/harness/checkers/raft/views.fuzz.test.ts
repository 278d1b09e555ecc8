/** Views of a correct execution are not accused, and mistakes show through the same views. */
import assert from 'node:assert/strict';
import { createPrng } from '../../../../harness/base/prng.ts';
import { describeDeeper } from '../../../depth.ts';
import { executionOf, mistakes, type Execution } from './executions.ts';
import {
  lags,
  numberedStyles,
  silentStyles,
  storingLeader,
  verdictOf,
  wholeStyles,
  type Style,
  type View,
} from './views.ts';

const seedsTo = (last: number): number[] => Array.from({ length: last }, (_, at) => at + 1);
const styles = { ...wholeStyles, ...numberedStyles };

describeDeeper('a correct execution of Raft', (isDeep) => {
  const executions = seedsTo(isDeep ? 100 : 4).map((seed) => executionOf(seed));

  for (const [name, style] of Object.entries({ ...styles, ...silentStyles }))
    it(`is not accused, however it is sampled: ${name}`, () => {
      for (const [seed, whole] of executions.entries()) {
        const prng = createPrng(`${name}/${seed}`);
        const execution = prng.chance(0.5) ? whole : whole.slice(prng.int(0, 1) * 100, prng.int(200, 450));
        const gapMax = prng.pick([1, 3, 10]);
        const [lagName, lag] = prng.pick(Object.entries(lags));
        const loose = verdictOf(execution, { style, gapMax, lag, isTorn: prng.chance(0.7) }, prng);
        assert.equal(loose.failure, null, `seed ${seed}, lag ${lagName}: ${loose.failure?.explanation}`);
        const atomic = verdictOf(execution, { style, gapMax, isAtomic: true }, prng);
        assert.equal(atomic.failure, null, `seed ${seed}, atomic: ${atomic.failure?.explanation}`);
        if (execution !== whole) continue;
        assert.equal(atomic.invariants.includes('state-machine-safety'), name in styles, `seed ${seed}`);
        if (name in numberedStyles) assert.ok(loose.invariants.includes('log-matching'), `seed ${seed}`);
      }
    });

  it('is not accused if its leaders send entries before they show them', () => {
    for (const [name, style] of Object.entries(styles))
      for (const [seed, execution] of executions.entries()) {
        const prng = createPrng(`storing/${name}/${seed}`);
        const view = { style, lag: storingLeader, gapMax: prng.pick([1, 3, 10]), isAtomic: true };
        const { failure } = verdictOf(execution, view, prng);
        assert.equal(failure, null, `${name}, seed ${seed}: ${failure?.explanation}`);
      }
  });

  // Its state is also that of a wrong Raft whose empty follower appends entries without checking the one before them.
  it('is left in doubt if an empty follower gets a snapshot and gives no logFrom', () => {
    const untilFault = executionOf(65).slice(0, 125);
    const verdictWith = (style: Style) => verdictOf(untilFault, { style, isAtomic: true }, createPrng(1));
    const { failure, ifWhole } = verdictWith(silentStyles['snapshots at one node, without logFrom']!);
    assert.deepEqual([failure, ifWhole?.kind], [null, 'log-matching']);
    assert.equal(verdictWith(numberedStyles['snapshots']!).failure, null);
  });

  it('is left in doubt if a compacted log ends at its commit index by chance', () => {
    const style = silentStyles['snapshots at one node, without logFrom']!;
    const view = { style, gapMax: 10, isAtomic: true };
    const { failure, ifWhole } = verdictOf(executionOf(190).slice(0, 250), view, createPrng('190/250'));
    assert.deepEqual([failure, ifWhole?.kind], [null, 'monotonic-commit']);
  });

  it('is accused if a view that lags or tears is declared atomic', () => {
    const style = numberedStyles['snapshots']!;
    for (const view of [{ lag: lags['by two steps']! }, { isTorn: true }]) {
      const verdictAt = (seed: number) =>
        verdictOf(executionOf(seed), { style, ...view, isAtomic: true }, createPrng(seed));
      assert.ok(seedsTo(8).some((seed) => verdictAt(seed).failure !== null));
    }
  });
});

describe('a mistake in an execution of Raft', () => {
  const isCaught = (execution: Execution, view: View): boolean =>
    verdictOf(execution, view, createPrng('caught')).failure !== null;
  const { snapshots, 'entries with indexes': indexes } = numberedStyles;

  it('shows as an entry that no leader made, if a follower appends one twice', () => {
    const execution = executionOf(1, 'appends-twice');
    for (const [name, style] of Object.entries(styles)) {
      const { failures } = verdictOf(execution, { style, isAtomic: true }, createPrng('caught'));
      assert.ok(
        failures.some(({ explanation }) => explanation.includes('that no leader made')),
        name,
      );
    }
  });

  for (const mistake of mistakes) {
    const seedShownIn = (view: View): number | undefined =>
      seedsTo(100).find((seed) => isCaught(executionOf(seed, mistake), view));

    it(`shows however the entries are numbered: ${mistake}`, () => {
      const execution = executionOf(seedShownIn({ style: snapshots!, isAtomic: true })!, mistake);
      for (const [name, style] of Object.entries(numberedStyles))
        assert.ok(isCaught(execution, { style, isAtomic: true }), name);
    });

    it(`shows in samples that are torn and lag: ${mistake}`, () => {
      for (const style of [wholeStyles["the paper's"]!, snapshots!, indexes!])
        assert.ok(seedShownIn({ style, lag: lags['by two steps']!, isTorn: true }));
    });
  }
});
