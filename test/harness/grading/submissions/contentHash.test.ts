/** Symlinks in a submission may point to system files, but never to the grader's files. */
import assert from 'node:assert/strict';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { hashFolder } from '../../../../harness/grading/submissions/contentHash.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';

describe('symlinks in a submission', () => {
  const folder = temporaryFolder();

  /** Hashes a submission that contains a symlink to `target`. */
  function hashWith(target: string, link = 'linked'): string {
    const [ana, eva] = ['ana', 'eva'].map((name) => join(folder(), 'class', name));
    assert(ana !== undefined && eva !== undefined);
    for (const student of [ana, eva]) {
      mkdirSync(student, { recursive: true });
      writeFileSync(join(student, 'submission.json'), '{}');
    }
    writeFileSync(join(ana, 'node.py'), 'print(1)');
    writeFileSync(join(folder(), 'class', 'rubric.yaml'), 'seeds: { hidden: [71] }');
    mkdirSync(dirname(join(eva, link)), { recursive: true });
    symlinkSync(target, join(eva, link));
    return hashFolder(eva);
  }

  it('may point to a system interpreter, as in a virtual environment', () => {
    assert.match(hashWith('/usr/bin/env'), /^[0-9a-f]{64}$/);
  });

  it('may not point to a file in a sibling submission', () => {
    assert.throws(() => hashWith('../ana/node.py'), /outside the submission/);
  });

  it('may be dangling', () => {
    assert.match(hashWith('/opt/homebrew/bin/python3.99'), /^[0-9a-f]{64}$/);
  });

  for (const link of ['runs/linked', 'src/__pycache__/linked', '.DS_Store'])
    it(`may not point to the rubric from ${link}, which is not hashed`, () => {
      assert.throws(() => hashWith(join(folder(), 'class', 'rubric.yaml'), link), /outside the submission/);
    });

  it('leave the hash unchanged in a folder of runs', () => {
    const hash = hashWith('.', 'runs/latest');
    assert.equal(hashWith('/usr/bin/env', 'runs/python'), hash);
  });

  for (const target of ['../rubric.yaml', '../..', '/etc/hosts'])
    it(`may not point to ${target}, which belongs to the grader`, () => {
      assert.throws(() => hashWith(target), /outside the submission/);
    });
});
