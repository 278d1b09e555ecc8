import assert from 'node:assert/strict';
import {
  textIn,
  type Policy,
  type RubricItem,
  type GradedTrial,
  type TrialOutcome,
} from '../../../../harness/contract/grading.ts';
import { inEveryLanguage, message } from '../../../../harness/contract/messages/index.ts';
import {
  blockedItem,
  brokenItem,
  failedPrerequisite,
  gradeOfItem,
  isDecided,
  unimplementedItem,
  withheldItem,
  withPointsLeft,
} from '../../../../harness/grading/scoring/itemGrade.ts';

const item = (policy?: Policy): RubricItem => ({
  id: 'a',
  title: 'A',
  points: 10,
  ...(policy !== undefined && { policy }),
});
const trialsOf = (...outcomes: readonly TrialOutcome[]): readonly GradedTrial[] =>
  outcomes.map((outcome, at) => ({ name: `${at}`, outcome, why: outcome, repeat: '', seconds: 1 }));
const graded = (policy: Policy, ...outcomes: readonly TrialOutcome[]): string => {
  const { points, status, why } = gradeOfItem(item(policy), trialsOf(...outcomes), outcomes.length);
  return `${points} ${status}${why === undefined ? '' : `: ${textIn(why, 'en')}`}`;
};

describe('an item without trials', () => {
  it('earns nothing, says why, and keeps what the rubric says about it', () => {
    const hinted = { ...item(), hints: { 'stale-read': 'Read the paper' } };
    const common = {
      id: 'a',
      title: 'A',
      max: 10,
      visibility: 'visible',
      hints: hinted.hints,
      points: 0,
      trials: [],
    };
    assert.deepEqual(brokenItem(hinted, 'x'), { ...common, status: 'broken', why: 'x' });
    assert.deepEqual(unimplementedItem(hinted, 'x'), { ...common, status: 'failed', why: 'x' });
    assert.deepEqual(withheldItem(hinted, 'x'), { ...common, status: 'withheld', why: 'x' });
    const failed = brokenItem({ ...item(), title: { es: 'Arranca', en: 'Starts' } }, 'x');
    assert.deepEqual(blockedItem(hinted, failed), {
      ...common,
      status: 'blocked',
      blockedBy: 'a',
      why: {
        en: 'requires “Starts”, which earned no points',
        es: 'requiere «Arranca», que no obtuvo puntos',
      },
    });
  });
});

describe('the points of an item', () => {
  it('are awarded in full if every trial held', () => {
    assert.equal(graded('all', 'held', 'held'), '10 passed');
  });

  it('do not depend on a test whose situation did not arise, unless there is no other evidence', () => {
    const aside = { ...trialsOf('undecided')[0]!, isSetAside: true } as const;
    const cases: readonly (readonly [Policy, readonly TrialOutcome[], string])[] = [
      ['all', ['held'], '10 passed'],
      ['all', ['violated'], '0 failed'],
      ['all', ['held', 'undecided'], '0 withheld'],
      ['all', [], '0 withheld'],
      ['proportional', ['held', 'violated'], '5 failed'],
      ['proportional', [], '0 withheld'],
      [{ atLeast: 2 }, ['held'], '10 passed'],
      [{ atLeast: 1 }, ['violated'], '0 failed'],
      [{ atLeast: 2 }, ['held', 'violated'], '0 withheld'],
      [{ atLeast: 2 }, ['held', 'held', 'violated'], '10 passed'],
      [{ atLeast: 3 }, ['held', 'violated', 'violated'], '0 failed'],
    ];
    for (const [policy, others, expected] of cases) {
      const { points, status } = gradeOfItem(
        item(policy),
        [aside, ...trialsOf(...others)],
        others.length + 1,
      );
      assert.equal(`${points} ${status}`, expected, JSON.stringify([policy, others]));
    }
  });

  it('are lost after one violation, even if other trials are inconclusive', () => {
    assert.equal(graded('all', 'held', 'violated'), '0 failed: violated');
    assert.equal(graded('all', 'undecided', 'violated'), '0 failed: violated');
  });

  it('are withheld if a trial is inconclusive or the machine was overloaded', () => {
    assert.equal(graded('all', 'held', 'undecided'), '0 withheld: undecided');
    assert.equal(graded({ atLeast: 1 }, 'disturbed', 'violated'), '0 withheld: disturbed');
  });

  it('come with the cause of a trial only if they are withheld', () => {
    const cause = { kind: 'overload' } as const;
    const causes = trialsOf('disturbed', 'violated').map(
      (trial) => gradeOfItem(item(), [{ ...trial, cause }], 1).cause,
    );
    assert.deepEqual(causes, [cause, undefined]);
  });

  it('are not awarded for runs that were vacuous or did not start', () => {
    assert.equal(graded('all', 'vacuous', 'vacuous'), '0 vacuous: vacuous');
    assert.equal(graded('all', 'broken'), '0 broken: broken');
  });

  it('are divided among the trials under the proportional policy', () => {
    assert.equal(graded('proportional', 'held', 'held', 'violated'), '6.66 failed: violated');
    assert.equal(graded('proportional', 'held', 'undecided'), '0 withheld: undecided');
  });

  it('are awarded once enough trials hold under the atLeast policy', () => {
    assert.equal(graded({ atLeast: 2 }, 'held', 'violated', 'held'), '10 passed');
    assert.equal(graded({ atLeast: 2 }, 'held', 'violated', 'violated'), '0 failed: violated');
    assert.equal(graded({ atLeast: 1 }, 'held', 'undecided'), '10 passed');
  });
});

