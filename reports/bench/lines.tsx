/** Charts with one line per subject. No two lines of a chart share both marker and dash pattern, up to 36 lines. */
import { line } from 'd3-shape';
import type { ComponentChildren, JSX } from 'preact';
import type { Mode } from '../../harness/contract/bench.ts';
import { spreadLabels, Chart, markerPath, plotHeight, plotWidth, type ChartProps } from './chart.tsx';
import { idsOf, sizeOf, titleOf, type Plane } from './planes.ts';
import { sourceOf, type BenchView, type SubjectView } from './view.ts';
import { chartWords } from './words/chart.ts';

export interface Line {
  readonly subject: SubjectView;
  readonly points: readonly (readonly [x: number, y: number])[];
}

/** The subjects that share a chart. */
export interface LineGroup {
  /** Suffixes for the id and the title of the chart. */
  readonly id: string;
  readonly title: string;
  readonly source: string;
  /** Their names omit the part that is in the title. */
  readonly subjects: readonly SubjectView[];
  readonly classOf: (subject: SubjectView) => string;
  readonly colourOf: (subject: SubjectView) => number;
}

/** The style sheet has this many colours, and as many dash patterns. */
export const lineStyles = 6;

function classes(colour: number, dashes: number): string {
  return `colour-${colour % lineStyles} dashes-${dashes % lineStyles}`;
}

export function lineGroupOf(view: BenchView, subjects: readonly SubjectView[], mode: Mode): LineGroup {
  const classOf = (subject: SubjectView): string => {
    const at = subjects.indexOf(subject);
    return classes(at, at + Math.floor(at / lineStyles));
  };
  const colourOf = (subject: SubjectView): number => subjects.indexOf(subject);
  return { id: '', title: '', source: sourceOf(view, mode), subjects, classOf, colourOf };
}

/** One group per plane, in which the colour shows r and the dash pattern w; without planes, a single group. */
export function lineGroupsOf(view: BenchView, planes: readonly Plane[] | null): readonly LineGroup[] {
  const { language, mode } = view;
  if (planes === null) return [lineGroupOf(view, view.subjects, mode)];
  const ids = idsOf(planes);
  return planes.map(labelledPart).map(({ rs, ws, subjects, isPart }, at) => {
    const colourOf = (one: SubjectView): number => rs.indexOf(sizeOf(one, 'r') ?? 0);
    return {
      id: ids[at]!,
      title: `: ${titleOf(planes[at]!, language)}${isPart ? chartWords[language].selectedQuorums : ''}`,
      source: sourceOf(view, mode),
      subjects: subjects.map((one) => ({ ...one, name: `r=${sizeOf(one, 'r')} w=${sizeOf(one, 'w')}` })),
      classOf: (one) => classes(colourOf(one), ws.indexOf(sizeOf(one, 'w') ?? 0)),
      colourOf,
    };
  });
}

/** Of a plane with too many lines to label: quorums of one, a majority and all, and the highlighted subjects. */
function labelledPart(plane: Plane): Plane & { readonly isPart: boolean } {
  const { n, rs, ws } = plane;
  if (plane.subjects.length <= labelsMax) return { ...plane, isPart: false };
  const isTypical = (size: number | null, swept: readonly number[]): boolean =>
    size === swept[0] || size === Math.floor(n / 2) + 1 || size === swept.at(-1);
  const subjects = plane.subjects.filter(
    (one) => rank(one) > 0 || (isTypical(sizeOf(one, 'r'), rs) && isTypical(sizeOf(one, 'w'), ws)),
  );
  const kept = (option: 'r' | 'w', sizes: readonly number[]): number[] =>
    sizes.filter((size) => subjects.some((one) => sizeOf(one, option) === size));
  return { ...plane, rs: kept('r', rs), ws: kept('w', ws), subjects, isPart: true };
}

/** The number of labels that fit vertically. */
const labelsMax = 16;
/** A name is preceded by a sample of its line. */
const sampleWidth = 26;
/** For the label at the end of a line: the bounds on its length in letters, and the approximate width of a letter. */
const lettersMin = 8;
const lettersMax = 24;
const letterWidth = 8;

