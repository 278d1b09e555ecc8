/** Whole gradings and merges. The submissions have no program, so they score 0 without a trial. */
import assert from 'node:assert/strict';
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Gradebook } from '../../../harness/contract/grading.ts';
import { readGradebook } from '../../../harness/grading/exports/gradeFolder.ts';
import { grade, type GradeOptions } from '../../../harness/grading/grade.ts';
import { mergeGrades } from '../../../harness/grading/merge.ts';
import { writeFiles } from '../../../harness/grading/rubrics/teacherFiles.ts';
import { runCommand } from '../../command.ts';
import { temporaryFolder } from '../../e2e/folder.ts';

describe('no grade is lost', () => {
  const folder = temporaryFolder();
  const at = (name: string): string => join(folder(), name);
  const namesIn = (book: Gradebook | undefined): string =>
    book?.submissions.map(({ name }) => name).join() ?? '';
  const gradeClass = (out: string, more: Partial<GradeOptions> = {}): Promise<Gradebook> =>
    grade({ submissions: [at('class')], rubric: 'quorum', unsafeNoSandbox: true, out: at(out), ...more });
  const gradeShard = (number: number, more: Partial<GradeOptions> = {}): Promise<Gradebook> =>
    gradeClass(`${number}`, { shard: { number, of: 2 }, ...more });
  const merge = (...folders: readonly string[]): Promise<Gradebook> =>
    mergeGrades({ folders: folders.map(at), out: at('merged') });
  beforeEach(() =>
    writeFiles(at('class'), {
      'ana/submission.json': '',
      'bo/submission.json': '',
      'cy/submission.json': '',
      'notes.txt': '',
    }),
  );

  it('if two gradings use one folder at once', async () => {
    await Promise.all(['ana', 'bo'].map((only) => gradeClass('out', { only })));
    const book = readGradebook(at('out'));
    assert.deepEqual([namesIn(book), book?.reconciliation.ungraded], ['ana,bo', ['cy']]);
  });

  it('silently, if a grading replaces that of other submissions', async () => {
    await gradeClass('out');
    const { reconciliation } = await gradeClass('out', { submissions: [at('class/ana')] });
    assert.deepEqual(reconciliation.dropped, ['bo', 'cy']);
  });

  it('if a shard is missing, or saw another class', async () => {
    await gradeShard(1);
    await assert.rejects(merge('1'), /shard 2\/2 is missing/);
    writeFiles(at('class'), { 'abe/submission.json': '' });
    await gradeShard(2);
    await assert.rejects(merge('1', '2'), /different submissions/);
    await gradeShard(1);
    await gradeClass('1', { submissions: [at('class/bo')], only: 'bo' });
    await assert.rejects(merge('1'), /shard 2\/2 is missing/);
    const { reconciliation } = await gradeClass('whole');
    assert.deepEqual((await merge('2', '1')).reconciliation, reconciliation);
  });

  it('if a shard was interrupted or killed', async () => {
    const stop = new AbortController();
    await gradeShard(1, {
      signal: stop.signal,
      onProgress: ({ kind }) => kind === 'grading' && stop.abort(),
    });
    await gradeShard(2);
    await assert.rejects(merge('1', '2'), /unfinished: it lacks ana, cy/);
    await gradeClass('1', { only: 'ana' });
    await assert.rejects(merge('1', '2'), /unfinished: it lacks cy/);
    await gradeShard(1);
    assert.equal(namesIn(await merge('1', '2')), 'ana,bo,cy');
    // A kill leaves the folder as it is at that moment.
    await gradeShard(1, {
      onProgress: ({ kind }) => kind === 'grading' && cpSync(at('1'), at('killed'), { recursive: true }),
    });
    await assert.rejects(merge('killed', '2'), /killed is unfinished/);
  });

  it('if the gradebooks come from an earlier release', async () => {
    const released = 'test/harness/grading/released/custom';
    const merged = await mergeGrades({ folders: [released], out: at('other') });
    assert.deepEqual(merged.submissions, readGradebook(released)?.submissions);
  });

  it("if a roster comes back with Ordeal's entries and the teacher's", async () => {
    const header = 'Identifier,Full name,Grade,Maximum Grade,Feedback comments\n';
    writeFileSync(at('roster.csv'), `${header}Participant 1,Ana,,10,\nParticipant 2,Bo,6,10,Oral exam\n`);
    const options = { roster: at('roster.csv') };
    const rows = (): string[] => readFileSync(at('out/grades.csv'), 'utf8').match(/^Participant.*/gm) ?? [];
    await gradeClass('out', options);
    cpSync(at('out/grades.csv'), at('roster.csv'));
    const { reconciliation } = await gradeClass('out', { ...options, language: 'es' });
    assert.notEqual(readFileSync(at('out/grades.csv'), 'utf8'), readFileSync(at('roster.csv'), 'utf8'));
    assert.deepEqual(reconciliation.roster?.notEntered, [
      { student: 'Bo', why: 'grade-kept' },
      { student: 'Bo', why: 'comment-kept' },
    ]);
    assert.equal(rows()[1], 'Participant 2,Bo,6,10,Oral exam');
    await gradeClass('out', { ...options, replaceGrades: true });
    assert.equal(rows()[1], 'Participant 2,Bo,0.00,10,Oral exam');
  });

  it('without a line in the terminal, on the class page and in the JSON', async () => {
    mkdirSync(at('class/\x1b[2Jeve'));
    writeFileSync(at('roster.csv'), 'name\nAna\nBo\nCy\nDi\x1b[2J\n');
    const flags = [
      '--rubric',
      'quorum',
      '--unsafe-no-sandbox',
      '--out',
      at('out'),
      '--roster',
      at('roster.csv'),
    ];
    const { stdout, stderr } = await runCommand(['grade', at('class'), ...flags]);
    assert.ok(!(stdout + stderr).includes('\x1b'), stdout + stderr);
    const page = readFileSync(at('out/index.html'), 'utf8').replace(/<\/?b>/g, '');
    for (const line of [
      'Files and folders: 5 found, 4 used, 1 left over',
      'Submissions: 4 found, 4 graded',
      'Students: 4 in the roster, 3 matched, 3 grades entered',
      'No unique match in the roster for: \\u{1b}[2Jeve',
      'No submission from: Di\\u{1b}[2J',
      'Skipped (not submissions): notes.txt',
    ])
      assert.ok(stdout.includes(line) && page.includes(line), line);
    const json = JSON.parse(
      (await runCommand(['grade', at('class'), ...flags, '--json'])).stdout,
    ) as Gradebook;
    assert.deepEqual(json.reconciliation.leftOver, [{ name: 'notes.txt' }]);
    assert.deepEqual(json.reconciliation, readGradebook(at('out'))?.reconciliation);
  });
});
