/** One row of the picture of a run. Positions are percentages, so that the whole run fits any screen. */
import type { ComponentChildren, JSX } from 'preact';
import type { Span } from '../../harness/faults/intervals.ts';
import { atSeconds } from '../data/format.ts';
import { useLanguage } from '../page/language.ts';
import { round } from '../plots/round.ts';
import { linkToSpan } from '../plots/spanLink.ts';
import { behaviourWords } from './words.ts';

/** The least width of a track in pixels, on wide and on narrow screens. A label is shown only if it fits. */
const trackWidths = { wide: 900, narrow: 290 };
const characterWidth = 6.6;
/** In percent. A moment still gets a visible mark. */
const widthMin = 0.25;

export function Track(props: {
  readonly name: string;
  readonly kind: string;
  readonly children: ComponentChildren;
}): JSX.Element {
  return (
    <>
      <span class={props.kind}>{props.name}</span>
      <svg class={props.kind} role="group" aria-label={props.name}>
        {props.children}
      </svg>
    </>
  );
}

export function percentOf(timeNs: number, endNs: number): string {
  return `${round((100 * Math.max(0, timeNs)) / endNs)}%`;
}

interface BarProps {
  readonly span: Span;
  readonly endNs: number;
  readonly kind: string;
  readonly title: string;
  /** Longest first. */
  readonly labels?: readonly string[];
  /** Where the label may be. Default: anywhere on the bar. */
  readonly room?: Span;
  /** How much of the track's height it fills, from the bottom. */
  readonly share?: number;
  /** It leads to its place on the timeline. */
  readonly isLink?: boolean;
}

export function Bar({
  span,
  endNs,
  kind,
  title,
  labels = [],
  room = span,
  share = 1,
  isLink = false,
}: BarProps): JSX.Element {
  const { fromNs, toNs } = span;
  const language = useLanguage();
  const length = (toNs - fromNs) / endNs;
  const until = toNs > fromNs ? ` ${behaviourWords[language].to} ${atSeconds(toNs, language)}` : '';
  const Group = isLink ? 'a' : 'g';
  return (
    <Group class={kind} {...(isLink && { href: linkToSpan(span) })}>
      <title>{`${title} (${atSeconds(fromNs, language)}${until})`}</title>
      <rect
        x={percentOf(fromNs, endNs)}
        y={share === 1 ? undefined : `${round(100 * (1 - share))}%`}
        width={`${round(Math.max(widthMin, 100 * length))}%`}
        height={`${round(100 * share)}%`}
      />
      {Object.entries(trackWidths).map(([screen, width]) => {
        const label = labels.find(
          (text) => text.length * characterWidth + 2 <= (width * (room.toNs - room.fromNs)) / endNs,
        );
        return (
          label && (
            <text key={screen} class={screen} x={percentOf((room.fromNs + room.toNs) / 2, endNs)} y="50%">
              {label}
            </text>
          )
        );
      })}
    </Group>
  );
}
