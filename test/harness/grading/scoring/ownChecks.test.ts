import assert from 'node:assert/strict';
import type { GapCode } from '../../../../harness/contract/results.ts';
import { directedTestNamed } from '../../../../harness/directed/index.ts';
import { symptomEvidence } from '../../../../harness/grading/scoring/symptoms.ts';
import { simulatedOutcomeOf } from '../../../../harness/grading/trials/outcome.ts';
import { models } from '../../../../nodes/index.ts';
import { play, type Played } from '../../directed/simulated.ts';

function played(test: string, modelName: string, bugName?: string): Played {
  const model = models.find(({ name }) => name === modelName)!;
  const bug = model.bugs.find(({ name }) => name === bugName);
  return play(
    directedTestNamed(test)!,
    model,
    bug && { bug: bug.name, nodes: 5, options: bug.options ?? {} },
  );
}

describe("a directed test's own checks", () => {
  for (const [test, model, bug, areMet] of [
    ['conflict', 'causal', 'context-ignored', true],
    ['seen-elsewhere', 'causal', 'context-ignored', false],
    ['state-replaced', 'causal', 'state-overwrites', false],
    ['numbered-again', 'causal', 'applied-vector-not-journaled', false],
    ['no-majority', 'raft', 'ack-before-commit', false],
  ] as const)
    it(`are ${areMet ? 'met' : 'not met'} in ${test} with the bug ${bug}`, () => {
      const { results, history } = played(test, model, bug);
      assert.equal(results.valid, false);
      assert.equal(symptomEvidence(test, results, history).meetsOwnChecks ?? false, areMet);
    });

  const gaps: readonly (readonly [test: string, model: string, GapCode, areMet: boolean])[] = [
    ['minority-of-two', 'raft', 'no-response', true],
    ['no-majority', 'raft', 'no-write', true],
    ['no-majority', 'raft', 'no-final', true],
    ['no-majority', 'raft', 'no-fault', false],
    ['stale-read', 'quorum', 'no-response', false],
    ['forgets-after-kill', 'quorum', 'no-restart', false],
    ['one-node-cut-off', 'raft', 'no-write', false],
    ['conflict', 'eventual', 'no-final', false],
  ];
  for (const [test, model, code, areMet] of gaps)
    it(`are ${areMet ? 'met' : 'not met'} in ${test} with the gap ${code}`, () => {
      const { results, history } = played(test, model);
      assert.equal(results.valid, true);
      const lacking = { ...results, valid: 'unknown', gaps: [{ code, text: code }] } as const;
      assert.equal(symptomEvidence(test, lacking, history).meetsOwnChecks ?? false, areMet);
    });

  it('are undecided if a step is rejected, which is told from silence', () => {
    // Raft's followers serve no reads.
    const test = 'seen-elsewhere';
    const { results, history } = played(test, 'raft');
    assert.deepEqual(symptomEvidence(test, results, history), {});
    assert.equal(simulatedOutcomeOf(test, results, history).isRefused, true);
    const silent = history.map((op) => (op.error === undefined ? op : { ...op, error: 'timeout' }));
    assert.equal(simulatedOutcomeOf(test, results, silent).isRefused, undefined);
  });
});
