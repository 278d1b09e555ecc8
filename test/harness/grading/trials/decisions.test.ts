/** What a grading makes of the results of its runs. */
import assert from 'node:assert/strict';
import { ProgramError } from '../../../../harness/contract/exit.ts';
import { textIn, type ItemGrade, type RubricItem } from '../../../../harness/contract/grading.ts';
import { Refusal } from '../../../../harness/engine/refusal.ts';
import { FailedProgram } from '../../../../harness/grading/blame/failedProgram.ts';
import type { Runners } from '../../../../harness/grading/trials/runners.ts';
import { withTemporaryFolder } from '../../../../harness/runtime/temporaryFolder.ts';
import { durable, item, lineOf } from '../items.ts';
import { gradeIn, gradeWith, recorded, runnersOf, type RealResult, type Simulate } from './givenResults.ts';

const correct = recorded('correct');
const stale = recorded('stale');
const unserved = { outcome: 'undecided', isUnavailable: true } as const;
const refused: Simulate = ({ options }) => {
  throw new Refusal('it watches files', {
    feature: 'fs.watch',
    command: '',
    hasFallback: options.native !== true,
  });
};
const costly: Simulate = (task) => ({ ...correct(task), isOverCallLimit: task.callLimit !== undefined });
const stormy: Simulate = (task) => ({ ...costly(task), outcome: 'undecided', storm: 'a storm' });
const staleOnlyOnce: Simulate = (task) => {
  const finding = stale(task);
  return task.storeIn === undefined ? finding : { ...finding, trial: { ...finding.trial, hash: 'another' } };
};

function natively(simulate: Simulate): Simulate {
  return (task) => (task.options.native === true ? simulate(task) : refused(task));
}

function diesWith(error: string): Simulate {
  return () => {
    throw new ProgramError({ kind: 'start', explanation: `n1 exited with code 1\nError: ${error}` });
  };
}

const held: RealResult = { outcome: 'held' };
const violated: RealResult = { outcome: 'violated', why: 'a stale read' };
const unresponsive: RealResult = {
  outcome: 'broken',
  problem: { kind: 'api', explanation: 'no such route' },
};
const notSetUp: RealResult = { outcome: 'undecided', why: 'no namespaces' };

const starts = item('starts', { tests: ['write-and-read'] });
const faults = item('faults', { random: { simulatedSeeds: 3, faults: ['pause'] } });
const statuses = (grades: readonly ItemGrade[]): readonly string[] => grades.map(({ status }) => status);

/** What every simulated run does, what every real run does, and the grade that follows. */
type Row = readonly [title: string, simulate: Simulate, real: RealResult, line: string];

function itGrades(only: RubricItem, rows: readonly Row[]): void {
  for (const [title, simulate, real, line] of rows)
    it(title, async () => {
      const grades = await gradeWith({ items: [only] }, simulate, real);
      assert.deepEqual(grades.map(lineOf), [`${only.id} ${line}`]);
    });
}