describe('a failed item that keeps points', () => {
  const note = inEveryLanguage(message('promise.paid-in-part'));

  it('gives its reason and then the explanation, both in each language', () => {
    const reason = message('all-fell-silent');
    const { en, es } = inEveryLanguage(reason);
    const { points, why } = withPointsLeft(brokenItem(item(), reason), 0.1 + 0.2);
    assert.deepEqual([points, why], [0.3, { en: `${en}. ${note.en}`, es: `${es}. ${note.es}` }]);
  });

  it('does not repeat the full stop of a reason', () => {
    const { why } = withPointsLeft(unimplementedItem(item(), { en: 'No a.js.', es: 'Falta a.js' }), 1);
    assert.deepEqual(why, { en: `No a.js. ${note.en}`, es: `Falta a.js. ${note.es}` });
  });

  it('gets no explanation if they round to nothing', () => {
    const lost = brokenItem(item(), 'x');
    assert.deepEqual(withPointsLeft(lost, 0.004), lost);
  });
});

describe('an item with prerequisites', () => {
  const blocking = (points: number, ...outcomes: readonly TrialOutcome[]): string | undefined =>
    failedPrerequisite({ ...item(), id: 'b', requires: ['a'] }, [
      gradeOfItem({ ...item(), points }, trialsOf(...outcomes), outcomes.length),
    ])?.id;

  it('is blocked by a failed prerequisite, even one worth 0 points', () => {
    assert.deepEqual([blocking(10, 'violated'), blocking(0, 'violated')], ['a', 'a']);
    assert.deepEqual([blocking(10, 'held'), blocking(0, 'held')], [undefined, undefined]);
  });

  it('is not blocked by a prerequisite with some points, nor by an item that it does not require', () => {
    const partly = gradeOfItem(item('proportional'), trialsOf('held', 'violated'), 2);
    assert.equal(failedPrerequisite({ ...item(), requires: ['a'] }, [partly]), undefined);
    assert.equal(failedPrerequisite({ ...item(), requires: ['b'] }, [brokenItem(item(), 'x')]), undefined);
  });

  it('is not blocked by a withheld prerequisite', () => {
    assert.equal(blocking(10, 'disturbed'), undefined);
  });
});

describe('the remaining trials of an item', () => {
  it('are skipped if they cannot change the score', () => {
    assert(isDecided(item(), trialsOf('violated'), 3));
    assert(isDecided(item('proportional'), trialsOf('broken'), 3));
    assert(isDecided(item({ atLeast: 2 }), trialsOf('held', 'held'), 3));
    assert(isDecided(item({ atLeast: 2 }), trialsOf('violated', 'violated'), 3));
  });

  it('are run if they can still change the score', () => {
    assert(!isDecided(item(), trialsOf('held', 'undecided'), 3));
    assert(!isDecided(item('proportional'), trialsOf('violated'), 3));
    assert(!isDecided(item({ atLeast: 2 }), trialsOf('held', 'violated'), 3));
  });
});
