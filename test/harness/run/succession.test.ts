import assert from 'node:assert/strict';
import { nodeId } from '../../../harness/base/ids.ts';
import { Succession } from '../../../harness/run/leader/succession.ts';

/** `21`: n2 names n1. `20`: it names nobody. `!`: a fault. */
const cases = [
  ['a stable leader', '11 21 ! 20 11 21', 0, false],
  ['a deposed leader that goes on naming itself', '11 21 31 ! 22 11 32 11 22 12', 1, false],
  ['nodes that name only themselves', '11 20 ! 22 11 10 20 11', 2, false],
  ['disagreement during the start', '11 22 21 ! 11 21', 0, false],
  ['several primaries', '11 22 ! 20 22 10 11', 0, true],
] as const;

describe('changes of leader without terms', () => {
  for (const [name, statements, changes, isDisputed] of cases)
    it(`number ${changes} for ${name}`, () => {
      const succession = new Succession();
      for (const [node, leader] of statements.split(' '))
        if (node === '!') succession.onFault();
        else succession.onStatement(nodeId(Number(node)), leader === '0' ? null : nodeId(Number(leader)));
      assert.deepEqual([succession.changes, succession.isDisputed], [changes, isDisputed]);
    });

  it('show in the latest claim, also if the same node takes over twice from a leader that never yields', () => {
    const succession = new Succession();
    const [n1, n2] = [nodeId(1), nodeId(2)];
    succession.onStatement(n1, n1);
    succession.onFault();
    const seen = [n2, null, n2].map((named) => {
      succession.onStatement(n2, named);
      succession.onStatement(n1, n1);
      return succession.latestClaim;
    });
    assert.deepEqual(seen, [
      { leader: n2, number: 2 },
      { leader: n1, number: 1 },
      { leader: n2, number: 3 },
    ]);
  });
});
