import assert from 'node:assert/strict';
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { exitCodeOf, gradesSummary } from '../../../../harness/cli/grade/summary.ts';
import type {
  Gradebook,
  GradedTrial,
  ItemGrade,
  SubmissionGrade,
} from '../../../../harness/contract/grading.ts';
import { searchName } from '../../../../harness/contract/statement.ts';
import { decideGrades } from '../../../../harness/grading/decisions/decide.ts';
import { loadDecisions } from '../../../../harness/grading/decisions/load.ts';
import { loadRoster, readGradebook, writeGrades } from '../../../../harness/grading/exports/gradeFolder.ts';
import { gradescopeResults } from '../../../../harness/grading/exports/gradescope.ts';
import { selectByName } from '../../../../harness/grading/exports/submissionNames.ts';
import { suitesOf } from '../../../../harness/grading/exports/suites.ts';
import { carriedOver, testVersions } from '../../../../harness/grading/scoring/gradebook.ts';
import { groupsByCause } from '../../../../reports/grade/causes.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { itemGrade, submissionGrade } from '../exports/grades.ts';
import { filesIn } from '../submissions/filesIn.ts';

const ana = submissionGrade('ana', [itemGrade('reads', 10), itemGrade('writes', 0, { status: 'withheld' })]);
const bo = submissionGrade('bo', [itemGrade('reads', 0, { why: 'A stale read' }), itemGrade('writes', 10)]);
const header = 'submission,item,points,reason';

function bookOf(submissions: readonly SubmissionGrade[]): Gradebook {
  const reconciliation = { leftOver: [], submissions: submissions.length, ungraded: [], dropped: [] };
  return { version: 1, release: '1', sandbox: 'none', submissions, reconciliation };
}

