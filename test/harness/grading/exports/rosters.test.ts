import assert from 'node:assert/strict';
import type { NamedSubmission } from '../../../../harness/grading/exports/clues.ts';
import { gradeColumns } from '../../../../harness/grading/exports/gradeColumns.ts';
import { matchRoster } from '../../../../harness/grading/exports/matchRoster.ts';
import { readRoster } from '../../../../harness/grading/exports/roster.ts';

type Given = readonly (string | NamedSubmission)[];

function match(text: string, given: Given): ReturnType<typeof matchRoster> & { readonly rows: string[] } {
  const roster = readRoster(text, 'roster.csv');
  const matched = matchRoster(
    roster,
    given.map((one) => (typeof one === 'string' ? { name: one } : one)),
  );
  return { ...matched, rows: roster.rows.map((row) => matched.submissionsOf.get(row)?.join(' and ') ?? '') };
}

describe('the scale of a column', () => {
  const cases: readonly (readonly [string, string | undefined, number | string])[] = [
    ['Name,Lab 1,Max,Lab 2,Max\nAna,9,10,,50', 'Lab 2', 50],
    ['Name,Lab 1,Max,Lab 2,Max\nAna,,10,,50', 'Lab 1', 10],
    ['Name,Group project,Max,Lab 2,Max\nAna,9,10,,50', 'Lab 2', 50],
    ['Name,Lab 1,Max,Lab 2,Max\nAna,pass,10,,50', 'Lab 2', 50],
    ['Name,ID,Max,Lab 1,Max,Lab 2\nAna,7,10,,50,', 'Lab 1', 10],
    ['Name,Lab 1,Max,Lab 2,Max.1\nAna,9,10,,50', 'Lab 2', 50],
    ['Name,Lab 1,Out of,Lab 2,Out of\nAna,9,10,,50', 'Lab 2', 50],
    ['Name,Lab 1,Lab 2,Max Lab 1,Lab 2 - Max Points\nAna,,,10,50', 'Lab 2', 50],
    ['Name,Grade,Comments,Maximum\nAna,,,20', undefined, 20],
    ['Name,Max\nAna,20', undefined, 20],
    ['Name,Lab 1 /10,Lab 2 (out of 50)\nAna,,', 'Lab 2 (out of 50)', 50],
    ['Name,Lab 1,Max,Lab 2\nAna,9,10,', 'Lab 2', 'unknown'],
    ['Name,Lab 1,Lab 2,Lab 1 max\nAna,,,10', 'Lab 2', 'unknown'],
    ['Name,Lab 1,Team lab,Max\nAna,,9,10', 'Lab 1', 'unknown'],
    ['Name,Lab 1,Team lab,Max\nAna,9,,10', 'Team lab', 10],
    ['Name,Team lab,Max,Lab 2\nAna,9,10,', 'Lab 2', 'unknown'],
    ['Name,Lab 1,Team,Max\nAna,,3,10', 'Lab 1', 10],
    ['Name,Lab 1,Max\nAna,9,10', undefined, 'rubric'],
    ['Name,Nota (0-10)\nAna,', undefined, 10],
    ['Name,Nota (0-10),Nota (%)\nAna,,', undefined, 'rubric'],
  ];
  const headings = [
    [10, ['Nota (0-10)', 'Nota/10', 'Nota de 0 a 10', 'Lab 2 [0–10]', 'Práctica 1 (0-10) 30%']],
    [100, ['Grade (%)', 'Grade %', 'Lab 2 (0-100 %)']],
    [
      'unknown',
      ['Lab 2 [20]', 'Lab 1/2', 'Nota (1-7)', 'Lab 2 (20%)', 'Note sur 20', 'Nota 10', 'Lab 50 pts'],
    ],
    [
      'unknown',
      ['Nota sobre diez', 'Labs 0-3', 'Lab (3)', 'Exam 100', '% Lab 2', 'Porcentaje P1', 'Escala 10'],
    ],
    ['rubric', ['Lab 2', 'Lab 10', 'HW07', 'Trabajo práctico 3', 'Nota 1', 'Lab 4 (Raft)']],
  ] as const;
  for (const [expected, columns] of headings)
    it(`is ${expected} under ${columns.join(', ')}`, () => {
      for (const column of columns) {
        const { maxima, source } = gradeColumns(readRoster(`Name,${column}\nAna,`, 'r'), { column }).scale;
        assert.equal(maxima[0] ?? source, expected, column);
      }
    });
  for (const [text, column, expected] of cases)
    it(`${column ?? 'without a name'} in ${text.split('\n')[0]} is ${expected}`, () => {
      const { maxima, source } = gradeColumns(readRoster(text, 'r'), { column }).scale;
      assert.equal(maxima[0] ?? source, expected);
    });

  it('is followed by its own feedback', () => {
    const roster = readRoster('Name,Lab 1,Feedback,Lab 2,Feedback\nAna,9,,,', 'r');
    assert.equal(gradeColumns(roster, { column: 'Lab 2' }).feedback, 4);
  });

  it("does not take an earlier column's feedback", () => {
    const feedbackIn = (text: string): number =>
      gradeColumns(readRoster(text, 'r'), { column: 'Lab 2' }).feedback;
    assert.equal(feedbackIn('Name,Lab 1,Feedback,Lab 2\nAna,9,,'), -1);
    assert.equal(feedbackIn('Name,Feedback,Lab 2\nAna,,'), 1);
  });
});

