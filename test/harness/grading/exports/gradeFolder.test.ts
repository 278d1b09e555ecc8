import assert from 'node:assert/strict';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { loadRoster, readGradebook, writeGrades } from '../../../../harness/grading/exports/gradeFolder.ts';
import type { Gradebook, SubmissionGrade } from '../../../../harness/contract/grading.ts';
import { accountOf } from '../../../../reports/grade/reconciliation.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { itemGrade, submissionGrade } from './grades.ts';

const book: Gradebook = {
  version: 1,
  release: '1',
  sandbox: 'none',
  submissions: [submissionGrade('ana', [itemGrade('reads', 5, { why: { en: 'old', es: 'viejo' } })])],
  reconciliation: { leftOver: [], submissions: 1, ungraded: [], dropped: [] },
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

describe('the marks in a folder', () => {
  const folder = temporaryFolder();
  const read = (name: string): string => readFileSync(join(folder(), name), 'utf8');
  const marked = (name: string, ...points: readonly number[]): SubmissionGrade =>
    submissionGrade(
      name,
      points.map((each, at) => itemGrade(`item-${at}`, each)),
    );
  const linesOf = (written: Gradebook): string =>
    accountOf(written, 'en')
      .lists.map(({ label, names }) => `${label}: ${names.join('; ')}`)
      .join('\n');

  function write(submissions: readonly SubmissionGrade[], column = 'Lab 1 (0-10)'): Gradebook {
    const file = join(folder(), 'class.csv');
    writeFileSync(file, 'Name,Lab 1 (0-10),Lab 2 (0-10)\nAna,,\nBo,,\n');
    const reconciliation = { leftOver: [], submissions: submissions.length, ungraded: [], dropped: [] };
    const roster = loadRoster({ roster: file, column }, submissions);
    return writeGrades(folder(), { ...book, submissions, reconciliation }, { language: 'en', roster });
  }

  const [ana, bo] = [marked('ana', 5), marked('bo', 10)];
  const withheld = submissionGrade('ana', [itemGrade('item-0', 5, { status: 'withheld' })]);
  const losses: Readonly<Record<string, () => Gradebook>> = {
    'a score falls': () => write([marked('ana', 4), bo]),
    'the maximum rises': () => write([marked('ana', 5, 0), marked('bo', 10, 10)]),
    'a mark is withheld': () => write([withheld, bo]),
    'a student is dropped': () => write([bo]),
    'they move to another column': () => write([ana, bo], 'Lab 2 (0-10)'),
  };
  for (const [what, change] of Object.entries(losses))
    it(`are kept if ${what}`, () => {
      write([ana, bo]);
      const before = ['gradebook.json', 'grades.csv'].map(read);
      assert.match(linesOf(change()), /kept .*: gradebook\.previous-1\.json; grades\.previous-1\.csv/);
      assert.deepEqual(write([]).reconciliation.keptMarks, [
        'gradebook.previous-2.json',
        'grades.previous-2.csv',
      ]);
      assert.deepEqual(['gradebook.previous-1.json', 'grades.previous-1.csv'].map(read), before);
    });

  it('are not copied if they stay, rise or are joined by others', () => {
    for (const grades of [[ana], [ana], [ana, bo], [marked('ana', 6), bo]])
      assert.equal(write(grades).reconciliation.keptMarks, undefined);
  });

  it('are not entered in the class list while their maxima differ', () => {
    const written = write([marked('ana', 10, 5), bo]);
    assert.match(read('grades.csv'), /^Ana,,,.*\r\nBo,,,/m);
    assert.match(
      linesOf(written),
      /maximum scores differ \(grade the whole class with one --rubric\): Ana; Bo/,
    );
    assert.equal(write([ana, bo, marked('solution', 10, 10)]).reconciliation.roster?.entered, 2);
  });
});
