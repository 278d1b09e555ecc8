import assert from 'node:assert/strict';
import { textOf } from '../../../../harness/text/encoding.ts';
import { gradesCsv } from '../../../../harness/grading/exports/gradesCsv.ts';
import { matchRoster, readRoster } from '../../../../harness/grading/exports/roster.ts';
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

function graded(roster: string, language = 'en', column?: string): string {
  const read = readRoster(roster, 'roster.csv');
  const matched = matchRoster(read, [ana.name, bo.name]);
  return gradesCsv([ana, bo], language, { roster: read, matched, column });
}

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

  it('use the decimal separator of the roster', () => {
    const half = submissionGrade('Ana García', [itemGrade('reads', 7.5)]);
    const csv = (text: string): string | undefined => {
      const roster = readRoster(text, 'r');
      return gradesCsv([half], 'en', { roster, matched: matchRoster(roster, [half.name]) }).split('\r\n')[1];
    };
    assert.match(csv('Alumno;Calificación\nAna García;\n') ?? '', /^Ana García;7,5;10;7,5;/);
    assert.match(csv('Name,Grade\nAna García,\n') ?? '', /^Ana García,7\.5,10,7\.5,/);
    assert.match(csv('Name;Before;Grade\nAna García;6.25;\n') ?? '', /^Ana García;6\.25;7\.5;10;/);
  });

  it('say "no submission" only for students who submitted nothing', () => {
    const roster = readRoster('name,grade\nAna García,\nBo Lee,\nEva Ruiz,\n', 'r');
    const csv = gradesCsv([ana], 'en', { roster, matched: matchRoster(roster, [ana.name, 'Bo Lee']) });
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
    const { unmatched, missing } = matchRoster(readRoster(text, 'r'), names);
    assert.deepEqual([unmatched, missing], [['nobody_999_502_lab'], ['Ruiz, Eva']]);
  });
});

describe('a Moodle worksheet', () => {
  const matches = (text: string, names: readonly string[]): readonly (string | undefined)[] => {
    const roster = readRoster(text, 'r');
    const { submissionOf } = matchRoster(roster, names);
    return roster.rows.map((row) => submissionOf.get(row));
  };
  const upload = (prefix: string): string => `${prefix}_assignsubmission_file_`;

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
    const roster = readRoster(text, 'r');
    assert.deepEqual(
      gradesCsv([open], 'en', { roster, matched: matchRoster(roster, ['Ana']) })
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
    const { submissionOf, unmatched, missing } = matchRoster(roster, ['bl2', 'GARCIA Ana', 'ghost']);
    assert.deepEqual([...submissionOf.values()], ['bl2', 'GARCIA Ana']);
    assert.deepEqual([unmatched, missing], [['ghost'], ['Eva Ruiz']]);
  });

  it('is rejected if it has no students', () => {
    assert.throws(() => readRoster('name,login\n', 'class.csv'), /class\.csv has no students/);
  });
});
