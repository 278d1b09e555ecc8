/** Draws the faults above the lanes of a violation's diagram, one per row. */
import type { JSX } from 'preact';
import { activeIn, type Band } from '../data/bands.ts';
import type { FaultPlot } from '../data/faultPlots.ts';
import type { ViolationWindow } from '../data/violationWindow.ts';
import { useWords } from '../page/language.ts';
import { round } from './round.ts';
import type { LaneLayout } from './lanes.ts';
import { laneWords } from './laneWords.ts';

/** Space above the first row, for the time labels. */
export const head = 26;
export const bandHeight = 24;
/** An upper bound on the width of a character. */
const characterWidth = 6.6;

type Bands = readonly Band[];

const rowsMax = 6;

/** Every fault that the text mentions, even if it had ended. Those active during the diagram fill the remaining rows. */
export function bandRows(all: Bands, window: ViolationWindow, mentioned: Bands): Bands {
  const [first] = window.shown;
  const lastNs = Math.max(
    ...window.shown.map(({ endNs, startNs, outcome }) => (outcome === 'ok' ? endNs : startNs)),
  );
  const active = first ? activeIn(all, first.startNs, lastNs) : [];
  return [...new Set([...mentioned, ...active])].slice(0, Math.max(rowsMax, mentioned.length));
}

export function FaultRows({
  layout,
  bands,
  faults,
  isTimed,
}: {
  readonly isTimed: boolean;
  readonly layout: LaneLayout;
  readonly bands: Bands;
  readonly faults: ReadonlyMap<string, FaultPlot>;
}): JSX.Element {
  const words = useWords(laneWords);
  return (
    <g>
      {bands.map((band, at) => {
        const [from, to] = [Math.max(0, layout.xOf(band.fromNs)), layout.xOf(band.toNs)];
        const plot = faults.get(band.fault);
        const label = plot?.label ?? band.fault;
        const times = words.span(band.fromNs, band.toNs);
        const text = `${[label, band.shortLabel].join(' ').trim()}${isTimed ? ` (${times})` : ''}`;
        const { x, anchor } = placeOf(text, from, to, layout.width);
        const y = head + at * bandHeight;
        return (
          <g key={band.index}>
            <rect
              x={round(from)}
              y={y}
              width={round(Math.max(2, to - from))}
              height={bandHeight - 5}
              fill={`url(#${plot?.patternId ?? ''})`}
              stroke={plot?.color ?? 'gray'}
            >
              <title>{band.detail}</title>
            </rect>
            <text class="band-label" x={round(x)} y={y + 14} text-anchor={anchor}>
              {text}
            </text>
          </g>
        );
      })}
    </g>
  );
}

/** Beside the band if there is room, so that a label does not hide a short one. */
function placeOf(
  text: string,
  from: number,
  to: number,
  width: number,
): { readonly x: number; readonly anchor: 'start' | 'end' } {
  const length = text.length * characterWidth + 8;
  if (to + length < width) return { x: to + 8, anchor: 'start' };
  if (length < from) return { x: from - 8, anchor: 'end' };
  return from + length < width ? { x: from + 8, anchor: 'start' } : { x: width - 2, anchor: 'end' };
}
