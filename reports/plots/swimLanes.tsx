/**
 * Draws the operations around a violation: one lane per process, and one bar per operation from invocation to
 * completion, with offending operations outlined. The longest legal order is drawn through the bars, numbered and
 * with the state after each step. Overlapping bars ran concurrently, so a legal order may place them either way
 * round.
 */
import type { JSX } from 'preact';
import type { Language } from '../../harness/contract/language.ts';
import type { FoundAnomaly } from '../data/anomalies.ts';
import { describeOperation, labelOf } from '../data/describe.ts';
import { withDisputedElement } from '../data/disputedElement.ts';
import type { FaultPlot } from '../data/faultPlots.ts';
import { atSeconds, duration } from '../data/format.ts';
import { outcomeMeanings, shownOutcomeOf } from '../data/outcomes.ts';
import { laneLabel, processWord, visible } from '../data/text.ts';
import type { HistoryView, TimedOperation } from '../data/view.ts';
import { decidingPart, tagOf, type ViolationWindow } from '../data/violationWindow.ts';
import { useLanguage } from '../page/language.ts';
import { mentionedFaults } from '../story/explanation.ts';
import { bandHeight, bandRows, FaultRows, head } from './faultRows.tsx';
import { round } from './round.ts';
import { barHeight, barTop, laneHeight, layOut, type LaneBar, type LaneLayout } from './lanes.ts';
import { LegalOrder } from './legalOrder.tsx';
import { processName } from '../../harness/checkers/describe.ts';
import { Dependencies } from './dependencies.tsx';
import { laneWords } from './laneWords.ts';

const leftMargin = 112;
const drawingWidthMin = 960;
const barWidthMin = 18;
/** Keeps the arrows of a cycle apart. */
const cycleBarWidthMin = 150;
/** A diagram this wide is still legible when scaled down by a third. */
const phoneWidthMax = 540;
const phoneWidthMin = 380;

type Screen = 'wide' | 'narrow';

export interface SwimLanesProps {
  readonly view: HistoryView;
  readonly found: FoundAnomaly;
  readonly window: ViolationWindow;
  readonly faults: ReadonlyMap<string, FaultPlot>;
  /** Whether to draw the violation's surroundings with the legal order, or only the minimal sub-history. */
  readonly of?: 'surroundings' | 'minimal';
  /** Whether to draw the faults that the text does not mention. By default only the surroundings have them. */
  readonly hasFaults?: boolean;
  /** What to call a process. */
  readonly noun?: string;
}

/** A phone gets a second drawing: the whole minimal counterexample if that fits, or else its deciding operations. */
export function SwimLanes(props: SwimLanesProps): JSX.Element {
  const { view, found, window, of } = props;
  const wide = layoutOf(props, 'wide');
  const narrow = [...(of === 'minimal' ? [window] : []), decidingPart(window, found)]
    .map((part) => ({ window: part, layout: layoutOf({ ...props, window: part }, 'narrow') }))
    .find(({ layout }) => layout.bars.length > 0 && leftMargin + layout.width <= phoneWidthMax);
  if (narrow === undefined) return <Drawing {...props} layout={wide} />;
  const isPartial = narrow.window.shown.length < window.shown.length;
  const note = isPartial ? laneWords[view.language ?? 'en'].onlyDeciding : undefined;
  return (
    <>
      <Drawing {...props} layout={wide} screen="wide" />
      <Drawing {...props} {...narrow} screen="narrow" description={note} />
      {isPartial && <p class="note narrow">{note}</p>}
    </>
  );
}

type Drawn = Pick<SwimLanesProps, 'view' | 'window' | 'found'>;

/** The window without as many of its first operations as would push the last one out of sight. */
export function fittingEnd(drawn: Drawn): ViolationWindow {
  let { window } = drawn;
  while (
    window.shown.length > 1 &&
    Math.floor(layoutOf({ ...drawn, window }, 'wide').width) > drawingWidthMin
  )
    window = { ...window, shown: window.shown.slice(1) };
  return window;
}

function layoutOf({ view: { language = 'en' }, window, found }: Drawn, screen: Screen): LaneLayout {
  const tagWidth = ({ index }: TimedOperation): number => (tagOf(found.anomaly, index) === '' ? 0 : 36);
  const first = (found.anomaly.dependencies ?? []).flatMap(({ from }) =>
    window.shown.filter(({ index }) => index === from),
  );
  return layOut(window.shown, {
    first,
    widthMin: screen === 'wide' ? drawingWidthMin : phoneWidthMin - leftMargin,
    isTight: screen === 'narrow',
    labelWidth: (one) => labelWidth(one, window, language) + tagWidth(one),
    barWidthMin: first.length > 0 ? cycleBarWidthMin : barWidthMin,
  });
}

