/** What a grading makes of runs that were suspended, or lost a process. */
import assert from 'node:assert/strict';
import { Disturbed, type Disturbance } from '../../../../harness/contract/disturbance.ts';
import { ProgramError } from '../../../../harness/contract/exit.ts';
import { textIn, type ItemGrade, type Rubric } from '../../../../harness/contract/grading.ts';
import { message, phrase, withCoded, type Phrase } from '../../../../harness/contract/messages/index.ts';
import { Refusal } from '../../../../harness/engine/refusal.ts';
import { WorkerLost } from '../../../../harness/engine/workerPool.ts';
import { findingOf } from '../../../../harness/grading/simulation/tasks.ts';
import { disturbedFinding, outcomeOf } from '../../../../harness/grading/trials/outcome.ts';
import type { Runners } from '../../../../harness/grading/trials/runners.ts';
import { withTemporaryFolder } from '../../../../harness/runtime/temporaryFolder.ts';
import { judged, runs, seedPlan } from '../../results/recordedRuns.ts';
import { durable, item, lineOf } from '../items.ts';
import { gradeIn, gradeWith, recorded, runnersOf, type RealResult, type Simulate } from './givenResults.ts';

const disturbances: readonly Disturbance[] = [{ kind: 'suspended', timeNs: 0, lengthMs: 20_000 }];
const held: RealResult = { outcome: 'held' };
const violated: RealResult = { outcome: 'violated', why: 'a stale read' };
const suspended: RealResult = { ...disturbedFinding(disturbances), disturbances };

const starts = item('starts', { tests: ['write-and-read'] });
const reads = item('reads', { tests: ['stale-read'] });
const statuses = (grades: readonly ItemGrade[]): string => grades.map(({ status }) => status).join(', ');

describe('a disturbed run', () => {
  const findingFor = (run: keyof typeof runs) =>
    outcomeOf(
      { hasFaults: true, options: {} },
      { ...judged(runs[run]), disturbances },
      { sawWritten: true, isOverloaded: false },
    );

  it('neither earns nor costs points, and names its cause', () => {
    for (const run of ['correct', 'stuck'] as const) {
      const { outcome, cause, why = '' } = findingFor(run);
      assert.deepEqual([outcome, cause], ['disturbed', { kind: 'disturbance' }]);
      assert.match(textIn(why, 'en'), /Ordeal was suspended for 20 s/);
      assert.match(textIn(why, 'es'), /Ordeal estuvo suspendido 20 s/);
    }
  });

  it('keeps a violation that its verdict upholds', () => {
    assert.equal(findingFor('stale').outcome, 'violated');
  });
});

describe('a disturbed trial on real processes', () => {
  const paceTest = 'one-node-down';

  /** Grades once for each table, into one journal. A table has the results of each test's runs; further runs hold. */
  function gradings(items: Rubric['items'], ...tables: readonly Record<string, RealResult[]>[]) {
    return withTemporaryFolder('ordeal-test-', async (folder) => {
      const results = [];
      for (const table of tables) {
        const ran: string[] = [];
        const runReal: Runners['runReal'] = ({ name }) => {
          ran.push(name);
          const result = table[name]?.shift() ?? held;
          return Promise.resolve({ name, runtime: 'process', repeat: '', seconds: 0, ...result });
        };
        const runners = { ...runnersOf(recorded('correct'), held, held), runReal };
        const grades = await gradeIn(folder, { runtime: 'process', items }, runners);
        results.push({ grades, marks: statuses(grades), ran });
      }
      return results;
    });
  }

  it('is decided by its repetition', async () => {
    const [first] = await gradings([reads, durable], {
      'stale-read': [suspended, violated],
      'forgets-after-kill': [suspended],
    });
    assert.equal(first!.marks, 'failed, passed');
  });

  it('withholds all that was earned if that is disturbed too, until only it is run again', async () => {
    const [first, second] = await gradings(
      [starts, reads, durable],
      { 'stale-read': [suspended, suspended], 'forgets-after-kill': [violated] },
      {},
    );
    assert.equal(first!.marks, 'withheld, withheld, failed');
    for (const { cause } of first!.grades.slice(0, 2)) assert.deepEqual(cause, { kind: 'disturbance' });
    assert.equal(second!.marks, 'passed, passed, failed');
    assert.deepEqual(second!.ran, ['stale-read']);
  });

  it('does not unlock what a failure would have blocked', async () => {
    const items = [reads, { ...durable, requires: ['reads'] }];
    const [first] = await gradings(items, { 'stale-read': [suspended, suspended] });
    assert.equal(first!.marks, 'withheld, withheld');
  });

  it('is not repeated if it has a counterexample, which the next grading keeps', async () => {
    const [first, second] = await gradings([reads], { 'stale-read': [{ ...violated, disturbances }] }, {});
    assert.deepEqual([first!.marks, second!.marks], ['failed', 'failed']);
    assert.deepEqual([first!.ran, second!.ran], [[paceTest, 'stale-read'], []]);
  });

  it('lets no test run at a pace that was not measured', async () => {
    const [first, second] = await gradings([reads], { [paceTest]: [suspended, suspended] }, {});
    assert.deepEqual([first!.marks, second!.marks], ['withheld', 'passed']);
    assert.deepEqual(first!.ran, [paceTest, paceTest]);
    assert.deepEqual(second!.ran, [paceTest, 'stale-read']);
  });

  it('measures the pace again after a counterexample, without erasing that', async () => {
    const [first] = await gradings([reads], { [paceTest]: [{ ...violated, disturbances }] });
    assert.deepEqual(first!.ran, [paceTest, paceTest, 'stale-read']);
    assert.equal(first!.grades[0]!.uncharged?.length, 1);
  });
});