describe('the grade of a directed test', () => {
  itGrades(durable, [
    ['is decided by the simulator', stale, held, 'failed, sim violated'],
    ['can be lost in the native guest', natively(stale), held, 'failed, sim violated'],
    ['can be earned for real after a refusal', refused, held, 'passed, process held'],
    ['can be lost for real after a refusal', refused, violated, 'failed, process violated'],
    ['is withheld if neither runtime can run it', refused, notSetUp, 'withheld, process undecided'],
    ['is not lost by a failure that does not repeat', staleOnlyOnce, held, 'passed, process held'],
    [
      'is left to real processes if a step gets no response',
      recorded('stale', unserved),
      held,
      'passed, process held',
    ],
    [
      'stays in the simulator if the program rejects a step',
      recorded('stale', { ...unserved, isRefused: true }),
      held,
      'withheld, sim undecided',
    ],
    [
      'is lost by a violation that came before a storm',
      (task) => ({ ...stale(task), storm: 'a storm' }),
      held,
      'failed, sim violated',
    ],
    ['is left to real processes if they are much faster', costly, held, 'passed, process held'],
    ['is simulated at any cost if they cannot be set up', costly, notSetUp, 'passed, sim held'],
  ]);
  itGrades({ ...durable, runtime: 'sim' }, [
    ['is withheld after a refusal if it must be simulated', refused, held, 'withheld, sim undecided'],
  ]);

  it('is withheld after a storm, whose run is stored, and other items are still graded', async () => {
    const items = [starts, durable, item('later', { tests: ['stale-read'] })];
    const stormsOnce: Simulate = (task) =>
      task.options.test === 'forgets-after-kill' ? stormy(task) : correct(task);
    const grades = await gradeWith({ items }, stormsOnce, held);
    assert.deepEqual(statuses(grades), ['passed', 'withheld', 'passed']);
    assert.equal(grades[1]!.why, 'testing stopped at forgets-after-kill, because of a storm');
    assert.deepEqual(grades[1]!.cause, { kind: 'storm' });
    assert.notEqual(grades[1]!.trials[0]!.evidence, undefined);
  });

  it('is withheld after three storms in other tests', async () => {
    const storming = ['one-node-away', 'one-node-silent', 'forgets-after-kill'];
    const items = [starts, ...[...storming, 'stale-read'].map((test) => item(test, { tests: [test] }))];
    const simulate: Simulate = (task) =>
      storming.includes(task.options.test!) ? stormy(task) : correct(task);
    const grades = await gradeWith({ items }, simulate, held);
    assert.deepEqual(statuses(grades), ['passed', 'withheld', 'withheld', 'withheld', 'withheld']);
    for (const { trials } of grades.slice(1, 4)) assert.notEqual(trials[0]!.evidence, undefined);
    assert.equal(grades[4]!.why, 'testing stopped at forgets-after-kill, because of a storm');
  });

  it('names the native guest in a failure that was found there', async () => {
    const [grade] = await gradeWith({ items: [durable] }, natively(stale));
    const { whyNative, repeat } = grade!.trials[0]!;
    assert.equal(whyNative, 'fs.watch');
    assert.match(repeat, / --native /);
  });

  it("comes from the native guest if the rubric states another Node.js than Ordeal's", async () => {
    const gradedOn = (version: string, isStated: boolean, simulate = correct) =>
      withTemporaryFolder('ordeal-test-', async (folder) => {
        const tools = [{ name: 'node', version, description: version, isStated }] as const;
        const equipped = { program: new FailedProgram(folder, { run: ['node', 'node.mjs'] }), tools };
        const runners = runnersOf(simulate, held, held);
        const [grade] = await gradeIn(folder, { runtime: 'sim', items: [durable] }, runners, equipped);
        return [grade!.status, grade!.trials[0]!.repeat.includes(' --native')];
      });
    assert.deepEqual(await gradedOn('20.19.0', true), ['passed', true]);
    assert.deepEqual(await gradedOn('20.19.0', true, diesWith('it cannot start')), ['withheld', true]);
    assert.deepEqual(await gradedOn('20.19.0', false), ['passed', false]);
    assert.deepEqual(await gradedOn(process.versions.node, true), ['passed', false]);
  });

  it('has the measured pace in its command, unless that is ordinary', async () => {
    const [slow] = await gradeWith(
      { items: [durable] },
      recorded('correct', { pace: { failoverSeconds: 20 } }),
    );
    assert.match(slow!.trials[0]!.repeat, /--rules '\{"pace":\{"failoverSeconds":20\}\}'/);
    const [ordinary] = await gradeWith({ items: [durable] }, correct);
    assert.doesNotMatch(ordinary!.trials[0]!.repeat, /pace/);
  });
});

describe("the grade of a program's start", () => {
  itGrades(starts, [
    ['is decided on real processes', stale, held, 'passed, process held'],
    ['is simulated if they cannot be set up', correct, notSetUp, 'passed, sim held'],
    [
      'is withheld if only a simulation works',
      correct,
      unresponsive,
      'withheld, sim held, process undecided',
    ],
    [
      'is lost if real processes serve nothing, and a simulation would not end',
      costly,
      unresponsive,
      'broken, process broken',
    ],
    ['is lost if nothing works', diesWith('no settings'), unresponsive, 'broken, process broken'],
  ]);
  itGrades({ ...starts, runtime: 'sim' }, [
    ['is lost by its own error in the simulator', diesWith('no settings'), held, 'broken, sim broken'],
    [
      'is withheld for a missing package',
      diesWith("Cannot find package 'absent' imported from node.mjs"),
      held,
      'withheld, sim undecided',
    ],
  ]);
});

describe('the retry of a real run', () => {
  const overloaded: RealResult = { outcome: 'disturbed' };
  const lateInCrowd: RealResult = { outcome: 'disturbed', isLate: true };
  const setAside: RealResult = { outcome: 'undecided', isSetAside: true, evidence: 'run' };

  for (const [title, first, retry, line] of [
    ['decides after an overload', overloaded, held, 'passed, process held'],
    ['is not made after a violation', { ...violated, isLate: true }, held, 'failed, process violated'],
    ['can confirm a deadline that was missed in a crowd', lateInCrowd, violated, 'failed, process violated'],
    ['cannot erase it', lateInCrowd, held, 'withheld, process disturbed'],
    ['cannot set it aside', lateInCrowd, setAside, 'withheld, process disturbed'],
  ] as const)
    it(title, async () => {
      const grades = await gradeWith({ runtime: 'process', items: [durable] }, correct, first, retry);
      assert.deepEqual(grades.map(lineOf), [`durable ${line}`]);
    });
});

