import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import type { ProcessState } from '../../../../harness/runtime/platform.ts';
import { processTreeOf } from '../../../../harness/runtime/process/supervisor/processGroup.ts';
import {
  ProcessTrees,
  readingsPerCensus,
} from '../../../../harness/runtime/process/supervisor/processTrees.ts';

/** A table of processes, which notes those that are read. */
class Table {
  readonly parents: Map<number, number>;
  reads: number[] = [];

  constructor(parents: Readonly<Record<number, number>>) {
    this.parents = new Map(Object.entries(parents).map(([id, parent]) => [Number(id), parent]));
  }

  readonly processIds = (): number[] => [...this.parents.keys()].sort((a, b) => a - b);

  readonly stateOf = (id: number): ProcessState => {
    this.reads.push(id);
    return { id, parent: this.parents.get(id)!, state: 'S', group: id, cpuTicks: 0, residentPages: 0 };
  };

  end(id: number): void {
    for (const [child, parent] of this.parents)
      if (parent === id) this.parents.set(child, this.parents.get(id)!);
    this.parents.delete(id);
  }
}

function idsUnder(root: number, trees: ProcessTrees): number[] {
  return trees.read([root])[0]!.map(({ id }) => id);
}

describe('the trees of watched processes', () => {
  it('are the same as if every process were read', async () => {
    const step = fc.tuple(
      fc.constantFrom('fork', 'fork', 'end', 'watch'),
      fc.nat(),
      fc.integer({ min: 2, max: 40 }),
    );
    const property = fc.property(fc.array(step, { size: 'medium' }), (steps) => {
      const table = new Table({ 1: 0 });
      const trees = new ProcessTrees(table);
      let roots: number[] = [];
      for (const [kind, choice, child] of steps) {
        const id = table.processIds()[choice % table.parents.size]!;
        if (kind === 'fork' && !table.parents.has(child)) table.parents.set(child, id);
        if (kind === 'end' && id !== 1) table.end(id);
        if (kind === 'watch') roots = [...roots.slice(-1), id];
        const all = table.processIds().map(table.stateOf);
        assert.deepEqual(
          trees.read(roots),
          roots.map((root) => processTreeOf(root, all)),
        );
      }
    });
    await fc.assert(property, { seed: 1 });
  });

  it('are read without the known strangers', () => {
    const table = new Table({ 1: 0, 2: 1, 3: 2, 4: 1 });
    const trees = new ProcessTrees(table);
    trees.read([2]);
    table.reads = [];
    trees.read([2]);
    assert.deepEqual(table.reads, [2, 3]);
  });

  it('include an orphan that was first seen before its adoption', () => {
    const table = new Table({ 1: 0, 2: 1, 4: 3 });
    const trees = new ProcessTrees(table);
    assert.deepEqual(idsUnder(2, trees), [2]);
    table.parents.set(4, 2);
    assert.deepEqual(idsUnder(2, trees), [2, 4]);
  });

  it("include a descendant with a stranger's id by the next census", () => {
    const table = new Table({ 1: 0, 2: 1, 3: 1 });
    const trees = new ProcessTrees(table);
    for (let count = 0; count < readingsPerCensus; count++) trees.read([2]);
    table.parents.set(3, 2);
    assert.deepEqual(idsUnder(2, trees), [2, 3]);
  });
});