describe('a simulation that loses a process', () => {
  const stale = recorded('stale');
  const throwing =
    (error: Error): Simulate =>
    () => {
      throw error;
    };
  const refusing = (feature: Phrase): Simulate =>
    throwing(
      new Refusal(message('not-simulated', { feature, command: '' }), {
        feature,
        command: '',
        hasFallback: false,
      }),
    );
  const killedNode: Simulate = (task) => {
    const explanation = phrase`n1 ${message('ended-by', { signal: 'SIGKILL', where: '' })}`;
    const failure = withCoded({ kind: 'crash', node: 'n1', timeNs: 0, explanation });
    return { ...stale(task), ...findingOf(seedPlan({}, task.seed), { ...runs.correct, failure }) };
  };
  const killedBuild = { ending: { kind: 'exit', code: 137 }, output: '' } as const;
  const lostWorker = throwing(new WorkerLost('a worker exited with SIGABRT'));
  const losses: Readonly<Record<string, Simulate>> = {
    'a worker': lostWorker,
    'a worker whose memory the program fills': throwing(new WorkerLost('', 'watchdog: out-of-memory n1\n')),
    'a host': refusing(message('host-ended')),
    'a host that stopped': refusing(message('host-over-limit', { exceeded: 'not responding for 51 s' })),
    'a node that stops itself': refusing(message('system-call', { call: 'kill (SIGSTOP)' })),
    'a build': throwing(new ProgramError({ kind: 'build', explanation: 'killed', failure: killedBuild })),
  };

  /** Only the tasks of the first pool of workers go wrong. Real runs hold. */
  function gradeAfterOne(mishap: Simulate, then: Simulate): Promise<readonly ItemGrade[]> {
    const pools = [mishap];
    const openWorkers = () => runnersOf(pools.shift() ?? then, held, held).openWorkers();
    const runners = { ...runnersOf(then, held, held), openWorkers };
    return withTemporaryFolder('ordeal-test-', (folder) => gradeIn(folder, { items: [durable] }, runners));
  }

  for (const [what, loss] of Object.entries(losses))
    it(`is repeated once after ${what}, and never left to real processes`, async () => {
      assert.deepEqual((await gradeAfterOne(loss, stale)).map(lineOf), ['durable failed, sim violated']);
      const grades = await gradeWith({ items: [durable] }, loss);
      assert.deepEqual(grades.map(lineOf), ['durable withheld, sim disturbed']);
      assert.deepEqual(grades[0]!.cause, { kind: 'disturbance' });
    });

  it('is withheld at once if the pool has made the second attempt, or a node kills itself', async () => {
    const lostTwice = throwing(new Disturbed([{ kind: 'worker-killed', signal: 'SIGKILL' }]));
    for (const loss of [lostTwice, killedNode]) {
      const grades = await gradeAfterOne(loss, stale);
      assert.deepEqual(grades.map(lineOf), ['durable withheld, sim disturbed']);
      assert.match(textIn(grades[0]!.why!, 'en'), /SIGKILL/);
    }
  });

  it('is left to real processes only by a refusal that repeats', async () => {
    const refused = refusing('this program in isolation (the Python fork server has died)');
    assert.deepEqual((await gradeAfterOne(refused, stale)).map(lineOf), ['durable failed, sim violated']);
    for (const first of [refused, lostWorker])
      assert.deepEqual((await gradeAfterOne(first, refused)).map(lineOf), ['durable passed, process held']);
  });

  it('withholds the points that a search might have taken', async () => {
    const items = [{ ...reads, promises: [{ rule: 'own-writes' as const }] }];
    const simulate: Simulate = (task) =>
      task.options.test === 'search' ? lostWorker(task) : recorded('correct')(task);
    assert.equal(statuses(await gradeWith({ conditions: { runs: 1 }, items }, simulate)), 'withheld');
  });

  it('does not let a second opinion confirm that the program serves nothing', async () => {
    const unresponsive: RealResult = { outcome: 'broken', problem: { kind: 'api', explanation: 'no route' } };
    assert.equal(statuses(await gradeWith({ items: [starts] }, lostWorker, unresponsive)), 'withheld');
  });
});
