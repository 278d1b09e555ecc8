import assert from 'node:assert/strict';
import { neighboursIn, topologies } from '../../../../harness/targets/maelstrom/topology.ts';
import { nodeId } from '../../../../harness/base/ids.ts';

const nodes = (count: number): readonly ReturnType<typeof nodeId>[] =>
  Array.from({ length: count }, (_, at) => nodeId(at + 1));

describe('topologies', () => {
  it('give each node the expected neighbours in a line, a grid and a tree', () => {
    assert.deepEqual(neighboursIn('line', nodes(3)), { n1: ['n2'], n2: ['n1', 'n3'], n3: ['n2'] });
    assert.deepEqual(neighboursIn('grid', nodes(5)), {
      n1: ['n2', 'n4'],
      n2: ['n1', 'n3', 'n5'],
      n3: ['n2'],
      n4: ['n1', 'n5'],
      n5: ['n2', 'n4'],
    });
    assert.deepEqual(neighboursIn('tree3', nodes(5)), {
      n1: ['n2', 'n3', 'n4'],
      n2: ['n1', 'n5'],
      n3: ['n1'],
      n4: ['n1'],
      n5: ['n2'],
    });
  });

  it('are connected and symmetric', () => {
    for (const topology of topologies)
      for (const count of [1, 2, 5, 25]) {
        const neighbours = neighboursIn(topology, nodes(count));
        const reached = new Set<string>(['n1']);
        for (const node of reached) for (const other of neighbours[node] ?? []) reached.add(other);
        assert.equal(reached.size, count, topology);
        for (const [node, others] of Object.entries(neighbours))
          for (const other of others)
            assert.ok(
              neighbours[other]?.some((back) => back === node),
              topology,
            );
      }
  });
});