describe("the teacher's decisions", () => {
  const folder = temporaryFolder();
  const at = (name: string): string => join(folder(), name);
  const read = (name: string): string => readFileSync(at(name), 'utf8');
  const summary = (book: Gradebook): string => gradesSummary(book, { out: folder(), language: 'en' });

  function write(grades: readonly SubmissionGrade[], rows: readonly string[], list?: string): Gradebook {
    filesIn(folder(), { 'd.csv': [header, ...rows].join('\n'), 'class.csv': list ?? '' });
    const decisions = loadDecisions(at('d.csv'), new Map([[folder(), readGradebook(folder())]]));
    const roster = list === undefined ? undefined : loadRoster({ roster: at('class.csv') }, grades);
    return writeGrades(folder(), bookOf(grades), { language: 'en', decisions, roster });
  }

  it('are asked for where an item is withheld, which never counts as 0', () => {
    assert.match(summary(write([ana, bo], [])), /^ana,writes,POINTS,REASON$/m);
    assert.match(read('grades.csv'), /^ana,,20,10,,/m);
    assert.match(read('submissions/ana/report.html'), /<h1>\? of 20/);
    assert.match(read('index.html'), /<tfoot>.*<td>50 %<\/td><td>100 %/);
    write([ana], []);
    assert.doesNotMatch(read('index.html'), /mean \d/);
  });

  it("reach every output, beside Ordeal's result", () => {
    const book = write([ana, bo], ['ana,total,15,Oral exam', 'bo,Reads,10,<b>Upheld']);
    assert.equal(exitCodeOf(book), 0);
    assert.deepEqual(readGradebook(folder()), book);
    assert.match(summary(book), /bo +20 of 20\n +reads: 10 of 10, .*Ordeal: 0 of 10\): <b>Upheld/);
    assert.match(read('grades.csv'), /^ana,15,20,10,,.*Oral exam.*\r\nbo,20,20,10,10,.*Upheld/m);
    assert.match(read('submissions/bo/report.html'), /<h1>20 of 20.*&lt;b>Upheld.*0 of 10: A stale read/s);
    assert.match(read('index.html'), /mean 88 %.*Oral exam/s);
    for (const text of [summary(book), read('grades.csv'), read('submissions/ana/report.html')])
      assert.doesNotMatch(text, /manual review/);
    const results = JSON.stringify(book.submissions.map((one) => gradescopeResults(one, 'en')));
    assert.match(results, /"score":15,.*Oral exam.*"score":20,.*Upheld/);
    const outcomes = suitesOf(book.submissions, 'en').map(({ cases }) =>
      cases.map(({ outcome }) => outcome).join(),
    );
    assert.deepEqual(outcomes, ['passed,skipped,failed', 'passed,passed']);
  });

  it('are named if a resubmission earns more without them', () => {
    const rows = ['ana,total,15,Oral exam', 'bo,reads,5,Upheld in part'];
    const list = 'name,grade\nana,\nbo,';
    assert.match(summary(write([ana, bo], rows, list)), /applied: 2$[^]*with the marks: .*grades\.csv$/m);
    const better = {
      ...submissionGrade('bo', [itemGrade('reads', 10), itemGrade('writes', 10)]),
      hash: 'b2',
    };
    const text = summary(write([{ ...ana, hash: 'a2' }, better], rows, list));
    assert.match(text, /earns more without your decision: bo \(reads\)$/m);
    assert.match(text, /applied: 0$[^]*grades\.csv \(some marks are still missing\)$/m);
  });

  it('depend only on the present rows, not on their order or on earlier ones', () => {
    const rows = ['ana,total,15,a', 'ana,writes,2.5,b', 'bo,reads,10,c', 'bo,writes,0,d'];
    let grades: readonly SubmissionGrade[] = [ana, bo];
    for (let subset = 2 ** rows.length - 1; subset >= 0; subset--) {
      const chosen = rows.filter((_, bit) => (subset >> bit) & 1);
      grades = write(grades, chosen).submissions;
      assert.deepEqual(grades, write([ana, bo], chosen.toReversed()).submissions);
    }
    assert.deepEqual(grades, [ana, bo]);
  });

  it('do not tell a student in Gradescope what an item that is still hidden earned', () => {
    const cy = submissionGrade('cy', [...ana.items, itemGrade('x', 7, { visibility: 'after-due-date' })]);
    const remark = (rows: readonly string[]): string =>
      (gradescopeResults(write([cy], rows).submissions[0]!, 'en') as { output: string }).output;
    assert.match(remark([]), /^10 points withheld\D*provisional\D*$/);
    assert.match(remark(['cy,total,25,Oral exam']), /^\D*Oral exam$/);
  });

  it('leave no item waiting for review once they set the total', () => {
    const { submissions } = write([ana], ['ana,total,15,Oral exam']);
    for (const output of [gradescopeResults(submissions[0]!, 'en'), suitesOf(submissions, 'en')]) {
      assert.match(JSON.stringify(output), /Included in the total/);
      assert.doesNotMatch(JSON.stringify(output), /withheld/);
    }
    assert.doesNotMatch(read('index.html'), /<td class="open"/);
  });

  it('end the warning about points that 1.2.0 gave after a search was cut short', () => {
    const search = {
      name: searchName,
      outcome: 'undecided',
      whyNotSimulated: 'x',
      seconds: 1,
      repeat: '',
    } as const;
    const stored = (trial: GradedTrial): readonly SubmissionGrade[] => {
      write([submissionGrade('cy', [itemGrade('reads', 10, { trials: [trial] })])], []);
      return readGradebook(folder())!.submissions;
    };
    assert.doesNotMatch(summary(write(stored({ ...search, cause: { kind: 'crash' } }), [])), /too high/);
    const grades = stored(search);
    assert.match(summary(write(grades, [])), /may be too high.*cy/s);
    assert.match(read('grades.csv'), /^cy,10,10,/m);
    for (const subject of ['reads', 'total'])
      assert.doesNotMatch(summary(write(grades, [`cy,${subject},10,Read it`])), /too high/);
  });

  it('replace the points that a blocked item kept, without calling it a mistake', () => {
    const blocked = itemGrade('writes', 4, { status: 'blocked', blockedBy: 'reads' });
    const book = write([submissionGrade('cy', [bo.items[0]!, blocked])], ['cy,writes,6,Read it']);
    assert.match(summary(book), /cy +6 of 20\n.*Ordeal: 4 of 10/);
    assert.equal(groupsByCause(book.submissions[0]!.items)[0]!.blocked.length, 1);
  });

  describe('that give back the points which paid for a broken promise', () => {
    const brokenPromise = { rule: 'delivered', item: 'repairs' } as const;
    const search = { name: searchName, outcome: 'violated', seconds: 1, repeat: '', brokenPromise } as const;
    const blocked = itemGrade('writes', 0, { status: 'blocked', blockedBy: 'reads' });
    const pair = (repairs: Partial<ItemGrade>): SubmissionGrade =>
      submissionGrade('cy', [bo.items[0]!, blocked, itemGrade('repairs', 16, { max: 16, ...repairs })]);
    const absorbed = pair({ status: 'passed', uncharged: [search] });
    const marked = (grade: SubmissionGrade, ...rows: readonly string[]): number | 'waits' => {
      const [decided] = write([grade], rows).submissions;
      return decided!.needsPerson ? 'waits' : decided!.score;
    };

    it('make the mark wait, with the rows that settle it', () => {
      const book = write([absorbed], ['cy,writes,10,Upheld']);
      assert.equal(exitCodeOf(book), 2);
      assert.match(summary(book), /promise of "repairs".*\ncy,repairs,10,REASON\ncy,repairs,16,REASON$/m);
      assert.equal(marked(absorbed, 'cy,writes,10,Upheld'), 'waits');
      assert.equal(marked(absorbed, 'cy,writes,10,Upheld', 'cy,total,-10%,Late'), 'waits');
      assert.equal(marked(absorbed, 'cy,writes,10,Upheld', 'cy,repairs,10,Not repaired'), 20);
      assert.equal(marked(absorbed, 'cy,writes,10,Upheld', 'cy,repairs,16,Same mistake'), 26);
      assert.equal(marked(absorbed, 'cy,writes,10,Upheld', 'cy,total,22,Oral exam'), 22);
    });

    it('never earn more than the broken promise alone would, and wait only if they would', () => {
      const alone = 36 - 16;
      for (const reads of [0, 3, 10])
        for (const writes of [0, 1, 4, 5, 10]) {
          const sum = reads + writes + 16;
          const rows = [`cy,reads,${reads},Upheld`, `cy,writes,${writes},Upheld`];
          assert.equal(marked(absorbed, ...rows), sum > alone ? 'waits' : sum);
        }
    });

    it('wait if the promise was charged in part, but not if it was kept or is of another program', () => {
      assert.equal(marked(pair({ points: 12, max: 24, trials: [search] }), 'cy,writes,10,Upheld'), 'waits');
      assert.equal(marked(pair({ status: 'passed' }), 'cy,writes,10,Upheld'), 26);
      const unit = { id: 'counter', title: 'Counter' };
      assert.equal(marked(pair({ status: 'passed', uncharged: [search], unit }), 'cy,writes,10,Upheld'), 26);
    });
  });

  it('suggest the submissions of similar names, whose marks wait', () => {
    const list = 'Name,ID\nÍñigo Muñoz Pérez,1001\nAna Ruiz Gil,1002\nAna Ruiz Sanz,1003\nLi Wu,1004';
    const grades = ['1001', '1002', '1003', '1004'].map((name) => ({ ...bo, name }));
    const waiting = (name: string): string =>
      write(grades, [`${name},reads,5,a`], list)
        .submissions.flatMap((grade) => (grade.needsPerson ? grade.name : []))
        .join();
    assert.match(summary(write(grades, ['Íñigo Muñoz,reads,5,a'], list)), /similar name.*\n1001,reads,5,a$/m);
    const names = ['inigo munoz', 'Ana Ruiz', 'Li Wu Chen', 'Ana Riuz Sanz', 'Eva Paz', '1005'];
    assert.deepEqual(names.map(waiting), ['1001', '1002,1003', '1004', '1003', '', '']);
  });

  it('do not go to the namesake of a student who is not graded yet', async () => {
    const book = bookOf([{ ...bo, name: 'Li Wu_1_assignsubmission_file' }]);
    const reconciliation = { ...book.reconciliation, ungraded: ['Li Wu_2_assignsubmission_file'] };
    writeGrades(folder(), { ...book, reconciliation }, { language: 'en' });
    writeFileSync(at('d.csv'), `${header}\nLi Wu,total,0,Late`);
    assert.match(summary(await decideGrades({ out: folder(), decisions: at('d.csv') })), /is ambiguous/);
  });

  it('are pointed out if they lie in the current folder, and were not named', () => {
    const before = process.cwd();
    process.chdir(filesIn(folder(), { 'decisiones.csv': header }));
    try {
      assert.match(summary(bookOf([bo])), /decisiones\.csv was not applied.* decide decisiones\.csv/);
      assert.doesNotMatch(summary(write([bo], [])), /not applied/);
    } finally {
      process.chdir(before);
    }
  });

  it('are listed if a second table undoes them', async () => {
    write([ana, bo], ['ana,total,15,Oral exam', 'bo,reads,5,Upheld']);
    writeFileSync(at('appeals.csv'), `${header}\nbo,reads,6,Upheld`);
    const book = await decideGrades({ out: folder(), decisions: at('appeals.csv') });
    assert.match(summary(book), /no longer apply: ana \(total\)$/m);
    assert.deepEqual(readGradebook(folder()), book);
  });

  it('do not disclose a hidden item', () => {
    const item = itemGrade('x', 0, { title: 'secret', why: 'secret', visibility: 'hidden' });
    write([submissionGrade('cy', [item])], ['cy,x,5,Half right']);
    for (const text of [read('grades.csv'), read('submissions/cy/report.html')]) {
      assert.match(text, /Half right/);
      assert.doesNotMatch(text, /secret/);
    }
  });

  it('are flagged from a change of the work until their row is edited', () => {
    const changed = { ...bo, hash: 'new' };
    write([bo], ['bo,reads,5,Upheld']);
    write([ana], ['bo,reads,5,Upheld']);
    assert.match(summary(write([changed], ['bo,reads,5,Upheld'])), /since you decided: bo \(reads\)/);
    assert.equal(exitCodeOf(write([changed], ['bo,reads,5,Upheld'])), 2);
    assert.equal(exitCodeOf(write([changed], ['bo,reads,5,Still upheld'])), 0);
  });

  it('are not applied if they are in doubt, and the mark waits', () => {
    const book = write(
      [bo],
      ['cy,reads,5,a', 'bo,raeds,5,a', 'bo,reads,11,a', 'bo,total,1,a', 'bo,total,2,a'],
    );
    assert.deepEqual(book.submissions, [{ ...bo, needsPerson: true, isInDoubt: true }]);
    assert.match(read('grades.csv'), /^bo,,20,/m);
    assert.match(
      summary(book),
      /row 2 .*"cy"\n.*no item "raeds".*\n.*maximum of 10\n.*row 6.*\nbo,total,1,a\n.*row 5/,
    );
    assert.equal(exitCodeOf(book), 2);
  });

  it('name a team or a student, as --only does, but no member or namesake', () => {
    const list = 'Name,ID,Team\nEva Paz,00101,Red\nIvo Sol,00102,Red\nLi Wu,00103,\nLi Wu,00104,';
    const grades = ['Red_7_assignsubmission_file', '00103'].map((name) => ({ ...bo, name }));
    const book = write(
      grades,
      ['red,reads,1,a', '103,reads,2,a', 'Eva Paz,total,0,a', 'Li Wu,total,0,a'],
      list,
    );
    assert.deepEqual(
      book.submissions.map(({ score }) => score),
      [11, 12],
    );
    assert.match(summary(book), /"Eva Paz" is in a team.*\n.*"Li Wu" is ambiguous/);
    const roster = loadRoster({ roster: at('class.csv') }, grades);
    assert.deepEqual(selectByName('Paz, Eva,103', grades, roster), grades);
    assert.deepEqual(selectByName('Red', grades), [grades[0]]);
    assert.deepEqual(selectByName('ana,bo', [ana, bo, { ...bo, name: 'ana-bo' }]), [ana, bo]);
    assert.throws(() => selectByName('Li Wu', grades, roster), /ambiguous/);
  });

  it('never come from a submission, and are not dropped when their file is gone', () => {
    const books = new Map([[folder(), write([bo], ['bo,reads,5,a'])]]);
    const source = { name: 'bo', path: folder(), isArchive: false };
    for (const given of [at('d.csv'), undefined])
      assert.throws(() => loadDecisions(given, books, [source]), /among a student's files/);
    rmSync(at('d.csv'));
    assert.throws(() => loadDecisions(undefined, books), /no longer there/);
  });

  it('are kept in a copy if they were typed into grades.csv', () => {
    write([ana], []);
    assert.equal(write([bo], []).reconciliation.keptCsv, undefined);
    for (const number of [1, 2]) {
      writeFileSync(at('grades.csv'), `bo,${number}`);
      assert(summary(write([bo], [])).includes(`kept as: grades.edited-${number}.csv`));
    }
    assert.deepEqual([read('grades.edited-1.csv'), read('grades.edited-2.csv')], ['bo,1', 'bo,2']);
  });

  it('apply to the gradebook of an earlier release', async () => {
    cpSync('test/harness/grading/released/builtin', folder(), { recursive: true });
    writeFileSync(at('d.csv'), `${header}\nquorum-node-forgets,total,90,Upheld`);
    const book = await decideGrades({ out: folder(), decisions: at('d.csv') });
    assert.match(summary(book), /total: 90 of 95, .*Ordeal: 85 of 95/);
  });
});

describe('the versions of the tests', () => {
  it('differ by a given rubric, its files or the release, but not by rubrics fitted to programs', () => {
    const count = (change: Partial<SubmissionGrade['rubric']>): number =>
      testVersions(bookOf([ana, { ...bo, rubric: { ...bo.rubric, ...change } }])).length;
    assert.equal(count({ hash: 'other' }), 1);
    assert.equal(count({ hash: 'other', isGiven: true }), 2);
    assert.equal(count({ filesHash: 'other' }), 2);
    const kept = carriedOver({ ...bookOf([ana]), release: '0' }, '1');
    assert.deepEqual(testVersions(bookOf([...kept, bo])), [['ana'], ['bo']]);
  });
});
