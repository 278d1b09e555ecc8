/** What a grading makes of the runs of a teacher's functions. No program runs. */
import assert from 'node:assert/strict';
import { assertionKind } from '../../../../harness/contract/functionEvents.ts';
import { textIn } from '../../../../harness/contract/grading.ts';
import type { Results } from '../../../../harness/contract/results.ts';
import { WorkerLost } from '../../../../harness/engine/workerPool.ts';
import { outcomeOf } from '../../../../harness/grading/trials/outcome.ts';
import { testProcess } from '../../../../harness/guests/watchdog.ts';
import { judged, runs } from '../../results/recordedRuns.ts';
import { item, lineOf } from '../items.ts';
import { gradeWith, recorded, type Simulate } from './givenResults.ts';

const test = 'tests.mjs:first';
const first = item('first', { tests: [test] });
const second = item('second', { tests: ['tests.mjs:second'] });
const correct = recorded('correct');

describe("the trial of a teacher's function", () => {
  it("needs no measurement of the pace, and ignores the item's guarantee", async () => {
    const asked = new Set<string>();
    await gradeWith({ items: [{ ...first, guarantee: 'linearizable' }] }, (task) => {
      asked.add(`${task.options.test} ${task.options.guarantee}`);
      return correct(task);
    });
    assert.deepEqual([...asked], [`${test} undefined`]);
  });

  it('is withheld with the line of an endless loop, and the next one is still simulated', async () => {
    const loops: Simulate = (task) => {
      if (task.options.test !== test) return correct(task);
      throw new WorkerLost('killed', `watchdog: at tests.mjs:3\nwatchdog: endless-loop ${testProcess}\n`);
    };
    const grades = await gradeWith({ items: [first, second] }, loops);
    assert.deepEqual(grades.map(lineOf), ['first withheld, sim undecided', 'second passed, sim held']);
    assert.match(textIn(grades[0]!.why!, 'en'), /the test keeps running at tests\.mjs:3/);
  });

  it('is not tried again after an error on real processes', async () => {
    const threw = { outcome: 'undecided', evidence: 'run', cause: { kind: 'function', name: test } } as const;
    const grades = await gradeWith({ runtime: 'process', items: [first] }, correct, threw, {
      outcome: 'held',
    });
    assert.deepEqual(grades.map(lineOf), ['first withheld, process undecided']);
  });

  it('fails by an assertion only if the machine was not overloaded', () => {
    const anomalies = [{ kind: assertionKind, ops: [], explanation: 'it must hold' }];
    const checkers = { test: { valid: false, anomalies, stats: {} } };
    const results: Results = { ...judged(runs.stale), checkers, deciding: ['test'] };
    const outcomes = [false, true].map(
      (isOverloaded) =>
        outcomeOf({ hasFaults: false, options: { test } }, results, { sawWritten: null, isOverloaded })
          .outcome,
    );
    assert.deepEqual(outcomes, ['violated', 'disturbed']);
  });
});
