import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { noticeOf } from '../../../../harness/cli/grade/progress.ts';
import { TrialForecast } from '../../../../harness/cli/grade/timeLeft.ts';
import { formatRange } from '../../../../harness/cli/workProgress.ts';

/** Each trial was planned to take a second. */
function after(trialsRun: number): TrialForecast {
  const forecast = new TrialForecast();
  for (let at = 0; at < trialsRun; at++) forecast.addRun(1);
  return forecast;
}

describe('the time that a grading has left', () => {
  it('is not stated before trials have run', () => {
    assert.deepEqual(noticeOf({ kind: 'grading', total: 9, seconds: 120 }, 'en'), ['Grading 9 submissions']);
    assert.equal(after(0).timeLeft(60, 100, 120), undefined);
    assert.equal(after(1).timeLeft(60, 1, 120), undefined);
  });

  it('follows the finished trials, however wrong the plan was', () => {
    assert.equal(formatRange(after(10).timeLeft(55, 10, 130)!), '11 min');
  });

  it('is a range that holds the true time, whether or not later trials are reused too', async () => {
    const count = fc.integer({ min: 15, max: 500 });
    const law = fc.property(count, count, count, count, (run, reused, left, secondsEach) => {
      const done = run + reused;
      const range = after(run).timeLeft(run * secondsEach, done, done + left);
      assert.deepEqual(range, { low: (left * run * secondsEach) / done, high: left * secondsEach });
    });
    await fc.assert(law, { seed: 1 });
    assert.equal(formatRange({ low: 40, high: 420 }), '40 s – 7 min');
  });
});
