/** Examples of the marker's rules. Their laws are in laws.test.ts. */
import assert from 'node:assert/strict';
import type { Doubt, ItemGrade, RubricItem } from '../../../../harness/contract/grading.ts';
import type { Symptom } from '../../../../harness/contract/symptom.ts';
import { brokenItem, isDismissed, withheldItem } from '../../../../harness/grading/scoring/itemGrade.ts';
import { mark } from '../../../../harness/grading/scoring/mark.ts';
import type { NeededTrial } from '../../../../harness/grading/scoring/paper.ts';
import { durable, item } from '../items.ts';
import type { Result } from './examinations.ts';
import {
  allRecords,
  gradesFrom,
  marked,
  neededRecords,
  paperOf,
  statusesOf,
  type ResultOf,
} from './marked.ts';

/** By test, and `pace` for the measurement. All others hold. */
type Given = Readonly<Record<string, Result>>;
type Row = readonly [string, readonly RubricItem[], Given, string];

const paceTest = 'one-node-down';
const rubricOf = (items: readonly RubricItem[]) => ({ title: 'Lab', items });
const resultIn =
  (given: Given): ResultOf =>
  ({ name, isMeasurement }) =>
    given[isMeasurement ? 'pace' : name];
const graded = (items: readonly RubricItem[], given: Given): readonly ItemGrade[] =>
  marked(rubricOf(items), resultIn(given), paceTest);
const namesOf = (trials: readonly { name: string }[]): string => trials.map(({ name }) => name).join();
const violated = (...symptoms: Symptom[]): Result => ({ outcome: 'violated', symptoms });
const met = (result: Result): Result => ({ ...result, meetsOwnChecks: true });
const ofSecond = (one: RubricItem): RubricItem => ({ ...one, program: 'second' });

const reads = item('reads', { tests: ['stale-read'] });
const majority = item('majority', { tests: ['no-majority'] });
const versions = item('versions', { tests: ['late-writer'] });
const causes = item('causes', { tests: ['effect-before-cause'] });
const repair = item('repair', { tests: ['conflict', 'missed-twice'] });
const available = item('available', { tests: ['leader-down', 'leader-away'] });
const faults = item('faults', { random: {} });
const crashing = item('faults', { random: { crashesRequire: ['durable'] } });

const stale = violated('stale-read');
const diverged = violated('diverged');
const lost = violated('lost-write');
const outage: Result = { ...violated('incomplete'), isUnavailable: true };
const stuck: Result = { outcome: 'vacuous', isUnavailable: true };
const undecided: Result = { outcome: 'undecided' };
const unserved: Result = { ...undecided, isUnavailable: true };

function itGivesStatuses(rows: readonly Row[]): void {
  for (const [title, items, given, expected] of rows)
    it(title, () => assert.equal(statusesOf(graded(items, given)), expected));
}

describe('an item whose test has met its own checks', () => {
  const regular: RubricItem = { ...versions, guarantee: 'regular' };
  itGivesStatuses([
    ['passes a violation on', [versions, faults], { 'late-writer': met(lost) }, 'passed, failed'],
    [
      'passes on replicas that differ',
      [versions, faults],
      { 'late-writer': met(diverged) },
      'passed, failed',
    ],
    ['passes on a failure to recover', [versions, faults], { 'late-writer': met(stuck) }, 'passed, vacuous'],
    [
      'is withheld without a verdict',
      [versions, faults],
      { 'late-writer': met(undecided) },
      'withheld, passed',
    ],
    ['pays for its guarantee', [regular], { 'late-writer': met(lost) }, 'failed'],
    ['does not pay for recovery with its guarantee', [regular], { 'late-writer': met(stuck) }, 'passed'],
    [
      'pays for everything if it has random runs',
      [{ ...versions, random: {} }],
      { 'late-writer': met(stuck) },
      'vacuous',
    ],
    [
      'pays for a symptom that it owns',
      [repair, faults],
      { conflict: met(violated('diverged', 'stale-read')) },
      'failed, passed',
    ],
  ]);
});

