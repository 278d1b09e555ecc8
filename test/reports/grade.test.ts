import assert from 'node:assert/strict';
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { printedErrorIn } from '../../harness/store/upgrade.ts';
import type { Gradebook, GradedTrial } from '../../harness/contract/grading.ts';
import { feedbackOf, itemFeedback } from '../../harness/grading/exports/feedback.ts';
import { suitesOf } from '../../harness/grading/exports/suites.ts';
import { historyDataOf, type TimedOperation } from '../../reports/data/view.ts';
import { renderClass } from '../../reports/grade/class.tsx';
import { groupsByCause } from '../../reports/grade/causes.ts';
import { Advice } from '../../reports/panels/advice.tsx';
import { renderReport } from '../../reports/report.tsx';
import { languages } from '../../reports/story/languages.ts';
import { renderSubmission } from '../../reports/grade/submission.tsx';
import { itemGrade, submissionGrade } from '../harness/grading/exports/grades.ts';
import { syntheticRun } from './syntheticRun.ts';

const run = syntheticRun({ seed: 3, operations: 400, seconds: 5, faults: true, staleRead: true });
const trial: GradedTrial = {
  ...{ name: 'stale-read', outcome: 'violated', repeat: 'npm run jepsen -- --test stale-read', seconds: 2 },
  why: { en: 'n3 answered <b>39</b>', es: 'n3 respondió <b>39</b>' },
  advice: {
    en: [{ label: 'try', text: 'ask a majority' }],
    es: [{ label: 'intenta', text: 'pregunta a una mayoría' }],
  },
  evidence: 'run-1',
};
const { why = '' } = trial;
const title = { en: 'Reads are fresh', es: 'Lecturas al día' };
const grade = submissionGrade('ana & bo', [
  itemGrade('reads', 0, { title, why, trials: [trial] }),
  itemGrade('writes', 10, { title: 'Writes stay' }),
  itemGrade('secret', 0, { title: 'A secret', why: 'the secret', visibility: 'hidden' }),
]);
const book: Gradebook = {
  version: 1,
  release: '1',
  sandbox: 'none',
  submissions: [grade],
  missing: ['Eva'],
  reconciliation: { leftOver: [], submissions: 1, ungraded: [], dropped: [] },
};

