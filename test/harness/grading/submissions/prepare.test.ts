import assert from 'node:assert/strict';
import { mkdirSync, statSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { create } from 'tar';
import { loadRubric } from '../../../../harness/grading/rubrics/select.ts';
import { prepareSubmission } from '../../../../harness/grading/submissions/prepare.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { english } from '../../../english.ts';

describe('a prepared submission', () => {
  const folder = temporaryFolder();

  it('is unpacked into a folder with its own name, which repro commands use', async () => {
    const place = folder();
    writeFileSync(join(place, 'node.py'), '');
    const path = join(place, 'ana.tar');
    await create({ file: path, cwd: place }, ['node.py']);
    const found = { name: 'ana', path, isArchive: true };
    assert.equal(basename((await prepareSubmission(found, undefined, join(place, 'out'))).folder), 'ana');
  });

  it('may contain a large file of zeros, such as a preallocated log', async () => {
    const place = folder();
    const size = 80 * 2 ** 20;
    writeFileSync(join(place, 'node.py'), '');
    writeFileSync(join(place, 'log'), Buffer.alloc(size));
    const path = join(place, 'ana.tgz');
    await create({ file: path, cwd: place, gzip: true }, ['log', 'node.py']);
    const prepared = await prepareSubmission(
      { name: 'ana', path, isArchive: true },
      undefined,
      join(place, 'out'),
    );
    assert.equal(statSync(join(prepared.folder, 'log')).size, size);
  });

  it('may contain several programs if the rubric is `course`', async () => {
    for (const model of ['eventual', 'quorum']) {
      mkdirSync(join(folder(), model));
      writeFileSync(
        join(folder(), model, 'submission.json'),
        JSON.stringify({ name: model, model, run: ['node', 'node.mjs', '{port}'] }),
      );
    }
    const source = { name: 'ana', path: folder(), isArchive: false };
    const { problem, rubric } = await prepareSubmission(source, loadRubric('course'), join(folder(), 'out'));
    assert.deepEqual([problem, rubric], [undefined, loadRubric('course')]);
  });

  it('reports an invalid manifest without the paths of the grader', async () => {
    const path = join(folder(), 'eva');
    mkdirSync(path, { recursive: true });
    writeFileSync(join(path, 'submission.json'), '{"rnu": 1 "model": "quorrum"}');
    const { problem = '', model } = await prepareSubmission(
      { name: 'eva', path, isArchive: false },
      undefined,
      folder(),
    );
    assert.match(english(problem), /^submission\.json:\n/);
    assert.equal(model, 'quorum');
  });
});
