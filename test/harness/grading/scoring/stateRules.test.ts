import assert from 'node:assert/strict';
import {
  textIn,
  type GradedTrial,
  type ItemGrade,
  type Rubric,
  type RubricItem,
} from '../../../../harness/contract/grading.ts';
import type { Recorded } from '../../../../harness/contract/recorded.ts';
import { simulatedOutcomeOf, stateEvidence } from '../../../../harness/grading/trials/outcome.ts';
import { judged, runs, sampled, twoLeaders } from '../../results/recordedRuns.ts';
import { marked } from './marked.ts';

/** The first is about `durable-log` among others, and the second about no invariant. */
const aboutLogs = 'forgets-after-kill';
const plain = 'write-and-read';

const item = (id: string, rest: Partial<RubricItem>): RubricItem => ({ id, title: id, points: 2, ...rest });
const directed = item('directed', { tests: [plain] });
const random = item('random', { random: {} });
const rubricOf = (...items: RubricItem[]): Rubric => ({
  title: 'Lab',
  model: 'raft',
  state: '/state',
  items,
});

function trialOf(run: Recorded, name = plain): GradedTrial {
  const results = judged(run);
  return {
    name,
    repeat: '',
    seconds: 0,
    ...simulatedOutcomeOf(name, results, run.history),
    ...stateEvidence(results),
  };
}

describe('an invariant that breaks in a directed test', () => {
  /** The trial is that of `source`, under its name. */
  function gradesWith(rubric: Rubric, source: RubricItem, trial: GradedTrial): readonly ItemGrade[] {
    const { state: _, items, ...rest } = rubric;
    const tests = trial.name.startsWith('seed') ? [] : [trial.name];
    const own = { ...source, tests, ...(tests.length === 0 && { random: {} }) };
    return marked({ ...rest, items: items.map((one) => (one === source ? own : one)) }, ({ item, name }) =>
      item === source.id && name === trial.name ? trial : undefined,
    );
  }
  const chargedItem = (rubric: Rubric, source: RubricItem, trial: GradedTrial): RubricItem | undefined =>
    rubric.items[
      gradesWith(rubric, source, trial).findIndex(({ trials }) => trials.some(({ isCharged }) => isCharged))
    ];
  const lostLog = { ...runs.invariant, failure: { ...twoLeaders, kind: 'durable-log' } };

  it('is charged to another item only if the test is not about it and its history is valid', () => {
    const rows = [
      [runs.invariant, plain, random],
      [runs.invariant, aboutLogs, random],
      [lostLog, aboutLogs, undefined],
      [runs.staleAndInvariant, plain, undefined],
      [runs.invariant, 'seed 1', undefined],
    ] as const;
    for (const [run, name, expected] of rows)
      assert.equal(chargedItem(rubricOf(directed, random), directed, trialOf(run, name)), expected);
  });

  it('is charged to the next random item of that program that one failure is sure to cost', () => {
    const trial = trialOf(runs.invariant);
    const unfit = [
      item('tests', { tests: [plain] }),
      item('other', { random: {}, program: 'other' }),
      item('share', { random: {}, policy: 'proportional' }),
      item('some', { random: {}, policy: { atLeast: 1 } }),
      item('practice', { random: {}, points: 0 }),
      item('weaker', { random: {}, guarantee: 'regular' }),
      item('tuned', { random: {}, options: { reads: 'any' } }),
    ];
    const earlier = item('earlier', { random: {} });
    assert.equal(
      chargedItem(
        rubricOf(item('first', { tests: [plain] }), earlier, directed, ...unfit, random),
        directed,
        trial,
      ),
      random,
    );
    assert.equal(chargedItem(rubricOf(earlier, directed, ...unfit), directed, trial), undefined);
    assert.equal(chargedItem(rubricOf(earlier, random), earlier, trial), undefined);
  });

  it('stays in a hidden item', () => {
    const hidden = { ...directed, visibility: 'hidden' } as const;
    assert.equal(chargedItem(rubricOf(hidden, random), hidden, trialOf(runs.invariant)), undefined);
  });

  it('leaves no complaint with the trial that is excused', () => {
    const trial = { ...trialOf(runs.invariant), evidence: 'runs/1' };
    const { outcome, why, evidence } = gradesWith(rubricOf(directed, random), directed, trial)[0]!.trials[0]!;
    assert.deepEqual([outcome, why, evidence], ['held', undefined, undefined]);
  });
});