describe('a roster with mixed line ends', () => {
  it('has a row for each line, and keeps the line ends in its cells', () => {
    assert.deepEqual(readRoster('Name,Notes\r\ncy,"a\r\nb"\r\nbo,5" disk\nana,\rdi,"x"\n', 'r').rows, [
      ['cy', 'a\r\nb'],
      ['bo', '5" disk'],
      ['ana', ''],
      ['di', 'x'],
    ]);
  });
});

describe('a name', () => {
  const groups = 'Name,Group\nAna,Group 1.1\nBo,Group 11\nCy,Group 1.2\n';

  it('is matched exactly before it is matched loosely', () => {
    assert.deepEqual(match(groups, ['Group 1.1']).rows, ['Group 1.1', '', '']);
    assert.deepEqual(match(groups, ['group_11', 'group1-2']).rows, ['', 'group_11', 'group1-2']);
    const names = ['ana_garcia_lopez', 'ana_lopez_garcia'];
    assert.deepEqual(match('Name\nAna García López\nAna López García\n', names).rows, names);
  });

  it('does not contradict the id of a student with a longer one', () => {
    assert.deepEqual(match('First,Last,ID\nAna,Lee,101\nAna María,Ruiz,102\n', ['ana_102']).rows, [
      '',
      'ana_102',
    ]);
  });

  it('is not matched to other numbers, or if it fits two groups', () => {
    for (const name of ['Group 2.1', 'Group 12', 'group11'])
      assert.deepEqual(match(groups, [name]).rows, ['', '', ''], name);
  });
});

describe('a Canvas download with a plain list', () => {
  const list = 'Name,Student number\n"García, Ana",1001\n"Lee, Bo",501\n"Ruiz, Cy",1003\n';

  it("enters nothing for two students if one's id is the other's number, and says so", () => {
    const names = ['garciaana_501_1_lab', 'leebo_502_2_lab', 'ruizcy_503_3_lab'];
    const { rows, contradictions, missing } = match(list, names);
    assert.deepEqual(rows, ['', '', names[2]]);
    assert.deepEqual(contradictions, [
      { submission: names[0], byId: ['Lee, Bo 501'], byName: ['García, Ana 1001'] },
    ]);
    assert.deepEqual(missing, []);
  });

  it('does not match by a number that the names show to be of another kind', () => {
    assert.deepEqual(match(list, ['sotoeva_501_1_lab', 'leebo_502_2_lab']).rows, ['', 'leebo_502_2_lab', '']);
  });

  it('is not assumed of files that start with a course', () => {
    const names = ['cs_425_1001_lab', 'cs_425_1003_lab'];
    assert.deepEqual(match(list, names).rows, [names[0], '', names[1]]);
  });
});

