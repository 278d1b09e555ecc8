/** The whole run in one picture: its situations, who led, who was down or cut off, and when each kind of operation was served. */
import { scaleLinear } from 'd3-scale';
import type { JSX } from 'preact';
import { shortestOutageNs, type KindService } from '../../harness/checkers/operationKinds.ts';
import type { Language } from '../../harness/contract/language.ts';
import { unionOfSpans, type Span } from '../../harness/faults/intervals.ts';
import { faultName } from '../data/faultNames.ts';
import { atSeconds, count, decimal, duration } from '../data/format.ts';
import { truncated, visible } from '../data/text.ts';
import type { Turn } from '../data/turns.ts';
import { isShortRun, type HistoryView } from '../data/view.ts';
import { useLanguage, useWords } from '../page/language.ts';
import type { Behaviour } from './behaviour.ts';
import type { Drift } from './drift.ts';
import type { Lane } from './lanes.ts';
import type { Period } from './roles.ts';
import { Bar, percentOf, Track } from './track.tsx';
import { behaviourWords } from './words.ts';

/** The table has the rarer kinds. */
const kindsMax = 6;
/** Each bar's tooltip has its own name. */
const otherNamesLengthMax = 32;
/** Operations that end closer together than this share of the run, or than an outage lasts, are drawn as one bar. */
const resolution = 1 / 100;
/** A smaller drift is normal between any two reads, and must not fill its track. */
const driftScaleMin = 20;
const labelledRoles: readonly Period['role'][] = ['leader', 'down', 'paused'];

interface PictureProps {
  readonly view: HistoryView;
  readonly behaviour: Behaviour;
  /** When the violation that the page explains was seen. */
  readonly violationNs: number | undefined;
}

export function Picture({ view, behaviour, violationNs }: PictureProps): JSX.Element {
  const words = useWords(behaviourWords);
  const { turns = [], language = 'en' } = view;
  const { lanes, others, service, drift, endNs } = behaviour;
  const { convergedAtMs } = view.results.figures ?? {};
  const hasTimeline = !isShortRun(view);
  const markNs = violationNs ?? (convergedAtMs === undefined ? undefined : convergedAtMs * 1e6);
  return (
    <figure id="picture" aria-label={words.picture}>
      <div class={markNs === undefined ? 'tracks' : 'tracks marked'}>
        <Shading turns={turns} endNs={endNs} />
        {turns.length > 0 && (
          <Track name={words.situation} kind="turns">
            {turns.map(({ startNs, endNs: toNs, title, story = title }, at) => (
              <Bar
                key={at}
                span={{ fromNs: startNs, toNs }}
                {...{ endNs, kind: 'turn', title: story }}
                labels={[`${at + 1}`]}
                isLink={hasTimeline}
              />
            ))}
          </Track>
        )}
        {lanes.map((lane) => (
          <NodeTrack key={lane.node} lane={lane} drift={drift} endNs={endNs} hasTimeline={hasTimeline} />
        ))}
        {others.length > 0 && (
          <Track name={words.otherFaults} kind="thin">
            {others.map((band) => (
              <Bar
                key={band.index}
                span={band}
                endNs={endNs}
                kind="other"
                title={`${faultName(band.fault, language)} ${band.label}`}
              />
            ))}
          </Track>
        )}
        {service.slice(0, kindsMax).map((one, at) => (
          <ServiceTrack key={at} service={one} endNs={endNs} isFirst={at === 0} />
        ))}
        <Axis endNs={endNs} />
        {markNs !== undefined && (
          <Moment timeNs={markNs} endNs={endNs} kind={violationNs === undefined ? 'agreed' : 'violation'} />
        )}
      </div>
      <Key behaviour={behaviour} isSampled={behaviour.hasRoles && view.trace === undefined} />
    </figure>
  );
}

interface Timed {
  readonly endNs: number;
}

/** Leads the eye from the number of a situation down through the tracks. */
function Shading({ turns, endNs }: Timed & { readonly turns: readonly Turn[] }): JSX.Element {
  return (
    <svg class="layer shading" aria-hidden="true">
      {turns
        .filter((_, at) => at % 2 === 0)
        .map(({ startNs, endNs: toNs }) => (
          <rect
            key={startNs}
            x={percentOf(startNs, endNs)}
            width={percentOf(toNs - startNs, endNs)}
            height="100%"
          />
        ))}
    </svg>
  );
}

function NodeTrack({
  lane,
  drift,
  endNs,
  hasTimeline,
}: Timed & {
  readonly hasTimeline: boolean;
  readonly lane: Lane;
  readonly drift: Drift | undefined;
}): JSX.Element {
  const language = useLanguage();
  const words = behaviourWords[language];
  const bars = (spans: readonly Span[], kind: string, title: string): JSX.Element[] =>
    spans.map((span) => <Bar key={span.fromNs} {...{ span, endNs, kind, title }} />);
  const scale = Math.max(driftScaleMin, drift?.greatest ?? 0);
  return (
    <Track name={lane.node} kind={drift ? 'tall' : 'node'}>
      <rect class="ground" width="100%" height="100%" />
      {bars(lane.led, 'leader', words.seenLeading)}
      {lane.periods.map((period) => {
        const { role, term } = period;
        const title = term === undefined ? words[role] : `${words[role]}, ${words.term} ${term}`;
        const labels = labelledRoles.includes(role) ? [title, words[role]] : [];
        return (
          <Bar
            key={period.fromNs}
            span={period}
            {...{ endNs, title, labels }}
            kind={role}
            isLink={hasTimeline && role === 'leader'}
            room={roomIn(period, lane)}
          />
        );
      })}
      {drift?.byNode
        .get(lane.node)
        ?.filter(({ distance }) => distance > 0)
        .map(({ distance, ...span }) => (
          <Bar
            key={span.fromNs}
            {...{ span, endNs }}
            kind="drift"
            title={count(distance, language)}
            share={distance / scale}
          />
        ))}
      {bars(lane.cutOff, 'cut-off', words.cutOff)}
    </Track>
  );
}