interface DrawingProps extends SwimLanesProps {
  readonly layout: LaneLayout;
  /** Restricts the drawing to wide or narrow screens. By default it is shown on both. */
  readonly screen?: Screen;
  /** For screen readers, if the drawing leaves operations out. */
  readonly description?: string | undefined;
}

function Drawing(props: DrawingProps): JSX.Element {
  const { view, found, window, faults, layout, screen, of = 'surroundings' } = props;
  const { isTimed, language = 'en' } = view;
  const noun = props.noun ?? processWord[language];
  const words = laneWords[language];
  const isMinimal = of === 'minimal';
  const id = `${isMinimal ? 'minimal' : 'lanes'}${screen === 'narrow' ? '-narrow' : ''}-${found.number}`;
  const mentioned = mentionedFaults(found.diagnosis);
  const bands = bandRows((props.hasFaults ?? !isMinimal) ? view.bands : [], window, mentioned);
  const top = head + bands.length * bandHeight;
  const height = top + layout.lanes.length * laneHeight + 8;
  return (
    <div
      class={screen === undefined ? 'scroll' : `scroll ${screen}`}
      tabindex={0}
      role="group"
      aria-label={words.frame[of]}
    >
      <svg
        class="lanes"
        width={round(leftMargin + layout.width)}
        viewBox={`0 0 ${round(leftMargin + layout.width)} ${height}`}
        role="img"
        aria-labelledby={`${id}-t ${id}-d`}
      >
        <title id={`${id}-t`}>{`${words.title[of]} ${found.number}`}</title>
        <desc id={`${id}-d`}>
          {props.description ??
            (isMinimal ? words.minimal(window.shown.length, window.ofKey) : descriptionOf(window, language))}
        </desc>
        <g transform={`translate(${leftMargin} 0)`}>
          {isTimed && <Times layout={layout} window={window} height={height} />}
          <FaultRows isTimed={isTimed} layout={layout} bands={bands} faults={faults} />
          <g transform={`translate(0 ${top})`}>
            <Lanes layout={layout} />
            {layout.bars.map((bar) => (
              <Bar
                key={bar.operation.index}
                {...{ bar, window, noun, isTimed }}
                tag={tagOf(found.anomaly, bar.operation.index)}
              />
            ))}
            <Dependencies layout={layout} found={found} />
            {!isMinimal && screen !== 'narrow' && <LegalOrder layout={layout} found={found} />}
          </g>
        </g>
        <Names
          names={[
            ...bands.map(({ fault }, at) => ({
              name: faults.get(fault)?.label ?? fault,
              y: head + at * bandHeight + 14,
            })),
            ...layout.lanes.flatMap((process, lane) =>
              laneNames(window, process, noun, top + (lane + 0.5) * laneHeight + 4),
            ),
          ]}
          height={height}
        />
      </svg>
    </div>
  );
}

interface Name {
  readonly name: string;
  readonly y: number;
  readonly isNode?: true;
}

/** The text of a violation names nodes, so a lane whose operations all went to one node names that first. */
function laneNames({ shown }: ViolationWindow, process: number, noun: string, y: number): readonly Name[] {
  const own = shown.filter(({ operation }) => operation.invocation.process === process);
  const name = laneLabel(processName(own[0]?.operation.invocation ?? { process }), noun);
  const [node = '', ...others] = new Set(own.map(nodeOf));
  if (node === '' || others.length > 0) return [{ name, y }];
  return [
    { name: node, y: y - 8, isNode: true },
    { name, y: y + 8 },
  ];
}

/** Long labels would make the diagram wide and sparse. A bar's tooltip has a longer description. */
const labelLengthMax = 48;

function labelIn({ disputed }: ViolationWindow, { operation }: TimedOperation, language: Language): string {
  return withDisputedElement(labelOf(operation, labelLengthMax, language), operation, disputed, language);
}

/** Width needed for the label and its node name, or for the state above the bar. */
function labelWidth(operation: TimedOperation, window: ViolationWindow, language: Language): number {
  return Math.max(96, (labelIn(window, operation, language).length + nodeOf(operation).length) * 7.1 + 22);
}

function nodeOf({ operation: { invocation, completion } }: TimedOperation): string {
  return visible(completion?.node ?? invocation.node ?? '', 12);
}

function descriptionOf(window: ViolationWindow, language: Language): string {
  const words = laneWords[language];
  const culprit = window.culprit ? ` ${words.culprit} ${labelIn(window, window.culprit, language)}.` : '';
  return words.surroundings(window.shown.length, window.offending.size) + culprit;
}

