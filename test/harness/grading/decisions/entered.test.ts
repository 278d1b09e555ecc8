import assert from 'node:assert/strict';
import { cpSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { exitCodeOf, gradesSummary } from '../../../../harness/cli/grade/summary.ts';
import { onScale } from '../../../../harness/contract/enteredMark.ts';
import type { Gradebook, SubmissionGrade } from '../../../../harness/contract/grading.ts';
import { decideGrades, type DecideOptions } from '../../../../harness/grading/decisions/decide.ts';
import { loadRoster, readGradebook, writeGrades } from '../../../../harness/grading/exports/gradeFolder.ts';
import { gradescopeResults } from '../../../../harness/grading/exports/gradescope.ts';
import { suitesOf } from '../../../../harness/grading/exports/suites.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { itemGrade, submissionGrade } from '../exports/grades.ts';

const ana = submissionGrade('ana', [
  itemGrade('reads', 0, { max: 40, title: { en: 'Reads are fresh', es: 'Las lecturas están al día' } }),
  itemGrade('writes', 60, { max: 60, status: 'passed' }),
]);
const header = 'Entrega;Criterio;Puntos;Motivo';

describe('the mark that is entered', () => {
  const folder = temporaryFolder();
  const at = (name: string): string => join(folder(), name);
  const read = (name: string): string => readFileSync(at(`grades/${name}`), 'utf8');
  const summary = (book: Gradebook): string => gradesSummary(book, { out: at('grades'), language: 'en' });

  function cells(): Readonly<Record<string, string>> {
    const marks: Record<string, string> = {};
    for (const [, name, mark] of read('grades.csv').matchAll(/^(\w+);([\d,]*);/gm)) marks[name] = mark;
    return marks;
  }

  function grade(list = 'Nombre;Nota (0-5)\nAna;', flags = {}, one: SubmissionGrade = ana): void {
    writeFileSync(at('class.csv'), list);
    mkdirSync(at('grades'), { recursive: true });
    const reconciliation = { leftOver: [], submissions: 1, ungraded: [], dropped: [] };
    const book: Gradebook = { version: 1, release: '1', sandbox: 'none', submissions: [one], reconciliation };
    const roster = loadRoster({ roster: at('class.csv'), ...flags }, [one]);
    writeGrades(at('grades'), book, { language: 'es', roster });
  }

  function decideLines(lines: readonly string[], flags: Partial<DecideOptions> = {}): Promise<Gradebook> {
    writeFileSync(at('d.csv'), lines.join('\n'));
    return decideGrades({ out: at('grades'), decisions: at('d.csv'), ...flags });
  }
  const decide = (...rows: readonly string[]): Promise<Gradebook> => decideLines([header, ...rows]);

  async function markFor(...rows: readonly string[]): Promise<string> {
    await decide(...rows);
    return cells().Ana;
  }

  it('is rounded as exact arithmetic would, with a half going up', () => {
    for (const max of [7, 20, 95, 100])
      for (const outOf of [5, 7, 10, 20, 100])
        for (let hundredths = 0; hundredths <= 100 * max; hundredths++) {
          const exact = Math.floor((2 * hundredths * outOf + max) / (2 * max));
          assert.equal(onScale({ score: hundredths / 100, max }, outOf).mark, exact / 100);
        }
  });

  it('is in the terminal and both pages, and a change shows it before and after', async () => {
    grade();
    const book = await decide('Ana;total;93,5;Reclamación');
    assert.equal(cells().Ana, '4,68');
    assert.match(summary(book), /^ana +93\.5 of 100, entered as 4\.68 of 5$/m);
    assert.match(summary(book), /Ana: 3\.00 of 5 \(60 of 100\) → 4\.68 of 5 \(93\.5 of 100\)/);
    assert.match(read('submissions/ana/report.html'), /<h1>4,68 de 5<.*93,5 de 100 puntos/);
    assert.match(read('index.html'), /nota registrada.*<b>4,68<\/b> \/ 5/);
    assert.deepEqual(readGradebook(at('grades')), book);
    assert.doesNotMatch(summary(await decide('Ana;total;93,5;Reclamación')), /→/);
  });

  it('keeps its list, column and scale until a flag replaces them', async () => {
    grade('Nombre;Lab A;Lab B\nAna;;', { column: 'Lab B', outOf: 5 });
    const row = async (flags = {}): Promise<string> => {
      await decideLines([header], flags);
      return /^Ana;[\d,]*;[\d,]*/m.exec(read('grades.csv'))![0];
    };
    assert.equal(await row(), 'Ana;;3,00');
    assert.equal(await row({ outOf: 10 }), 'Ana;;6,00');
    renameSync(at('class.csv'), at('moved.csv'));
    await assert.rejects(row(), /class\.csv, which is no longer there\. Name the list with --roster/);
    assert.equal(await row({ roster: at('moved.csv') }), 'Ana;;6,00');
    writeFileSync(at('other.csv'), 'Nombre;Lab B;Max\nAna;;20');
    await assert.rejects(row({ roster: at('other.csv') }), /graded with --out-of/);
    assert.equal(await row({ column: 'Lab A' }), 'Ana;60;');
    writeFileSync(at('moved.csv'), 'Nombre;Lab C\nAna;');
    await assert.rejects(row(), /the column "Lab A", which the class list no longer has/);
    writeFileSync(at('other.csv'), 'Nombre;Nota (0-20)\nAna;');
    assert.equal(await row({ roster: at('other.csv') }), 'Ana;12,00;20');
  });

  it('follows a title, a scale, and a penalty beside an appeal', async () => {
    grade();
    assert.equal(await markFor('Ana;las lecturas estan al dia;20;Sí'), '4,00');
    assert.equal(await markFor('Ana;Reads are fresh;2,5/5;Sí'), '4,00');
    assert.equal(await markFor('Ana;total;4,5/5;Sí'), '4,50');
    assert.equal(await markFor('Ana;total;4,5/5;Sí', 'Ana;total;-10;Tarde'), '4,00');
    assert.equal(await markFor('Ana;total;-0,5/5;Tarde'), '2,50');
    assert.equal(await markFor('Ana;total;-70;Tarde'), '0,00');
    assert.equal(await markFor('Ana;total;-0;A tiempo'), '3,00');
    const book = await decide('Ana;total;-10%;Tarde', 'Ana;reads;20;Sí');
    assert.equal(cells().Ana, '3,60');
    const { submissions } = book;
    const reporters = JSON.stringify([gradescopeResults(submissions[0], 'en'), suitesOf(submissions, 'en')]);
    for (const text of [summary(book), reporters]) assert.match(text, /-10 % \(80 → 72 of 100\).*Tarde/);
    for (const file of ['grades.csv', 'index.html', 'submissions/ana/report.html'])
      assert.match(read(file), /Penalización.*-10 % \(80 → 72 de 100\).*Tarde/);
    assert.equal(await markFor(), '3,00');
  });

  it('is the mark that was written, even if the rubric has few points', async () => {
    grade('Nombre;Nota (0-100)\nAna;', {}, submissionGrade('ana', [itemGrade('reads', 0, { max: 1 })]));
    assert.equal(await markFor('Ana;total;87,55/100;Sí'), '87,55');
  });

  it('waits while a number may be on two scales, and each row that is offered settles it', async () => {
    grade();
    const offers = {
      '4,5': { '4,5/5': '4,50', '4,5/100': '0,23' },
      '5': { '5,0/5': '5,00', '5,0/100': '0,25' },
      '-1': { "'-1,0/5": '2,00', "'-1,0/100": '2,95' },
      '-0,1': { "'-0,1/5": '2,90', "'-10%": '2,70', "'-0,1/100": '3,00' },
    };
    for (const [written, marks] of Object.entries(offers)) {
      const book = await decide(`Ana;total;${written};Sí`);
      assert.deepEqual([cells().Ana, exitCodeOf(book)], ['', 2]);
      const rows = Object.keys(marks).map((cell) => `Ana;total;${cell};Sí`);
      assert(summary(book).includes(`one of these\n${rows.join('\n')}\n`), summary(book));
      for (const [cell, mark] of Object.entries(marks))
        assert.equal(await markFor(`Ana;total;${cell};Sí`), mark);
    }
    assert.equal(await markFor('Ana;total;0;Copia'), '0,00');
    assert.equal(await markFor('Ana;total;6;Sí'), '0,30');
  });

  it('waits while any row about it is rejected', async () => {
    const [reads, writes] = ana.items;
    grade(undefined, {}, { ...ana, items: [reads, { ...writes, title: 'Reads are fresh' }] });
    const tables = [
      ['Ana;reads;10;Sí', 'Ana;reads;20;Sí'],
      ['Ana;total;-10;Tarde', 'Ana;total;-10;Tarde'],
      ['Ana;raeds;10;Sí'],
      ['Ana;Reads are fresh;10;Sí'],
      ['Ana;reads;-10;Tarde'],
      ['Ana;total;6/5;Sí'],
      ['Ana;total;-110%;Tarde'],
    ];
    for (const rows of tables) {
      const book = await decide(...rows);
      assert.deepEqual([cells().Ana, book.decisions!.rejected.length], ['', rows.length]);
      assert.match(summary(book), /0 grades entered.*because a decision is in doubt: Ana/s);
      assert.match(read('submissions/ana/report.html'), /<h1>\? de 100.*aún debe confirmar/s);
    }
    assert.equal(await markFor(), '3,00');
  });

  it('waits after a resubmission, until the decision is confirmed', async () => {
    grade();
    const decided = await decide('Ana;reads;20;Sí');
    writeGrades(at('grades'), { ...decided, submissions: [{ ...ana, hash: 'new' }] }, { language: 'es' });
    const book = await decide('Ana;reads;20;Sí');
    assert.equal(cells().Ana, '');
    assert.match(summary(book), /^Ana;reads;20;Sí \(confirmado\)$/m);
    assert.equal(await markFor('Ana;reads;20;Sí (confirmado)'), '4,00');
  });

  it('waits if a total would cancel a later appeal', async () => {
    grade();
    await decide('Ana;total;50;Tarde');
    const both = ['Ana;total;50;Tarde', 'Ana;reads;20;Sí'];
    assert.equal(await markFor(...both), '');
    assert.equal(await markFor(...both), '', 'a second command must not settle it');
    const book = await decide('Ana;total;50;Tarde (confirmado)', 'Ana;reads;20;Sí');
    assert.equal(cells().Ana, '2,50');
    assert.match(summary(book), /do not count, because you also set the total: ana \(reads\)/);
  });

  it('follows a row above the headings, or names it', async () => {
    grade();
    assert.equal(exitCodeOf(await decideLines(['Práctica 3', 'Ana;total;70;Tarde', header])), 0);
    assert.equal(cells().Ana, '3,50');
    for (const row of ['Ana;total;70;', 'Ana;;70;', 'Ana,total,70,Tarde']) {
      const book = await decideLines([row, header]);
      assert.match(summary(book), /row 1 was not applied: the column/);
      assert.equal(exitCodeOf(book), 2);
    }
  });

  it('is the one that release 1.0.0 entered, unless that was wrong or in doubt', async () => {
    cpSync('test/harness/grading/released/decided', at('grades'), { recursive: true });
    const released = cells();
    const options = { out: at('grades'), decisions: at('grades/decisions.csv') };
    await assert.rejects(decideGrades(options), /was graded with --roster/);
    const book = await decideGrades({ ...options, roster: at('grades/class.csv') });
    // A row above the headings, a half, a total that fits the list's scale, and two rows that contradict each other.
    const corrected = { Ana: '3,50', Dora: '4,68', Eva: '', Fito: '' };
    assert.equal(Object.keys(released).length, 8);
    assert.deepEqual(cells(), { ...released, ...corrected });
    assert.deepEqual(
      book.reconciliation.changes!.map(({ submission, before }) => [submission, before!.entered!.mark]),
      Object.entries({ ana: 5, dora: 4.67, eva: 0.23, fito: 0 }),
    );
  });
});