/** The width left for the lines after reserving room for the labels. */
export function linesWidth(subjects: readonly SubjectView[]): number {
  const longest = Math.max(lettersMin, ...subjects.map((subject) => labelOf(subject).length));
  return plotWidth - 12 - sampleWidth - letterWidth * Math.min(lettersMax, longest);
}

function labelOf({ isBroken, name }: SubjectView): string {
  return `${isBroken ? '✗ ' : ''}${name}`;
}

/** Lines differ in their options' values, so the longest name of an option gives way first. */
export function shortLabel(label: string): string {
  const excess = label.length - lettersMax;
  if (excess <= 0) return label;
  const [name] = (label.match(/\w{5,}=/g) ?? []).toSorted((a, b) => b.length - a.length);
  if (name === undefined) return `${label.slice(0, lettersMax - 1)}…`;
  return shortLabel(label.replace(name, `${name.slice(0, Math.max(2, name.length - 2 - excess))}…=`));
}

interface LinesProps extends Omit<ChartProps, 'source' | 'children'> {
  readonly group: LineGroup;
  readonly lines: readonly Line[];
  readonly x: (value: number) => number;
  readonly y: (value: number) => number;
  /** Drawn on top of the lines, instead of their markers. */
  readonly children?: ComponentChildren;
}

/** A line has a marker at its end, and at every so many points before it. */
const markerEvery = 6;

export function Lines(props: LinesProps): JSX.Element {
  const { group, lines, x, y, children, id, title, ...frame } = props;
  const path = line<readonly [number, number]>()
    .x(([value]) => x(value))
    .y(([, value]) => y(value))
    .digits(1);
  const drawn = lines.filter(({ points }) => points.length > 0);
  // Highlighted lines are drawn last, on top.
  const ordered = drawn.toSorted((a, b) => rank(a.subject) - rank(b.subject));
  const labelled = drawn.filter(({ subject }) => drawn.length <= labelsMax || rank(subject) > 0);
  const labels = labelled.map(({ subject, points }) => ({
    y: y(points.at(-1)?.[1] ?? 0),
    text: labelOf(subject),
    subject,
    className: `${group.classOf(subject)} ${markClassOf(subject)}`,
  }));
  const labelsX = linesWidth(lines.map(({ subject }) => subject)) + 8;
  return (
    <Chart {...frame} id={id + group.id} title={title + group.title} source={group.source}>
      {ordered.map(({ subject, points }) => (
        <path
          key={subject.name}
          class={`line ${group.classOf(subject)} ${markClassOf(subject)}`}
          d={path([...points]) ?? ''}
        >
          <title>{subject.name}</title>
        </path>
      ))}
      {children ??
        ordered.map(({ subject, points }) => (
          <Markers
            key={subject.name}
            {...{ group, subject }}
            at={points
              .filter((_, at) => (points.length - 1 - at) % markerEvery === 0)
              .map((point) => [x(point[0]), y(point[1])])}
          />
        ))}
      {spreadLabels(labels, plotHeight).map(({ y: at, text, className, subject }) => (
        <g key={text}>
          <path class={`line ${className}`} d={`M${labelsX} ${Math.round(at)}h${sampleWidth}`} />
          <Markers {...{ group, subject }} at={[[labelsX + sampleWidth / 2, Math.round(at)]]} />
          <text class={`line-name ${className}`} x={labelsX + sampleWidth + 4} y={Math.round(at) + 4}>
            {shortLabel(text)}
          </text>
        </g>
      ))}
    </Chart>
  );
}

function Markers(props: {
  readonly group: LineGroup;
  readonly subject: SubjectView;
  readonly at: Line['points'];
}): JSX.Element {
  const { group, subject, at } = props;
  return (
    <g class={`interval ${group.classOf(subject)}`}>
      <path class="marker" d={at.map(([x, y]) => markerPath(group.colourOf(subject), x, y)).join('')} />
    </g>
  );
}

function rank(subject: SubjectView): number {
  return Number(subject.isRecommended) + (subject.isBroken ? 1 : 0);
}

/** The CSS class of a subject's marks: `broken`, the recommendation that it won, or `other`. */
export function markClassOf(subject: SubjectView): string {
  if (subject.isBroken) return 'broken';
  return subject.isRecommended ? 'recommended' : 'other';
}
