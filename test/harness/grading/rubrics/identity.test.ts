import assert from 'node:assert/strict';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Rubric, RubricItem } from '../../../../harness/contract/grading.ts';
import { readGradebook } from '../../../../harness/grading/exports/gradeFolder.ts';
import { withRubricAmong } from '../../../../harness/grading/exports/upgrade.ts';
import { grade } from '../../../../harness/grading/grade.ts';
import { rubricHash } from '../../../../harness/grading/rubrics/identity.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';

describe('the hash of a rubric', () => {
  const item: RubricItem = { id: 'a', title: 'A', points: 10, tests: ['stale-read'] };
  const rubric: Rubric = { title: 'R', options: { r: 2, w: 2 }, items: [item] };

  it('ignores titles, hints and the order of fields', () => {
    const items = [{ hints: ['Count the replies'], ...item, title: { en: 'B', es: 'C' } }];
    assert.equal(rubricHash({ items, options: { w: 2, r: 2 }, title: 'S' }), rubricHash(rubric));
  });

  it('changes with anything that affects a grade', () => {
    const itemChanges: readonly Partial<RubricItem>[] = [
      { id: 'b' },
      { points: 9 },
      { tests: ['no-majority'] },
      { policy: 'proportional' },
      { visibility: 'hidden' },
      { options: { title: 'x' } },
    ];
    const variants = [
      rubric,
      { ...rubric, options: { r: 1, w: 2 } },
      { ...rubric, seeds: { hidden: [7] } },
      ...itemChanges.map((change) => ({ ...rubric, items: [{ ...item, ...change }] })),
    ];
    assert.equal(new Set(variants.map(rubricHash)).size, variants.length);
  });
});

describe('a gradebook whose rubric hash includes the wording', () => {
  const folder = temporaryFolder();
  const released = 'test/harness/grading/released';

  /** The example as it was when these gradebooks hashed it. */
  function gradedSubmission(): string {
    const path = join(folder(), 'class/quorum-node-forgets');
    cpSync('test/submissions/quorum-node-forgets', path, { recursive: true });
    cpSync(join(released, 'quorum-node-forgets/quorum.mjs'), join(path, 'quorum.mjs'));
    return path;
  }

  /** A grading that is aborted before its first trial returns exactly the stored grades that it recognises. */
  async function recognisedScores(
    kind: string,
    edit?: (rubric: string) => string,
  ): Promise<readonly number[]> {
    const out = folder();
    cpSync(join(released, kind), out, { recursive: true });
    const rubric = join(out, 'rubric.yaml');
    if (edit) writeFileSync(rubric, edit(readFileSync(rubric, 'utf8')));
    const stop = new AbortController();
    const book = await grade({
      submissions: [gradedSubmission()],
      out,
      unsafeNoSandbox: true,
      signal: stop.signal,
      onProgress: ({ kind }) => kind === 'grading' && stop.abort(),
      ...(edit && { rubric }),
    });
    const [old] = readGradebook(join(released, kind))?.submissions ?? [];
    assert(
      book.submissions.every((one) => one.rubric.hash !== old?.rubric.hash),
      'the hash is upgraded',
    );
    return book.submissions.map(({ score }) => score);
  }

  it('opens with its score, but is graded again under a built-in rubric that has gained tests', async () => {
    assert.equal(readGradebook(join(released, 'builtin'))?.submissions[0]?.score, 85);
    assert.deepEqual(await recognisedScores('builtin'), []);
  });

  it('is recognised for a built-in rubric with the same tests, whose titles have changed since', () => {
    const old = readGradebook(join(released, 'builtin'))?.submissions[0] ?? assert.fail();
    const rubric = JSON.parse(readFileSync(join(released, 'builtin/rubric.json'), 'utf8')) as Rubric;
    assert.equal(withRubricAmong([rubric], old).rubric.hash, rubricHash(rubric));
  });

  it('is recognised for a rubric file, even a reworded one', async () => {
    assert.deepEqual(await recognisedScores('custom', (text) => text), [3]);
    const reword = (text: string): string =>
      text
        .replace('Old wording', 'Lab 3')
        .replace('It remembers', 'Durability')
        .replace('fsync', 'Flush first');
    assert.deepEqual(await recognisedScores('custom', reword), [3]);
  });

  it('is not recognised once the points have changed', async () => {
    assert.deepEqual(await recognisedScores('custom', (text) => text.replace('points: 3', 'points: 4')), []);
  });
});
