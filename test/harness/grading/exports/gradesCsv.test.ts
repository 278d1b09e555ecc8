import assert from 'node:assert/strict';
import { textOf } from '../../../../harness/text/encoding.ts';
import { gradesCsv } from '../../../../harness/grading/exports/gradesCsv.ts';
import type { MatchedRoster } from '../../../../harness/grading/exports/entries.ts';
import { gradeColumns, type ColumnChoice } from '../../../../harness/grading/exports/gradeColumns.ts';
import { matchRoster } from '../../../../harness/grading/exports/matchRoster.ts';
import { readRoster } from '../../../../harness/grading/exports/roster.ts';
import { itemGrade, submissionGrade } from './grades.ts';

const why = {
  en: '=n3 answered 39; n1 had confirmed 40.',
  es: 'n3 respondió 39; n1 ya había confirmado 40.',
};
const ana = submissionGrade('ana_garcia', [itemGrade('reads', 5, { why }), itemGrade('writes', 10)]);
const bo = submissionGrade('Bo Lee_4711_assignsubmission_file_', [
  itemGrade('reads', 10),
  itemGrade('writes', 10),
]);

const named = (names: readonly string[]): readonly { name: string }[] => names.map((name) => ({ name }));

function rosterOf(text: string, names: readonly string[], choice: ColumnChoice = {}): MatchedRoster {
  const roster = readRoster(text, 'roster.csv');
  return { roster, matched: matchRoster(roster, named(names)), columns: gradeColumns(roster, choice) };
}

function graded(roster: string, language = 'en', column?: string): string {
  return gradesCsv([ana, bo], language, rosterOf(roster, [ana.name, bo.name], { column }));
}

/** The submissions of each row. */
function matches(text: string, names: readonly string[]): readonly (string | undefined)[] {
  const { roster, matched } = rosterOf(text, names);
  return roster.rows.map((row) => matched.submissionsOf.get(row)?.join(' and '));
}

const upload = (prefix: string): string => `${prefix}_assignsubmission_file_`;

describe('grades for a spreadsheet', () => {
  it('have a line for each submission', () => {
    assert.equal(
      gradesCsv([ana, bo], 'en'),
      'submission,score,max,reads,writes,feedback\r\n' +
        'ana_garcia,15,20,5,10,reads: 5 of 10. =n3 answered 39; n1 had confirmed 40\r\n' +
        'Bo Lee_4711_assignsubmission_file_,20,20,10,10,\r\n',
    );
  });

  it('round the sum of hidden points', () => {
    const hidden = [0.1, 0.2].map((points, at) => itemGrade(`h${at}`, points, { visibility: 'hidden' }));
    assert.match(gradesCsv([submissionGrade('eva', hidden)], 'en'), /: 0\.3 of 20\r\n$/);
  });

  it('keep the columns, order and separator of a roster, and append their own columns', () => {
    const csv = graded(
      'Práctica 3;;\r\n\r\nApellidos;Nombre;Teléfono\r\nLee;Bo;+34 600\r\nGarcía;Ana;=1+1\r\nRuiz;Eva;\r\n',
    );
    assert.equal(
      csv,
      '\ufeffPráctica 3;;\r\nApellidos;Nombre;Teléfono;score;max;reads;writes;feedback\r\n' +
        'Lee;Bo;+34 600;20;20;10;10;\r\n' +
        'García;Ana;\'=1+1;15;20;5;10;"reads: 5 of 10. =n3 answered 39; n1 had confirmed 40"\r\n' +
        'Ruiz;Eva;;;;;;no submission\r\n',
    );
  });

  it('give a scaled grade the maximum of its scale', () => {
    assert.match(graded('Nombre,Nota (0-10)\nAna García,\n'), /^Ana García,7\.50,10,5,10,/m);
  });

  it('use the decimal separator of the roster', () => {
    const half = submissionGrade('Ana García', [itemGrade('reads', 7.5)]);
    const csv = (text: string): string | undefined =>
      gradesCsv([half], 'en', rosterOf(text, [half.name])).split('\r\n')[1];
    assert.match(csv('Alumno;Calificación\nAna García;\n') ?? '', /^Ana García;7,5;10;7,5;/);
    assert.match(csv('Name,Grade\nAna García,\n') ?? '', /^Ana García,7\.5,10,7\.5,/);
    assert.match(csv('Name;Before;Grade\nAna García;6.25;\n') ?? '', /^Ana García;6\.25;7\.5;10;/);
  });

  it('say "no submission" only for students who submitted nothing', () => {
    const csv = gradesCsv(
      [ana],
      'en',
      rosterOf('name,grade\nAna García,\nBo Lee,\nEva Ruiz,\n', [ana.name, 'Bo Lee']),
    );
    assert.match(csv, /\r\nBo Lee,,,,,\r\nEva Ruiz,,,,,no submission\r\n$/);
  });

  it('fill in the columns of a Moodle worksheet, on its scale', () => {
    const moodle =
      'Identifier,Full name,Email address,Grade,Maximum Grade,Feedback comments\n' +
      'Participant 4711,Bo Lee,bo@example.org,,"10,00",\n' +
      'Participant 4712,Ana García,ana@example.org,,"10,00",\n';
    assert.equal(
      graded(moodle, 'es'),
      '\ufeffIdentifier,Full name,Email address,Grade,Maximum Grade,Feedback comments\r\n' +
        'Participant 4711,Bo Lee,bo@example.org,"10,00","10,00",\r\n' +
        'Participant 4712,Ana García,ana@example.org,"7,50","10,00",reads: 5 de 10. n3 respondió 39; n1 ya había confirmado 40\r\n',
    );
  });
});