/** The longest part of a period without the hatching of a partition, under which a label would be unreadable. */
function roomIn({ fromNs, toNs }: Span, { cutOff }: Lane): Span {
  const cuts = cutOff.filter((cut) => cut.fromNs < toNs && cut.toNs > fromNs);
  const parts = [fromNs, ...cuts.map((cut) => cut.toNs)].map((startNs, at) => ({
    fromNs: startNs,
    toNs: cuts[at]?.fromNs ?? toNs,
  }));
  return parts.reduce((one, other) => (other.toNs - other.fromNs > one.toNs - one.fromNs ? other : one));
}

function ServiceTrack({
  service: { report, servedNs, outages },
  endNs,
  isFirst,
}: Timed & { readonly service: KindService; readonly isFirst: boolean }): JSX.Element {
  const language = useLanguage();
  const words = behaviourWords[language];
  const gapMaxNs = Math.max(shortestOutageNs((report.medianMs ?? 0) * 1e6), endNs * resolution);
  const served = unionOfSpans(
    servedNs.map((fromNs, at) => {
      const nextNs = servedNs[at + 1] ?? Infinity;
      return { fromNs, toNs: nextNs - fromNs <= gapMaxNs ? nextNs : fromNs };
    }),
  );
  return (
    <Track name={visible(report.kind, 14)} kind={isFirst ? 'service first' : 'service'}>
      {served.map((span) => (
        <Bar key={span.fromNs} span={span} endNs={endNs} kind="served" title={words.served} />
      ))}
      {outages.map((span) => {
        const ns = span.toNs - span.fromNs;
        const title = `${words.outage}: ${duration(ns, language)}`;
        const labels = [title, `${decimal((ns / 1e9).toFixed(1), language)} s`];
        return <Bar key={span.fromNs} {...{ span, endNs, title, labels }} kind="outage" />;
      })}
    </Track>
  );
}

function Axis({ endNs }: Timed): JSX.Element {
  const language = useLanguage();
  return (
    <Track name={behaviourWords[language].seconds} kind="axis">
      {scaleLinear([0, endNs / 1e9], [0, 1])
        .ticks(7)
        .map((second) => (
          <text key={second} x={percentOf(second * 1e9, endNs)} y="50%">
            {decimal(String(second), language)}
          </text>
        ))}
    </Track>
  );
}

function Moment({
  timeNs,
  endNs,
  kind,
}: Timed & { readonly timeNs: number; readonly kind: 'violation' | 'agreed' }): JSX.Element {
  const language = useLanguage();
  const x = percentOf(timeNs, endNs);
  const isLate = timeNs > endNs / 2;
  return (
    <svg class={`layer moment is-${kind}`}>
      <line x1={x} x2={x} y1={-18} y2="100%" />
      <text x={x} dx={isLate ? -6 : 6} y={-10} class={isLate ? 'before' : 'after'}>
        {`${kind === 'violation' ? '✗' : '✓'} ${behaviourWords[language][kind]}, ${atSeconds(timeNs, language)}`}
      </text>
    </svg>
  );
}

/** Only what the picture has: the class of each kind of bar, and its name. */
function keyOf(
  { lanes, others, service, drift }: Behaviour,
  language: Language,
): readonly (readonly [string, string])[] {
  const words = behaviourWords[language];
  const roles = new Set(lanes.flatMap(({ periods }) => periods.map(({ role }) => role)));
  const otherNames = [...new Set(others.map(({ fault }) => faultName(fault, language)))];
  const entries = [
    [lanes.some(({ led }) => led.length > 0), 'leader', words.seenLeading],
    ...(['leader', 'candidate', 'follower', 'running', 'down', 'paused'] as const).map(
      (role) => [roles.has(role), role, words[role]] as const,
    ),
    [lanes.some(({ cutOff }) => cutOff.length > 0), 'cut-off', words.cutOff],
    [others.length > 0, 'other', truncated(otherNames.join(', '), otherNamesLengthMax)],
    ...(drift ? [[true, 'drift', words.drift[drift.unit](count(drift.greatest, language))] as const] : []),
    [true, 'served', words.served],
    [service.some(({ outages }) => outages.length > 0), 'outage', words.outage],
    [true, 'unasked', words.unasked],
  ] as const;
  return entries.filter(([isShown]) => isShown).map(([, kind, name]) => [kind, name]);
}

function Key({
  behaviour,
  isSampled,
}: {
  readonly behaviour: Behaviour;
  readonly isSampled: boolean;
}): JSX.Element {
  const words = useWords(behaviourWords);
  return (
    <figcaption class="key">
      {keyOf(behaviour, useLanguage()).map(([kind, name]) => (
        <span key={name}>
          <svg class={kind} width="18" height="12" aria-hidden="true">
            <rect width="18" height="12" />
          </svg>
          {name}
        </span>
      ))}
      {isSampled && <span>{words.sampled}</span>}
    </figcaption>
  );
}
