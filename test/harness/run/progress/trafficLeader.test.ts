import assert from 'node:assert/strict';
import { TrafficLeader } from '../../../../harness/run/progress/trafficLeader.ts';

function afterCalm(senders: readonly ('n1' | 'n2')[]): TrafficLeader {
  const traffic = new TrafficLeader();
  traffic.startLearning();
  for (const from of senders)
    for (const to of (['n1', 'n2', 'n3'] as const).filter((node) => node !== from)) {
      traffic.onSend(from, to, 'append');
      traffic.onSend(to, from, 'ok');
    }
  traffic.endLearning();
  return traffic;
}

describe('the leader according to the traffic', () => {
  it('is the last node to start sending what only the first leader sent', () => {
    const traffic = afterCalm(['n1']);
    traffic.onSend('n2', 'n3', 'vote');
    assert.equal(traffic.newest, 'n1');
    traffic.onSend('n2', 'n3', 'append');
    traffic.onSend('n1', 'n3', 'append');
    assert.deepEqual([traffic.newest, [...traffic.claimants]], ['n2', ['n1', 'n2']]);
    traffic.onSend('n1', 'n2', 'ok');
    assert.deepEqual([...traffic.claimants], ['n2']);
  });

  it('does not exist where nodes gossip', () => {
    assert.equal(afterCalm(['n1', 'n2']).hasLearned, false);
  });

  it("gives up on learnt kinds if none of the leader's comes any more", () => {
    const hasLearnedAfter = (isLearnt: boolean): boolean => {
      const traffic = new TrafficLeader();
      traffic.startLearning();
      for (const to of ['n2', 'n3'] as const) traffic.onSend('n1', to, 'request 0x71', isLearnt);
      traffic.endLearning();
      for (let sent = 0; sent < 200; sent++) traffic.onSend('n1', 'n2', 'request 0x70', isLearnt);
      return traffic.hasLearned;
    };
    assert.deepEqual([hasLearnedAfter(true), hasLearnedAfter(false)], [false, true]);
  });
});
