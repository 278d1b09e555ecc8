/** Draws a space–time diagram: one vertical line per participant, and one arrow per message. */
import type { JSX } from 'preact';
import type { FaultPlot } from '../data/faultPlots.ts';
import { atSeconds, duration, plural } from '../data/format.ts';
import { truncated, visible } from '../data/text.ts';
import { round } from '../plots/frame.tsx';
import { layOut, timesRight, top, type Layout, type PlacedArrow } from './layout.ts';
import type { Picture } from './picture.ts';

interface DiagramProps {
  readonly picture: Picture;
  readonly faults: ReadonlyMap<string, FaultPlot>;
  readonly title: string;
}

const bandWidth = 20;
const characterWidth = 6.3;
const boldWidth = 7;
const headSize = 7;

export function MessageDiagram({ picture, faults, title }: DiagramProps): JSX.Element {
  const layout = layOut(picture);
  const { width, height, lanes, arrows } = layout;
  const description = `${plural(arrows.length, 'message')} between ${lanes.map(({ lane }) => visible(lane.id, 30)).join(', ')}; time runs downwards.`;
  return (
    <div class="scroll" tabindex={0} role="group" aria-label={title}>
      <svg
        class="messages"
        width={round(width)}
        height={round(height)}
        viewBox={`0 0 ${round(width)} ${round(height)}`}
        role="img"
        aria-labelledby="messages-t messages-d"
      >
        <title id="messages-t">{title}</title>
        <desc id="messages-d">{description}</desc>
        <Times layout={layout} />
        {lanes.map(({ lane, x }) => (
          <g key={lane.id} class={`participant ${lane.kind}`}>
            <path class="life" d={`M${round(x)} ${top}V${round(height)}`} />
            {picture.possessions
              .filter(({ node }) => node === lane.id)
              .map(({ fromNs, toNs }) => (
                <path
                  key={fromNs}
                  class="told"
                  d={`M${round(x)} ${round(layout.yOf(fromNs))}V${round(layout.yOf(toNs))}`}
                />
              ))}
            <text x={round(x)} y={top - 10} text-anchor="middle">
              {visible(lane.id, 18)}
            </text>
          </g>
        ))}
        {layout.skips.map(({ y, ns }) => (
          <g key={y} class="skip">
            <path d={`M${timesRight + 6} ${round(y)}H${round(width)}`} />
            <text x={timesRight} y={round(y) + 4} text-anchor="end">
              {duration(ns)} later
            </text>
          </g>
        ))}
        <Bands picture={picture} layout={layout} faults={faults} />
        {arrows.map((placed) => (
          <MessageArrow key={arrows.indexOf(placed)} placed={placed} />
        ))}
        {layout.notes.map(({ note: { text, isWrong }, x, y }) => {
          const half = (text.length * characterWidth) / 2 + 6;
          return (
            <g key={`${x} ${y}`} class={isWrong ? 'state-note wrong' : 'state-note'}>
              <rect x={round(x - half)} y={round(y - 10)} width={round(2 * half)} height={18} rx={9} />
              <text x={round(x)} y={round(y + 3)} text-anchor="middle">
                {visible(text)}
              </text>
            </g>
          );
        })}
      </svg>
    </div>
  );
}

function Times({ layout }: { readonly layout: Layout }): JSX.Element {
  return (
    <g>
      {layout.times.map(({ timeNs, y }) => (
        <text key={y} class="tick" x={timesRight} y={round(y) + 4} text-anchor="end">
          {atSeconds(timeNs)}
        </text>
      ))}
    </g>
  );
}

/** Draws each fault as a band along the line of every affected node. */
function Bands({
  picture,
  layout,
  faults,
}: Pick<DiagramProps, 'picture' | 'faults'> & { readonly layout: Layout }): JSX.Element {
  return (
    <g>
      {picture.bands.flatMap((band) => {
        const [from, to] = [layout.yOf(band.fromNs), layout.yOf(band.toNs)];
        const plot = faults.get(band.fault);
        return layout.lanes
          .filter(({ lane }) => band.nodes.includes(lane.id))
          .map(({ lane, x }) => (
            <g key={`${band.index} ${lane.id}`}>
              <rect
                x={round(x - bandWidth / 2)}
                y={round(from)}
                width={bandWidth}
                height={round(Math.max(8, to - from))}
                fill={`url(#${plot?.patternId ?? ''})`}
                stroke={plot?.color ?? 'gray'}
              >
                <title>{`${band.detail}, ${atSeconds(band.fromNs)} to ${atSeconds(band.toNs)}`}</title>
              </rect>
              <text class="band-label" x={round(x + bandWidth / 2 + 4)} y={round(from) + 11}>
                {plot?.label ?? band.fault}
              </text>
            </g>
          ));
      })}
    </g>
  );
}

function MessageArrow({ placed }: { readonly placed: PlacedArrow }): JSX.Element {
  const { arrow, x1, y1, x2, y2, goal } = placed;
  const direction = Math.sign(x2 - x1);
  const length = Math.hypot(x2 - x1, y2 - y1);
  const [along, down] = [(x2 - x1) / length, (y2 - y1) / length];
  const wing = (side: number): string =>
    `${round(x2 - headSize * (along - side * 0.5 * down))} ${round(y2 - headSize * (down + side * 0.5 * along))}`;
  const width = arrow.emphasis === undefined ? characterWidth : boldWidth;
  const charactersMax = Math.max(8, Math.floor((Math.abs(goal[0] - x1) - 16) / width));
  const state = `${arrow.kind}${arrow.isStopped ? ' stopped' : ''}${arrow.emphasis === undefined ? '' : ` ${arrow.emphasis}`}`;
  return (
    <g class={`message ${state}`}>
      <title>{arrow.title}</title>
      <path class="way" d={`M${round(x1)} ${round(y1)}L${round(x2)} ${round(y2)}`} />
      {arrow.isStopped && (
        <path class="missed" d={`M${round(x2)} ${round(y2)}L${round(goal[0])} ${round(goal[1])}`} />
      )}
      {arrow.isStopped ? (
        <path
          class="cross"
          d={`M${round(x2 - 5)} ${round(y2 - 5)}l10 10M${round(x2 + 5)} ${round(y2 - 5)}l-10 10`}
        />
      ) : (
        <path class="head" d={`M${round(x2)} ${round(y2)}L${wing(1)}L${wing(-1)}Z`} />
      )}
      <text x={round(x1 + direction * 12)} y={round(y1 - 4)} text-anchor={direction > 0 ? 'start' : 'end'}>
        {arrow.emphasis === 'wrong' && arrow.kind === 'answer' ? '✗ ' : ''}
        {truncated(arrow.label, charactersMax)}
      </text>
    </g>
  );
}
