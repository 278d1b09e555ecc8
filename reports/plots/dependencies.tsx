/** The arrows of a cycle, drawn between the bars of a lane diagram. */
import type { JSX } from 'preact';
import type { FoundAnomaly } from '../data/anomalies.ts';
import { arrowsOf, dependencyLabel, type Box } from '../data/arrows.ts';
import { useLanguage } from '../page/language.ts';
import { barHeight, barTop, laneHeight, type LaneLayout } from './lanes.ts';

export function Dependencies({
  layout,
  found,
}: {
  readonly layout: LaneLayout;
  readonly found: FoundAnomaly;
}): JSX.Element {
  const language = useLanguage();
  const boxes = new Map(
    layout.bars.map(({ operation, lane, from, to, isOpenEnded }): [number, Box] => {
      const top = lane * laneHeight + barTop;
      // Only the start of an open-ended bar is solid.
      const right = isOpenEnded ? Math.min(to, from + 96) : to;
      return [operation.index, { left: from, right, top, bottom: top + barHeight }];
    }),
  );
  const links = (found.anomaly.dependencies ?? []).flatMap((dependency) => {
    const [from, to] = [boxes.get(dependency.from), boxes.get(dependency.to)];
    return from && to ? [{ from, to, label: dependencyLabel(dependency, language) }] : [];
  });
  // The bars' own labels are below them.
  const texts = [...boxes.values()].map(({ left, bottom }) => ({
    left,
    right: left + 380,
    top: bottom,
    bottom: bottom + 18,
  }));
  return (
    <>
      {arrowsOf(links, layout.width, texts).map(({ line, head, label, x, y }) => (
        <g key={line} class="dependency">
          <path d={line} />
          <path class="head" d={head} />
          <text x={x} y={y}>
            {label}
          </text>
        </g>
      ))}
    </>
  );
}
