import assert from 'node:assert/strict';
import { FailoverHold } from '../../../harness/run/leader/failoverHold.ts';

const entry = {
  id: 7,
  fault: 'kill',
  atMs: 1000,
  durationMs: 60_000,
  params: { outlastsLeaderMs: 2000 },
  seed: '',
};

function holdAndCalls() {
  const calls: string[] = [];
  const hold = new FailoverHold({
    entries: [entry],
    roles: {},
    leaders: { target: 'n1', observed: { isNamed: true, isKnown: true, changes: 0 } },
    start: ({ id }) => calls.push(`start ${id}`),
    endAt: (id, endMs) => calls.push(`end ${id} at ${endMs}`),
    record: (outcome) => calls.push(outcome),
  });
  return { hold, calls };
}

describe('a held fault', () => {
  it('outlasts the change of leader, and gives the old leader as long to return', () => {
    const { hold, calls } = holdAndCalls();
    hold.untilMs(1000);
    hold.onEvent({ f: 'start-kill', value: { entry: 7 } }, 1000);
    hold.onLeaderChange(['kill'], 1500);
    hold.onLeaderChange(['kill'], 1600);
    hold.onEvent({ f: 'stop-kill', value: { entry: 7 } }, 3500);
    assert.deepEqual(calls, ['start 7', 'end 7 at 3500', 'replaced']);
    assert.deepEqual([hold.untilMs(5900), hold.untilMs(6000)], [6000, null]);
  });

  it('does not count a change of leader from before it took effect', () => {
    const { hold, calls } = holdAndCalls();
    hold.untilMs(1000);
    hold.onLeaderChange([], 1005);
    hold.onEvent({ f: 'start-kill', value: { entry: 7 } }, 1010);
    hold.onEvent({ f: 'stop-kill', value: { entry: 7 } }, 61_000);
    assert.deepEqual(calls, ['start 7', 'kept']);
  });

  it('has no outcome if it could not be injected', () => {
    const { hold, calls } = holdAndCalls();
    hold.untilMs(1000);
    hold.onEvent({ f: 'start-kill', value: { entry: 7, problems: ['no such process'] } }, 1010);
    assert.equal(hold.untilMs(1100), null);
    hold.onEvent({ f: 'stop-kill', value: { entry: 7 } }, 1100);
    assert.deepEqual(calls, ['start 7']);
  });

  for (const [active, expected] of [
    [['kill'], []],
    [['kill', 'pause'], ['start 7']],
  ])
    it(`is ${expected.length === 0 ? 'skipped' : 'still needed'} after a failover under ${active.join(' and ')}`, () => {
      const { hold, calls } = holdAndCalls();
      hold.onLeaderChange(active, 500);
      hold.untilMs(1000);
      assert.deepEqual(calls, expected);
    });
});
