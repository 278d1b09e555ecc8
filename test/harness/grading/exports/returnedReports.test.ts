import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Gradebook, SubmissionGrade } from '../../../../harness/contract/grading.ts';
import { decideGrades } from '../../../../harness/grading/decisions/decide.ts';
import { loadRoster, writeGrades } from '../../../../harness/grading/exports/gradeFolder.ts';
import { moodleEntries } from '../../../../harness/grading/exports/moodleFeedback.ts';
import { collectReports } from '../../../../harness/grading/exports/returnedReports.ts';
import { findSubmissions } from '../../../../harness/grading/submissions/classDownload.ts';
import { withSubmitters } from '../../../../harness/grading/submissions/gradescopeExport.ts';
import { layoutOf } from '../../../../harness/grading/submissions/layout.ts';
import { unpack } from '../../../../harness/grading/submissions/unpack.ts';
import { accountOf } from '../../../../reports/grade/reconciliation.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { itemGrade, submissionGrade } from './grades.ts';

const graded = (name: string): SubmissionGrade => submissionGrade(name, [itemGrade('reads', 0)]);
const ana = 'Ana Ruiz_101_assignsubmission_file';
const bo = 'Bo Lee_102_assignsubmission_file';

function bookOf(submissions: readonly SubmissionGrade[]): Gradebook {
  const reconciliation = { leftOver: [], submissions: submissions.length, ungraded: [], dropped: [] };
  return { version: 1, release: '1', sandbox: 'none', submissions, reconciliation };
}

const entriesOf = (grades: readonly SubmissionGrade[]): string[] => [
  ...moodleEntries(bookOf(grades)).values(),
];