describe('an item whose test shows another mistake', () => {
  const hidden = (one: RubricItem): RubricItem => ({ ...one, visibility: 'hidden' });
  itGivesStatuses([
    [
      'pays for an invariant without an owner',
      [versions],
      { 'late-writer': { ...violated(), brokenInvariant: 'durable-log' } },
      'failed',
    ],
    [
      'earns nothing if a missing refusal hides the answer',
      [causes],
      { 'effect-before-cause': violated('not-refused') },
      'failed',
    ],
    [
      'charges a hidden item if it is hidden too',
      [reads, majority].map(hidden),
      { 'no-majority': stale },
      'failed, passed',
    ],
    [
      'charges the owner of each symptom',
      [reads, majority, faults],
      { 'no-majority': violated('stale-read', 'aborted-read') },
      'failed, passed, failed',
    ],
    [
      'charges proven stale reads with replicas that differ',
      [reads, majority],
      { 'no-majority': diverged, 'stale-read': stale },
      'failed, passed',
    ],
    [
      'pays for those if reads are fresh',
      [reads, majority, faults],
      { 'no-majority': diverged },
      'passed, failed, passed',
    ],
  ]);

  it('gets back no more than a failed test of repair costs', () => {
    const items = [
      { ...repair, points: 4 },
      { ...causes, points: 10 },
    ];
    const pointsWith = (given: Given) =>
      graded(items, { 'effect-before-cause': diverged, ...given }).map(({ points }) => points);
    assert.deepEqual(pointsWith({}), [4, 0]);
    assert.deepEqual(pointsWith({ 'missed-twice': diverged }), [0, 4]);
  });
});

describe('a test whose preparation fails', () => {
  const blockedWrite = (...symptoms: Symptom[]): Given => ({
    'leader-down': outage,
    'effect-before-cause': violated(...symptoms, 'incomplete'),
  });
  itGivesStatuses([
    [
      'is blocked by a failed item of availability',
      [available, causes],
      blockedWrite('diverged'),
      'failed, blocked by available',
    ],
    [
      'fails if it has shown its own mistake',
      [available, causes],
      blockedWrite('wrong-result'),
      'failed, failed',
    ],
  ]);
});

describe('the measurement of the pace', () => {
  const same = item('same', { tests: [paceTest] });
  const aborted = violated('aborted-read');
  itGivesStatuses([
    ['charges an outage to availability', [available, durable], { pace: outage }, 'failed, passed'],
    [
      'does so despite a test that was set aside',
      [available, durable],
      { pace: outage, 'leader-away': { ...undecided, isSetAside: true } },
      'failed, passed',
    ],
    [
      'does so despite a test that was excused',
      [available, durable],
      { pace: outage, 'forgets-after-kill': stale },
      'failed, passed',
    ],
    [
      'is free if an item has run the same test',
      [available, durable, same],
      { pace: outage },
      'passed, passed, passed',
    ],
    [
      'is not free if that item has no points',
      [available, durable, { ...same, points: 0 }],
      { pace: outage },
      'failed, passed, passed',
    ],
    [
      'is free if only another program survives restarts',
      [available, ofSecond(durable)],
      { pace: outage },
      'passed, passed',
    ],
    [
      'is free if the program only failed to recover',
      [durable, faults],
      { pace: met(stuck) },
      'passed, passed',
    ],
  ]);

  it('adds nothing to an item that another violation has refuted', () => {
    const chargesWith = (given: Given): string => {
      const paper = paperOf(rubricOf([durable, majority, item('faults', { random: { runs: 2 } })]), paceTest);
      const grades = gradesFrom(paper, allRecords(paper, resultIn({ pace: aborted, ...given })));
      return namesOf(grades[2]!.trials.filter(({ isCharged }) => isCharged));
    };
    assert.equal(chargesWith({}), paceTest);
    assert.equal(chargesWith({ 'no-majority': stale }), 'no-majority');
    assert.equal(chargesWith({ 'seed 1': stale }), '');
  });
});

