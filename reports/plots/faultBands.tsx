/** Plots when each fault was active: one band per schedule entry, in the rows of its kind, labelled with its target. */
import type { JSX } from 'preact';
import type { Band } from '../data/bands.ts';
import { faultName } from '../data/faultNames.ts';
import { atSeconds, duration } from '../data/format.ts';
import { bandLabelFits } from './bandLabel.ts';
import { across, Caption, EventLines, Zoomed, type Stage } from './frame.tsx';
import { round } from './round.ts';

const rowHeight = 22;
/** Bands that overlap by no more than this, in plot units, look consecutive. */
const overlapMax = 2;
/** Further bands that overlap share the last row. */
const rowsPerKindMax = 4;

export function FaultBands({ stage }: { readonly stage: Stage }): JSX.Element | null {
  const kinds = [...stage.faults.values()].filter(({ name }) =>
    stage.view.bands.some(({ fault }) => fault === name),
  );
  if (kinds.length === 0) return null;
  const rows = kinds.flatMap((kind) =>
    rowsOf(stage, kind.name).map((bands, at) => ({ ...kind, bands, label: at === 0 ? kind.label : '' })),
  );
  const height = rows.length * rowHeight;
  const description = `${stage.words.faults(stage.view.bands.length)}: ${kinds
    .map(({ name, label }) => `${label} ${stage.view.bands.filter(({ fault }) => fault === name).length}×`)
    .join(', ')}.`;
  return (
    <>
      <Caption
        title={stage.words.activeFaults}
        legend={
          stage.healedNs === null ? [] : [[stage.words.healed, <path class="heal-line" d="M10 0V12" />]]
        }
      />
      <svg class="stacked" id="fault-bands" height={height} role="img" aria-labelledby="faults-t faults-d">
        <title id="faults-t">{stage.words.activeFaults}</title>
        <desc id="faults-d">{description}</desc>
        <Zoomed height={height}>
          <EventLines stage={stage} height={height} />
          {rows.map((row, at) => (
            <g key={at} fill={`url(#${row.patternId})`} stroke={row.color}>
              {row.bands.map((band) => (
                <BandShape key={band.index} stage={stage} band={band} y={at * rowHeight + 2} />
              ))}
            </g>
          ))}
        </Zoomed>
        {rows.map((row, at) => (
          <g key={at}>
            <text class="tick" x={-8} y={at * rowHeight + 15} text-anchor="end">
              {row.label}
            </text>
            {row.bands.map((band) => (
              <BandLabel key={band.index} stage={stage} band={band} y={at * rowHeight + 15} />
            ))}
          </g>
        ))}
        <rect class="plot-edge" width="100%" height={height} />
      </svg>
    </>
  );
}

/** Puts each band of a kind in the first row where it hides no other. */
function rowsOf({ view, x }: Stage, kind: string): readonly (readonly Band[])[] {
  const rows: Band[][] = [];
  for (const band of view.bands.filter(({ fault }) => fault === kind)) {
    const free = rows.find((row) => x(row.at(-1)!.toNs) - x(band.fromNs) <= overlapMax);
    const row = free ?? rows[rowsPerKindMax - 1];
    if (row) row.push(band);
    else rows.push([band]);
  }
  return rows;
}

interface BandProps {
  readonly stage: Stage;
  readonly band: Band;
  readonly y: number;
}

function BandShape({ stage, band, y }: BandProps): JSX.Element {
  const { words, language } = stage;
  const span = words.span(atSeconds(band.fromNs, language), atSeconds(band.toNs, language));
  const x = stage.x(band.fromNs);
  return (
    <rect
      x={round(x)}
      y={y}
      width={round(Math.max(2, stage.x(band.toNs) - x))}
      height={rowHeight - 4}
      vector-effect="non-scaling-stroke"
    >
      <title>{`${faultName(band.fault, language)} ${span} (${duration(band.toNs - band.fromNs, language)}): ${band.detail}`}</title>
    </rect>
  );
}

/** If no label fits, the band has only its tooltip. */
function BandLabel({ stage, band, y }: BandProps): JSX.Element {
  const [from, to] = [stage.x(band.fromNs), stage.x(band.toNs)];
  const text = [band.label, band.shortLabel].find((label) => bandLabelFits(label, to - from));
  return (
    <text
      class="band-label"
      x={across((from + to) / 2)}
      y={y}
      text-anchor="middle"
      data-from={Math.round(band.fromNs / 1e3)}
      data-to={Math.round(band.toNs / 1e3)}
      data-full={band.label}
      data-short={band.shortLabel}
    >
      {text ?? ''}
    </text>
  );
}