describe('the reports that go back to students', () => {
  const folder = temporaryFolder();
  const at = (...names: readonly string[]): string => join(folder(), ...names);
  const textsIn = (path: string): Record<string, string> =>
    Object.fromEntries(readdirSync(path).map((name) => [name, readFileSync(join(path, name), 'utf8')]));

  function write(grades: readonly SubmissionGrade[], file?: string): Promise<Gradebook> {
    const roster =
      file === undefined ? undefined : loadRoster({ roster: file, out: folder(), stored: undefined }, grades);
    return collectReports(folder(), writeGrades(folder(), bookOf(grades), { language: 'en', roster }));
  }

  async function archived(): Promise<Record<string, string>> {
    rmSync(at('unpacked'), { recursive: true, force: true });
    await unpack(at('moodle-feedback.zip'), at('unpacked'));
    return textsIn(at('unpacked'));
  }

  for (const [layout, name, owner] of [
    ['folders since Moodle 4.1', 'Íñigo Peña_7_assignsubmission_file', 'Íñigo Peña_7'],
    ['earlier folders', 'Ana Ruiz_101_assignsubmission_file_', 'Ana Ruiz_101'],
    ['archives without folders', 'Ana Ruiz_101_assignsubmission_file_lab_2', 'Ana Ruiz_101'],
    ['groups', 'Team 04_31_assignsubmission_file', 'Team 04_31'],
    ['groups before 4.1', 'Team 4-Ana Ruiz_101_assignsubmission_file_', 'Team 4-Ana Ruiz_101'],
    ['names that its importer would misread', '.team_2_31_assignsubmission_file', 'team 2_31'],
  ] as const)
    it(`keep Moodle's number as the second part of their name, for ${layout}`, () => {
      assert.deepEqual(entriesOf([graded(name)]), [`${owner}_assignsubmission_file_report.html`]);
    });

  it("tell Moodle's single files from Canvas's", async () => {
    mkdirSync(at('class'));
    for (const start of ['Ana Ruiz_101_assignsubmission_file', 'leebo_502_9001'])
      writeFileSync(at('class', `${start}_submission.json`), '{}');
    const { submissions } = await findSubmissions([at('class')], { layout: layoutOf([]), out: at('out') });
    assert.deepEqual(submissions.map(({ name }) => name).sort(), ['Ana Ruiz_101', 'leebo_502']);
    assert.deepEqual(entriesOf(submissions.map(({ name }) => withSubmitters(graded(name), submissions))), [
      `${ana}_report.html`,
    ]);
  });

  it("do not overwrite each other for one student's two programs", () => {
    assert.deepEqual(entriesOf([`${ana}_a`, `${ana}_b`].map(graded)), [
      `${ana}_report.html`,
      `${ana}_report-2.html`,
    ]);
  });

  it('are named, and not archived, if their recipient is unknown or in doubt', async () => {
    writeFileSync(
      at('class.csv'),
      'Identifier,Full name,Grade\nParticipant 101,Ana Ruiz,\nParticipant 103,Cy Paz,\n',
    );
    const others = [bo, 'late_2', 'Default group_assignsubmission_file'];
    const book = await write([ana, ...others].map(graded), at('class.csv'));
    assert.deepEqual(Object.keys(await archived()), [`${ana}_report.html`]);
    const { lists } = accountOf(book, 'en');
    assert.deepEqual(lists.find(({ label }) => label.includes('moodle-feedback.zip'))?.names, others);
  });

  it('follow a decision', async () => {
    await write([ana, bo].map(graded));
    writeFileSync(at('decisions.csv'), 'submission,item,points,reason\nAna Ruiz,reads,7,Appeal upheld\n');
    await decideGrades({ out: folder(), decisions: at('decisions.csv') });
    const reports = await archived();
    assert.match(reports[`${ana}_report.html`]!, /Appeal upheld/);
    assert.doesNotMatch(reports[`${bo}_report.html`]!, /Appeal upheld|Ana Ruiz/);
    assert.deepEqual(Object.values(textsIn(at('student-reports'))), Object.values(reports));
  });

  it('do not outlast their grades', async () => {
    await write([ana, bo].map(graded));
    const book = await write([graded('Team 4')]);
    assert.deepEqual(readdirSync(at('student-reports')), ['Team 4.html']);
    assert(!existsSync(at('moodle-feedback.zip')));
    assert.equal(book.reconciliation.notReturned, undefined);
  });

  it("leave the teacher's own pages in their folder", async () => {
    await write([graded('Team 4')]);
    writeFileSync(at('student-reports', 'Team 4 annotated.html'), 'Well done');
    await write([graded('Team 5')]);
    assert.deepEqual(readdirSync(at('student-reports')).sort(), ['Team 4 annotated.html', 'Team 5.html']);
  });

  it("come with runs that name their own student, although a classmate's grade cites them", async () => {
    const evidence = 'submissions/ana/runs/1';
    const trial = { name: 'a', outcome: 'violated', why: 'b', repeat: 'c', seconds: 1, evidence } as const;
    const items = [itemGrade('reads', 0, { trials: [trial] })];
    mkdirSync(at(evidence), { recursive: true });
    writeFileSync(at(evidence, 'report.html'), '<main></main>');
    await write([submissionGrade('ana', items), submissionGrade('zoe', items)]);
    const report = readFileSync(at(evidence, 'report.html'), 'utf8');
    assert.match(report, />ana</);
    assert.doesNotMatch(report, /zoe/);
  });

  it('need no other file, and hold nothing of a hidden item or of a classmate with the same files', async () => {
    const trial = {
      name: 'SECRET',
      outcome: 'violated',
      why: 'SECRET',
      repeat: 'SECRET',
      seconds: 1,
    } as const;
    const hidden = { title: 'SECRET', why: 'SECRET', hints: ['SECRET'], trials: [trial], uncharged: [trial] };
    const shown = {
      why: 'A stale read',
      trials: [{ ...trial, name: 'a', why: 'b', repeat: 'c', evidence: 'runs/1' }],
    };
    const items = [itemGrade('reads', 0, shown), itemGrade('SECRET', 0, { ...hidden, visibility: 'hidden' })];
    await write([submissionGrade(ana, items), graded(bo)]);
    const report = (await archived())[`${ana}_report.html`]!;
    assert.match(report, /A stale read/);
    assert.doesNotMatch(report, /SECRET|Bo Lee/);
    assert.doesNotMatch(report, /\b(href|src)="(?!#|data:)/);
  });
});
