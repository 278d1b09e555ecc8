/** Each planted bug shows in turmoil with its pinned seed, and those seeds are clean without the bugs. */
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

  it('are not there without being asked for', () => {
    assert.throws(() => rulesOf('no-such-bug'), /eventual has no bug named no-such-bug/);
  });
});

describe('a cluster of eventual in turmoil', () => {
  it('agrees, forgets nothing and never goes back; siblings meet, journals shrink, pushes fail, differences are sent', () => {
    const reached = new Set<string>();
    for (const seed of cleanSeeds) {
      const turmoil = new Turmoil(seed);
      assert.deepEqual(turmoil.run(), [], `seed ${seed}`);
      for (const probe of turmoil.probes.keys()) reached.add(probe);
    }
    for (const probe of ['siblings-met', 'journal-compacted', 'sync-failed', 'differences-sent'])
      assert(reached.has(probe), probe);
  });

  it('does so though programs of others meddle', () => {
    for (const seed of cleanSeeds)
      assert.deepEqual(new Turmoil(seed, { strangers: true }).run(), [], `seed ${seed}`);
  });
});
