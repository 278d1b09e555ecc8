/** What a grading makes of the real run that follows the search of a compiled program. */
import assert from 'node:assert/strict';
import type { Rubric } from '../../../../harness/contract/grading.ts';
import { disturbedFinding } from '../../../../harness/grading/trials/outcome.ts';
import {
  statementFor,
  withoutTimedPromises,
  withStatement,
} from '../../../../harness/grading/trials/searchTrial.ts';
import { item } from '../items.ts';
import { gradeWith, recorded, type RealResult } from './givenResults.ts';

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
  it('costs a compiled program the item that a counterexample contradicts', async () => {
    assert.deepEqual(await statusesOf(compiled, counterexample), ['passed', 'failed']);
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

  it('is not made for JavaScript, or under the runtime sim', async () => {
    for (const fields of [{}, { ...compiled, runtime: 'sim' as const }])
      assert.deepEqual(await statusesOf(fields, counterexample), ['passed', 'passed']);
  });

  it('checks no promise with a deadline', () => {
    const statement = statementFor({ title: 'Lab', ...rubric }, rubric.items);
    assert.deepEqual(
      withoutTimedPromises(withStatement({}, statement)),
      withStatement({}, { ...statement, promises: [brokenPromise] }),
    );
  });
});
