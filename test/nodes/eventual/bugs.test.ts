/** The randomized test (turmoil.ts) exposes each planted bug with its pinned seed, and passes without the bugs. */
import assert from 'node:assert/strict';
import { bugSpecs, rulesOf } from '../../../nodes/eventual/bugs.ts';
import { turmoilSeeds } from '../pinnedBugs.ts';
import { Turmoil } from './turmoil.ts';

const cleanSeeds = Array.from({ length: 16 }, (_, at) => at + 1);

describe('planted bugs of eventual', () => {
  for (const { name } of bugSpecs) {
    it(`${name} is found`, () => {
      const seed = turmoilSeeds[name] ?? assert.fail('no seed is pinned');
      assert(cleanSeeds.includes(seed));
      assert.notDeepEqual(new Turmoil(seed, { bug: name }).run(), []);
    });
  }

  it('reject an unknown name', () => {
    assert.throws(() => rulesOf('no-such-bug'), /eventual has no bug named no-such-bug/);
  });
});

describe('an eventual cluster under random faults', () => {
  it('converges without losing or regressing writes, and hits the expected probes', () => {
    const reached = new Set<string>();
    for (const seed of cleanSeeds) {
      const turmoil = new Turmoil(seed);
      assert.deepEqual(turmoil.run(), [], `seed ${seed}`);
      for (const probe of turmoil.probes.keys()) reached.add(probe);
    }
    for (const probe of ['siblings-met', 'journal-compacted', 'sync-failed', 'differences-sent'])
      assert(reached.has(probe), probe);
  });

  it('converges when external programs also send syncs', () => {
    for (const seed of cleanSeeds)
      assert.deepEqual(new Turmoil(seed, { strangers: true }).run(), [], `seed ${seed}`);
  });
});
