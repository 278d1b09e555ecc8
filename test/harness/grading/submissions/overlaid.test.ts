import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Rubric } from '../../../../harness/contract/grading.ts';
import { prepareClass, surveyClass } from '../../../../harness/grading/grade.ts';
import { readOverlay } from '../../../../harness/targets/submission/overlay.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { filesIn } from './filesIn.ts';
import { zipOf } from './zipOf.ts';

const item = { id: 'starts', title: 'Starts', points: 1, tests: ['write-and-read'] };
const plain: Rubric = { title: 'Lab', model: 'quorum', run: ['node', 'start.js', '{port}'], items: [item] };
const launched: Rubric = { ...plain, overlay: 'overlay' };

describe('the copy of a submission that is graded', () => {
  const folder = temporaryFolder();
  const at = (path: string): string => join(folder(), path);
  const create = (...paths: string[]): string =>
    filesIn(folder(), Object.fromEntries(paths.map((path) => [path, path])));
  const listing = (path: string): string => [...readOverlay(path).keys()].join(' ');

  /** By submission, the files of each program. */
  async function prepared(
    rubric: Rubric,
    path = 'class',
    output = 'out',
  ): Promise<Record<string, readonly string[]>> {
    const out = filesIn(at(output), {});
    const options = { submissions: [at(path)], rubric: at('rubric.yaml'), unsafeNoSandbox: true };
    const survey = await surveyClass({ out, scratch: out }, rubric, options);
    const { pending } = await prepareClass(survey, out, rubric, {}, options);
    return Object.fromEntries(
      pending.map(({ name, programs }) => [
        name,
        [...programs.values()].map(({ program }) => listing(program.folder)),
      ]),
    );
  }

  it('has the overlay at the top of its code, although the rubric names no file of a student', async () => {
    create(
      'overlay/start.js',
      'class/ana/a.js',
      'class/bo/report.pdf',
      'class/bo/lab/b.js',
      'class/cy/src/c.js',
    );
    create(
      'class/di/lab/one/d.js',
      'class/di/lab/two/d.js',
      'class/eva/Dockerfile',
      'class/eva/app/start.js',
    );
    writeFileSync(at('class/fay.zip'), await zipOf({ 'lab/final/f.js': '' }));
    const before = listing(at('class'));
    assert.deepEqual(await prepared(launched), {
      ana: ['a.js start.js'],
      bo: ['b.js start.js'],
      cy: ['src/c.js start.js'],
      di: ['one/d.js start.js two/d.js'],
      eva: ['Dockerfile app/start.js start.js'],
      fay: ['f.js start.js'],
    });
    assert.equal(listing(at('class')), before);
  });

  it("has it beside the student's file that the rubric names", async () => {
    create('overlay/start.js', 'class/ana/start.js', 'class/ana/lab/node.js');
    const run = ['node', 'start.js', 'node.js', '{port}'];
    assert.deepEqual(await prepared({ ...launched, run }), { ana: ['node.js start.js'] });
  });

  it('has the common files and its own in each of several programs', async () => {
    create('overlay/start.js', 'overlay/lock/extra', 'class/ana/Lock/v2/a.js', 'class/ana/queue/b.js');
    const items = ['lock', 'queue'].map((program) => ({ ...item, id: program, program }));
    assert.deepEqual(await prepared({ ...launched, programs: { lock: {}, queue: {} }, items }), {
      ana: ['a.js extra start.js', 'b.js start.js'],
    });
  });

  it("is refused if the overlay's script replaces the student's, unless it may load their other files", async () => {
    create('overlay/start.js', 'class/ana/start.js', 'class/ana/store.js');
    await assert.rejects(prepared(launched), /replaces all the source of every submission \(start\.js\)/);
    for (const launcher of ["require('./store')", 'import(process.env.MAIN)', "require('./' + name)"]) {
      filesIn(folder(), { 'overlay/start.js': launcher });
      assert.deepEqual(await prepared(launched), { ana: ['start.js store.js'] });
    }
  });

  it('loses a file that has left the overlay', async () => {
    create('overlay/start.js', 'overlay/old.js', 'next/start.js', 'class/ana/a.js');
    await prepared(launched);
    assert.deepEqual(await prepared({ ...plain, overlay: 'next' }), { ana: ['a.js start.js'] });
  });

  it('lacks a solution and an output folder that lie in the submission', async () => {
    create('start.js', 'solution/start.js');
    assert.deepEqual(Object.values(await prepared({ ...plain, solution: 'solution' }, '.')), [['start.js']]);
  });

  it('can be made again in the submission itself, below installed packages', async () => {
    create('overlay/start.js', 'node_modules/net/index.js', 'ana/a.js');
    await prepared(launched, 'ana', 'ana/grades');
    assert.deepEqual(await prepared(launched, 'ana', 'ana/grades'), { ana: ['a.js start.js'] });
  });

  it("is not made of the teacher's folders among a class", async () => {
    create('overlay/start.js', 'solution/a.js', 'ana/a.js');
    assert.deepEqual(await prepared({ ...launched, solution: 'solution' }, '.'), { ana: ['a.js start.js'] });
  });
});
