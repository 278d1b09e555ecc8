import assert from 'node:assert/strict';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readGradebook, writeGrades } from '../../../../harness/grading/exports/gradeFolder.ts';
import type { Gradebook } from '../../../../harness/contract/grading.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { itemGrade, submissionGrade } from './grades.ts';

const book: Gradebook = {
  version: 1,
  release: '1',
  sandbox: 'none',
  submissions: [submissionGrade('ana', [itemGrade('reads', 5, { why: { en: 'old', es: 'viejo' } })])],
};

describe('the grading output folder', () => {
  const folder = temporaryFolder();

  it('stores a readable gradebook, a CSV and HTML pages', () => {
    writeGrades(folder(), book, { language: 'en' });
    assert.deepEqual(readGradebook(folder()), { ...book, language: 'en' });
    for (const file of ['grades.csv', 'index.html', 'submissions/ana/report.html'])
      assert(existsSync(join(folder(), file)), file);
  });

  it('rejects a corrupt gradebook', () => {
    writeFileSync(
      join(folder(), 'gradebook.json'),
      JSON.stringify({ ...book, submissions: [{ name: 'ana' }] }),
    );
    assert.throws(
      () => readGradebook(folder()),
      /is not a valid gradebook: submissions\.0 is missing 'hash'/,
    );
  });
});