describe('the page of a submission', () => {
  const page = (language: string): string =>
    renderSubmission({ grade, book, language, evidence: new Map([['run-1', run]]) });

  it('says what to fix, with the counterexample, in the language of the course', () => {
    const [en, es] = [page('en'), page('es')];
    for (const text of [
      '10 of 30',
      'Reads are fresh',
      'ask a majority',
      '--test stale-read',
      '<svg class="lanes"',
    ])
      assert(en.includes(text), text);
    for (const text of [
      '<html lang="es">',
      '10 de 30',
      'Lecturas al día',
      'n3 respondió',
      'pregunta a una mayoría',
    ])
      assert(es.includes(text), text);
  });

  it('shows what the program printed, if an earlier release stored no error of it', () => {
    const results = { ...run.results, warnings: ['n1 printed: KeyError: 7'] };
    const evidence = new Map([['run-1', { ...run, results, printed: printedErrorIn(results) }]]);
    assert.match(renderSubmission({ grade, book, language: 'en', evidence }), /Program output.*KeyError: 7/);
  });

  it('shows the calls behind a failure, and the list that 1.2.0 stored in their place', () => {
    const tree = { kind: 'source', label: 'In the program', text: '\nn1\n  f (a.py:1)' } as const;
    assert.match(renderToString(h(Advice, { parts: [tree] })), /<div>n1<\/div><code> {2}f \(a.py:1\)</);
    const part = {
      kind: 'source',
      label: 'In the program',
      text: '\nf (a.py:1): ran\ng (a.py:2): ran',
    } as const;
    assert.match(renderToString(h(Advice, { parts: [part] })), /f \(a.py:1\): ran.*g \(a.py:2\): ran/);
  });

  it('shows a broken promise beside the loss, with the hint of its item', () => {
    const brokenPromise = { rule: 'delivered', item: 'handoff' } as const;
    const uncharged = [{ ...trial, name: 'search', why: 'The write never arrived', brokenPromise }];
    const lost = itemGrade('levels', 0, { status: 'failed', why: 'A stale read', trials: [trial] });
    const earned = { ...itemGrade('handoff', 8, { uncharged, hints: ['hint-kept'] }), max: 8 };
    const pageOf = (...items: (typeof lost)[]): string =>
      renderSubmission({ grade: submissionGrade('eva', items), book, language: 'en', evidence: new Map() });
    assert.match(
      pageOf(lost, earned),
      /A stale read.*Probably the same mistake.*never arrived.*hint-kept.*<\/article>.*despite the violation/s,
    );
    assert.doesNotMatch(pageOf(lost, earned), /costs no points/);
    assert.match(pageOf(earned), /costs no points.*never arrived/s);
  });

  it('shows what failed in a withheld item', () => {
    const anomalies = [{ kind: 'assertion', ops: [0], explanation: 'the lock has two owners' }];
    const checkers = { test: { valid: false, anomalies, stats: {} } };
    const asserted = { ...run, results: { ...run.results, checkers, deciding: ['test'] } };
    for (const [outcome, stored, expected] of [
      ['violated', run, /Observed.*n3 answered.*--test stale-read/s],
      ['disturbed', asserted, /Observed.*the lock has two owners/s],
    ] as const) {
      const item = itemGrade('reads', 0, {
        status: 'withheld',
        why: 'The machine was busy',
        trials: [{ ...trial, outcome }],
      });
      const evidence = new Map([['run-1', stored]]);
      const html = renderSubmission({
        grade: submissionGrade('eva', [item]),
        book,
        language: 'en',
        evidence,
      });
      assert.match(html, expected);
    }
  });

  it('leaves out a hint about a fault that did not precede the failure', () => {
    const calm = syntheticRun({ seed: 3, operations: 400, seconds: 5, faults: false, staleRead: true });
    const hints = [
      'hint-always',
      { en: 'hint-cut', after: ['partition'] },
      { en: 'hint-kill', after: ['kill'] },
    ];
    const hinted = submissionGrade('eva', [itemGrade('reads', 0, { hints, trials: [trial] })]);
    const shownIfCutAt = (timeNs: number): unknown => {
      const cut = {
        index: calm.history.length,
        timeNs,
        process: 'nemesis',
        type: 'info',
        f: 'start-partition',
        value: {},
      } as const;
      const evidence = new Map([['run-1', { ...calm, history: [...calm.history, cut] }]]);
      return renderSubmission({ grade: hinted, book, language: 'en', evidence }).match(/hint-\w+/g);
    };
    assert.deepEqual(shownIfCutAt(0), ['hint-always', 'hint-cut']);
    assert.deepEqual(shownIfCutAt(60e9), ['hint-always']);
  });

  it('keeps the fix in the feedback and as the common cause when a lost write follows it', () => {
    const items = ['k1', 'k2'].map((key) => {
      const rows = [
        { label: 'Fix', text: 'wait for a majority' },
        { label: `Lost write (${key})`, text: `${key} was lost` },
      ];
      return itemGrade(key, 0, { trials: [{ ...trial, advice: { en: rows } }] });
    });
    assert.equal(groupsByCause(items).length, 1);
    assert.match(itemFeedback(items[0]!, 'en'), /Fix: wait for a majority$/);
    for (const steps of [' cut off n1; write 1 at n2', '\ncut off n1\nwrite 1 at n2, sent {"a":"; "}']) {
      const advice = { en: [{ label: 'Test', text: `t looks for a program that errs. Its steps:${steps}` }] };
      const trials = items[0]!.trials.map((trial) => ({ ...trial, advice }));
      assert.match(itemFeedback({ ...items[0]!, trials }, 'en'), /Test: t looks for a program that errs$/);
    }
    const text = 't. Its steps:\nkill n3; cut off n1\nwrite 1 at n2, sent {"a":"<; "}, got {"b":[1,…';
    assert.match(
      renderToString(h(Advice, { parts: [{ label: 'Test', text }] })).replaceAll('&quot;', '"'),
      /"with-bodies"><li>kill n3<\/li><li>cut off n1<\/li><li>write 1 at n2, sent <code>{"a":"&lt;; "}<\/code>, got <code>{"b":\[1,…<\/code>/,
    );
    const lost = submissionGrade('eva', items);
    assert.match(renderSubmission({ grade: lost, book, language: 'en', evidence: new Map() }), /k1 was lost/);
  });

  it('numbers the steps of a long test', () => {
    for (const { language, labels, test } of Object.values(languages)) {
      const listedOf = (count: number): number => {
        const steps = Array.from({ length: count }, () => ({ kind: 'wait', ms: 7 }) as const);
        const advice = { [language]: [{ label: labels.test, text: test('any', steps, 'waits; and fails') }] };
        const failed = submissionGrade('eva', [itemGrade('reads', 0, { trials: [{ ...trial, advice }] })]);
        const html = renderSubmission({ grade: failed, book, language, evidence: new Map() });
        return [...html.matchAll(/<li>\w+ 7 ms<\/li>/g)].length;
      };
      assert.deepEqual([4, 50].map(listedOf), [0, 50]);
    }
  });

  it('gives a repeat command for a program that does not start, unless its item is hidden', () => {
    const problem = { kind: 'start', explanation: 'n1 exited' } as const;
    const trials = [
      { ...trial, outcome: 'broken', repeat: 'npx --no-install ordeal jepsen . --seed 7', problem },
    ] as const;
    const pageWith = (visibility: 'visible' | 'hidden'): string => {
      const own = { ...submissionGrade('eva', [itemGrade('starts', 0, { trials, visibility })]), problem };
      return renderSubmission({ grade: own, book, language: 'es', evidence: new Map() });
    };
    assert.match(pageWith('visible'), /--seed 7 --language es.*Ejecútalo en tu carpeta/);
    assert.doesNotMatch(pageWith('hidden'), /--seed 7/);
  });

  it('names the student, lists omitted items, and separates withheld points from lost ones', () => {
    const tests = ['one', 'two'].map((name) => ({ name, why: 'needs 5 nodes' }));
    const own = {
      ...submissionGrade('garcia_501', [
        itemGrade('clocks', 0, { status: 'withheld' }),
        itemGrade('secret', 10, { visibility: 'hidden' }),
      ]),
      student: 'Ana García',
      omitted: [
        { id: 'durable', title: 'Durability', points: 5, tests },
        { id: 'secret', title: 'A secret', tests },
      ],
    };
    const html = renderSubmission({ grade: own, book, language: 'en', evidence: new Map() });
    for (const text of [
      'Ana García',
      '? of 10',
      'its 5 points are excluded',
      '<code>one, two</code>: needs 5 nodes',
    ])
      assert(html.includes(text), text);
    assert.doesNotMatch(html, /What to fix|A secret/);
  });

  it('shows the repro command and advice of the trial that decided the item', () => {
    const others = [
      { ...trial, outcome: 'held' as const, repeat: 'the first' },
      { ...trial, repeat: 'the second' },
      { ...trial, repeat: 'the third', advice: { en: [{ label: 'try', text: 'something else' }] } },
    ];
    const lost = submissionGrade('ana', [itemGrade('reads', 0, { why, trials: others })]);
    const page = renderSubmission({ grade: lost, book, language: 'en', evidence: new Map() });
    for (const text of ['the second', 'ask a majority']) assert(page.includes(text), text);
    for (const text of ['the third', 'something else']) assert(!page.includes(text), text);
    assert.match(feedbackOf(lost, 'en'), /ask a majority$/);
  });

  it('folds an item under an earlier one with the same likely cause', () => {
    const items = ['reads', 'durable'].map((id) => itemGrade(id, 0, { title: id, why, trials: [trial] }));
    const lost = submissionGrade('ana', items);
    const page = renderSubmission({ grade: lost, book, language: 'en', evidence: new Map([['run-1', run]]) });
    assert.equal(page.split('<article').length, 2);
    assert.match(page, /<article id="reads">.*probably have the same cause.*<details>.*<div id="durable">/s);
  });

  it('folds blocked items under the item that shows their cause, even a later one', () => {
    const lost = submissionGrade('ana', [
      itemGrade('reads', 0, { status: 'blocked', blockedBy: 'available' }),
      itemGrade('other', 0, { why: 'another mistake' }),
      itemGrade('available', 0, { why, trials: [trial] }),
      itemGrade('repair', 0, { status: 'blocked', blockedBy: 'reads' }),
    ]);
    const page = renderSubmission({ grade: lost, book, language: 'en', evidence: new Map() });
    const order = [
      ...page.matchAll(/<(article|details)(?:><summary>(?:(?!<\/summary>).)*<\/summary><div)? id="(\w+)"/g),
    ].map(([, tag, id]) => `${tag} ${id}`);
    assert.deepEqual(order, ['article other', 'article available', 'details reads', 'details repair']);
  });

  it('holds no counterexample or advice against a blocked item', () => {
    const blocked = itemGrade('reads', 0, { status: 'blocked', why: 'could not be tested', trials: [trial] });
    const lost = submissionGrade('ana', [blocked]);
    const page = renderSubmission({ grade: lost, book, language: 'en', evidence: new Map([['run-1', run]]) });
    assert.match(page, /--test stale-read/);
    assert.doesNotMatch(page, /<svg class="lanes"|ask a majority/);
    assert.match(feedbackOf(lost, 'en'), /\. Could not be tested$/);
  });

  it('draws the write that a read lacks, and the faults between them', () => {
    const {
      operations,
      bands: [fault],
    } = historyDataOf(run.history);
    const isDone = (f: string) => (each: TimedOperation) =>
      each.outcome === 'ok' && each.operation.invocation.f === f;
    const write = operations.findLast((each) => isDone('write')(each) && each.endNs < fault!.fromNs)!;
    const read = operations.find((each) => isDone('read')(each) && each.startNs > fault!.toNs)!;
    const { key } = write.operation.invocation;
    const reading = [read.operation.invocation, read.operation.completion!];
    const writing = [write.operation.invocation, write.operation.completion!];
    const history = run.history.flatMap((op) => {
      if (reading.includes(op)) return { ...op, key: key!, value: null };
      return op.process === 'nemesis' || writing.includes(op) ? op : [];
    });
    const ops = reading.map(({ index }) => index);
    const anomalies = [
      { kind: 'not-repaired', key: key!, ops, minimal: ops, explanation: 'it returned null' },
    ];
    const checkers = { expectations: { valid: false, anomalies, stats: {} } };
    const evidence = new Map([['run-1', { ...run, history, results: { ...run.results, checkers } }]]);
    const html = renderSubmission({ grade, book, language: 'en', evidence });
    assert.match(
      html,
      /class="band-label".*class="bar-label"[^>]*>write .*✗ read → null.*The acknowledged write/s,
    );
    const page = renderReport(evidence.get('run-1')!);
    assert.match(page, /id="counterexample".*class="bar-label"[^>]*>write .*✗ read → null.*<\/header>/s);
  });

  it('shows a mark below the maximum as a share, and a blocked item apart from a failed one', () => {
    const items = [itemGrade('a', 10), itemGrade('b', 0), itemGrade('c', 0, { status: 'blocked' })];
    const own = submissionGrade('ana', items);
    const html = renderSubmission({ grade: own, book, language: 'en', evidence: new Map() });
    assert.match(
      html,
      /stroke-dasharray="10 30".*<li class="full">.*<li class="lost">.*<li class="blocked">/s,
    );
    assert.doesNotMatch(html, /class="icon invalid"/);
    assert.match(renderClass({ ...book, submissions: [own] }, 'en'), /✓ 10.*✗ 0.*⊘ 0/s);
  });

  it("starts the feedback's sentences with a capital, unless they start with a name", () => {
    assert.match(feedbackOf(grade, 'en'), /\. n3 answered .*\. Try: ask/);
  });

  it("starts with the item that lost most, and with its program's error", () => {
    const error = {
      kind: 'errors',
      label: 'Program error',
      text: 'n1 exited at a.py:4: TypeError: <b>',
    } as const;
    const lines = { kind: 'source', label: 'Source', text: '\na.py:4 merge(x)' } as const;
    const trials = [{ ...trial, advice: { en: [error, lines] } }];
    const lost = submissionGrade('eva', [
      itemGrade('small', 0, { max: 4, why: 'a little' }),
      itemGrade('large', 0, { max: 20, why: 'a lot', trials }),
    ]);
    assert.match(
      renderSubmission({ grade: lost, book, language: 'en', evidence: new Map() }),
      /a\.py:4: <code>TypeError: &lt;b><\/code>.*a lot.*<div>a\.py:4 merge\(x\)<.*a little/s,
    );
    assert.match(
      feedbackOf(lost, 'en'),
      /TypeError: <b>\. A lot\n {2}Source:\n {4}a\.py:4 merge\(x\)\n.*A little$/,
    );
  });

  it('escapes program output, and does not reveal hidden items', () => {
    assert(page('en').includes('n3 answered &lt;b>39&lt;/b>'));
    assert(!page('en').includes('secret'));
    assert(page('en').includes('Hidden tests'));
  });
});

describe('the index of a class', () => {
  it('lists each submission with its points, and the students who submitted nothing', () => {
    const page = renderClass(book, 'en');
    for (const text of ['submissions/ana%20%26%20bo/report.html', '<b>10</b> / 30', 'Eva', '✗ 0', '✓ 10'])
      assert(page.includes(text), text);
  });

  it('remarks on a verbatim solution, which the report of its student does not', () => {
    const own = { ...grade, copies: [{ unit: 'g-counter', of: 'solution' }] } as const;
    assert.match(renderClass({ ...book, submissions: [own] }, 'en'), /verbatim solution/);
    assert.doesNotMatch(
      renderSubmission({ grade: own, book, language: 'en', evidence: new Map() }),
      /verbatim/,
    );
  });

  it('has a column for each unit, whose items are headed by their titles', () => {
    const unit = { id: 'quorum', title: { en: 'Quorums', es: 'Quórums' } };
    const counter = { id: 'counter', title: 'Contador' };
    const items = [
      ...grade.items.map((item) => ({ ...item, unit })).slice(0, 2),
      itemGrade('adds', 10, { unit: counter }),
      itemGrade('merges', 0, { unit: counter, status: 'withheld' }),
    ];
    const page = renderClass({ ...book, submissions: [submissionGrade('ana', items)] }, 'es');
    const [units, quorums] = page
      .match(/<table.*?<\/tbody>/gs)!
      .map((table) => table.replaceAll(/(<("[^"]*"|[^>"])*>)+/g, '|'));
    assert.equal(units, '|entrega|nota|Quórums|sobre 20|Contador|sobre 20|ana|?| / 40|~ 10|? |');
    assert.equal(quorums, '|entrega|Lecturas al día|sobre 10|Writes stay|sobre 10|ana|✗ 0|✓ 10|');
  });

  it('heads columns by their ids if a title is a sentence', () => {
    const title = 'A new leader takes over after the old one has crashed';
    const submissions = [submissionGrade('ana', [itemGrade('takes-over', 0, { title })])];
    assert.match(
      renderClass({ ...book, submissions }, 'en'),
      />takes-over<\/button>.*<dt>takes-over<\/dt> <dd>A new leader/s,
    );
  });

  it("shows points with the language's decimal mark, and sorts by plain numbers", () => {
    const submissions = [submissionGrade('ana', [itemGrade('reads', 2.5, { max: 7.5 })])];
    const [en, es] = ['en', 'es'].map((language) => renderClass({ ...book, submissions }, language));
    assert.match(en, /out of 7\.5<.*<b>2\.5<\/b> \/ 7\.5<.*~ 2\.5</s);
    assert.match(es, /sobre 7,5<.*<b>2,5<\/b> \/ 7,5<.*~ 2,5</s);
    assert.deepEqual(es.match(/(?<=data-value=")[^"]*/g), ['2.5', '2.5']);
  });

  it('ranks the failed items, with their most common cause', () => {
    const submissions = (['failed', 'blocked', 'withheld', 'broken'] as const).map((status, at) => {
      const advice = { en: [{ label: 'Likely cause', text: at === 0 ? 'rare' : 'usual' }] };
      const reads = itemGrade('reads', 0, { trials: [{ ...trial, advice }] });
      return submissionGrade(status, [itemGrade('writes', 0, { status }), reads]);
    });
    const page = renderClass({ ...book, submissions }, 'en');
    assert.match(page, /4 of 4 failed:<\/b> reads<p>Likely cause in 3: usual.*1 of 3 failed:<\/b> writes/);
  });

  it('shows why a program does not run, with a hint', () => {
    const why = 'node n1 exited with code 1\n  command: python3 node.py\n  hint: install its package';
    const broken = submissionGrade('eva', [itemGrade('starts', 0, { status: 'broken', why })]);
    const page = renderClass({ ...book, submissions: [broken] }, 'en');
    assert.match(page, /that do not run.*eva.*exited with code 1.*hint: install its package/s);
    const unread = submissionGrade('bo', [
      itemGrade('starts', 0, { status: 'broken', why: 'submission.json:\n  line 3: a comma is missing' }),
    ]);
    assert.match(renderClass({ ...book, submissions: [unread] }, 'en'), /bo<\/a>: [^<]*a comma is missing/);
  });

  it('lists the items that need manual review', () => {
    const open = submissionGrade('cleo', [
      itemGrade('reads', 0, { status: 'withheld', why: 'the machine was busy' }),
    ]);
    assert.match(
      renderClass({ ...book, submissions: [open] }, 'en'),
      /cleo<\/a>, reads: the machine was busy/,
    );
  });
});

