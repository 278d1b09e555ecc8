/** Plots latency against downtime, and marks the configurations that no other beats on both. */
import type { JSX } from 'preact';
import { downtimeText, downtimeTicks, percentageOf } from '../../data/availability.ts';
import { decimal, listed, milliseconds } from '../../data/format.ts';
import { round } from '../../plots/round.ts';
import { Chart, latencyTicks, plotHeight, plotWidth, type LegendEntry } from '../chart.tsx';
import { PointLabels } from '../pointLabels.tsx';
import { paretoFront, sameMean, type Position } from '../pareto.ts';
import type { Language } from '../../../harness/contract/language.ts';
import { useLanguage, useWords } from '../../page/language.ts';
import { answerWords } from '../words/answer.ts';
import { describeSize, withoutSize, type DecisionData } from './answer.ts';
import { controlWords } from '../words/control.ts';
import type { Profile } from '../../../harness/decision/profile.ts';
import { priced, worthChoosing } from '../../../harness/decision/ranking.ts';
import { downOf, unmetNeeds, type Requirements } from '../../../harness/decision/requirements.ts';

/** Higher availabilities are drawn at this one. */
const ninesMax = 10;
/** Room for labels below the lowest points. */
const headroom = 30;
/** With this many competing dots, the axes cover only them. */
const zoomMin = 4;

export interface Dot {
  readonly name: string;
  readonly meanMs: number;
  readonly down: number;
  /**
   * It meets all requirements but, perhaps, that of availability. Only these compete: otherwise r=1 w=1 would beat
   * everything.
   */
  readonly competes: boolean;
}

export function dotsOf(profiles: readonly Profile[], requirements: Requirements): Dot[] {
  return profiles.flatMap((profile) => {
    const { name, meanMs } = priced(profile, requirements.readPercent);
    const down = downOf(profile, requirements);
    const competes = unmetNeeds(profile, requirements).every((need) => need.name === 'nines');
    return down === null ? [] : [{ name, meanMs, down, competes }];
  });
}

/** The Pareto front of the dots that compete, and those that tie with it; the fastest first. */
export function unbeaten(dots: readonly Dot[]): Dot[] {
  const competing = dots.filter(({ competes }) => competes);
  const front = paretoFront(competing, ({ down }) => -down);
  return competing
    .filter((dot) => front.some(({ down, meanMs }) => dot.down === down && dot.meanMs < meanMs * sameMean))
    .sort((a, b) => a.meanMs - b.meanMs);
}

function ninesOf({ down }: Dot): number {
  return Math.min(ninesMax, -Math.log10(down));
}

interface ChartProps {
  readonly requirements: Requirements;
  readonly best: string | undefined;
  readonly data: DecisionData;
}

/** The slowest first: a label that finds no room beside its dot mostly moves to the left. */
function worthNaming(dots: readonly Dot[], { data, requirements }: ChartProps): Dot[] {
  const names = new Set(worthChoosing(data.profiles, requirements).map(({ name }) => name));
  return dots.filter(({ name }) => names.has(name)).sort((a, b) => b.meanMs - a.meanMs);
}