describe('a rubric that requires the state', () => {
  const showing = (...invariants: string[]): Recorded => ({
    ...runs.correct,
    sampled: { ...sampled, invariants },
  });
  const hidden = { ...runs.correct, sampled: { ...sampled, hasState: false, invariants: [] } };
  const votes = showing('election-safety', 'one-vote-per-term');
  const logs = showing('monotonic-commit', 'log-matching');

  /** The grade of the rubric's first item. */
  function graded(rubric: Rubric, all: readonly Recorded[], language = 'en'): string {
    const [given, ...others] = rubric.items;
    const first = given!.random === undefined ? given! : { ...given!, random: { runs: all.length } };
    const {
      points,
      status,
      why = '',
    } = marked({ ...rubric, items: [first, ...others] }, ({ name }) =>
      trialOf(all[Number(name.split(' ')[1] ?? 1) - 1]!),
    )[0]!;
    return `${points} ${status} ${textIn(why, language)}`;
  }

  const { state: _, ...lenient } = rubricOf(random);
  const withInvariants = rubricOf(item('logs', { tests: [plain, aboutLogs] }), random);
  const rows: readonly (readonly [string, Rubric, readonly Recorded[], RegExp])[] = [
    ['pays if the trials together show every field', rubricOf(random), [votes, hidden, logs], /^2 passed/],
    [
      'pays nothing for hidden state',
      rubricOf(random),
      [hidden],
      /^0 failed .* GET \/state returned no JSON/,
    ],
    [
      'pays nothing for a state that is no evidence',
      rubricOf(random),
      [showing()],
      /^0 failed .* show a leader/,
    ],
    ['names missing logs', rubricOf(random), [votes], /^0 failed .* usable "log" or "commit"$/],
    ['names missing votes', rubricOf(random), [logs], /^0 failed .* usable "role" or "term", "votedFor"$/],
    [
      'names a route with settings',
      { ...lenient, state: { path: '/debug' } },
      [hidden],
      /GET \/debug returned/,
    ],
    [
      'withholds the item if it leaves the route to the student',
      { ...lenient, state: {} },
      [hidden],
      /^0 withheld .*submission.json has no "state"/,
    ],
    [
      'asks for no fields of another model',
      { ...rubricOf(random), model: 'quorum' },
      [showing()],
      /^2 passed/,
    ],
    [
      'asks for no log or vote beside applied entries',
      { ...lenient, state: { applied: 'done' } },
      [showing('election-safety')],
      /^2 passed/,
    ],
    [
      'still asks for the role and term',
      { ...lenient, state: { applied: 'done' } },
      [logs],
      /usable "role" or "term"$/,
    ],
    ['asks for the log under other settings', { ...lenient, state: {} }, [votes], /usable "log"/],
    ['is needed for any of this', lenient, [hidden], /^2 passed/],
    ['keeps the reason of an item that failed', rubricOf(random), [runs.stale], /^0 failed linearizable/],
    ['spares an item that no invariant could cost', rubricOf(directed, random), [hidden], /^2 passed/],
    ['does not spare it without a later random item', rubricOf(directed), [hidden], /^0 failed/],
    [
      'does not spare it if that item cannot pay',
      rubricOf(directed, { ...random, points: 0 }),
      [hidden],
      /^0 failed/,
    ],
    ['does not spare a test about invariants', withInvariants, [hidden], /^0 failed/],
    ['spares that test for another model', { ...withInvariants, model: 'quorum' }, [hidden], /^2 passed/],
  ];
  for (const [name, rubric, all, expected] of rows)
    it(name, () => assert.match(graded(rubric, all), expected));

  it('is withheld if the only trial may have ended between two samples', () => {
    const statuses = (['process', 'sim'] as const).map((runtime) => {
      const [grade] = marked(rubricOf(directed), () => ({ ...trialOf(showing()), runtime }));
      return grade!.status;
    });
    assert.deepEqual(statuses, ['withheld', 'failed']);
  });

  it('is not withheld if a trial had faults, was random, or showed some state or none at all', () => {
    const gradeOf = (only: RubricItem, run: Recorded): ItemGrade =>
      marked(rubricOf(only), ({ name }) => ({ ...trialOf(run), name, runtime: 'process' }))[0]!;
    for (const [only, run] of [
      [withInvariants.items[0]!, showing()],
      [random, showing()],
      [directed, votes],
      [directed, hidden],
    ] as const)
      assert.equal(gradeOf(only, run).status, 'failed');
    const { why = '' } = gradeOf(directed, showing());
    assert.match(textIn(why, 'en'), /Add a random run/);
    assert.match(textIn(why, 'es'), /Añade una ejecución aleatoria/);
  });

  it('gives its reasons in Spanish', () => {
    assert.match(graded(rubricOf(random), [hidden], 'es'), /GET \/state no devolvió/);
    assert.match(graded(rubricOf(random), [votes], 'es'), /le falta .* "log" o "commit"$/);
  });
});