describe('a test without a verdict, after a proven outage', () => {
  const after = (result: Result): Given => ({ 'leader-down': outage, 'stale-read': result });
  itGivesStatuses([
    ['is lost if it was not served', [reads, available], after(unserved), 'blocked by available, failed'],
    ['is withheld otherwise', [reads, available], after(undecided), 'withheld, failed'],
    [
      'is withheld on a busy machine',
      [reads, available],
      after({ ...unserved, outcome: 'disturbed' }),
      'withheld, failed',
    ],
    ['is withheld for another program', [available, ofSecond(reads)], after(unserved), 'failed, withheld'],
    ['is not blocked by another program', [available, ofSecond(reads)], after(stuck), 'failed, vacuous'],
  ]);
});

describe('a doubt about the machine', () => {
  const doubt: Doubt = {
    why: 'Python may be too old',
    cause: { kind: 'toolchain' },
    tool: { name: 'python', version: '3.9.2' },
  };
  const doubted = { 'stale-read': { ...stale, doubts: [doubt] }, 'late-writer': lost };
  itGivesStatuses([
    ['withholds all that was lost', [reads, versions, majority], doubted, 'withheld, withheld, passed'],
    [
      'withholds what that blocks',
      [majority, reads, { ...faults, requires: ['reads'] }],
      doubted,
      'passed, withheld, withheld',
    ],
    ['is only about its own program', [reads, ofSecond(versions)], doubted, 'withheld, failed'],
    [
      'is ignored in an item that passed',
      [reads, versions],
      { ...doubted, 'stale-read': { doubts: [doubt] } },
      'passed, failed',
    ],
  ]);

  it('is given as the reason, beside the trials', () => {
    const { why, cause, trials } = graded([reads], doubted)[0]!;
    assert.deepEqual([why, cause, namesOf(trials)], [doubt.why, doubt.cause, 'stale-read']);
  });

  it('is dismissed only if the rubric states that version', () => {
    const stating = (python: string) => ({ ...rubricOf([reads]), toolchain: { python } });
    assert.equal(statusesOf(marked(stating('3.9'), resultIn(doubted))), 'failed');
    assert(!isDismissed(doubt, stating('3.12')));
    assert(!isDismissed({ why: doubt.why, cause: doubt.cause }, stating('3.9')));
  });
});

describe('an item that cannot be run', () => {
  const dependent = { ...reads, requires: ['versions'] };
  const rows: readonly (readonly [string, ItemGrade, Given, string])[] = [
    ['keeps its grade', withheldItem(reads, 'why'), {}, 'withheld'],
    ['pays for a violation that it owns', withheldItem(reads, 'why'), { 'no-majority': stale }, 'failed'],
    ['can be blocked', withheldItem(reads, 'why'), { 'late-writer': lost }, 'blocked'],
    ['stays broken', brokenItem(reads, 'why'), { 'late-writer': lost }, 'broken'],
    [
      'owes nothing to a doubt elsewhere',
      brokenItem(reads, 'why'),
      { 'late-writer': { ...lost, doubts: [{ why: 'why', cause: { kind: 'sandbox' } }] } },
      'broken',
    ],
  ];
  for (const [title, grade, given, expected] of rows)
    it(title, () => {
      const planned = paperOf(rubricOf([versions, majority, dependent]));
      const paper = { ...planned, plans: new Map(planned.plans).set('reads', grade) };
      assert.equal(gradesFrom(paper, neededRecords(paper, resultIn(given)))[2]!.status, expected);
    });
});

