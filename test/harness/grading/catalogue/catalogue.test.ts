import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { above, constant, redefine, replace } from '../../../../harness/grading/catalogue/edits.ts';
import { families } from '../../../../harness/grading/catalogue/index.ts';
import { variantName, variantSources, writeVariant } from '../../../../harness/grading/catalogue/variant.ts';
import { rubrics } from '../../../../harness/grading/rubrics/builtin/index.ts';
import { itLong } from '../../../depth.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { missingProgram, needs } from '../../../programs.ts';
import { harmfulIn, testsOf } from './rule.ts';

describe('an edit', () => {
  const sources = { 'a.py': 'LIMIT = 1\n\n\ndef f():\n    x = 1\n\n    return x\n\n\ndef g():\n    x = 2\n' };

  it('is rejected if its text is missing or ambiguous', () => {
    assert.throws(() => replace('y = ', '')(sources), /found it 0 times/);
    assert.throws(() => above('x = ', 'pass')(sources), /found it 2 times/);
  });

  it('changes only its own constant, function or line', () => {
    const edits = [constant('LIMIT', 5), redefine('def f():\n    return "$&"'), above('x = 2', 'y = 3')];
    assert.deepEqual(
      edits.reduce((edited, edit) => edit(edited), sources as Readonly<Record<string, string>>),
      { 'a.py': 'LIMIT = 5\n\n\ndef f():\n    return "$&"\n\n\ndef g():\n    y = 3\n    x = 2\n' },
    );
  });
});

describe('the catalogue', () => {
  const folder = temporaryFolder();

  it('has a family for the model of every built-in rubric', () => {
    const models = Object.values(rubrics).flatMap(({ model }) => model ?? []);
    assert.deepEqual(families.map(({ model }) => model).sort(), models.sort());
  });

  for (const family of families) {
    it(`names only styles and tests that exist: ${family.model}`, () => {
      const styles = family.styles.map(({ name }) => name);
      const names = [...styles, ...family.mistakes.map(({ name }) => name)];
      assert.equal(new Set(names).size, names.length);
      const tests = testsOf(family);
      for (const { name, test, harmlessIn, editsIn } of family.mistakes) {
        assert(test === undefined || tests.includes(test), `${name}: the rubric has no test ${test}`);
        for (const style of Object.keys({ ...harmlessIn, ...editsIn }))
          assert(styles.includes(style), `${name}: there is no style ${style}`);
      }
    });

    it(`can make each mistake in each style where it does harm: ${family.model}`, () => {
      for (const style of [undefined, ...family.styles]) {
        const correct = variantSources({ family, style });
        for (const mistake of harmfulIn(family, style)) {
          const variant = { family, style, mistake };
          assert.notDeepEqual(variantSources(variant), correct, variantName(variant));
        }
      }
    });
  }

  itLong('has no style or mistake with a syntax error or an undefined name', function () {
    needs(this, missingProgram('flake8'));
    const changed = families.flatMap((family) => {
      const base = variantSources({ family });
      const styled = family.styles.map((style) => ({ family, style }));
      const mistaken = family.mistakes.map((mistake) => ({ family, mistake }));
      return [...styled, ...mistaken].flatMap((variant) => {
        const written = writeVariant(variant, join(folder(), family.model));
        const sources = Object.entries(variantSources(variant));
        return sources.filter(([file, text]) => text !== base[file]).map(([file]) => join(written, file));
      });
    });
    const { status, stdout } = spawnSync('flake8', ['--select=E9,F82', ...changed], { encoding: 'utf8' });
    assert.equal(status, 0, stdout);
  });
});
