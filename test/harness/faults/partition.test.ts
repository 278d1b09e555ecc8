import assert from 'node:assert/strict';
import type { ClusterView } from '../../../harness/faults/fault.ts';
import { cutOf, shapes, shapesFor, type Shape } from '../../../harness/faults/shapes.ts';
import type { NodeId } from '../../../harness/base/ids.ts';
import { createPrng } from '../../../harness/base/prng.ts';
import { cluster, fault, effectOf, islands } from './effects.ts';
import { byText } from '../../../harness/base/byText.ts';

describe('a partition', () => {
  const view = cluster(5, 2);

  function cut(shape: Shape, seed = 1, of: ClusterView = view): readonly (readonly [NodeId, NodeId])[] {
    const drawn = cutOf(shape, of, createPrng(seed));
    assert(!('unavailable' in drawn));
    return drawn.links;
  }

  function sizes(shape: Shape, seed: number): number[] {
    return islands(cut(shape, seed), view.nodes)
      .map(({ length }) => length)
      .sort(byText);
  }

  it('every shape but the one-way cuts both directions of each pair', () => {
    for (const shape of shapes)
      for (let seed = 0; seed < 20; seed++) {
        const names = new Set(cut(shape, seed).map(([from, to]) => `${from}>${to}`));
        const isBoth = cut(shape, seed).every(([from, to]) => names.has(`${to}>${from}`));
        assert.equal(isBoth, shape !== 'one-way', shape);
      }
  });

  it('halves, one, minority-third and isolate-leader make two islands', () => {
    for (let seed = 0; seed < 20; seed++) {
      assert.deepEqual(sizes('halves', seed), [2, 3]);
      assert.deepEqual(sizes('one', seed), [1, 4]);
      assert.deepEqual(sizes('minority-third', seed), [1, 4]);
      assert.deepEqual(sizes('isolate-leader', seed), [1, 4]);
    }
    assert.deepEqual(islands(cut('isolate-leader'), view.nodes)[1], ['n2']);
    assert.deepEqual(
      islands(cut('minority-third', 1, cluster(7)), cluster(7).nodes)
        .map(({ length }) => length)
        .sort(byText),
      [2, 5],
    );
  });

  it('a bridge is one node that reaches two halves which cannot reach each other', () => {
    for (let seed = 0; seed < 20; seed++) {
      const links = cut('bridge', seed);
      const shared = view.nodes.filter((node) => links.every((link) => !link.includes(node)));
      assert.equal(shared.length, 1);
      const rest = view.nodes.filter((node) => node !== shared[0]);
      assert.deepEqual(
        islands(links, rest).map(({ length }) => length),
        [2, 2],
      );
    }
  });

  it('in a majorities-ring every node sees a different majority', () => {
    for (const size of [4, 5, 6, 7, 9]) {
      const { nodes } = cluster(size);
      const gone = new Set(cut('majorities-ring', size, cluster(size)).map(([from, to]) => `${from}>${to}`));
      assert(gone.size > 0);
      const heard = nodes.map((node) =>
        nodes.filter((other) => other === node || !gone.has(`${other}>${node}`)).join(),
      );
      for (const names of heard) assert(names.split(',').length > size / 2, `${size}: ${names}`);
      assert.equal(new Set(heard).size, size);
    }
  });

  it('one-way: one side can receive from the other, but not send to it', () => {
    for (let seed = 0; seed < 20; seed++) {
      const links = cut('one-way', seed);
      const froms = new Set(links.map(([from]) => from));
      const tos = new Set(links.map(([, to]) => to));
      assert.equal(froms.size + tos.size, 5);
      assert.equal(links.length, froms.size * tos.size);
      assert([...froms].every((node) => !tos.has(node)));
    }
  });

  it('generates only shapes that fit the cluster, and reports others as unavailable', () => {
    assert.deepEqual(shapesFor(1), []);
    assert(!shapesFor(3).includes('majorities-ring'));
    for (let seed = 0; seed < 100; seed++) {
      const { shape } = fault('partition').generate(createPrng(seed), { nodes: cluster(2).nodes });
      assert((shapesFor(2) as readonly unknown[]).includes(shape));
    }
    assert.deepEqual(cutOf('bridge', cluster(2), createPrng(1)), {
      unavailable: 'a cluster of 2 cannot be partitioned into the shape bridge',
    });
  });

  it('holds, drops or resets all traffic on its links', () => {
    const modes = new Set<unknown>();
    for (let seed = 0; seed < 50; seed++)
      modes.add(fault('partition').generate(createPrng(seed), { nodes: view.nodes })['mode']);
    assert.deepEqual([...modes].sort(byText), ['drop', 'hold', 'reset']);
    const effect = effectOf('partition', { shape: 'halves', mode: 'hold' }, view);
    assert(effect.links?.every(({ rule }) => rule.mode === 'hold'));
  });
});