describe('a Canvas gradebook', () => {
  const lines = [
    'Student,ID,Section,Quiz (7),Lab (8),Current Score',
    ',,,Manual Posting,,',
    '    Points Possible,,,5.00,10.00,(read only)',
    '"García, Ana",501,S1,4.00,,80',
    '"Ruiz, Eva",502,S1,,3.00,30',
  ];
  const text = lines.join('\n');

  it('gets the grade in a column without an id, if that is chosen', () => {
    const byTitle = text.replace('Lab (8)', 'Lab');
    for (const list of [byTitle, byTitle.replace('Quiz (7)', 'Quiz')])
      assert.match(graded(list, 'en', 'Lab'), /"García, Ana",501,S1,4\.00,7\.50,80/);
  });

  it('gets the grade in the chosen assignment, on its scale, and nothing else changes', () => {
    const expected = lines.with(3, '"García, Ana",501,S1,4.00,7.50,80');
    assert.equal(graded(text, 'en', 'lab'), `\ufeff${expected.join('\r\n')}\r\n`);
    assert.throws(
      () => graded(text),
      /several assignments. Choose one with --column: Quiz \(7\); Lab \(8\)$/,
    );
  });

  it('is matched by user id, never by file id, and its special rows are not students', () => {
    const names = ['garciaana_LATE_501_502_lab', 'nobody_999_502_lab'];
    const { unmatched, missing } = matchRoster(readRoster(text, 'r'), named(names));
    assert.deepEqual([unmatched, missing], [['nobody_999_502_lab'], ['Ruiz, Eva']]);
  });
});

describe('a Moodle worksheet', () => {
  it('is matched by participant number under anonymous marking, or if names have the same words', () => {
    const anonymous = ['Participant_7', 'Participant_101'].map(upload);
    assert.deepEqual(matches('Identifier,Grade\nParticipant 7,\nParticipant 101,\n', anonymous), anonymous);
    const similar = [upload('Ana García López_1'), 'Ana López García_2'];
    const text = 'Identifier,Full name\nParticipant 1,Ana García López\nParticipant 2,Ana López García\n';
    assert.deepEqual(matches(text, similar), similar);
  });

  it("gives a group's grade to its members, not to the participant with the group's number", () => {
    const text =
      'Identifier,Full name,Group\nParticipant 1,Ana,Red\nParticipant 2,Bo,Red\nParticipant 3,Eva,Blue\n';
    assert.deepEqual(matches(text, [upload('Red_3')]), [upload('Red_3'), upload('Red_3'), undefined]);
  });

  it("keeps the teacher's entries if there is no final grade, and escapes program output", () => {
    const open = submissionGrade('Ana', [itemGrade('reads', 0, { status: 'withheld', why: '<b>' })]);
    const text =
      'Identifier,Full name,Grade,Feedback comments\nParticipant 1,Ana,6,\nParticipant 2,Bo,9,Extension\n';
    assert.deepEqual(
      gradesCsv([open], 'en', rosterOf(text, ['Ana']))
        .split('\r\n')
        .slice(1, 3),
      [
        'Participant 1,Ana,6,reads: 10 points withheld for manual review. &lt;b>',
        'Participant 2,Bo,9,Extension',
      ],
    );
  });
});

