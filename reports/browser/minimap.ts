/** The strip above the lanes: all operations that pass the filter, by outcome, with faults and violations. */
import { isBlamed } from '../explorer/model.ts';
import { outcomes } from '../explorer/packed.ts';
import type { Scene } from '../explorer/scene.ts';
import { rect, svg } from './dom.ts';

export const minimapHeight = 44;
const [top, bottom] = [9, minimapHeight - 6];

/** Draws everything except the viewport frame, which changes much more often. */
export function minimapOf(scene: Scene, width: number): SVGElement {
  const xOf = (event: number): number => (scene.positionOf(event) / (scene.extent || 1)) * (width - 1);
  const counts = outcomes.map(() => new Array<number>(width).fill(0));
  const totals = new Array<number>(width).fill(0);
  for (const { id, end, outcome } of scene.rows) {
    const column = counts[outcomes.indexOf(outcome)] ?? [];
    for (let x = Math.floor(xOf(id)); x <= xOf(outcome === 'open' ? id : end); x++) {
      column[x] = (column[x] ?? 0) + 1;
      totals[x] = (totals[x] ?? 0) + 1;
    }
  }
  const unit = (bottom - top) / Math.max(1, ...totals);
  const floors = totals.map(() => bottom);
  const layers = counts.map((column, at) => {
    const bars = column.map((count, x) => {
      const floor = floors[x] ?? 0;
      // A rare outcome still gets a visible sliver.
      const height = count === 0 ? 0 : Math.max(1.5, count * unit);
      floors[x] = floor - height;
      return count === 0 ? '' : `M${x} ${floor}h1v${-height}h-1z`;
    });
    return svg('path', { class: outcomes[at] ?? '', d: bars.join('') });
  });
  const faults = scene.model.faults.map(({ from, to, color }) =>
    rect(xOf(from), bottom + 2, xOf(to) - xOf(from), 4, { fill: color }),
  );
  const marks = scene.rows
    .filter((row) => isBlamed(row) || row.violation?.culprit === row)
    .map(({ id }) => `M${xOf(id)} ${top}l-5 -9h10z`);
  return svg('g', {}, ...layers, ...faults, svg('path', { class: 'blamed', d: marks.join('') }));
}
