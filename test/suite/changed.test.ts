/** Which tests `npm test -- --changed` chooses. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '../e2e/folder.ts';
import { changedSince, testsNear } from './changed.ts';
import { reaching, referrersIn } from './references.ts';

const texts = {
  'src/high/top.ts': "import { a } from '../low/a.ts';",
  'test/src/low/beside.test.ts': '',
  'test/src/high/indirect.test.ts': "import { top } from '../../../src/high/top.ts';",
  'test/whole/direct.test.ts': "await import('../../src/low/a.ts');",
  'test/whole/page.test.ts': "readFileSync('src/low/page.md');",
  'test/whole/helped.test.ts': "import './helper.ts';",
  'test/whole/helper.ts': "run('test/programs/store');",
};
const tests = Object.keys(texts).filter((file) => file.endsWith('.test.ts'));
const referrers = referrersIn(texts);

describe('the tests near a change', () => {
  const folder = temporaryFolder();
  const expected = {
    'src/low/a.ts': ['beside', 'direct'],
    'src/low/python/guest.py': ['beside'],
    'src/low/page.md': ['beside', 'page'],
    'test/whole/direct.test.ts': ['direct'],
    'test/whole/helper.ts': ['helped'],
    'test/programs/store/main.go': ['helped'],
    'test/src/low/samples/unnamed.json': ['beside'],
  };

  for (const [file, names] of Object.entries(expected))
    it(`to ${file} are: ${names.join(', ')}`, () => {
      const near = testsNear([file], tests, referrers);
      assert.deepEqual(
        near.map((test) => /(\w+)\.test/.exec(test)?.[1]),
        names,
      );
    });

  it('are fewer than those that reach it', () => {
    const reached = reaching(['src/low/a.ts'], referrers);
    assert.deepEqual(
      tests.filter((test) => reached.has(test)),
      ['test/src/high/indirect.test.ts', 'test/whole/direct.test.ts'],
    );
  });

  it('follow edited, renamed and new files', () => {
    const git = (...args: string[]) =>
      execFileSync('git', args, { cwd: folder(), encoding: 'utf8', stdio: 'pipe' });
    git('init');
    for (const name of ['same', 'edited', 'old']) writeFileSync(join(folder(), name), name);
    git('add', '.');
    const before = git('write-tree').trim();
    git('mv', 'old', 'renamed');
    for (const name of ['edited', 'año nuevo']) writeFileSync(join(folder(), name), 'other text');
    assert.deepEqual(changedSince(before, folder()), ['edited', 'old', 'renamed', 'año nuevo']);
    assert.throws(() => changedSince('no-such-branch', folder()), /no-such-branch/);
  });
});
