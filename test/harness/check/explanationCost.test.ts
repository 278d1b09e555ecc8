/** The verdict of `check` does not wait for its explanations, and they cost a small multiple of it. */
import assert from 'node:assert/strict';
import { CheckClock } from '../../../harness/check/checkClock.ts';
import { checkFile } from '../../../harness/check/checkFile.ts';
import { deadlineBudget, shareOf } from '../../../harness/checkers/budget.ts';
import { headlineOf } from '../../../harness/cli/check/report.ts';

describe('the explanations of a check', () => {
  const file = 'test/samples/stale-read.edn';

  for (const language of ['en', 'es'] as const)
    it(`start after its headline, and are the same then: ${language}`, () => {
      let polls = 0;
      const checked = checkFile(file, { explainsLater: true, onProgress: () => polls++ });
      const before = polls;
      assert.match(headlineOf(checked, language), /✗.*stale-read/);
      assert.equal(polls, before);
      const { anomalies } = checked.row;
      assert.ok(polls > before && anomalies[0]!.minimal !== undefined);
      assert.deepEqual(anomalies, checkFile(file).row.anomalies);
    });

  for (const [verdictMs, budgetMs, explainingMs] of [
    [5_000, 60_000, 10_000],
    [10, 60_000, 3_000],
    [10, 600_000, 30_000],
    [50_000, 60_000, 10_000],
  ] as const)
    it(`get ${explainingMs} ms of ${budgetMs} after a verdict of ${verdictMs}`, () => {
      let realMs = 0;
      const clock = new CheckClock(() => realMs);
      const budget = deadlineBudget(clock.nowMs, budgetMs);
      realMs = verdictMs;
      clock.startExplaining(budgetMs, budgetMs - verdictMs);
      realMs = verdictMs + explainingMs - 100;
      const half = shareOf(budget, 0.5);
      const left = [40, 20, 50].map((ms) => {
        realMs += ms;
        return [half.spend(0), budget.spend(0)];
      });
      assert.deepEqual(left, [
        [true, true],
        [false, true],
        [false, false],
      ]);
    });
});
