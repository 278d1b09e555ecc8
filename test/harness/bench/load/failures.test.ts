import assert from 'node:assert/strict';
import { defaultOptions } from '../../../../harness/contract/options.ts';
import { models } from '../../../../nodes/index.ts';
import { possibleFailures } from '../../../../harness/bench/load/failures.ts';
import { described } from '../../run/described.ts';

describe('possibleFailures', () => {
  const of = (name: string, nodes: number): readonly string[] => {
    const model = models.find((one) => one.name === name);
    assert.ok(model);
    return possibleFailures(described({ model, config: { nodes, options: defaultOptions(model) } }));
  };

  it('includes leader-killed only with a leader, and minority-cut only with a minority', () => {
    assert.deepEqual(of('raft', 3), ['node-down', 'minority-cut', 'leader-killed']);
    assert.deepEqual(of('quorum', 3), ['node-down', 'minority-cut']);
    assert.deepEqual(of('quorum', 2), ['node-down']);
    assert.deepEqual(of('quorum', 1), []);
  });
});