/** The row labels. The page's script keeps them in view when the diagram is scrolled. */
function Names({ names, height }: { readonly names: readonly Name[]; readonly height: number }): JSX.Element {
  return (
    <g class="lane-names">
      <rect width={leftMargin - 4} height={height} />
      {names.map(({ name, y, isNode }) => (
        <text key={y} class={isNode ? 'lane-node' : 'tick'} x={leftMargin - 10} y={y} text-anchor="end">
          {name}
        </text>
      ))}
    </g>
  );
}

/**
 * Marks the start and end times of the offending operations. If two labels would overlap, only the first is shown.
 */
function Times({
  layout,
  window,
  height,
}: {
  readonly layout: LaneLayout;
  readonly window: ViolationWindow;
  readonly height: number;
}): JSX.Element {
  const language = useLanguage();
  const bars = layout.bars.filter(({ operation }) => window.offending.has(operation));
  const marks = bars.flatMap(({ operation, from, to, isOpenEnded }) => [
    { x: from, timeNs: operation.startNs },
    ...(isOpenEnded ? [] : [{ x: to, timeNs: operation.endNs }]),
  ]);
  const timesNs = [...new Set(marks.map(({ timeNs }) => timeNs))];
  // Enough to tell the times apart.
  const decimals =
    [3, 4, 5].find(
      (some) => new Set(timesNs.map((ns) => (ns / 1e9).toFixed(some))).size === timesNs.length,
    ) ?? 6;
  let occupied = -Infinity;
  return (
    <g>
      {marks
        .sort((a, b) => a.x - b.x)
        .map(({ x, timeNs }) => {
          const free = x - occupied > 53 + 7 * decimals;
          if (free) occupied = x;
          return (
            <g key={x}>
              <line
                class="grid"
                x1={round(x)}
                x2={round(x)}
                y1={free ? 18 : head}
                y2={height}
                stroke-dasharray="3 3"
              />
              {free && (
                <text
                  class="tick"
                  x={round(x)}
                  y={13}
                  text-anchor={x > layout.width - 40 ? 'end' : x < 40 ? 'start' : 'middle'}
                >
                  {atSeconds(timeNs, language, decimals)}
                </text>
              )}
            </g>
          );
        })}
    </g>
  );
}

function Lanes({ layout }: { readonly layout: LaneLayout }): JSX.Element {
  return (
    <g>
      {layout.lanes.map((process, lane) => (
        <g key={process} transform={`translate(0 ${lane * laneHeight})`}>
          <line class="lane-line" x1={-leftMargin} x2={layout.width} y1={0} y2={0} />
        </g>
      ))}
    </g>
  );
}

function Bar({
  bar,
  window,
  noun,
  isTimed,
  tag,
}: {
  readonly tag: string;
  readonly noun: string;
  readonly isTimed: boolean;
  readonly bar: LaneBar;
  readonly window: ViolationWindow;
}): JSX.Element {
  const language = useLanguage();
  const words = laneWords[language];
  const { operation, from, to, lane, isOpenEnded } = bar;
  const { outcome, startNs, endNs, index } = operation;
  const { invocation } = operation.operation;
  const offending = window.offending.has(operation);
  const culprit = operation === window.culprit;
  const label = `${tag && `${tag}: `}${labelIn(window, operation, language)}`;
  const solidTo = isOpenEnded ? Math.min(to, from + labelWidth(operation, window, language)) : to;
  const times = isOpenEnded
    ? words.from(startNs)
    : `${words.span(startNs, endNs)} (${duration(endNs - startNs, language)})`;
  const event = words.event(
    index,
    describeOperation(operation.operation, 300, language),
    `${noun} ${processName(invocation)}`,
  );
  return (
    <g
      class={`bar ${outcome}${offending ? ' offending' : ''}${culprit ? ' culprit' : ''}`}
      transform={`translate(${round(from)} ${lane * laneHeight + barTop})`}
    >
      {isOpenEnded && (
        <path class="bar-open" d={`M${round(solidTo - from)} ${barHeight / 2}H${round(to - from)}`} />
      )}
      <rect class="bar-body" width={round(solidTo - from)} height={barHeight} rx={4} />
      <text class="bar-label" x={1} y={barHeight + 14}>
        {culprit ? `✗ ${label}` : label}
        <tspan class="bar-node" dx={6}>
          {nodeOf(operation)}
        </tspan>
      </text>
      <title>
        {`${event}${isTimed ? `, ${times}` : ''}; ${outcomeMeanings[language][shownOutcomeOf(operation)]}`}
      </title>
    </g>
  );
}
