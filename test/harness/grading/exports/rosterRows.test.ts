import assert from 'node:assert/strict';
import { gradeColumns } from '../../../../harness/grading/exports/gradeColumns.ts';
import { gradesCsv } from '../../../../harness/grading/exports/gradesCsv.ts';
import { matchRoster } from '../../../../harness/grading/exports/matchRoster.ts';
import { labelOf, readRoster } from '../../../../harness/grading/exports/roster.ts';
import { itemGrade, submissionGrade } from './grades.ts';

const header = 'Last name,First name,ID,Lab 1,Lab 2';
const students = ['García,Ana,20241,7,', 'Lee,Bo,20242,9,', 'Ruiz,Eva,20243,5,'];
const grades = ['20241', 'Bo Lee'].map((name) => submissionGrade(name, [itemGrade('reads', 10)]));

function graded(lines: readonly string[]) {
  const roster = readRoster(lines.join('\n'), 'class.csv');
  const matched = matchRoster(roster, grades);
  const columns = gradeColumns(roster, { column: 'Lab 2' });
  const written = gradesCsv(grades, 'en', { roster, matched, columns })
    .replace('\ufeff', '')
    .trimEnd()
    .split('\r\n');
  const result = {
    students: roster.rows.map((row) => labelOf(roster, row)),
    missing: matched.missing,
    unmatched: matched.unmatched,
    rows: written.filter((line) => /,2024\d,/.test(line)),
  };
  return { result, written };
}

describe('a class list', () => {
  const clean = graded([header, ...students]).result;

  for (const totals of [
    ['Total,,,21,'],
    [',Promedio:,,7.0,'],
    ['Total,,3,21,0', 'Average,,,7,'],
    ['Gesamt,,,21,'],
    ['Suma,,,21,'],
    ['Average,,,7,#DIV/0!'],
    [',,,7.00,'],
    ['Alle,,,21,', ',,,7,'],
  ])
    it(`that ends with ${totals.join(' and ')} gives the same result, and keeps that`, () => {
      const { result, written } = graded([header, ...students, ...totals]);
      assert.deepEqual(result, clean);
      assert.deepEqual(written.slice(-totals.length), totals);
    });

  for (const headings of [
    ['Student,,,Labs,', header],
    ['Student,,ID,Lab 1,Lab 2', 'Last name,First name,,,'],
    ['Last name,First name,ID,Labs,', ',,,Lab 1,Lab 2'],
    ['Last name,First name,ID,Lab 1,Lab 2', ',,,Score,Score'],
    ['Last,First,ID,Lab,Lab', 'name,name,,1,2'],
    ['Last name,,,,', ',First name,ID,Lab 1,Lab 2'],
  ])
    it(`under ${headings.join(' and ')} gives the same result, and keeps both`, () => {
      const { result, written } = graded([...headings, ...students]);
      assert.deepEqual(result, clean);
      assert.ok(headings.every((line, at) => written[at].startsWith(line)));
    });

  it('takes a scale from the second row of its header', () => {
    const roster = readRoster([header, ',,,,(out of 50)', ...students].join('\n'), 'class.csv');
    assert.deepEqual(gradeColumns(roster, { column: 'Lab 2' }).scale.maxima, [50]);
  });

  for (const odd of ['Díaz,Max,,7,', 'Sum,,20244,21,', 'Díaz,,,,forgot her ID', ',,20244,,'])
    it(`keeps the student ${odd} at either end`, () => {
      for (const rows of [
        [odd, ...students],
        [...students, odd],
      ])
        assert.equal(readRoster([header, ...rows].join('\n'), 'class.csv').rows.length, 4);
    });

  for (const lines of [
    ['identifier,github_username,github_id', '101,,', '102,bo,123456', '103,eva,234567'],
    ['Name,ID,Grade', 'Ana,101,', 'Bo,102,', 'Suma,107,'],
    ['Name,ID', 'Ana,20241', 'Bo,20243', ',20242'],
    ['Name,ID', 'Ana,="0123"', 'Bo,="0124"', ',="0129"'],
  ])
    it(`keeps every student of ${lines.join(' / ')}`, () => {
      assert.equal(readRoster(lines.join('\n'), 'class.csv').rows.length, 3);
    });

  for (const lines of [
    ['Course:,Systems,,,,', 'Name,ID,Lab 1,Max,Lab 2,Max', 'Ana,20241,7,10,,50', 'Bo,20242,9,10,,50'],
    ['Students of 2024,,,', ',Name,ID,Grade', '1,Ana,20241,', '2,Bo,20242,'],
  ])
    it(`leaves the title ${lines[0]} out of its header`, () => {
      assert.deepEqual(readRoster(lines.join('\n'), 'class.csv').columns, lines[1].split(','));
    });

  it('takes a heading over several columns for the first only if that is for grades', () => {
    const columnUnder = (lower: string) => {
      const lines = ['Last name,First name,ID,Lab 2,', lower, ...students];
      return gradeColumns(readRoster(lines.join('\n'), 'class.csv'), { column: 'Lab 2' }).grade;
    };
    assert.equal(columnUnder(',,,Score,Max'), 3);
    assert.throws(() => columnUnder(',,,Days late,Score'), /Days late; Score/);
  });
});