describe('a roster', () => {
  it('is read in the encodings that spreadsheets write', () => {
    const text = 'name\tid\nJosé Núñez\t17\n';
    const utf16 = Buffer.concat([Buffer.from([0xff, 0xfe]), Buffer.from(text, 'utf16le')]);
    for (const bytes of [Buffer.from(text), Buffer.from(text, 'latin1'), utf16])
      assert.deepEqual(readRoster(textOf(bytes), 'r').rows, [['José Núñez', '17']]);
  });

  it('reports students without a submission, and submissions without a student', () => {
    const roster = readRoster('name,login\nAna García,ag1\nBo Lee,bl2\nEva Ruiz,er3\n', 'r');
    const { submissionsOf, unmatched, missing } = matchRoster(roster, named(['bl2', 'GARCIA Ana', 'ghost']));
    assert.deepEqual([...submissionsOf.values()].flat(), ['bl2', 'GARCIA Ana']);
    assert.deepEqual([unmatched, missing], [['ghost'], ['Eva Ruiz']]);
  });

  it('is rejected if it has no students', () => {
    assert.throws(() => readRoster('name,login\n', 'class.csv'), /class\.csv has no students/);
  });
});

describe('an id', () => {
  const worksheet = 'Identifier,Full name,Grade\nParticipant 102,Ana Ruiz,\nParticipant 103,Bo Berg,\n';

  it("keeps a namesake's grade out, in any order", () => {
    for (const form of [upload, (prefix: string): string => prefix]) {
      const names = ['Ana Ruiz_101', 'Ana Ruiz_102'].map(form);
      for (const text of [worksheet, 'name,number\nAna Ruiz,102\nBo Berg,103\n'])
        for (const order of [names, names.toReversed()])
          assert.deepEqual(matches(text, order), [names[1], undefined]);
      assert.deepEqual(matches(worksheet, names.slice(0, 1)), [undefined, undefined]);
    }
    const canvas = 'Student,ID,SIS Login ID,Section,Lab (8)\n"Ruiz, Ana",502,ruizana,A,\n';
    assert.deepEqual(matches(canvas, ['ruizana_501_502_lab', 'anon_00502_9_lab']), [undefined]);
  });

  it('matches despite an unknown name, and does not hide a second submission under the right one', () => {
    assert.deepEqual(matches(worksheet, ['Ana Ruiz', upload('Ana Soto_102')]), [
      `Ana Ruiz and ${upload('Ana Soto_102')}`,
      undefined,
    ]);
    assert.deepEqual(matches('name,id\nAna,102\nBo,103\n', ['Bob_103']), [undefined, 'Bob_103']);
  });

  it("of one student beside another's name gives neither a grade", () => {
    assert.deepEqual(matches('name,id\nAna,102\nBo,103\n', ['Ana_103']), [undefined, undefined]);
    assert.deepEqual(matches(worksheet, [upload('Ana Ruiz_103')]), [undefined, undefined]);
  });

  it('is not compared with numbers of another kind', () => {
    const names = [upload('Ana Ruiz_101'), 'bergbo_501_9001_lab'];
    assert.deepEqual(matches('name,ID\nAna Ruiz,555\n"Berg, Bo",101\n', names), names);
    assert.deepEqual(matches(worksheet, ['lab_102']), [undefined, undefined]);
  });

  it('is read from a worksheet in any language', () => {
    const names = [upload('Teilnehmerin_101'), 'Teilnehmerin_102'];
    const text =
      'ID,Status,Bewertung,Bestwertung,a,b\nTeilnehmer/in101,-,,"10,00",-,\nTeilnehmer/in102,-,,"10,00",-,\n';
    assert.deepEqual(matches(text, names), names);
  });

  it("is not taken for a participant's if it may be a group's", () => {
    const text = (group: string): string =>
      `Identifier,Name,${group},Grade\nParticipant 1,Ana,Red,\nParticipant 3,Eva,Blue,\n`;
    assert.deepEqual(matches(text('Gruppe'), [upload('Red_3'), upload('Green_1')]), [
      upload('Red_3'),
      undefined,
    ]);
    assert.deepEqual(matches(text('グループ'), [upload('Red_3')]), [undefined, undefined]);
    assert.deepEqual(matches(text('Group'), [upload('Red-Ana_1')]), [upload('Red-Ana_1'), undefined]);
  });
});

