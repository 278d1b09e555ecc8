/** A run whose violation rests on an assumption must earn nothing that the violation would have cost. */
import assert from 'node:assert/strict';
import { outcomeOfRun } from '../../../../harness/campaign/trials/outcome.ts';
import type { GapCode, Results } from '../../../../harness/contract/results.ts';
import type { Runners } from '../../../../harness/grading/trials/runners.ts';
import { outcomeOf } from '../../../../harness/grading/trials/outcome.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { judged, runs } from '../../results/recordedRuns.ts';
import { item } from '../items.ts';
import { gradeIn, gradeWith, recorded, runnersOf, type RealResult, type Simulate } from './givenResults.ts';

function assumedWith(...others: readonly GapCode[]): Results {
  const gaps = (['assumed', ...others] as const).map((code) => ({ code, text: code }));
  return { ...judged(runs.correct), valid: 'unknown', reasons: ['assumed'], gaps };
}

describe('a run whose violation rests on an assumption', () => {
  const folder = temporaryFolder();
  const findingOf = (results: Results) =>
    outcomeOf({ hasFaults: true, options: {} }, results, { sawWritten: true, isOverloaded: false });
  const items = [item('faults', { random: { simulatedSeeds: 4, faults: ['pause'] } })];
  const held: RealResult = { outcome: 'held' };

  it('is not vacuous among many runs, whatever else it lacks', () => {
    for (const code of ['no-success', 'no-final', 'no-situation'] as const) {
      const outcome = outcomeOfRun(assumedWith(code), runs.correct, { hasFault: true, isGenerated: true });
      assert.equal(outcome, 'undecided', code);
    }
  });

  it('is not set aside in a grading, and does not excuse a program that stopped serving', () => {
    const { outcome, isSetAside } = findingOf(assumedWith('no-situation'));
    assert.deepEqual([outcome, isSetAside], ['undecided', undefined]);
    assert.equal(findingOf(assumedWith('no-write')).outcome, 'vacuous');
  });

  it('is erased neither by a retry nor by grading again', async () => {
    const assumed = { ...findingOf(assumedWith()), evidence: 'runs/first' };
    const gradeBy = async (runners: Runners) =>
      (await gradeIn(folder(), { runtime: 'process', items }, runners)).map(({ status }) => status);
    assert.deepEqual(await gradeBy(runnersOf(recorded('correct'), assumed, held)), ['withheld']);
    assert.deepEqual(await gradeBy(runnersOf(recorded('correct'), held, held)), ['withheld']);
  });

  it('withholds the item for that cause if it is one seed of many', async () => {
    let count = 0;
    const once: Simulate = (task) => {
      const finding = recorded('correct')(task);
      const trial = { ...finding.trial, outcome: 'undecided', isAssumed: true } as const;
      return task.options.test === undefined && count++ === 0
        ? { ...finding, outcome: 'undecided', why: 'assumed', trial }
        : finding;
    };
    const [grade] = await gradeWith({ items }, once, held);
    assert.deepEqual([grade!.status, grade!.cause], ['withheld', { kind: 'assumed' }]);
  });
});
