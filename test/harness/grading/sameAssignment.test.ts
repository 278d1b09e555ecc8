/** Which folders a grading writes into. The submissions have no program, so they score 0 without a trial. */
import assert from 'node:assert/strict';
import { cpSync, existsSync, readdirSync, readFileSync, renameSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from '../../../harness/contract/exit.ts';
import type { Gradebook, Rubric } from '../../../harness/contract/grading.ts';
import { decideGrades } from '../../../harness/grading/decisions/decide.ts';
import { dryRun } from '../../../harness/grading/dryRun.ts';
import { grade, type GradeOptions } from '../../../harness/grading/grade.ts';
import { mergeGrades } from '../../../harness/grading/merge.ts';
import { writeFiles } from '../../../harness/grading/rubrics/teacherFiles.ts';
import { temporaryFolder } from '../../e2e/folder.ts';

const reads = { id: 'reads', title: 'Reads', points: 10, tests: ['stale-read'] };
const lab: Rubric = { title: 'Lab 1', model: 'quorum', items: [reads] };
const otherItems = [{ ...reads, tests: ['no-majority'] }];
const other = /grades of another assignment, "Lab 1"\. Name a new folder with --out, or move/;

describe('the output folder of a grading', () => {
  const folder = temporaryFolder();
  const at = (name: string): string => join(folder(), name);
  const handIn = (path: string, version: string, names = ['ana', 'bo']): void =>
    writeFiles(
      at(path),
      Object.fromEntries(names.map((name) => [`${name}/submission.json`, name + version])),
    );
  const writeRubric = (file: string, changes: Partial<Rubric> = {}): string => {
    writeFiles(folder(), { [file]: JSON.stringify({ ...lab, ...changes }) });
    return at(file);
  };
  const withoutRubric = (path: string): GradeOptions => ({
    submissions: [at(path)],
    out: at('grades'),
    unsafeNoSandbox: true,
  });
  const optionsWith = (more: Partial<GradeOptions> = {}): GradeOptions => ({
    ...withoutRubric('class'),
    rubric: at('one/rubric.yaml'),
    ...more,
  });
  const gradeLab = (more: Partial<GradeOptions> = {}): Promise<Gradebook> => grade(optionsWith(more));
  const contentsOf = (path: string): readonly string[] =>
    readdirSync(path, { recursive: true, encoding: 'utf8' })
      .toSorted()
      .map(
        (name) => name + (statSync(join(path, name)).isFile() ? readFileSync(join(path, name), 'utf8') : ''),
      );

  async function assertRefused(options: GradeOptions, why: RegExp): Promise<void> {
    const before = contentsOf(options.out!);
    for (const command of [dryRun, grade])
      await assert.rejects(
        command(options),
        (error) => error instanceof UsageError && why.test(error.message),
      );
    assert.deepEqual(contentsOf(options.out!), before);
  }

  beforeEach(() => {
    handIn('class', '1');
    writeRubric('one/rubric.yaml');
  });

  /** Each changes the files, and returns the flags that differ from those of the first grading. */
  type Changes = Readonly<Record<string, () => Partial<GradeOptions>>>;
  const edited = (changes: Partial<Rubric>, file = 'one/rubric.yaml'): Partial<GradeOptions> => ({
    rubric: writeRubric(file, changes),
  });
  const reworded = { title: 'Quorums', items: [{ ...reads, title: 'Fresh', points: 7, hints: ['Count'] }] };
  const withNewWork = (more: Partial<GradeOptions>): Partial<GradeOptions> => {
    handIn('class', '2');
    return more;
  };

  const same: Changes = {
    'new points, titles and hints': () => edited(reworded),
    'the same in a copy of the rubric': () => edited(reworded, 'one/final.yaml'),
    'a corrected test': () => edited({ items: otherItems }),
    'a further item': () => edited({ items: [reads, { ...reads, id: 'more' }] }),
    'new work from everyone': () => withNewWork({}),
    'a late submission from elsewhere'() {
      handIn('late', '1', ['cy']);
      return { submissions: [at('late/cy')], only: 'cy' };
    },
    'a new title, and a late submission'() {
      handIn('class', '1', ['cy']);
      return edited(reworded);
    },
    'a shard': () => ({ shard: { number: 2, of: 2 } }),
  };
  const different: Changes = {
    'a copy of the rubric with another title': () => withNewWork(edited({ title: 'Lab 2' }, 'one/lab2.yaml')),
    'the same file with another title': () => withNewWork(edited({ title: 'Lab 2' })),
    'the same file with other tests': () => withNewWork(edited({ items: [{ ...reads, id: 'writes' }] })),
    'another rubric for the same work': () => edited({ title: 'Lab 2', items: [{ ...reads, id: 'writes' }] }),
    'a built-in rubric': () => ({ rubric: 'raft' }),
  };

  for (const isRecorded of [true, false])
    describe(isRecorded ? 'of this release' : 'of an earlier release', () => {
      beforeEach(async () => {
        await gradeLab();
        if (!isRecorded) rmSync(at('grades/.ordeal-assignment.json'));
      });
      for (const [what, change] of Object.entries(same))
        it(`is graded into again after ${what}`, async () =>
          assert.notDeepEqual((await gradeLab(change())).submissions, []));
      for (const [what, change] of Object.entries(different))
        it(`is left alone by the next lab: ${what}`, () => assertRefused(optionsWith(change()), other));
    });

  it('is left alone by a lab with an equal rubric of the same name, or with only the ids in common', async () => {
    await gradeLab();
    await assertRefused(optionsWith(edited({ title: 'Lab 2', items: otherItems }, 'two/rubric.yaml')), other);
    await assertRefused(optionsWith(withNewWork(edited({}, 'two/rubric.yaml'))), other);
  });

  it('belongs to one built-in rubric, although another has items of the same ids', async () => {
    await gradeLab({ rubric: 'raft' });
    await gradeLab(withNewWork({ rubric: 'raft' }));
    await assertRefused(optionsWith({ rubric: 'leader-follower' }), /another assignment/);
  });

  it('is left alone by new work from a whole class, under a built-in rubric or none', async () => {
    for (const [at, rubric] of [{}, { rubric: 'quorum' }].entries()) {
      const options = { ...withoutRubric('class'), ...rubric, out: join(folder(), `grades-${at}`) };
      handIn('class', '1', ['ana', 'bo', 'cy']);
      await grade(options);
      handIn('class', '2', ['ana', 'bo']);
      await grade(options);
      handIn('class', '3', ['ana', 'bo', 'cy']);
      await assertRefused(options, /grades of another assignment/);
    }
  });

  it('is no part of the submission that holds it', async () => {
    const options = { ...optionsWith(), submissions: [at('class/ana')], out: at('class/ana/grades') };
    const [first, second] = [await grade(options), await grade(options)];
    assert.equal(first.submissions[0]!.hash, second.submissions[0]!.hash);
  });

  it('may be moved, and get files from the teacher', async () => {
    await gradeLab();
    writeFiles(folder(), { 'kept/.keep': '', 'grades/notes.txt': '' });
    renameSync(at('grades'), at('kept/lab1'));
    assert.equal((await gradeLab({ out: at('kept/lab1') })).submissions.length, 2);
  });

  it('goes by the models and the place of the class, if there is no rubric', async () => {
    const programs = (path: string, model: string, version: string): void => {
      for (const name of ['ana', 'bo'])
        writeFiles(at(`${path}/${name}`), {
          'submission.json': JSON.stringify({ name, model, run: ['node', 'node.mjs', '{port}'] }),
          'node.mjs': `// ${version}`,
        });
    };
    // It ends at its first trial.
    const begin = (options: GradeOptions): Promise<Gradebook> => {
      const stop = new AbortController();
      return grade({
        ...options,
        signal: stop.signal,
        onProgress: ({ kind }) => kind === 'grading' && stop.abort(),
      });
    };
    const refusal = /another assignment, "Quorum replication"/;
    programs('lab', 'quorum', '1');
    await begin(withoutRubric('lab'));
    programs('lab', 'quorum', '2');
    await begin(withoutRubric('lab/ana'));
    programs('next', 'quorum', '3');
    await assertRefused(withoutRubric('next'), refusal);
    programs('lab', 'raft', '2');
    await assertRefused(withoutRubric('lab'), refusal);
    programs('lab', 'quorum', '2');
    await begin({ ...withoutRubric('lab'), rubric: 'quorum' });
  });

  it('is resumed after a first grading that was killed, by the same lab only', async () => {
    await gradeLab({
      onProgress: ({ kind }) =>
        kind === 'submission' &&
        cpSync(at('grades'), at('killed'), { recursive: true, filter: (path) => !path.includes('.lock-') }),
    });
    assert(!existsSync(at('killed/gradebook.json')));
    await assertRefused(optionsWith({ out: at('killed'), rubric: 'raft' }), other);
    await gradeLab({ out: at('killed') });
    writeFiles(at('earlier'), { 'journal.jsonl': '', 'submissions/ana/files/x': '' });
    await gradeLab({ out: at('earlier') });
  });

  it('is free after a usage error, and once its files are deleted', async () => {
    await assert.rejects(gradeLab({ roster: at('none.csv') }), /none\.csv/);
    await gradeLab({ rubric: 'raft' });
    for (const name of readdirSync(at('grades')))
      if (!name.startsWith('.')) rmSync(at(`grades/${name}`), { recursive: true });
    writeFiles(at('grades'), { '.DS_Store': '', 'Thumbs.db': '' });
    await gradeLab();
  });

  it('is never one with other files, or with the class', async () => {
    await gradeLab();
    writeFiles(at('site'), { 'index.html': 'mine' });
    await assertRefused(optionsWith({ out: at('site') }), /no grading wrote, such as index\.html.*--out/);
    await assert.rejects(mergeGrades({ folders: [at('grades')], out: at('site') }), /no grading wrote/);
    await assert.rejects(decideGrades({ decisions: at('d.csv'), out: at('site') }), /no gradebook/);
    assert.deepEqual(contentsOf(at('site')), ['index.htmlmine']);
    handIn('course/submissions', '1');
    const inside = optionsWith({ submissions: [at('course/submissions/ana')], out: at('course') });
    await assertRefused(inside, /such as submissions/);
    cpSync(at('grades/gradebook.json'), at('course/gradebook.json'));
    await assertRefused(inside, /such as submissions/);
  });

  it('takes merged shards of its own lab only', async () => {
    const merge = async (name: string, more: Partial<GradeOptions>): Promise<Gradebook> => {
      const folders = [1, 2].map((number) => at(`${name}/${number}`));
      for (const [index, out] of folders.entries())
        await gradeLab({ ...more, out, shard: { number: index + 1, of: 2 } });
      return mergeGrades({ folders, out: at('grades') });
    };
    await merge('first', {});
    await merge('first', edited({ items: otherItems }));
    await gradeLab(withNewWork({}));
    const before = contentsOf(at('grades'));
    handIn('class', '3');
    await assert.rejects(merge('second', edited({ items: otherItems }, 'two/rubric.yaml')), other);
    assert.deepEqual(contentsOf(at('grades')), before);
  });

  it('keeps the gradebook and grades.csv as they were, if a student is dropped', async () => {
    await gradeLab();
    const read = (name: string): string => readFileSync(at(`grades/${name}`), 'utf8');
    const before = ['gradebook.json', 'grades.csv'].map(read);
    const { reconciliation } = await gradeLab({ submissions: [at('class/ana')] });
    assert.deepEqual(reconciliation.keptMarks?.map(read), before);
  });
});
