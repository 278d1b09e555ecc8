import assert from 'node:assert/strict';
import { nodeId } from '../../../../harness/base/ids.ts';
import { ActionCheck } from '../../../../harness/checkers/raft/actionCheck.ts';
import type { RaftActions } from '../../../../harness/contract/state.ts';

const applies = (command: string): RaftActions => ({ applied: [{ index: 1, command }] });
const votesFor = (candidate: string): RaftActions => ({ votes: [{ term: 1, candidate }] });

function checkOfOneNode(...samples: readonly RaftActions[]): ActionCheck {
  const check = new ActionCheck();
  for (const [timeNs, sample] of samples.entries()) check.add({ ...sample, node: nodeId(1), timeNs });
  return check;
}

describe('the check of what nodes have done', () => {
  it('does not count the commands of a single node as compared', () => {
    assert.deepEqual([...checkOfOneNode(applies('a'), applies('a')).checked], []);
  });

  it('keeps the first violation of each invariant', () => {
    const { failures } = checkOfOneNode(...['a', 'b', 'c'].flatMap((one) => [applies(one), votesFor(one)]));
    assert.deepEqual(
      failures.map(({ kind, timeNs }) => `${kind} at ${timeNs}`),
      ['state-machine-safety at 2', 'one-vote-per-term at 3'],
    );
  });

  it('quotes 100 characters of a command at most', () => {
    const [failure] = checkOfOneNode(applies('a'.repeat(100)), applies('b'.repeat(101))).failures;
    assert.match(failure?.explanation ?? '', / a{100} .* b{100}… /);
  });
});
