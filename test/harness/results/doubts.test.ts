import assert from 'node:assert/strict';
import { message } from '../../../harness/contract/messages/index.ts';
import { crash, judged, runPlan, runs, sampled } from './recordedRuns.ts';

describe('what may be a violation', () => {
  const behind = message('catch-up-unfinished', { node: 'n3', seconds: 60 });
  const compacted = message('unless-compacted', { finding: 'n1 lost an entry', name: 'GET /state' });

  for (const [what, doubt, more] of [
    ['a node that stayed behind', behind, { warnings: [behind] }],
    ['logs that only a snapshot would excuse', compacted, { sampled: { ...sampled, warnings: [compacted] } }],
  ] as const) {
    it(`leaves a pass unknown, and is said once: ${what}`, () => {
      const { valid, gaps, reasons, warnings } = judged({ ...runs.correct, ...more });
      assert.deepEqual([valid, reasons], ['unknown', [doubt.text]]);
      assert.deepEqual([gaps[0]?.code, gaps[0]?.owner], ['unsettled', 'setup']);
      assert.ok(!warnings.includes(doubt.text));
    });

    it(`leaves a violation as it is: ${what}`, () => {
      assert.equal(judged({ ...runs.stale, ...more }).valid, false);
    });
  }

  it('is all that a crash proves under a skew of clocks that nobody asked for', () => {
    const plan = runPlan();
    const schedule = [
      { id: 0, fault: 'clock', atMs: 0, durationMs: 9, seed: '1', params: { isAdded: true } },
    ];
    const resultsWith = (fields: object) => {
      const manifest = { name: 'a', model: 'raft', run: ['node'], ...fields };
      const config = { ...plan.config, schedule, submission: { folder: '.', manifest } };
      return judged({ ...runs.correct, failure: crash }, { ...plan, config });
    };
    const { valid, reasons } = resultsWith({});
    assert.equal(valid, 'unknown');
    assert.match(reasons.join(), /^n2 threw[^]*"survivesClockSkew": true/);
    assert.equal(resultsWith({ survivesClockSkew: true }).valid, false);
  });
});