export function AvailabilityChart(props: ChartProps): JSX.Element | null {
  const language = useLanguage();
  const words = useWords(controlWords);
  const { requirements, best, data } = props;
  const dots = dotsOf(data.profiles, requirements);
  if (dots.length < 2) return null;
  const front = unbeaten(dots);
  const competing = dots.filter(({ competes }) => competes);
  // In a large sweep, the others would squeeze those that compete into a corner.
  const { x, y, xTicks, yTicks } = axesOf(
    competing.length >= zoomMin ? competing : dots,
    requirements.nines,
    language,
  );
  const at = (dot: Dot): Position => ({ x: round(x(dot.meanMs)), y: round(y(ninesOf(dot))) });
  const classOf = (dot: Dot): string =>
    dot.name === best ? 'chosen' : front.includes(dot) ? 'unbeaten' : dot.competes ? 'beaten' : 'excluded';
  const marked = [...new Set([...dots.filter(({ name }) => name === best), ...front])];
  const alternatives = worthNaming(dots, props).filter((dot) => !marked.includes(dot) && isInPlot(at(dot)));
  const labels = [...marked, ...alternatives].map((dot) => {
    const isBold = dot.name === best;
    const text = withoutSize(dot.name, data.size);
    return { ...at(dot), text, isBold, isRequired: true, class: isBold ? 'chosen' : '' };
  });
  const names = listed(
    front.map(({ name }) => name),
    language,
  );
  const summary = front.length === 0 ? words.noneCompetes : words.unbeaten(names);
  const steps = front.map(at).map(({ x, y }, index) => (index === 0 ? `M${x} ${y}` : `H${x}V${y}`));
  const unmarked = dots.filter((dot) => !marked.includes(dot) && isInPlot(at(dot)));
  return (
    <div class="answer-plot">
      <Chart
        size={data.size}
        {...headingOf(props, language)}
        yName={words.downAYear}
        legend={legendOf([...marked, ...unmarked].map(classOf), requirements, language)}
        description={words.aboutPlot(dots.length, summary)}
        xName={words.meanLatency}
        {...{ xTicks, yTicks }}
      >
        {requirements.nines > 0 && (
          <path class="required" d={`M0 ${round(y(Math.min(ninesMax, requirements.nines)))}H${plotWidth}`} />
        )}
        <path class="front" d={steps.join('')} />
        {[...unmarked, ...marked.reverse()].map((dot) => (
          <circle
            key={dot.name}
            class={`dot ${classOf(dot)}`}
            cx={at(dot).x}
            cy={at(dot).y}
            r={dot.competes ? 6 : 3}
          >
            <title>{`${dot.name}: ${milliseconds(dot.meanMs, language)}, ${downtimeText(dot.down, language)}`}</title>
          </circle>
        ))}
        <PointLabels labels={labels} dots={[...marked, ...unmarked].map(at)} />
      </Chart>
      <p class="note">
        {words.howToRead}
        {front.length === 0 && ` ${words.noneCompetes}`}
        {/* A phone has room for only the best one's name. */}
        {alternatives.length > 0 && <span class="wide">{words.namedDots}</span>}
      </p>
    </div>
  );
}

function headingOf(
  { data: { size, profiles, mode }, requirements }: ChartProps,
  language: Language,
): Record<'id' | 'title' | 'source', string> {
  const words = controlWords[language];
  const isComputed = profiles.some((profile) => profile.isComputed);
  return {
    id: size ? `availability-${size.count}` : 'availability',
    title: words.plotTitle + (size ? `: ${describeSize(size, language)}` : ''),
    source: words.plotSource(
      answerWords[language][isComputed ? 'computed' : mode],
      decimal(String(percentageOf(requirements.failureProbability)), language),
    ),
  };
}

/** Explains only what the chart has. `shown` has the class of each dot. */
function legendOf(shown: readonly string[], { nines }: Requirements, language: Language): LegendEntry[] {
  const words = controlWords[language];
  const legend = (['chosen', 'unbeaten', 'beaten', 'excluded'] as const)
    .filter((look) => shown.includes(look))
    .map((look) => ({
      mark: <circle class={`dot ${look}`} r={look === 'excluded' ? 3 : 6} />,
      text: words.dots[look],
    }));
  if (nines > 0) legend.push({ mark: <path class="required" d="M-8 0H8" />, text: words.acceptedDowntime });
  return legend;
}

function isInPlot({ x, y }: Position): boolean {
  return x >= 0 && x <= plotWidth && y >= 0 && y <= plotHeight;
}

interface Axes {
  readonly x: (ms: number) => number;
  readonly y: (nines: number) => number;
  readonly xTicks: ReturnType<typeof latencyTicks>;
  readonly yTicks: ReturnType<typeof latencyTicks>;
}

/** Both are logarithmic. */
function axesOf(dots: readonly Dot[], requiredNines: number, language: Language): Axes {
  const means = dots.map(({ meanMs }) => Math.max(meanMs, 1e-3));
  const [fromMs, toMs] = [Math.min(...means) / 1.5, Math.max(...means) * 1.5];
  const x = (ms: number): number =>
    (plotWidth * Math.log(Math.max(ms, 1e-3) / fromMs)) / Math.log(toMs / fromMs);
  const nines = [...dots.map(ninesOf), ...(requiredNines > 0 ? [Math.min(ninesMax, requiredNines)] : [])];
  const low = Math.max(0, Math.ceil(Math.min(...nines) - 1.1));
  const high = Math.max(low + 1, Math.ceil(Math.max(...nines)));
  const y = (value: number): number => ((plotHeight - headroom) * (value - low)) / (high - low);
  return {
    x,
    y,
    xTicks: latencyTicks(Object.assign(x, { domain: () => [fromMs, toMs] }), language),
    yTicks: downtimeTicks(language)
      .filter(({ down }) => down <= 10 ** -low && down >= 10 ** -high)
      .map(({ down, text }) => ({ at: y(-Math.log10(down)), text })),
  };
}
