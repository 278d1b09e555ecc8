import assert from 'node:assert/strict';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { languageCodes } from '../../../../harness/contract/language.ts';
import { unitPrograms } from '../../../../harness/grading/catalogue/unitPrograms.ts';
import { withCommentsIn } from '../../../../harness/grading/handout/comments.ts';
import { writeHandout } from '../../../../harness/grading/handout/writeHandout.ts';
import { loadRubric, locateRubric } from '../../../../harness/grading/rubrics/select.ts';
import { writeFiles } from '../../../../harness/grading/rubrics/teacherFiles.ts';
import { programFolder } from '../../../../harness/grading/submissions/program.ts';
import {
  builtInUnitFolder,
  courseUnits,
  statementOf,
  unitFiles,
  unitNames,
} from '../../../../harness/grading/units/index.ts';
import { lessons } from '../../../../harness/playground/lessons/index.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';

describe("a unit's hand-out", () => {
  const folder = temporaryFolder();
  const newFolder = (): string => mkdtempSync(join(folder(), 'unit'));
  const handOut = (rubric: string, language = 'es'): string =>
    writeHandout({ rubric, language, template: 'python', out: newFolder() });
  const textAt = (...path: string[]): string => readFileSync(join(...path), 'utf8');
  const copyOf = (name: string): string => {
    const copy = newFolder();
    cpSync(builtInUnitFolder(name), copy, { recursive: true });
    return copy;
  };

  for (const name of unitNames)
    it(`${name}: states a requirement for each item, and links a lesson, in each language`, () => {
      for (const language of languageCodes) {
        const statement = textAt(builtInUnitFolder(name), `statement.${language}.md`);
        assert.equal(statement.match(/^\d+\. /gm)?.length, loadRubric(name).items.length);
        const linked = statement.match(/(?<=#lesson=)[\w-]+/g) ?? assert.fail('no lesson');
        for (const link of linked)
          assert(
            lessons.some((lesson) => lesson.name === link),
            link,
          );
      }
    });

  it('of the course has each starter and statement where grading looks, and no solution', () => {
    const out = handOut('course');
    const rubric = loadRubric(out);
    assert.deepEqual(rubric, loadRubric('course'));
    for (const [program, name] of Object.entries(courseUnits)) {
      assert.equal(programFolder(out, rubric, program), join(out, program));
      assert.deepEqual(readdirSync(join(out, program)).sort(), [
        'README.md',
        'node.py',
        'submission.json',
        'web.py',
      ]);
      assert.match(textAt(out, program, 'node.py'), /# Tu código aquí/);
      assert.equal(textAt(out, program, 'README.md'), statementOf(builtInUnitFolder(name), 'es'));
    }
  });

  it('of the course has the one starter that --template or --model chooses', () => {
    const cases = [
      [{ template: 'node' }, 'node.mjs', 'quorum'],
      [{ template: 'python', model: 'crdt' }, 'node.py', 'counter'],
    ] as const;
    for (const [flags, starter, program] of cases) {
      const out = writeHandout({ ...flags, rubric: 'course', language: 'en', out: newFolder() });
      assert.deepEqual(readdirSync(out).sort(), ['README.md', starter, 'rubric.yaml', 'submission.json']);
      assert.equal(programFolder(out, loadRubric(out), program), out);
    }
  });

  it("installs the students' package, in the section to which its statement refers", () => {
    const { name, version } = JSON.parse(textAt('package.json')) as { name: string; version: string };
    const text = textAt(handOut('g-counter'), 'README.md');
    assert.match(text, /«(.+)»[^]*\n## \1\n[^]*\nnpm install /);
    assert(text.includes(`\nnpm install --prefix . --save-optional ../${name}-${version}-students.tgz `));
  });

  it('has the same web.py throughout the course', () => {
    const copies = Object.values(courseUnits).map((name) =>
      unitFiles(builtInUnitFolder(name), 'starter').get('web.py'),
    );
    assert.equal(new Set(copies.map(String)).size, 1);
  });

  it("comes from a teacher's copy, without its hidden items, and in the language that it has", () => {
    const copy = copyOf('g-counter');
    const picture = Buffer.from([0x89, 0xff, 0]);
    rmSync(join(copy, 'statement.es.md'));
    writeFiles(copy, {
      'rubric.yaml': `${textAt(copy, 'rubric.yaml')}  - { id: a, title: Secret, points: 1, tests: [counted-twice], visibility: hidden }\n`,
      'starter/figure.png': picture,
    });
    const out = handOut(copy);
    assert.match(textAt(out, 'README.md'), /## Requirements[^]*## Rúbrica/);
    assert.doesNotMatch(textAt(out, 'README.md') + textAt(out, 'rubric.yaml'), /Secret/);
    assert.deepEqual(readFileSync(join(out, 'figure.png')), picture);
  });

  it('does not take the place of the built-in unit of the same name, but a copy of the unit does', () => {
    const before = process.cwd();
    process.chdir(newFolder());
    try {
      writeFiles('g-counter', { 'rubric.yaml': '' });
      assert.equal(locateRubric('g-counter').folder, builtInUnitFolder('g-counter'));
      writeFiles('g-counter', { 'starter/node.py': '' });
      assert.equal(locateRubric('g-counter').folder, 'g-counter');
    } finally {
      process.chdir(before);
    }
  });

  it('keeps the comments of one language', () => {
    const cases = [
      ['  # en: a\n  # en: b\n  # es: c\nx\n', '  # c\nx\n'],
      ['// en: a\r\n// es: b\r\nx', '// b\r\nx'],
      ['# en: only\nx = "# en: a"\n# note: b\n', '# only\nx = "# en: a"\n# note: b\n'],
    ] as const;
    for (const [source, expected] of cases) assert.equal(withCommentsIn(source, 'es'), expected);
    assert.doesNotMatch(textAt(handOut('quorum'), 'node.py'), /Your code|# e[ns]:/);
  });

  it('says what is wrong with a list of mistakes', () => {
    const copy = copyOf('g-counter');
    const row = { name: 'a', description: 'b', must: ['sum'], edits: [{ replace: 'max(', with: 'min(' }] };
    const cases = [
      [{ ...row, may: ['total'] }, /no item 'total'/],
      [{ ...row, mark: 60 }, /loses/],
      [{ ...row, name: 'solution' }, /another program/],
      [{ ...row, name: '../a' }, /0\.name/],
      [{ ...row, edits: [{ replace: 'lock', with: '' }] }, /exactly once/],
    ] as const;
    for (const [wrong, expected] of cases) {
      writeFiles(copy, { 'mistakes.yaml': JSON.stringify([wrong]) });
      assert.throws(() => unitPrograms(copy, ['sum']), expected);
    }
  });
});