describe('the cells of a roster', () => {
  const full = submissionGrade('Ana', [itemGrade('reads', 10)]);
  const firstRow = (text: string, choice: ColumnChoice = {}, grade = full): string | undefined =>
    gradesCsv([grade], 'en', rosterOf(text, ['Ana'], choice))
      .split('\r\n')
      .find((line) => line.includes('Ana'));

  it('get the grade on the scale of a worksheet in any language', () => {
    const german =
      'ID,Name,Bewertung,Bestwertung,Geändert,Feedback als Kommentar\nTeilnehmer/in1,Ana,,"100,00",-,\n';
    for (const choice of [{}, { column: 'Bewertung' }])
      assert.equal(firstRow(german, choice), 'Teilnehmer/in1,Ana,"100,00","100,00",-,');
    assert.equal(
      firstRow('ID,氏名,評点,最大評点,更新,コメント\n参加者 1,Ana,,20,-,\n'),
      '参加者 1,Ana,20.00,20,-,',
    );
    const canvas = 'Student;ID;Section;Lab (8)\nPoints Possible;;;1.000,00\nAna;1;A;\n';
    assert.equal(firstRow(canvas), 'Ana;1;A;1000,00');
  });

  it('get no grade on an unknown scale, unless the teacher gives it', () => {
    const unknown: readonly (readonly [string, string?])[] = [
      ['Identifier,Name,Grade,Scale,Changed,Feedback\nParticipant 1,Ana,,"Fail\nPass",-,\n'],
      ['Identifier,Name,Grade,Feedback\nParticipant 1,Ana,,\n'],
      ['Student,ID,Section,Lab (8)\nPoints Possible,,,0.00\nAna,1,A,\n'],
      ['Student,ID,Section,Lab (8)\nAna,1,A,\n'],
      ['Name,Punkte,Höchstpunktzahl\nAna,,50\n', 'Punkte'],
      ['Name,Lab (Real)\nAna,-\n', 'Lab (Real)'],
    ];
    for (const [text, column] of unknown) {
      const { roster, columns } = rosterOf(text, [], { column });
      const cell = (choice: ColumnChoice): string | undefined =>
        readRoster(gradesCsv([full], 'en', rosterOf(text, ['Ana'], choice)), 'r').rows[0]?.[columns.grade];
      assert.equal(cell({ column }), roster.rows[0]?.[columns.grade], text);
      assert.equal(cell({ column, outOf: 7 }), '7.00', text);
    }
  });

  it("keep the teacher's comments, grades and notes", () => {
    const header = 'Identifier,Full name,Grade,Maximum Grade,Feedback comments\n';
    const half = submissionGrade('Ana', [itemGrade('reads', 5)]);
    for (const grade of [full, half])
      assert.equal(
        firstRow(`${header}Participant 1,Ana,3,10,-2 (late)\n`, {}, grade),
        'Participant 1,Ana,3,10,-2 (late)',
      );
    assert.equal(
      firstRow('Student,ID,Section,Notes,Lab (8)\nPoints Possible,,,,10\nAna,1,A,@home,EX\n'),
      'Ana,1,A,@home,EX',
    );
    assert.equal(firstRow('Name,Grade\nAna,,- extension granted\n'), 'Ana,10,- extension granted,10,10,');
  });

  it('get the grade of a student with two submissions only if the scores agree', () => {
    const names = ['ana_501_1_lab', 'ana_LATE_501_2_lab'];
    const roster = rosterOf('Student,ID,Section,Lab (8)\nPoints Possible,,,10\nAna,501,A,\n', names);
    const rowAfter = (...points: number[]): string | undefined =>
      gradesCsv(
        names.map((name, at) => submissionGrade(name, [itemGrade('reads', points[at] ?? 0)])),
        'en',
        roster,
      ).split('\r\n')[2];
    assert.deepEqual([rowAfter(5, 5), rowAfter(5, 10)], ['Ana,501,A,5.00', 'Ana,501,A,']);
  });

  it('get no 0 for a submission that could not be graded, and no terminal escapes', () => {
    const open = submissionGrade('Ana', [itemGrade('reads', 0, { status: 'withheld', why: '\x1b[2J' })]);
    assert.match(firstRow('Name\nAna\n', {}, open) ?? '', /^Ana,,10,.*\\u\{1b\}\[2J$/);
    assert.match(gradesCsv([open], 'en'), /^Ana,,10,.*\\u\{1b\}\[2J\r$/m);
  });
});
