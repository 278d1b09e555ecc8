/** Which tests of a mocha file each unit of the long run gets. */
import assert from 'node:assert/strict';
import Mocha from 'mocha';
import { readReferrers } from '../suite/references.ts';
import { keepOnly, tagged, type Part } from '../suite/tiers.ts';
import { declaredSeconds, filesInDepth } from './inDepth.ts';

function titlesIn(part: Part): readonly string[] {
  const root = new Mocha.Suite('');
  for (const title of ['plain', tagged('deep', 'further')]) {
    const suite = Mocha.Suite.create(root, title);
    const long = ['b', 'c', 'c'].map((name) => tagged(name, 'long'));
    for (const name of ['a', ...long, tagged('d', 'further')]) suite.addTest(new Mocha.Test(name));
  }
  keepOnly(root, part);
  const titles: string[] = [];
  root.eachTest((test) =>
    titles.push(
      test
        .fullTitle()
        .replaceAll(/ \[\w+\]/g, '')
        .trim(),
    ),
  );
  return titles;
}

describe('a part of a test file', () => {
  it('has the tests of one tier, and a further suite has only further tests', () => {
    const whole = { index: 0, count: 1 };
    assert.deepEqual(titlesIn({ ...whole, tier: 'ci' }), ['plain a']);
    assert.deepEqual(titlesIn({ ...whole, tier: 'long' }), ['plain b', 'plain c', 'plain c']);
    assert.deepEqual(titlesIn({ ...whole, tier: 'further' }), [
      'plain d',
      ...['deep a', 'deep b', 'deep c', 'deep c', 'deep d'],
    ]);
  });

  it('shares no test with another part, even if two have one title', () => {
    const parts = [0, 1].map((index) => titlesIn({ tier: 'long', index, count: 2 }));
    assert.deepEqual(parts, [['plain b', 'plain c'], ['plain c']]);
  });
});

describe('the files in depth', () => {
  it('are all that import depth.ts, so that no helper declares a long test unseen', () => {
    const known = new Set([...filesInDepth.values()].flat());
    const importers = readReferrers(['test']).get(['test', 'depth.ts'].join('/'))!;
    assert.deepEqual(
      importers.filter((file) => !known.has(file)),
      [],
    );
  });

  it('have parts of at most five minutes, and no times for tests that are gone', () => {
    for (const [name, table] of Object.entries(declaredSeconds))
      for (const [file, parts] of Object.entries(table)) {
        assert.ok(filesInDepth.get(name)?.includes(file), `${name}: ${file} has no such tests`);
        assert.ok(parts.length > 0 && parts.every((seconds) => seconds <= 300), `${name}: ${file}`);
      }
  });
});
