/** Plots the situations of a run: a bar for the time that each turn took, with its name above. */
import type { JSX } from 'preact';
import { atSeconds } from '../data/format.ts';
import type { Turn } from '../data/turns.ts';
import { EventLines, headroom, left, plotWidth, round, width, Zoomed, type Stage } from './frame.tsx';

const rowHeight = 25;
const barHeight = 6;
/** In a long run, the names that do not fit into this many rows appear only when the user zooms in. */
const rowsMax = 7;
/** As for the labels of faults, which the page's script moves in the same way. */
const characterWidth = 6.6;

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
          <TurnName
            key={at}
            stage={stage}
            turn={turn}
            room={roomOf(stage, turns, at, rows)}
            y={topOf(at) + 15}
          />
        ))}
      </g>
    </svg>
  );
}

/** A name is wider than its bar, so the turns descend through the rows. Returns the fewest in which every name fits. */
function rowCount(stage: Stage, turns: readonly Turn[]): number {
  for (let rows = 1; rows < rowsMax; rows++)
    if (turns.every((turn, at) => fits(turn, roomOf(stage, turns, at, rows)))) return rows;
  return rowsMax;
}

/** How wide the name of a turn may be: the distance to the nearest other name in its row. */
function roomOf(stage: Stage, turns: readonly Turn[], at: number, rows: number): number {
  const middle = middleOf(stage, turns[at]!);
  const neighbours = [turns[at - rows], turns[at + rows]].filter((turn) => turn !== undefined);
  return Math.min(plotWidth, ...neighbours.map((turn) => Math.abs(middleOf(stage, turn) - middle)));
}

function middleOf({ x }: Stage, { startNs, endNs }: Turn): number {
  return x((startNs + endNs) / 2);
}

function fits({ title }: Turn, room: number): boolean {
  return title.length * characterWidth + 10 <= room;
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

function TurnName({ stage, turn, room, y }: TurnProps & { readonly room: number }): JSX.Element {
  const fromUs = Math.round(turn.startNs / 1e3);
  const toUs = Math.max(fromUs + 1, Math.round(turn.endNs / 1e3));
  const barWidth = stage.x(toUs * 1e3) - stage.x(fromUs * 1e3);
  return (
    <text
      class="band-label situation-name"
      x={round(middleOf(stage, turn))}
      y={y}
      text-anchor="middle"
      data-from={fromUs}
      data-to={toUs}
      data-full={turn.title}
      data-room={(room / barWidth).toPrecision(6)}
    >
      {fits(turn, room) ? turn.title : ''}
    </text>
  );
}
