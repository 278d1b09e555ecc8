/**
 * Registers in which every observed value was written once. Uses zones for plain reads and writes, and chains if
 * there are cas operations.
 */
import { decideByChains } from './chains.ts';
import { cellsOf, type Cells } from './cells.ts';
import { ambiguous, clustersOf, clearNotes } from './clusters.ts';
import { contradiction, unexplained } from './registerWitness.ts';
import { repeatsEarly } from './repeats.ts';
import type { Decision, Part, SpecialCase } from './specialCase.ts';
import { conflictIn } from './zones.ts';

/** O(operations). */
export const registers: SpecialCase = {
  name: 'registers with unique writes',
  decide(part: Part): Decision | undefined {
    if (repeatsEarly(part)) return undefined;
    const cells = cellsOf(part);
    if (!cells) return undefined;
    try {
      return decideCells(cells);
    } finally {
      clearNotes(cells);
    }
  },
};

function decideCells(cells: Cells): Decision | undefined {
  const clusters = clustersOf(cells);
  if (clusters === ambiguous) return undefined;
  if ('cell' in clusters) return unexplained(cells, clusters);
  if (cells.compared > 0) return decideByChains(cells, clusters);
  const conflict = conflictIn(cells.length, clusters.of, cells.start, clusters);
  return conflict ? contradiction(cells, clusters.of, conflict) : { valid: true };
}