describe('the CI output of grading', () => {
  it('reports an error for a submission that could not be tested', () => {
    const lost = itemGrade('reads', 0, { status: 'broken', why: 'it has no submission.json' });
    const [suite] = suitesOf([submissionGrade('eva', [lost])], 'en');
    assert.deepEqual(
      suite?.cases.map(({ outcome, message }) => [outcome, message]),
      [['error', '0 of 10. It has no submission.json']],
    );
  });
});

describe('a page of a program with environment variables', () => {
  const env = { DB_URL: 'hunter2' };
  const repeat = `npm run jepsen -- --rules '${JSON.stringify({ env })}'`;

  it("gives their names, but not their values, in a student's report", () => {
    const own = submissionGrade('ana', [itemGrade('reads', 0, { why, trials: [{ ...trial, repeat }] })]);
    const page = renderSubmission({ grade: own, book, language: 'en', evidence: new Map() });
    assert.match(page, /DB_URL/);
    assert.doesNotMatch(page, /hunter/);
  });

  it("does the same in a run's report", () => {
    const manifest = { name: 'store', run: ['sh', '-c', 'DB_PASSWORD=hunter3 ./store'], env };
    const config = { ...run.config, submission: { folder: '/store', manifest } } as typeof run.config;
    const page = renderReport({ ...run, config, results: { ...run.results, repro: repeat } });
    assert.match(page, /DB_PASSWORD=….*DB_URL/);
    assert.doesNotMatch(page, /hunter/);
  });
});
