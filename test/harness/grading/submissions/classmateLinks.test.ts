import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { textIn } from '../../../../harness/contract/grading.ts';
import { linkToClassmate } from '../../../../harness/grading/submissions/classmateLinks.ts';
import { prepareSubmission } from '../../../../harness/grading/submissions/prepare.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { missingProgram, needs } from '../../../programs.ts';

describe('a link into another submission', () => {
  const folder = temporaryFolder();
  const at = (...names: readonly string[]): string => join(folder(), ...names);
  beforeEach(() => {
    for (const name of ['ana', 'bo/runs']) mkdirSync(at(name), { recursive: true });
    for (const file of ['ana/node.py', 'bo/own.py', 'rubric.yaml']) writeFileSync(at(file), '');
  });

  function whyWithheld(name: string, names: readonly string[] = ['ana', 'bo']): string {
    const all = names.map((one) => ({ name: one, path: at(one), isArchive: false }));
    return textIn(linkToClassmate(all[names.indexOf(name)]!, all) ?? '', 'en');
  }

  for (const [link, target] of [
    ['node.py', '../ana/node.py'],
    ['code', '../ana'],
    ['runs/node.py', '../../ana/node.py'],
  ] as const)
    it(`is found from ${link} to ${target}, and withholds only the submission that has it`, () => {
      symlinkSync(target, at('bo', link));
      assert.equal(whyWithheld('bo'), `${link} is a link into another submission, and was not followed`);
      assert.equal(whyWithheld('ana'), '');
    });

  it('is found if the other submission is not being graded', () => {
    writeFileSync(at('ana/submission.json'), '{}');
    symlinkSync('../ana/node.py', at('bo/node.py'));
    assert.match(whyWithheld('bo', ['bo']), /another submission, and/);
  });

  it('is found in an archive', async function () {
    needs(this, missingProgram('tar'));
    symlinkSync(at('ana/node.py'), at('bo/node.py'));
    execFileSync('tar', ['-C', at('bo'), '-cf', at('cy.tar'), '.']);
    const cy = { name: 'cy', path: at('cy.tar'), isArchive: true };
    const all = [{ name: 'ana', path: at('ana'), isArchive: false }, cy];
    const { withheld = '', problem } = await prepareSubmission(cy, undefined, at('out'), 'links', all);
    assert.match(textIn(withheld, 'en'), /^node\.py is a link into another submission, and/);
    assert.equal(problem, undefined);
  });

  it('may be the whole submission', () => {
    symlinkSync('ana', at('cy'));
    assert.match(whyWithheld('cy', ['ana', 'cy']), /another submission, and/);
    assert.equal(whyWithheld('ana', ['ana', 'cy']), '');
    assert.equal(whyWithheld('cy', ['bo', 'cy']), '');
  });

  it('is not a link to an own file, to the system, to the rubric or to nothing', () => {
    for (const [index, target] of ['own.py', '/usr/bin/env', '../rubric.yaml', 'absent'].entries())
      symlinkSync(target, at('bo', `link-${index}`));
    assert.equal(whyWithheld('bo'), '');
  });
});
