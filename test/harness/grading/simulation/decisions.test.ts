/** What a grading makes of its trials' results. The results are given, so no program runs. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import type {
  GradedTrial,
  Rubric,
  RubricItem,
  SubmissionGrade,
} from '../../../../harness/contract/grading.ts';
import {
  Simulator,
  type NotSimulated,
  type SimContext,
} from '../../../../harness/grading/simulation/simulator.ts';
import type { PlannedTrial } from '../../../../harness/grading/trials/plan.ts';
import { RealRuns } from '../../../../harness/grading/trials/realRuns.ts';
import { durable, item, labOf, raft, summary } from './lab.ts';

type Result = Partial<GradedTrial> & Pick<GradedTrial, 'outcome'>;
type Simulate = (trial: PlannedTrial, context: SimContext) => Result | NotSimulated;

const held: Result = { outcome: 'held' };
const violated: Result = { outcome: 'violated', why: 'a stale read' };
const heldNatively: Result = { outcome: 'held', whyNative: 'child_process' };
const unresponsive: Result = { outcome: 'broken', problem: { kind: 'api', explanation: 'no such route' } };
const notSetUp: Result = { outcome: 'undecided', why: 'no namespaces' };
const refused: NotSimulated = { whyNot: 'it watches files', repeat: '' };

const starts = item('starts', { tests: ['write-and-read'] });
const faults = item('faults', { random: { faults: ['pause'] } });

describe('a grading with given results', () => {
  const { submit, graded } = labOf(raft);
  afterEach(() => mock.restoreAll());

  /** Every real run ends with `real`. */
  async function gradeWith(
    rubric: Omit<Rubric, 'title'>,
    simulate: Simulate,
    real = held,
  ): Promise<SubmissionGrade> {
    const usual = { repeat: 'npx ordeal', seconds: 0 };
    mock.method(Simulator.prototype, 'startEarly', () => undefined);
    mock.method(Simulator.prototype, 'run', (trial: PlannedTrial, context: SimContext) => {
      const result = simulate(trial, context);
      return Promise.resolve(
        'whyNot' in result ? result : { ...usual, name: trial.name, runtime: 'sim', ...result },
      );
    });
    mock.method(RealRuns.prototype, 'run', () =>
      Promise.resolve({ ...usual, name: 'real', runtime: 'process', ...real }),
    );
    const { grades } = await graded({ runtime: 'auto', ...rubric }, [submit('ana')]);
    return grades[0]!;
  }

  const statuses = ({ items }: SubmissionGrade): readonly string[] => items.map(({ status }) => status);

  type Row = readonly [RubricItem, simulated: Result | NotSimulated, real: Result, summary: string];
  const rows: Readonly<Record<string, Row>> = {
    'lets the simulator decide a directed test': [durable, violated, held, 'failed, sim violated'],
    'passes a refused program on real processes': [durable, refused, held, 'passed, process held'],
    'fails a refused program on real processes': [durable, refused, violated, 'failed, process violated'],
    'withholds a refused program that must be simulated': [
      { ...durable, runtime: 'sim' },
      refused,
      held,
      'withheld, sim undecided',
    ],
    'withholds what neither runtime can run': [durable, refused, notSetUp, 'withheld, process undecided'],
    'starts a program on real processes': [starts, violated, held, 'passed, process held'],
    'simulates a start that cannot be set up': [starts, held, notSetUp, 'passed, sim held'],
    'withholds a start that works only if simulated': [
      starts,
      held,
      unresponsive,
      'withheld, sim held, process undecided',
    ],
    'fails a start that works nowhere': [starts, refused, unresponsive, 'broken, process broken'],
    'follows the seeds with a real run': [faults, held, held, 'passed, sim held, process held'],
    'counts a violation in that run': [faults, held, violated, 'failed, sim held, process violated'],
    'adds a full real run if the seeds fell back': [
      faults,
      heldNatively,
      held,
      'passed, sim held, process held, process held',
    ],
    'adds a full real run if the seeds were refused': [
      faults,
      refused,
      held,
      'passed, process held, process held',
    ],
  };
  for (const [title, [only, simulated, real, expected]] of Object.entries(rows))
    it(title, async () => {
      const one = await gradeWith({ items: [only] }, () => simulated, real);
      assert.deepEqual(summary(one), [`${only.id} ${expected}`]);
    });

  for (const [real, expected] of [
    [held, 'process held'],
    [notSetUp, 'sim held'],
  ] as const)
    it(`simulates a costly program only if it cannot run for real: ${expected}`, async () => {
      const costly: Simulate = ({ runtimes }) =>
        runtimes.includes('process') ? { ...refused, isTooSlow: true } : held;
      assert.deepEqual(summary(await gradeWith({ items: [durable] }, costly, real)), [
        `durable passed, ${expected}`,
      ]);
    });

  it('takes the points for durability once', async () => {
    const random = { faults: ['restart-all', 'pause'] };
    const items = [
      durable,
      item('spared', { random: { ...random, crashesRequire: ['durable'] } }),
      item('not', { random }),
    ];
    const forgets: Simulate = ({ name, simulated }) =>
      name === 'forgets-after-kill' || simulated.faults?.includes('restart-all') === true ? violated : held;
    assert.deepEqual(statuses(await gradeWith({ items }, forgets)), ['failed', 'passed', 'failed']);
  });

  it('pays nothing for trials without the state that the rubric requires', async () => {
    const one = await gradeWith({ state: '/state', items: [durable, faults] }, () => held);
    assert.deepEqual(statuses(one), ['failed', 'failed']);
  });

  for (const pace of [{ failoverSeconds: 20 }, undefined])
    it(`gives later trials and their commands the measured pace: ${pace ? 'slow' : 'ordinary'}`, async () => {
      const paces: unknown[] = [];
      await gradeWith({ items: [durable] }, ({ name }, { program, studentOptions }) => {
        if (name !== 'forgets-after-kill') return { ...held, ...(pace && { pace }) };
        for (const rules of [program.rules, studentOptions?.rules])
          paces.push((JSON.parse(rules ?? '{}') as Pick<Rubric, 'pace'>).pace);
        return held;
      });
      assert.deepEqual(paces, [pace, pace]);
    });

  const safety = [item('reads', { tests: ['old-leader-reads'] }), item('lost', { tests: ['leader-lost'] })];

  for (const outcome of ['vacuous', 'undecided'] as const)
    it(`blocks the items that proven unavailability leaves ${outcome}`, async () => {
      const items = [...safety, durable, item('available', { tests: ['leader-away'] })];
      const one = await gradeWith({ runtime: 'sim', items }, ({ name }) => {
        if (name === 'forgets-after-kill') return held;
        return {
          outcome: name === 'leader-away' ? 'violated' : outcome,
          isUnavailable: true,
          evidence: 'runs/1',
        };
      });
      assert.deepEqual(statuses(one), ['blocked', 'blocked', 'passed', 'failed']);
      assert.deepEqual([one.score, one.items[0]!.blockedBy], [1, 'available']);
    });

  it('reports unavailability at the first item that it prevents, if none is about it', async () => {
    const one = await gradeWith({ items: safety }, () => ({ outcome: 'vacuous', isUnavailable: true }));
    assert.deepEqual(statuses(one), ['vacuous', 'blocked']);
  });
});
