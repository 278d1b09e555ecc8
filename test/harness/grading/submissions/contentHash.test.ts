/** Links in what was handed in: they may lead to what every program sees, and to no file of who grades. */
import assert from 'node:assert/strict';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { hashFolder } from '../../../../harness/grading/submissions/contentHash.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';

describe('what a submission consists of', () => {
  const folder = temporaryFolder();

  /** The hash of a submission with a link to a place beside it, or anywhere. */
  function hashWith(target: string): string {
    const [ana, eva] = ['ana', 'eva'].map((name) => join(folder(), 'class', name));
    assert(ana !== undefined && eva !== undefined);
    for (const student of [ana, eva]) {
      mkdirSync(student, { recursive: true });
      writeFileSync(join(student, 'submission.json'), '{}');
    }
    writeFileSync(join(ana, 'node.py'), 'print(1)');
    writeFileSync(join(folder(), 'class', 'rubric.yaml'), 'seeds: { hidden: [71] }');
    symlinkSync(target, join(eva, 'linked'));
    return hashFolder(eva);
  }

  it('may have the Python of the machine in a virtual environment', () => {
    assert.match(hashWith('/usr/bin/env'), /^[0-9a-f]{64}$/);
  });

  it('may share the files of the program beside it, of which it is a variant', () => {
    assert.match(hashWith('../ana/node.py'), /^[0-9a-f]{64}$/);
  });

  it('may have links that lead nowhere here', () => {
    assert.match(hashWith('/opt/homebrew/bin/python3.99'), /^[0-9a-f]{64}$/);
  });

  for (const target of ['../rubric.yaml', '../..', '/etc/hostname'])
    it(`has no link to ${target}, which is of who grades`, () => {
      assert.throws(() => hashWith(target), /outside the submission/);
    });
});
