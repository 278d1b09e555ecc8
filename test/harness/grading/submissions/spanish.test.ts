import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { feedbackOf } from '../../../../harness/grading/exports/feedback.ts';
import { readGradebook } from '../../../../harness/grading/exports/gradeFolder.ts';
import { grade } from '../../../../harness/grading/grade.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { english, englishWord } from '../../../english.ts';

describe('Spanish feedback', () => {
  const folder = temporaryFolder();

  it('is given for a gradebook that was stored without codes, which stays whole', () => {
    const released = 'test/harness/grading/released/broken';
    const book = readGradebook(released)!;
    assert.deepEqual(english(book), JSON.parse(readFileSync(join(released, 'gradebook.json'), 'utf8')));
    assert.equal(book.submissions.length, 6);
    for (const submission of book.submissions) {
      assert.match(feedbackOf(submission, 'en'), englishWord);
      assert.doesNotMatch(feedbackOf(submission, 'es'), englishWord);
    }
  });

  it('explains why a submission could not be read', async () => {
    const at = (...names: string[]): string => join(folder(), ...names);
    for (const file of ['a.rar', 'b.zip', 'roster.csv']) writeFileSync(at(file), 'text');
    for (const name of ['c', 'd']) mkdirSync(at(name));
    symlinkSync('../roster.csv', at('c', 'link'));
    mkdirSync(at('e'));
    const manifest = { name: 'e', model: 'quorum', run: ['node'], client: 'own.mjs' };
    writeFileSync(at('e', 'submission.json'), JSON.stringify(manifest));
    const submissions = ['a.rar', 'b.zip', 'c', 'd', 'e'].map((name) => at(name));
    const book = await grade({ submissions, rubric: 'course', unsafeNoSandbox: true, out: at('out') });
    const expected = [
      /^formato no admitido/,
      /^no se puede descomprimir/,
      /^link es un enlace a /,
      /Falta el programa quorum/,
      /no carga un adaptador indicado por la entrega \(own\.mjs\)/,
    ];
    assert.equal(book.submissions.length, expected.length);
    for (const [index, pattern] of expected.entries()) {
      const submission = book.submissions[index];
      assert(submission !== undefined);
      assert.match(feedbackOf(submission, 'es'), pattern);
    }
  });
});
