/** What a grading makes of the real run that follows the search of a program with threads, and of those that take a search's place. */
import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { textIn, type Rubric, type RuntimeChoice } from '../../../../harness/contract/grading.ts';
import { disturbedFinding } from '../../../../harness/grading/trials/outcome.ts';
import {
  statementFor,
  withoutTimedPromises,
  withStatement,
} from '../../../../harness/grading/trials/searchTrial.ts';
import type { Runners } from '../../../../harness/grading/trials/runners.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { item } from '../items.ts';
import { gradeIn, gradeWith, recorded, runnersOf, type RealResult, type Simulate } from './givenResults.ts';

const tests = ['stale-read'];
const rubric: Omit<Rubric, 'title'> = {
  conditions: { runs: 1 },
  items: [
    item('responds', { tests, promises: [{ rule: 'answered', seconds: 7 }] }),
    item('shows', { tests, promises: [{ rule: 'own-writes' }, { rule: 'stored', seconds: 15 }] }),
  ],
};
const compiled = { run: ['./node', '{port}', '{peers}'] };
const brokenPromise = { rule: 'own-writes', item: 'shows' } as const;
const counterexample: RealResult = { outcome: 'violated', why: 'a lost write', brokenPromise };

async function statusesOf(
  fields: Partial<Rubric>,
  real: RealResult,
  retry = real,
): Promise<readonly string[]> {
  const grades = await gradeWith({ ...rubric, ...fields }, recorded('correct'), real, retry);
  return grades.map(({ status }) => status);
}

describe('the real run of a search', () => {
  it('costs a compiled or Python program the item that a counterexample contradicts', async () => {
    for (const fields of [compiled, { run: ['python3', 'node.py', '{port}', '{peers}'] }])
      assert.deepEqual(await statusesOf(fields, counterexample), ['passed', 'failed']);
  });

  it('costs nothing if it ends in any other way', async () => {
    for (const outcome of ['held', 'violated', 'vacuous', 'broken', 'disturbed', 'undecided'] as const)
      assert.deepEqual(await statusesOf(compiled, { outcome }), ['passed', 'passed'], outcome);
  });

  it('is repeated if a node was killed, and withholds the points if that happens again', async () => {
    const killed = disturbedFinding([{ kind: 'node-killed', timeNs: 0, node: 'n1', signal: 'SIGKILL' }]);
    assert.deepEqual(await statusesOf(compiled, killed, counterexample), ['passed', 'failed']);
    assert.deepEqual(await statusesOf(compiled, killed), ['withheld', 'withheld']);
  });

  it('also follows a search with a rare storm', async () => {
    const simulate: Simulate = (task) => {
      const finding = recorded('correct')(task);
      const isStorm = task.options.test === 'search' && task.seed % 1000 === 0;
      return isStorm ? { ...finding, outcome: 'undecided', storm: 'a storm' } : finding;
    };
    const stormy = { ...rubric, ...compiled, conditions: { runs: 3 } };
    const grades = await gradeWith(stormy, simulate, counterexample, counterexample);
    assert.equal(grades[1].status, 'failed');
  });

  it('is not made for JavaScript, or under the runtime sim', async () => {
    for (const fields of [{}, { ...compiled, runtime: 'sim' as const }])
      assert.deepEqual(await statusesOf(fields, counterexample), ['passed', 'passed']);
  });

  it('checks no promise with a deadline', () => {
    const statement = statementFor({ title: 'Lab', ...rubric }, rubric.items);
    assert.deepEqual(
      withoutTimedPromises(withStatement({}, statement)),
      withStatement({}, { ...statement, promises: [{ rule: 'answered', item: 'responds' }, brokenPromise] }),
    );
  });
});

describe('a search that cannot be simulated', () => {
  const folder = temporaryFolder();
  let gradings = 0;

  /** Gives each real run of the search, by its place and whether it is the retry. */
  type ResultOf = (at: number, isRetry: boolean) => RealResult;

  async function graded(resultOf: ResultOf, runtime: RuntimeChoice = 'auto') {
    const played: number[] = [];
    const refuses: Simulate = (task) => {
      if (task.options.test === 'search') throw new Error('no launchers');
      return recorded('correct')(task);
    };
    const runners = runnersOf(refuses, { outcome: 'held' }, { outcome: 'held' });
    const runReal: Runners['runReal'] = async (trial, context) => {
      const common = await runners.runReal(trial, context);
      if (trial.name !== 'search') return common;
      assert.match(context.program.rules!, /"drawsRealRuns":true/);
      played.push(trial.options.seed % 1000);
      return { ...common, evidence: 'run', ...resultOf(played.at(-1), context.isRetry === true) };
    };
    const own = join(folder(), String(gradings++));
    mkdirSync(own);
    const grades = await gradeIn(
      own,
      { ...rubric, runtime, conditions: { runs: 4 } },
      { ...runners, runReal },
    );
    return { statuses: grades.map(({ status }) => status).join(), grades, played };
  }

  it('plays all its runs on real processes, as it does under the runtime process', async () => {
    for (const runtime of ['auto', 'process'] as const) {
      const { statuses, played } = await graded(() => ({ outcome: 'held' }), runtime);
      assert.deepEqual([statuses, played], ['passed,passed', [0, 1, 2, 3]]);
    }
  });

  it('stops at a broken promise, and charges it', async () => {
    const { statuses, played } = await graded((at) => (at === 1 ? counterexample : { outcome: 'held' }));
    assert.deepEqual([statuses, played], ['passed,failed', [0, 1]]);
  });

  it('does without the evidence of a few runs, but not of most', async () => {
    const lacking = (count: number) => graded((at) => ({ outcome: at < count ? 'vacuous' : 'held' }));
    assert.equal((await lacking(1)).statuses, 'passed,passed');
    assert.equal((await lacking(3)).statuses, 'withheld,withheld');
  });

  it('is withheld if a run has no result, or was late only beside others', async () => {
    const late: ResultOf = (at, isRetry) =>
      at > 0 || isRetry ? { outcome: 'held' } : { outcome: 'disturbed', isLate: true };
    const open: ResultOf = (at) => ({ outcome: at === 2 ? 'undecided' : 'held' });
    for (const resultOf of [open, late]) assert.equal((await graded(resultOf)).statuses, 'withheld,withheld');
  });

  it('is not one whose simulated runs showed too little', async () => {
    const simulate: Simulate = (task) => {
      const finding = recorded('correct')(task);
      const trial = { ...finding.trial, outcome: 'vacuous' } as const;
      return task.options.test === 'search' ? { ...finding, outcome: 'vacuous', trial } : finding;
    };
    const grades = await gradeWith(rubric, simulate);
    assert.deepEqual(
      grades.map(({ cause }) => cause?.kind),
      ['search', 'search'],
    );
  });

  it('is withheld under the runtime sim, with the reason', async () => {
    const { statuses, grades, played } = await graded(() => ({ outcome: 'held' }), 'sim');
    assert.deepEqual([statuses, played, grades[0].cause], ['withheld,withheld', [], { kind: 'search' }]);
    assert.match(textIn(grades[0]!.why!, 'en'), /the search was not completed: no launchers/);
  });
});