describe('the trials that a marking needs', () => {
  /** After the first `count` of them. */
  function neededAfter(
    count: number,
    items: readonly RubricItem[],
    given: Given = {},
  ): readonly NeededTrial[] {
    const paper = paperOf(rubricOf(items), paceTest);
    const marking = mark(paper, neededRecords(paper, resultIn(given)).slice(0, count));
    return 'needed' in marking ? marking.needed : [];
  }

  it('measure each program once, just before its pace matters', () => {
    const needed = neededAfter(0, [
      item('starts', { tests: ['write-and-read'] }),
      reads,
      majority,
      ofSecond(versions),
    ]);
    assert.equal(
      namesOf(needed),
      `write-and-read,${paceTest},stale-read,no-majority,${paceTest},late-writer`,
    );
    assert.deepEqual(needed[4], {
      item: 'versions',
      name: paceTest,
      isMeasurement: true,
      crashes: true,
      isUnlocked: true,
      isUnavailable: false,
    });
  });

  it('are unlocked once all that their item requires has passed', () => {
    const items = [reads, majority, { ...versions, requires: ['reads', 'majority'] }];
    assert.deepEqual(
      [1, 2, 3].map((count) => neededAfter(count, items).at(-1)!.isUnlocked),
      [false, false, true],
    );
    assert.equal(neededAfter(3, items, { 'stale-read': undecided })[0]!.isUnlocked, false);
  });

  it('crash nodes unless the tests of durability have failed', () => {
    const items = [reads, durable, crashing];
    assert.equal(neededAfter(0, items).at(-1)!.crashes, true);
    assert.equal(neededAfter(3, items, { 'stale-read': stale })[0]!.crashes, true);
    assert.equal(neededAfter(3, items, { 'forgets-after-kill': lost })[0]!.crashes, false);
  });

  const elsewhere = (result: Result): Given => ({
    conflict: violated('wrong-result'),
    'effect-before-cause': result,
  });
  const proofs: readonly (readonly [string, readonly RubricItem[], Given, boolean])[] = [
    ['its own replicas differed', [repair], { conflict: diverged }, true],
    ['that could excuse another item', [repair, causes], elsewhere(diverged), true],
    ['the other has another symptom', [repair, causes], elsewhere(stale), false],
    [
      'the other would still have no answer',
      [repair, causes],
      elsewhere(violated('diverged', 'incomplete')),
      false,
    ],
    [
      'the other is about that symptom',
      [repair, versions],
      { ...elsewhere({}), 'late-writer': diverged },
      false,
    ],
    ['it cannot pay for the other', [repair, ofSecond(causes)], elsewhere(diverged), false],
    ['only the measurement showed the symptom', [repair], { ...elsewhere({}), pace: diverged }, false],
    [
      'it has a proof',
      [{ ...repair, tests: ['missed-write', 'missed-twice'] }],
      { 'missed-write': diverged },
      false,
    ],
    [
      'a third item has a proof, since the program is also marked without that one',
      [item('third', { tests: ['missed-write'] }), repair, causes],
      { ...elsewhere(diverged), 'missed-write': diverged },
      true,
    ],
  ];
  for (const [title, items, given, expected] of proofs)
    it(`${expected ? 'include' : 'skip'} a lost item's test of repair if ${title}`, () => {
      const records = neededRecords(paperOf(rubricOf(items), paceTest), resultIn(given));
      assert.equal(
        records.some(({ name }) => name === 'missed-twice'),
        expected,
      );
    });

  it('skip the proof of a symptom that has only one cause', () => {
    const items = [item('reads', { tests: ['late-writer', 'stale-read'] })];
    assert.deepEqual(neededAfter(2, items, { 'late-writer': stale }), []);
  });
});

describe('the trials that a grade lists', () => {
  it('include the run on each runtime, of which the last decides', () => {
    const paper = paperOf(rubricOf([reads]));
    const record = allRecords(paper, () => undefined)[0]!;
    const runs = [...record.runs, { ...record.runs[0]!, ...stale }];
    const { status, trials } = gradesFrom(paper, [{ ...record, runs }])[0]!;
    assert.deepEqual([status, trials], ['failed', runs]);
  });

  it('leave out a random run that did not crash nodes as the item demands', () => {
    const paper = paperOf(rubricOf([durable, crashing]));
    const records = allRecords(paper, ({ crashes }) => (crashes ? undefined : stale));
    assert.equal(statusesOf(gradesFrom(paper, records)), 'passed, passed');
  });

  const rows: readonly Row[] = [
    ['a violation without an owner', [versions, majority], { 'no-majority': stale }, '- no-majority'],
    ['a violation in the measurement', [versions, majority], { pace: lost }, `${paceTest} -`],
    ['no violation that its owner pays for', [reads, majority], { 'no-majority': stale }, '- -'],
    ['no measurement without a verdict', [reads], { pace: undecided }, '-'],
  ];
  for (const [title, items, given, expected] of rows)
    it(`set apart ${title}`, () => {
      assert.equal(
        graded(items, given)
          .map(({ uncharged }) => (uncharged ? namesOf(uncharged) : '-'))
          .join(' '),
        expected,
      );
    });
});