describe("GitHub Classroom's folders", () => {
  const header = '"identifier","github_username","github_id","name"';
  const roster = `${header}\n"Ana","Ana-Lee","1",""\n"Bo","lee","2","Ana Lee"\n"Cy","","",""\n`;

  it('are matched by login, which may have hyphens', () => {
    const { rows, missing } = match(roster, ['lab-3-ana-lee', 'lab-3-lee']);
    assert.deepEqual([rows, missing], [['lab-3-ana-lee', 'lab-3-lee', ''], ['Cy']]);
    assert.deepEqual(match(roster, ['lab-3-ana-lee']).rows, ['lab-3-ana-lee', '', '']);
  });

  it('include the second repository of a student or team', () => {
    assert.equal(match(roster, ['lab-3-lee', 'lab-3-lee-1']).rows[1], 'lab-3-lee and lab-3-lee-1');
    assert.deepEqual(match(`${header},group_name\nAna,a,1,,Red\n`, ['lab-3-red-2']).rows, ['lab-3-red-2']);
    assert.deepEqual(match(`${header}\nAna,ana-1,1,\n`, ['lab-3-ana-1']).rows, ['lab-3-ana-1']);
  });

  it('give no grade to either student whom a numbered name can mean', () => {
    const list = 'Name,Email\nFirst,ana@example.org\nSecond,ana1@example.org\nThird,bo@example.org\n';
    const { rows, ambiguities, missing } = match(list, ['lab-3-ana', 'lab-3-ana-1', 'lab-3-bo']);
    assert.deepEqual([rows, missing], [['', '', 'lab-3-bo'], []]);
    assert.deepEqual(ambiguities, [{ submission: 'lab-3-ana-1', students: ['Second', 'First'] }]);
  });

  it("are not matched by the end of a stranger's login", () => {
    assert.deepEqual(match(roster, ['lab-3-eva-lee', 'lab-3-ana-lee']).rows, ['lab-3-ana-lee', '', '']);
    assert.deepEqual(match('First,Last\nBo,Lee\n', ['ana-lee']).rows, ['']);
  });

  it('are not assumed of numbered folders, whose numbers may be earlier grades', () => {
    const names = ['team-10', 'team-11', 'team-12'];
    assert.deepEqual(match('Name,Lab 1\nAna,12\nBo,10\n', names).rows, ['', '']);
    assert.deepEqual(match('Name,Group,Lab 1\nAna,10,12\nBo,11,10\n', names).rows, ['team-10', 'team-11']);
  });

  it('are matched by team, and with a list that has other columns', () => {
    const teams = `${header},"group_name"\nAna,a,1,,Red Team\nBo,b,2,,Red Team\nCy,c,3,,Team\n`;
    assert.deepEqual(match(teams, ['lab-3-red-team']).rows, ['lab-3-red-team', 'lab-3-red-team', '']);
    const names = ['lab-3-ag1', 'lab-3-bl2'];
    assert.deepEqual(match('Name,Login\nAna,ag1\nBo,bl2\n', names).rows, names);
  });
});

describe("Gradescope's submitters", () => {
  const list = 'Name,SID,Email\nAna García,71,ana@example.org\nBo Lee,72,bo@example.org\nCy Ruiz,73,\n';
  const by = (...people: readonly (readonly [string, string, string])[]): NamedSubmission => ({
    name: 'submission_73',
    submitters: people.map(([name, id, email]) => ({ name, id, email })),
  });

  it('are matched by number, address or name, never by the number of the submission', () => {
    const both = ['submission_73', 'submission_73', ''];
    assert.deepEqual(match(list, [by(['Anita', '0071', ''], ['B.', '', 'BO@example.org'])]).rows, both);
    const { rows, unmatched } = match(list, [
      by(['Ana Garcia', '', ''], ['Bo Lee', '', ''], ['Eva', '9', '']),
    ]);
    assert.deepEqual([rows, unmatched], [both, ['submission_73 (Eva)']]);
    assert.deepEqual(match(list, [by()]).unmatched, ['submission_73']);
  });

  it('get nothing if the number and the name are of two students', () => {
    const { rows, contradictions } = match(list, [by(['Ana García', '72', ''])]);
    assert.deepEqual([rows, contradictions.length], [['', '', ''], 1]);
  });
});
