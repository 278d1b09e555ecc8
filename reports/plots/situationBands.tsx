/** Plots the situations of a run: a bar for the time that each turn took, with its name above. */
import type { JSX } from 'preact';
import { atSeconds } from '../data/format.ts';
import type { Turn } from '../data/turns.ts';
import { EventLines, headroom, left, plotWidth, right, round, width, Zoomed, type Stage } from './frame.tsx';

const rowHeight = 25;
const barHeight = 6;
/** In a long run, the names that do not fit into this many rows appear only when the user zooms in. */
const rowsMax = 6;
/** An upper bound on the average width of the characters of a name. */
const characterWidth = 6.2;

export function SituationBands({ stage }: { readonly stage: Stage }): JSX.Element | null {
  const { words, view } = stage;
  const { turns = [] } = view;
  if (turns.length === 0) return null;
  const rows = rowCount(stage, turns);
  const height = rows * rowHeight + 4;
  const topOf = (at: number): number => (at % rows) * rowHeight;
  return (
    <svg
      class="plot"
      id="situation-bands"
      viewBox={`0 0 ${width} ${height + headroom + 6}`}
      role="img"
      aria-labelledby="situations-t situations-d"
    >
      <title id="situations-t">{words.situations}</title>
      <desc id="situations-d">{`${[...new Set(turns.map(({ title }) => title))].join(', ')}.`}</desc>
      <text class="plot-title" x={left} y={14}>
        {words.situations}
      </text>
      <g transform={`translate(${left} ${headroom})`}>
        <rect class="plot-ground" width={plotWidth} height={height} />
        <Zoomed height={height}>
          <EventLines stage={stage} height={height} />
          {turns.map((turn, at) => (
            <TurnBar key={at} stage={stage} turn={turn} y={topOf(at) + rowHeight - barHeight} />
          ))}
        </Zoomed>
        <rect class="plot-edge" width={plotWidth} height={height} />
        {turns.map((turn, at) => (
          <TurnName key={at} stage={stage} turn={turn} next={turns[at + rows]} y={topOf(at) + 15} />
        ))}
      </g>
    </svg>
  );
}

/** A name is wider than its bar, so the turns descend through the rows. Returns the fewest in which every name fits. */
function rowCount(stage: Stage, turns: readonly Turn[]): number {
  for (let rows = 1; rows < rowsMax; rows++)
    if (turns.every((turn, at) => hasRoom(stage, turn, turns[at + rows]))) return rows;
  return rowsMax;
}

/** `next` is the next turn in the same row. */
function hasRoom({ x }: Stage, turn: Turn, next: Turn | undefined): boolean {
  return next === undefined || turn.title.length * characterWidth + 8 <= x(next.startNs) - x(turn.startNs);
}

interface TurnProps {
  readonly stage: Stage;
  readonly turn: Turn;
  readonly y: number;
}

function TurnBar({ stage, turn, y }: TurnProps): JSX.Element {
  const { words, language, x } = stage;
  const span = words.span(atSeconds(turn.startNs, language), atSeconds(turn.endNs, language));
  return (
    <rect
      class="situation-bar"
      x={round(x(turn.startNs))}
      y={y}
      width={round(Math.max(1, x(turn.endNs) - x(turn.startNs)))}
      height={barHeight}
    >
      <title>{`${turn.story ?? turn.title} (${span})`}</title>
    </rect>
  );
}

function TurnName({ stage, turn, next, y }: TurnProps & { readonly next: Turn | undefined }): JSX.Element {
  const nameWidth = turn.title.length * characterWidth;
  // A name may run into the margin, but not out of the picture.
  const lastX = plotWidth + right - nameWidth;
  return (
    <text
      class={hasRoom(stage, turn, next) ? 'situation-name' : 'situation-name hidden'}
      x={round(Math.min(stage.x(turn.startNs), lastX))}
      y={y}
      data-from={Math.round(turn.startNs / 1e3)}
      data-to={Math.round(turn.endNs / 1e3)}
      data-next={next && Math.round(next.startNs / 1e3)}
      data-width={round(nameWidth)}
      data-last={round(lastX)}
    >
      {turn.title}
    </text>
  );
}
