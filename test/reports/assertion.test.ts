import assert from 'node:assert/strict';
import { partsOf } from '../../harness/contract/explanation.ts';
import type { Op } from '../../harness/contract/event.ts';
import { planDirected } from '../../harness/engine/directedPlan.ts';
import { resultsOf } from '../../harness/engine/results.ts';
import { submissionTarget } from '../../harness/targets/submission/target.ts';
import { explainRun } from '../../reports/story/explanation.ts';
import { languages } from '../../reports/story/languages.ts';

function rowsAfter(statuses: readonly number[]) {
  const manifest = { name: 'x', model: 'none', run: ['x'] };
  const plan = planDirected(submissionTarget({ folder: '.', manifest }), 't.ts:f');
  const request = { process: 0, f: 'request', node: 'n1' };
  const history = [
    ...statuses.flatMap((status) => [
      { ...request, type: 'invoke', value: { method: 'GET', path: '/' } },
      { ...request, type: 'ok', value: { status, body: '' } },
    ]),
    { process: 'nemesis', type: 'info', f: 'test-ended', value: { outcome: 'failed', place: 't.ts:1' } },
  ].map((event, index) => ({ ...event, index, timeNs: index }) as Op);
  const recorded = { config: plan.config, outputOf: () => "KeyError: 'w'\n" };
  const explanation = explainRun(
    languages.en,
    history,
    resultsOf(plan, { history, failure: null }),
    recorded,
  );
  return partsOf(explanation!)
    .filter(({ kind }) => kind !== 'what')
    .map(({ label, text }) => `${label}: ${text}`);
}

describe('the explanation of a failed assertion', () => {
  it('quotes an exception only after the status 500', () => {
    assert.equal(rowsAfter([500, 404])[0], "Program error: n1 printed an exception: KeyError: 'w'");
    assert.deepEqual(rowsAfter([404]), ['Step 1: n1 ← GET / → 404']);
  });

  it('leaves out the middle of a long test', () => {
    const rows = rowsAfter(Array.from({ length: 40 }, (_, at) => 200 + at));
    assert.deepEqual([rows[8], rows.at(-1)], ['…: 16 more steps', 'Step 40: n1 ← GET / → 239']);
  });
});
