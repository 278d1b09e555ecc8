import assert from 'node:assert/strict';
import type { Op } from '../../../harness/contract/event.ts';
import { planTest } from '../../../harness/engine/planTest.ts';
import { endsAtViolation, watchForViolation } from '../../../harness/engine/violationWatch.ts';
import { withCheckers } from '../../../harness/targets/custom/checkers.ts';

const raft = { model: 'raft', seed: 1 };

/** Each is an operation on one key: its function, its value and, unless it is still open, how it ended. */
function historyOf(...operations: [f: string, value: number, type?: 'ok'][]): Op[] {
  return operations
    .flatMap(([f, value, type], process) => [
      { type: 'invoke' as const, f, value: f === 'read' ? null : value, process },
      ...(type === undefined ? [] : [{ type, f, value, process }]),
    ])
    .map((event, index) => ({ ...event, index, timeNs: index, key: 'k0', node: 'n1' }));
}

describe('watching a run for a violation', () => {
  it('is for runs without a time limit', async () => {
    assert.equal(endsAtViolation(await planTest(raft)), true);
    assert.equal(endsAtViolation(await planTest({ ...raft, timeLimit: 30 })), false);
    assert.equal(endsAtViolation(await planTest({ ...raft, test: 'stale-read' })), false);
  });

  it("is not for a user's checker, which may need the final reads", async () => {
    const plan = await planTest(raft);
    const own = { ...plan.workload.always[0]!, name: 'own' };
    assert.equal(endsAtViolation({ ...plan, workload: withCheckers(plan.workload, [own]) }), false);
  });

  it('passes a history with open operations, and notices the stale read that follows', async () => {
    const events = historyOf(['write', 1, 'ok'], ['write', 2], ['read', 2, 'ok'], ['read', 1, 'ok']);
    const history = events.slice(0, -2);
    // The watch asks for more only after it has passed the rest.
    const asked: (number | undefined)[] = [];
    history.slice = (from) => {
      asked.push(from);
      if (asked.length === 2) history.push(...events.slice(-2));
      return [...history].slice(from);
    };
    const watched = { history, states: undefined, statusFolder: undefined };
    assert.equal(await watchForViolation(await planTest(raft), watched, new AbortController().signal), true);
    assert.deepEqual(asked, [0, 5]);
  }).timeout(60_000);

  it('notices a broken invariant in the sampled states', async () => {
    const states = { findings: () => ({ failure: { kind: 'election-safety' } }) };
    const watched = { history: [], states, statusFolder: undefined };
    assert.equal(await watchForViolation(await planTest(raft), watched, new AbortController().signal), true);
  }).timeout(60_000);

  it('ends with the run', async () => {
    const ended = new AbortController();
    const watched = { history: [], states: undefined, statusFolder: undefined };
    const isViolated = watchForViolation(await planTest(raft), watched, ended.signal);
    ended.abort();
    assert.equal(await isViolated, false);
  });
});