describe('the grade of random runs', () => {
  itGrades(faults, [
    ['needs the seeds and a real run', correct, held, 'passed, sim held, process held'],
    ['can be lost in that run', correct, violated, 'failed, sim held, process violated'],
    ['is lost by seeds in which the program stops working', recorded('stuck'), held, 'vacuous, sim vacuous'],
    [
      'is lost by a crash that a real run confirms',
      recorded('crashed'),
      violated,
      'failed, process violated',
    ],
    ['is withheld if that run passes', recorded('crashed'), held, 'withheld, process held, sim undecided'],
    ['needs a full real run after a refusal', refused, held, 'passed, process held, process held'],
    [
      'and after a storm in a seed',
      (task) => (task.options.test === undefined ? stormy(task) : correct(task)),
      held,
      'passed, process held, process held',
    ],
    ['and after a fallback', natively(correct), held, 'passed, sim held, process held, process held'],
  ]);

  it('takes the points for durability once', async () => {
    const random = { simulatedSeeds: 3, faults: ['restart-all', 'pause'] };
    const items = [
      durable,
      item('spared', { random: { ...random, crashesRequire: ['durable'] } }),
      item('not', { random }),
    ];
    const forgets: Simulate = (task) => {
      const { test, faults: injected = '' } = task.options;
      return test === 'forgets-after-kill' || injected.includes('restart-all') ? stale(task) : correct(task);
    };
    assert.deepEqual(statuses(await gradeWith({ items }, forgets)), ['failed', 'passed', 'failed']);
  });

  for (const [shown, invariants, status] of [
    ['all', ['election-safety', 'one-vote-per-term', 'log-matching'], 'passed'],
    ['a part', ['election-safety', 'one-vote-per-term'], 'failed'],
    ['none', undefined, 'failed'],
  ] as const)
    it(`is ${status} with ${shown} of the state that the rubric requires`, async () => {
      const grades = await gradeWith(
        { state: '/state', items: [durable, faults] },
        recorded('correct', invariants && { invariants }),
      );
      assert.deepEqual(statuses(grades), [status, status]);
    });
});

describe('a program that stops serving', () => {
  const safety = [item('reads', { tests: ['old-leader-reads'] }), item('lost', { tests: ['leader-lost'] })];

  for (const outcome of ['vacuous', 'undecided'] as const)
    it(`fails the item about availability, which blocks those that it leaves ${outcome}`, async () => {
      const items = [...safety, durable, item('available', { tests: ['leader-away'] })];
      const grades = await gradeWith({ runtime: 'sim', items }, (task) => {
        const { test } = task.options;
        if (test === 'forgets-after-kill') return correct(task);
        return {
          ...correct(task),
          outcome: test === 'leader-away' ? 'violated' : outcome,
          isUnavailable: true,
        };
      });
      assert.deepEqual(statuses(grades), ['blocked', 'blocked', 'passed', 'failed']);
      assert.equal(grades[0]!.blockedBy, 'available');
    });

  it('is reported at the first item that it prevents, if none is about availability', async () => {
    const grades = await gradeWith({ items: safety }, recorded('stuck', { isUnavailable: true }));
    assert.deepEqual(statuses(grades), ['vacuous', 'blocked']);
  });
});

describe('a random run of several sizes', () => {
  it('is made on four and five real nodes too, unless it was simulated or the size is fixed', async () => {
    const sizesOf = (simulate: Simulate, fields = {}) =>
      withTemporaryFolder('ordeal-test-', async (folder) => {
        const sizes = new Set<number>();
        const runners = runnersOf(simulate, held, held);
        const items = [item('faults', { random: { simulatedSeeds: 3, variesSize: true } })];
        await gradeIn(
          folder,
          { items, ...fields },
          {
            ...runners,
            runReal: (trial, context) => {
              if (trial.seeds !== undefined) sizes.add(trial.options.nodes ?? 3);
              return runners.runReal(trial, context);
            },
          },
        );
        return [...sizes];
      });
    assert.deepEqual(await sizesOf(refused), [3, 4, 5]);
    assert.deepEqual(await sizesOf(correct), [3]);
    assert.deepEqual(await sizesOf(refused, { nodes: 3 }), [3]);
  });

  it('is withheld if the program does not start on four, and names the size of a violation', async () => {
    const onFour = (result: RealResult) =>
      withTemporaryFolder('ordeal-test-', async (folder) => {
        const items = [item('faults', { random: { simulatedSeeds: 3, variesSize: true } })];
        const runReal: Runners['runReal'] = (trial, context) =>
          runnersOf(refused, trial.options.nodes === 4 ? result : held, held).runReal(trial, context);
        const [grade] = await gradeIn(folder, { items }, { ...runnersOf(refused, held, held), runReal });
        return `${grade!.status}: ${textIn(grade!.why!, 'en')}`;
      });
    assert.match(await onFour({ outcome: 'broken', why: 'n1 exited' }), /^withheld: .*on 4 nodes.*n1 exited/);
    assert.match(await onFour(violated), /^failed: This seed had 4 nodes.*a stale read/);
  });
});
