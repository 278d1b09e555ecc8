import assert from 'node:assert/strict';
import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runCommand } from '../../../command.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { makeBrokenPrograms } from './brokenPrograms.ts';

describe('grading in three shards', () => {
  const folder = temporaryFolder();

  async function graded(...words: readonly string[]): Promise<string> {
    const { code, stdout, stderr } = await runCommand(['grade', ...words, '--json']);
    assert.equal(code, 0, stderr);
    return stdout;
  }

  function pagesIn(out: string): Readonly<Record<string, string>> {
    const pages = readdirSync(out, { recursive: true, encoding: 'utf8' }).filter((file) =>
      /^(index\.html|grades\.csv|submissions\/[^/]+\/report\.html)$/.test(file),
    );
    return Object.fromEntries(pages.sort().map((file) => [file, readFileSync(join(out, file), 'utf8')]));
  }

  it('gives the same scores and pages as a single run, in any order of submissions and shards', async () => {
    const at = (name: string): string => join(folder(), name);
    makeBrokenPrograms(at('class'), folder(), ['right', 'hangs', 'constant']);
    mkdirSync(at('class/empty'));
    const submissions = readdirSync(at('class')).map((name) => at(`class/${name}`));
    const items = [{ id: 'answers', title: 'It answers', points: 1, tests: ['write-and-read'] }];
    // Without a pace, a read of the constant would be repeated for a minute.
    writeFileSync(at('rubric.json'), JSON.stringify({ title: 'It answers', pace: {}, items }));
    const flags = ['--rubric', at('rubric.json'), '--unsafe-no-sandbox'];

    const whole = await graded(...submissions, ...flags, '--out', at('whole'));
    const shards = [3, 1, 2];
    for (const number of shards) {
      // Reuse the journal, because rerun trials would have different times.
      cpSync(at('whole'), at(`${number}`), { recursive: true, verbatimSymlinks: true });
      const part = ['--shard', `${number}/3`, '--out', at(`${number}`)];
      await graded(...submissions.toReversed(), ...flags, ...part);
    }
    const merged = await graded('merge', ...shards.map((number) => at(`${number}`)), '--out', at('merged'));
    assert.equal(merged, whole);
    assert.match(whole, /"name":"right","score":1,/);
    assert.deepEqual(pagesIn(at('merged')), pagesIn(at('whole')));
    assert.equal(Object.keys(pagesIn(at('merged'))).length, submissions.length + 2);
  });
});
