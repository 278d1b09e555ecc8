/** Failures that switch off other trials, and so could raise a mark. */
import assert from 'node:assert/strict';
import { sumOf, textIn } from '../../../../harness/contract/grading.ts';
import { loadRubric } from '../../../../harness/grading/rubrics/select.ts';
import type { Result } from './examinations.ts';
import { marked, neededRecords, paperOf, type ResultOf } from './marked.ts';

// These made-up trials show no state.
const { state: _, ...raft } = loadRubric('raft');
const stale: Result = { outcome: 'violated', symptoms: ['stale-read'], meetsOwnChecks: true };
const lost: Result = { outcome: 'violated', symptoms: ['lost-write'] };
const notRefused: Result = { outcome: 'violated', symptoms: ['not-refused'] };

function byName(results: Record<string, Result>): ResultOf {
  return ({ name }) => results[name];
}

function scoreOf(resultOf: ResultOf, rubric = raft) {
  return sumOf(marked(rubric, resultOf), 'points');
}

describe('a violation that another item owns', () => {
  it('is found although an earlier test has lost its item', () => {
    assert.equal(scoreOf(byName({ 'partition-during-write': stale })), 80);
    assert.equal(scoreOf(byName({ 'partition-during-write': stale, 'no-majority': notRefused })), 65);
  });

  it('is found although its item is blocked', () => {
    const items = [
      { id: 'a', title: 'A', points: 1, tests: ['confirmed-too-early'] },
      { id: 'b', title: 'B', points: 1, tests: ['no-majority'], requires: ['a'] },
      { id: 'c', title: 'C', points: 20, tests: ['stale-read'] },
    ];
    const rubric = { title: 'Lab', items };
    assert.equal(scoreOf(byName({ 'no-majority': stale }), rubric), 2);
    assert.equal(scoreOf(byName({ 'no-majority': stale, 'confirmed-too-early': lost }), rubric), 0);
  });

  it('is looked for without changing why the item was lost', () => {
    const results = byName({ 'no-majority': notRefused, 'partition-during-write': { outcome: 'broken' } });
    assert.ok(neededRecords(paperOf(raft), results).some(({ name }) => name === 'partition-during-write'));
    assert.equal(marked(raft, results).find(({ id }) => id === 'majority')!.status, 'failed');
  });

  it('is not looked for once no item has points to lose', () => {
    const records = neededRecords(paperOf(raft), byName({ 'write-and-read': { outcome: 'violated' } }));
    assert.equal(records.length, 1);
  });
});

describe('a failed test of repair', () => {
  it('does not spare the other trials of an item that needs only one pass', () => {
    const diverged: Result = { outcome: 'violated', symptoms: ['diverged'] };
    const items = [
      { id: 'a', title: 'A', points: 1, tests: ['missed-while-away'] },
      { id: 'b', title: 'B', points: 5, tests: ['effect-before-cause'], random: {}, policy: { atLeast: 1 } },
    ];
    const rubric = { title: 'Lab', items };
    assert.equal(
      scoreOf(({ item }) => (item === 'b' ? diverged : undefined), rubric),
      1,
    );
    assert.equal(
      scoreOf(() => diverged, rubric),
      1,
    );
  });
});

describe('a failure that needs a crash', () => {
  const withCrashes: ResultOf = ({ item, crashes }) => (item === 'faults' && crashes ? lost : undefined);

  it('costs no more than a lack of durability, and its item says so', () => {
    const { status, points, why } = marked(raft, withCrashes).at(-1)!;
    assert.deepEqual([status, points], ['failed', 5]);
    assert.match(textIn(why!, 'en'), /only in runs that crash nodes/);
    assert.equal(scoreOf(withCrashes), 90);
    assert.equal(
      scoreOf((trial) => (trial.item === 'durable' ? lost : withCrashes(trial))),
      90,
    );
  });

  it('is not said to have earned nothing by an item that requires its own', () => {
    const later = { id: 'later', title: 'Later', points: 3, tests: ['write-and-read'], requires: ['faults'] };
    const [faults, blocked] = marked({ ...raft, items: [...raft.items, later] }, withCrashes).slice(-2);
    assert.deepEqual([faults!.points, blocked!.points], [8, 0]);
    assert.match(textIn(blocked!.why!, 'en'), /^requires “.*”, which does not pass when nodes crash$/);
  });

  it('costs the whole item if it also happens without one', () => {
    assert.equal(
      scoreOf(({ item }) => (item === 'faults' ? lost : undefined)),
      85,
    );
  });

  it('is withheld, and still shown, if the runs without crashes are inconclusive', () => {
    const late: Result = { outcome: 'undecided', why: 'out of time' };
    const { status, why, trials } = marked(raft, (trial) => (trial.crashes ? withCrashes(trial) : late)).at(
      -1,
    )!;
    assert.deepEqual([status, why], ['withheld', 'out of time']);
    assert.deepEqual(
      trials.map(({ outcome }) => outcome),
      ['violated', 'undecided'],
    );
  });

  it('is not said to have earned nothing while it is withheld', () => {
    const later = { id: 'later', title: 'Later', points: 3, tests: ['write-and-read'], requires: ['faults'] };
    const late: Result = { outcome: 'undecided', why: 'out of time' };
    const rubric = { ...raft, items: [...raft.items, later] };
    const [faults, blocked] = marked(rubric, (trial) => (trial.crashes ? withCrashes(trial) : late)).slice(
      -2,
    );
    assert.equal(faults!.status, 'withheld');
    assert.match(textIn(blocked!.why!, 'en'), /^requires “.*”, which does not pass when nodes crash$/);
  });

  it('costs the cheapest of 30 items for durability, without trying every subset', () => {
    const durable = Array.from({ length: 30 }, (_, at) => ({
      id: `d${at}`,
      title: 'Durable',
      points: 31 - at,
      tests: ['followers-forget'],
    }));
    const random = { crashesRequire: durable.map(({ id }) => id) };
    const items = [...durable, { id: 'faults', title: 'Faults', points: 15, random }];
    assert.equal(marked({ title: 'Lab', items }, withCrashes).at(-1)!.points, 13);
  });

  it('is reported although durability is worth nothing', () => {
    const items = raft.items.map((item) => (item.id === 'durable' ? { ...item, points: 0 } : item));
    const { status, points, uncharged = [] } = marked({ ...raft, items }, withCrashes).at(-1)!;
    assert.deepEqual([status, points], ['passed', 15]);
    assert.deepEqual(
      uncharged.map(({ symptoms }) => symptoms),
      [['lost-write']],
    );
  });

  it('costs a program that forgets its data nothing more', () => {
    assert.equal(scoreOf(byName({ 'forgets-after-kill': lost, 'followers-forget': stale })), 90);
  });
});
